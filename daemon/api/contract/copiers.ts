// Routes of copiers beside terminals: set up, tried, and played in the demonstration.
import { z } from "zod";
import {
  codeResets,
  copierControls,
  copierFunctions,
  copierInterfaces,
  counterFeatures,
  proofs,
  trialParts,
  trialPrices,
} from "../../domain/copier.ts";
import { type BoxId, type CopierName, namePattern } from "../../domain/ids.ts";
import { routes } from "./route.ts";
import { done, priceName, printerName, terminalName, time, version } from "./shapes.ts";

const operator = { who: "operator" as const };

const support = {
  proof: z
    .enum(proofs)
    .meta({ description: "evidence for the profile: a recording of a real device, other programs, or none" }),
  counters: z
    .record(z.enum(counterFeatures), z.enum([...proofs, "unknown"]))
    .meta({ description: "what is counted apart, each with its evidence; unknown: it is not" }),
};

const trialResult = z.object({
  at: time,
  made: z.int(),
  counted: z.int(),
  /** Other prices that the same pages moved: the trial has failed. */
  alsoMoved: z.array(z.enum(trialPrices)).readonly().exactOptional(),
  /** A3 only: by how much the counter of all copies moved. */
  total: z.int().exactOptional(),
});

const trial = trialResult.extend({
  color: trialResult.exactOptional(),
  scan: trialResult.exactOptional(),
  a3: trialResult.exactOptional(),
  /** True where it stopped early when it was closed. */
  locked: z.literal(true).exactOptional(),
  /** Number of sheets that it still put out after it was closed. */
  runsOn: z.int().exactOptional(),
});

export const copierView = z
  .object({
    name: z.string(),
    title: z.string().exactOptional(),
    address: z.string(),
    terminal: z.string().exactOptional(),
    /** Printer that is the same machine. */
    printer: z.string().exactOptional(),
    interface: z.enum(copierInterfaces),
    profile: z.string().exactOptional(),
    module: z.string().exactOptional(),
    price: z.string().exactOptional(),
    /** Box that counts it. */
    box: z.string().exactOptional(),
    control: z
      .enum(copierControls)
      .meta({ description: "how far it is controlled, as its trial copies showed" }),
    ignoreScans: z.boolean().exactOptional(),
    ...support,
    /** True once `counters` come from the machine or its file; until then they are those of most models. */
    countersFound: z.boolean(),
    /** Profile that would count more at this machine. */
    betterProfile: z.string().exactOptional(),
    trial: trial.exactOptional(),
    /** Since when it does not answer the box that was asked. */
    silentSince: time.exactOptional(),
    /** Reason why its counters were not believed, and when. */
    alarm: z.object({ at: time, why: z.enum(["backwards", "other"]) }).exactOptional(),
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
/** Empty: none. */
const orNone = <T extends z.ZodType>(name: T) => z.union([z.literal(""), name]).exactOptional();
const address = z
  .string()
  .trim()
  .min(1)
  .max(253)
  .meta({ description: "name or address at which it answers SNMP" });

export const copierRoutes = routes({
  "GET /api/v1/copiers": {
    ...operator,
    summary: "Every copier, and how far it is controlled",
    answer: z.object({
      copiers: z.array(copierView),
      /** Profiles to choose from, by interface. */
      profiles: z.array(
        z.object({
          interface: z.enum(copierInterfaces),
          name: z.string(),
          title: z.string(),
          brands: z.array(z.string()).readonly(),
          ...support,
        }),
      ),
      /** Boxes that can count a copier; `here`: the one that answers. */
      boxes: z.array(z.object({ id: z.string(), name: z.string(), here: z.boolean() })),
    }),
  },
  "PUT /api/v1/copiers/{copier}": {
    ...operator,
    summary: "Add or change a copier. What is not given stays as it is, an empty text takes it away",
    params,
    body: z.strictObject({
      title: z.string().trim().max(64).exactOptional(),
      address: address.exactOptional(),
      terminal: orNone(terminalName),
      printer: orNone(printerName),
      interface: z.enum(copierInterfaces).exactOptional(),
      profile: z.string().trim().max(64).exactOptional(),
      module: z.string().trim().max(253).exactOptional(),
      price: orNone(priceName),
      ignoreScans: z
        .boolean()
        .exactOptional()
        .meta({ description: "leave its scan counter out, where copies move it too" }),
      box: z
        .uuid()
        .transform((value) => value as BoxId)
        .exactOptional(),
      version: version.exactOptional(),
    }),
    answer: copierView,
  },
  "DELETE /api/v1/copiers/{copier}": { ...operator, summary: "Remove a copier", params, answer: done },
  "POST /api/v1/copiers/proposal": {
    ...operator,
    summary: "Ask a machine who made it, and propose the profile of its counters",
    body: z.strictObject({ address }),
    answer: z.object({ profile: z.string(), title: z.string() }),
  },
  "POST /api/v1/copiers/{copier}/trial": {
    ...operator,
    summary:
      "Compare copies that somebody makes now with what is counted; answers when they are. `stopped`: it is closed with the first, to see whether that locks it",
    params,
    body: z.strictObject({
      part: z.enum(trialParts).default("counted").meta({
        description:
          "counted: black copies on A4; color: colour copies; scan: scanned pages; a3: black copies on A3",
      }),
      made: z.int().min(1).max(50).default(3),
    }),
    answer: copierView,
  },
  "GET /api/v1/copiers/{copier}/codes": {
    ...operator,
    summary: "The list of people's codes to load into a copier that has codes of its own, as CSV",
    params,
    answer: z.any(),
    file: true,
  },
  "POST /api/v1/copiers/{copier}/codes": {
    ...operator,
    summary: "Read the counters by code that a copier saved; what is new since the last file is charged",
    params,
    query: z.strictObject({
      reset: z
        .enum(codeResets)
        .exactOptional()
        .describe("Counters that were set to 0 since the last file: all, or those that are lower now"),
    }),
    document: ["application/octet-stream"],
    answer: z.object({
      people: z.int(),
      pages: z.int(),
      unknown: z.array(z.string()),
      /** Heads that were not understood, and codes whose row has no numbers: neither is charged. */
      unreadColumns: z.array(z.string()).readonly().exactOptional(),
      unreadCodes: z.array(z.string()).readonly().exactOptional(),
      /** True where the file was read before, and others since: nothing is charged. */
      repeat: z.literal(true).exactOptional(),
    }),
  },
  "GET /api/v1/me/copier-code": {
    who: "person",
    summary: "The code that I type at copiers with codes of their own; absent where there are none",
    answer: z.object({
      code: z.string().exactOptional(),
      /** Number and PIN for copiers that ask for both. */
      department: z.object({ id: z.string(), pin: z.string() }).exactOptional(),
    }),
  },
  "POST /api/v1/kiosk/copies": {
    who: "kiosk",
    summary:
      "Press the panel of the simulated copier beside this screen; refused where no card has opened it",
    body: z.strictObject({ function: z.enum(copierFunctions), pages: z.int().min(1).max(100) }),
    answer: done,
  },
});
