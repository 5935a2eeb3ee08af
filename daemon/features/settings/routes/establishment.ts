// Routes for the establishment's name, logo and description.
import { z } from "zod";
import { maxEstablishmentNameLength, maxLogoUploadBytes } from "#domain/boxes/establishment.ts";
import { placeKinds, tabTopics } from "#domain/boxes/place-kind.ts";
import { officePapers, regions } from "#domain/boxes/region.ts";
import { placeNetworks } from "#features/network/routes.ts";
import { defineRoutes, usualSafeguards } from "#http/route.ts";
import { activityOffer, version } from "#http/schemas/shapes.ts";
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

const offeredLanguages = z
  .array(z.enum(allLanguages))
  .min(1)
  .max(allLanguages.length)
  .describe("The first is the default.");

const outsidePrintPort = z
  .int()
  .min(0)
  .max(65_535)
  .exactOptional()
  .describe(
    "The port of the public address at which personal queue URLs print from any network. 0 turns that off.",
  );

const usage = {
  region: z
    .enum(regions)
    .exactOptional()
    .describe("An ISO 3166 code. Spelling, dates and numbers follow it."),
  paper: z.enum(officePapers).exactOptional().describe("The usual paper. A change of region resets it."),
  chargesNothing: z
    .boolean()
    .exactOptional()
    .describe("The establishment pays for every page. Credit and budgets stay as they are."),
};

const establishmentView = z
  .object({
    name: z.string().exactOptional().describe("Absent until an administrator has set it."),
    subtitle: z.string().exactOptional(),
    logo: z
      .object({ url: z.string(), width: z.int(), height: z.int() })
      .exactOptional()
      .describe("`url` changes whenever the picture does."),
    publicAddress: z.string().exactOptional(),
    outsidePrintPort,
    streetAddress: z.string().exactOptional(),
    kind: z.enum(placeKinds),
    vocabulary: z.enum(placeKinds).describe("The kind of establishment whose vocabulary the pages use."),
    tabs: z
      .array(z.enum(tabTopics))
      .exactOptional()
      .describe(
        "The tabs that are switched on besides those of the kind. Absent until a kind is chosen: none is hidden.",
      ),
    languages: offeredLanguages
      .exactOptional()
      .describe(
        "The offered languages, of which the first is the default. Absent until chosen: every language is offered.",
      ),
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
  publicAddress: z
    .string()
    .trim()
    .max(200)
    .exactOptional()
    .describe("The origin of all links. An empty text removes it."),
  outsidePrintPort,
  streetAddress: line.exactOptional(),
  networks: placeNetworks.exactOptional().describe("Replaces all networks."),
  kind: z
    .enum(placeKinds)
    .exactOptional()
    .describe("The first choice on an empty box also presets the calendar, and printing without an account."),
  presets: z
    .boolean()
    .exactOptional()
    .describe("With false, even the first choice of `kind` changes only vocabulary and tabs."),
  vocabulary: z.enum(placeKinds).exactOptional(),
  tabs: z.array(z.enum(tabTopics)).max(tabTopics.length).exactOptional(),
  languages: offeredLanguages.exactOptional(),
  ...usage,
  ...activityOffer,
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
    answer: establishmentView,
  },
  "GET /api/v1/establishment/logo": {
    summary: { en: "The logo, as a PNG", fr: "Le logo, en PNG" },
    who: "anyone",
    query: z.strictObject({ hash: z.string().max(64).exactOptional() }),
    answer: z.unknown(),
    file: true,
  },
  "PUT /api/v1/establishment": {
    summary: {
      en: "Describe the establishment. Absent fields are kept, but `name` replaces both lines. `logo`: a PNG in base64, or null",
      fr: "Décrire l'établissement. Un champ absent est gardé, mais `name` remplace les deux lignes. `logo` : un PNG en base64, ou null",
    },
    permission: "settings.change",
    ...usualSafeguards,
    maxBodyBytes: (maxLogoUploadBytes * 4) / 3 + 4_096,
    body: establishmentChange,
    answer: establishmentView,
  },
});
