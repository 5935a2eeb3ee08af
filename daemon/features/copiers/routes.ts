// API routes for copiers: setup, tests with real copies (trials), user codes and the demo's simulated panel.

import { z } from "zod";
import { type BoxId, type CopierName, namePattern } from "#domain/ids.ts";
import type { TrialResult } from "#domain/printers/copier.ts";
import {
  codeResets,
  copierControls,
  copierFunctions,
  copierInterfaces,
  counterFeatures,
  profileProofs,
  trialParts,
  trialPrices,
} from "#domain/printers/copier.ts";
import { defineRoutes, usualSafeguards } from "#http/route.ts";
import { refusedRow, unusedFields } from "#http/schemas/list-files.ts";
import type { ShapeOf } from "#http/schemas/shape-of.ts";
import {
  done,
  optionalFlag,
  priceName,
  printerName,
  sharedMark,
  terminalName,
  time,
  version,
} from "#http/schemas/shapes.ts";
import { panelRoutes } from "./routes/panel.ts";

export type { PanelView } from "./routes/panel.ts";

const support = {
  proof: z
    .enum(profileProofs)
    .describe("Evidence for the profile: a recording of a real device, other programs, or none."),
  counters: z
    .record(z.enum(counterFeatures), z.enum([...profileProofs, "unknown"]))
    .describe("The separately counted page types, each with its evidence; unknown: not counted separately."),
};

const trialResult = z.object({
  at: time,
  made: z.int().describe("The pages that were made for the test."),
  counted: z.int().describe("The pages that the copier counted."),
  alsoMoved: z
    .array(z.enum(trialPrices))
    .readonly()
    .exactOptional()
    .describe(
      "Other price categories whose counters were also advanced by the test pages. Any such category makes the trial fail.",
    ),
  total: z
    .int()
    .exactOptional()
    .describe("Only for the test with A3 copies: how far the total copy counter advanced."),
} satisfies ShapeOf<TrialResult>);

const trial = trialResult.extend({
  color: trialResult.exactOptional(),
  scan: trialResult.exactOptional(),
  a3: trialResult.exactOptional(),
  locked: optionalFlag.describe("True if the copier stopped in mid-job when it was locked."),
  colorLocked: z
    .boolean()
    .exactOptional()
    .describe("Like `locked`, for colour copies. Absent until that was tested."),
  runsOn: z
    .int()
    .exactOptional()
    .describe("Number of sheets that the copier still printed after it was locked."),
});

const countingOptions = {
  ignoreScans: z.boolean().exactOptional().describe("Ignore the scan counter, if copies also increase it."),
  sitePaysRunOn: z
    .boolean()
    .exactOptional()
    .describe("The establishment pays for sheets that follow the lock, beyond the credit."),
};

export const copierView = z
  .object({
    name: z.string(),
    shared: sharedMark,
    title: z.string().exactOptional(),
    address: z.string(),
    terminal: z.string().exactOptional(),
    printer: z.string().exactOptional().describe("The printer that is the same machine as this copier."),
    interface: z.enum(copierInterfaces),
    profile: z.string().exactOptional(),
    module: z.string().exactOptional(),
    price: z.string().exactOptional().describe("The name of the price profile."),
    box: z.string().exactOptional().describe("The box that reads this copier's counters."),
    control: z.enum(copierControls).describe("The level of control that the copier's test confirmed."),
    ...countingOptions,
    panelSignIn: optionalFlag.describe("Set if people sign in on the copier's own panel."),
    ...support,
    countersFound: z
      .boolean()
      .describe(
        "True once `counters` was read from the copier or its counter file. Until then it holds what most models support.",
      ),
    betterProfile: z
      .string()
      .exactOptional()
      .describe("A profile that would read more of this copier's counters."),
    trial: trial.exactOptional(),
    countedSoFar: z.int().exactOptional().describe("The copies that a running test has counted so far."),
    silentSince: time
      .exactOptional()
      .describe("When the copier stopped answering the box that served this request."),
    alarm: z
      .object({ at: time, why: z.enum(["backwards", "other"]) })
      .exactOptional()
      .describe("When and why the copier's counter readings were rejected."),
    version,
  })
  .meta({ id: "Copier" });
export type CopierView = z.output<typeof copierView>;

const params = z.object({
  copier: z
    .string()
    .regex(namePattern)
    .transform((value) => value as CopierName),
});
/** Makes a name optional; the empty string clears it. */
const orNone = <T extends z.ZodType>(name: T) => z.union([z.literal(""), name]).exactOptional();
const address = z.string().trim().min(1).max(253).describe("The copier's host name or IP address for SNMP.");

