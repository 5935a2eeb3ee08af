// Routes for the establishment's name, logo and description.
import { z } from "zod";
import { maxEstablishmentNameLength, maxLogoUploadBytes } from "#domain/boxes/establishment.ts";
import { placeKinds, tabTopics } from "#domain/boxes/place-kind.ts";
import { officePapers, regions } from "#domain/boxes/region.ts";
import { placeNetworks } from "#features/network/routes.ts";
import { defineRoutes, usualSafeguards } from "#http/route.ts";
import { version } from "#http/schemas/shapes.ts";
import { allLanguages } from "#words/index.ts";
import { calendarChange, calendarView } from "./calendar.ts";

const line = z
  .string()
  .overwrite((typed) =>
    typed
      .toWellFormed()
      .replaceAll(/[\s\p{Cc}]+/gu, " ")
      .trim(),
  )
  .max(maxEstablishmentNameLength);

/** The first is the default. */
const offeredLanguages = z.array(z.enum(allLanguages)).min(1).max(allLanguages.length);

const usage = {
  /** An ISO 3166 code. Spelling, dates and numbers follow it. */
  region: z.enum(regions).exactOptional(),
  /** The usual paper. A change of region resets it. */
  paper: z.enum(officePapers).exactOptional(),
  /** The establishment pays for every page. Credit and budgets stay as they are. */
  chargesNothing: z.boolean().exactOptional(),
};

const establishmentView = z
  .object({
    /** Absent until an administrator has set it. */
    name: z.string().exactOptional(),
    subtitle: z.string().exactOptional(),
    /** `url` changes whenever the picture does. */
    logo: z.object({ url: z.string(), width: z.int(), height: z.int() }).exactOptional(),
    publicAddress: z.string().exactOptional(),
    streetAddress: z.string().exactOptional(),
    kind: z.enum(placeKinds),
    /** The kind whose words the place uses. */
    vocabulary: z.enum(placeKinds),
    /** The tabs that are switched on besides those of the kind. Absent until a kind is chosen: none is hidden. */
    tabs: z.array(z.enum(tabTopics)).exactOptional(),
    /** Absent until the place has chosen: every language is offered. */
    languages: offeredLanguages.exactOptional(),
    ...usage,
    ...calendarView.shape,
    version,
  })
  .meta({ id: "Establishment" });
export type EstablishmentView = z.output<typeof establishmentView>;

const establishmentChange = z.strictObject({
  name: line.min(1).exactOptional(),
  subtitle: line.exactOptional(),
  logo: z.base64().nullable().exactOptional(),
  /** The origin of all links. An empty text removes it. */
  publicAddress: z.string().trim().max(200).exactOptional(),
  streetAddress: line.exactOptional(),
  /** Replaces all networks. */
  networks: placeNetworks.exactOptional(),
  /** The first choice on an empty box also presets the calendar, and printing without an account. */
  kind: z.enum(placeKinds).exactOptional(),
  /** False keeps even that first choice to words and tabs. */
  presets: z.boolean().exactOptional(),
  vocabulary: z.enum(placeKinds).exactOptional(),
  tabs: z.array(z.enum(tabTopics)).max(tabTopics.length).exactOptional(),
  languages: offeredLanguages.exactOptional(),
  ...usage,
  ...calendarChange.shape,
  version: version.exactOptional(),
});
export type EstablishmentChange = z.output<typeof establishmentChange>;

export const establishmentRoutes = defineRoutes("settings", {
  "GET /api/v1/establishment": {
    summary: {
      en: "The establishment's name, logo and description",
      fr: "Le nom, le logo et la description de l'établissement",
    },
    who: "anyone",
    permission: "none",
    answer: establishmentView,
  },
  "GET /api/v1/establishment/logo": {
    summary: { en: "The logo, as a PNG", fr: "Le logo, en PNG" },
    who: "anyone",
    permission: "none",
    query: z.strictObject({ hash: z.string().max(64).exactOptional() }),
    answer: z.unknown(),
    file: true,
  },
  "PUT /api/v1/establishment": {
    summary: {
      en: "Describe the establishment. Absent fields are kept, but `name` replaces both lines. `logo`: a PNG in base64, or null",
      fr: "Décrire l'établissement. Un champ absent est gardé, mais `name` remplace les deux lignes. `logo` : un PNG en base64, ou null",
    },
    who: "operator",
    permission: "settings.change",
    ...usualSafeguards,
    maxBodyBytes: (maxLogoUploadBytes * 4) / 3 + 4_096,
    body: establishmentChange,
    answer: establishmentView,
  },
});