export const routes = defineRoutes("printers", {
  ...panelRoutes,
  "GET /api/v1/copiers": {
    summary: {
      en: "All copiers, with their level of control",
      fr: "Tous les copieurs, avec leur niveau de contrôle",
    },
    permission: "printers.see",
    answer: z.object({
      copiers: z.array(copierView),
      profiles: z
        .array(
          z.object({
            interface: z.enum(copierInterfaces),
            name: z.string(),
            title: z.string(),
            brands: z.array(z.string()).readonly(),
            ...support,
          }),
        )
        .describe("Profiles to choose from, by interface."),
      boxes: z
        .array(z.object({ id: z.string(), name: z.string(), here: z.boolean() }))
        .describe("Boxes that can read a copier's counters. `here` marks the box that served this request."),
    }),
  },
  "PUT /api/v1/copiers/{copier}": {
    summary: {
      en: "Add or change a copier. Omitted fields are kept; an empty string clears a field",
      fr: "Ajouter ou modifier un copieur. Les champs omis sont conservés ; une chaîne vide efface un champ",
    },
    permission: "equipment.change",
    ...usualSafeguards,
    params,
    body: z.strictObject({
      title: z.string().trim().max(64).exactOptional(),
      address: address.exactOptional(),
      terminal: orNone(terminalName),
      printer: orNone(printerName),
      interface: z.enum(copierInterfaces).exactOptional(),
      profile: z.string().trim().max(64).exactOptional(),
      module: z.string().trim().max(253).exactOptional(),
      price: orNone(priceName).describe("The name of the price profile."),
      ...countingOptions,
      box: z
        .uuid()
        .transform((value) => value as BoxId)
        .exactOptional(),
      version: version.exactOptional(),
    }),
    answer: copierView,
  },
  "DELETE /api/v1/copiers/{copier}": {
    summary: { en: "Remove a copier", fr: "Retirer un copieur" },
    permission: "equipment.change",
    ...usualSafeguards,
    rehearsable: true,
    params,
    answer: done,
  },
  "POST /api/v1/copiers/proposal": {
    summary: {
      en: "Detect a copier's make and suggest a counter profile",
      fr: "Détecter la marque d'un copieur et proposer un profil de compteurs",
    },
    permission: "equipment.change",
    ...usualSafeguards,
    body: z.strictObject({ address }),
    answer: z.object({
      profile: z.string(),
      title: z.string(),
      countsCopies: z.boolean().describe("True if the machine counts its copies apart from its prints."),
    }),
  },
  "POST /api/v1/copiers/{copier}/trial": {
    summary: {
      en: "Test a copier's counters against copies made now. Responds once they are counted. `stopped`: lock it at the first copy, to test the lock",
      fr: "Tester les compteurs d'un copieur avec des copies faites maintenant. Répond une fois qu'elles sont comptées. `stopped` : le verrouiller dès la première, pour tester le verrou",
    },
    permission: "equipment.change",
    ...usualSafeguards,
    params,
    body: z.strictObject({
      part: z
        .enum(trialParts)
        .default("counted")
        .describe(
          "counted: black copies on A4; color: colour copies; scan: scanned pages; a3: black copies on A3.",
        ),
      made: z.int().min(1).max(50).default(3).describe("The pages that were made for the test."),
    }),
    answer: copierView,
  },
  "GET /api/v1/copiers/{copier}/codes": {
    summary: {
      en: "The user codes to load into a copier, as CSV",
      fr: "Les codes utilisateur à charger dans un copieur, en CSV",
    },
    permission: "cards.change",
    audit: { act: "copier codes downloaded", when: "after" },
    params,
    answer: z.any(),
    file: true,
  },
  "POST /api/v1/copiers/{copier}/codes": {
    summary: {
      en: "Import a copier's counters by user code, and charge the pages since the last file",
      fr: "Importer les compteurs par code d'un copieur, et débiter les pages depuis le dernier fichier",
    },
    permission: "equipment.change",
    ...usualSafeguards,
    params,
    query: z.strictObject({
      reset: z
        .enum(codeResets)
        .exactOptional()
        .describe("Counters that were set to 0 since the last file: all, or those that are lower now."),
    }),
    document: ["application/octet-stream"],
    answer: z.object({
      people: z.int(),
      pages: z.int(),
      unknown: z.array(z.string()),
      refused: z.array(refusedRow),
      ...unusedFields,
      unreadColumns: z
        .array(z.string())
        .readonly()
        .exactOptional()
        .describe("Column headings that were not recognised. Their pages are not charged."),
      unreadCodes: z
        .array(z.string())
        .readonly()
        .exactOptional()
        .describe("The codes whose row has no numbers. They are not charged."),
      repeat: optionalFlag.describe(
        "True if this is an old counter file: it was imported before, and a newer one has been imported since. Nothing is charged.",
      ),
    }),
  },
  "GET /api/v1/me/copier-code": {
    summary: {
      en: "My user code for copiers, if any copier uses codes",
      fr: "Mon code pour les copieurs, si l'un d'eux utilise des codes",
    },
    subject: "me",
    who: "person",
    answer: z.object({
      code: z.string().exactOptional(),
      department: z
        .object({ id: z.string(), pin: z.string() })
        .exactOptional()
        .describe(
          "The user's department number and PIN, for copiers that ask for both instead of a single code.",
        ),
    }),
  },
  "POST /api/v1/kiosk/copies": {
    summary: {
      en: "Make copies on this screen's simulated copier. Refused unless a card has unlocked it",
      fr: "Faire des copies sur le copieur simulé de cet écran. Refusé si aucune carte ne l'a déverrouillé",
    },
    subject: "screen",
    who: "kiosk",
    ...usualSafeguards,
    body: z.strictObject({ function: z.enum(copierFunctions), pages: z.int().min(1).max(100) }),
    answer: done,
  },
});
