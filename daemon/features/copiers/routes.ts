// API routes for copiers: setup, tests with real copies (trials), user codes and the demo's simulated panel.
import { z } from "zod";
import {
  codeResets,
  copierControls,
  copierFunctions,
  copierInterfaces,
  counterFeatures,
  profileProofs,
  trialParts,
  trialPrices,
} from "../../domain/printers/copier.ts";
import { type BoxId, type CopierName, namePattern } from "../../domain/ids.ts";
import { defineRoutes, note } from "../../http/route.ts";
import { done, priceName, printerName, terminalName, time, version } from "../../http/schemas/shapes.ts";
import { panelRoutes } from "./routes/panel.ts";

export type { PanelView } from "./routes/panel.ts";

const support = {
  proof: z
    .enum(profileProofs)
    .meta(
      note(
        "evidence for the profile: a recording of a real device, other programs, or none",
        "preuve du profil : l'enregistrement d'un vrai appareil, d'autres programmes, ou aucune",
      ),
    ),
  counters: z
    .record(z.enum(counterFeatures), z.enum([...profileProofs, "unknown"]))
    .meta(
      note(
        "what is counted apart, each with its evidence; unknown: it is not",
        "ce qui est compté à part, avec sa preuve ; unknown : ne l'est pas",
      ),
    ),
};

const trialResult = z.object({
  at: time,
  made: z.int(),
  counted: z.int(),
  /**
   * Other price categories whose counters were also advanced by the test pages. Any such category makes the
   * trial fail.
   */
  alsoMoved: z.array(z.enum(trialPrices)).readonly().exactOptional(),
  /** Only for the test with A3 copies: how far the total copy counter advanced. */
  total: z.int().exactOptional(),
});

const trial = trialResult.extend({
  color: trialResult.exactOptional(),
  scan: trialResult.exactOptional(),
  a3: trialResult.exactOptional(),
  /** True if the copier stopped in mid-job when it was locked. */
  locked: z.literal(true).exactOptional(),
  /** Number of sheets that the copier still printed after it was locked. */
  runsOn: z.int().exactOptional(),
});

export const copierView = z
  .object({
    name: z.string(),
    title: z.string().exactOptional(),
    address: z.string(),
    terminal: z.string().exactOptional(),
    /** The printer that is the same machine as this copier. */
    printer: z.string().exactOptional(),
    interface: z.enum(copierInterfaces),
    profile: z.string().exactOptional(),
    module: z.string().exactOptional(),
    price: z.string().exactOptional(),
    /** The box that reads this copier's counters. */
    box: z.string().exactOptional(),
    control: z
      .enum(copierControls)
      .meta(
        note(
          "how far it is controlled, as its trial copies showed",
          "jusqu'où il est contrôlé, d'après ses copies d'essai",
        ),
      ),
    ignoreScans: z.boolean().exactOptional(),
    /** Set if people sign in on the copier's own panel. */
    panelSignIn: z.literal(true).exactOptional(),
    ...support,
    /**
     * True once `counters` was read from the copier or its counter file. Until then it holds what most models
     * support.
     */
    countersFound: z.boolean(),
    /** A profile that would read more of this copier's counters. */
    betterProfile: z.string().exactOptional(),
    trial: trial.exactOptional(),
    /** When the copier stopped answering the box that served this request. */
    silentSince: time.exactOptional(),
    /** When and why the copier's counter readings were rejected. */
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
/** Makes a name optional; the empty string clears it. */
const orNone = <T extends z.ZodType>(name: T) => z.union([z.literal(""), name]).exactOptional();
const address = z
  .string()
  .trim()
  .min(1)
  .max(253)
  .meta(note("name or address at which it answers SNMP", "nom ou adresse où il répond en SNMP"));

export const routes = defineRoutes({
  ...panelRoutes,
  "GET /api/v1/copiers": {
    summary: {
      en: "Every copier, and how far it is controlled",
      fr: "Tous les copieurs, et à quel point ils sont contrôlés",
    },
    subject: "printers",
    who: "operator",
    permission: "printers.see",
    freshProof: "never",
    approval: "never",
    repeat: "runs-again",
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
      /** Boxes that can read a copier's counters. `here` marks the box that served this request. */
      boxes: z.array(z.object({ id: z.string(), name: z.string(), here: z.boolean() })),
    }),
  },
  "PUT /api/v1/copiers/{copier}": {
    summary: {
      en: "Add or change a copier. What is not given stays as it is, an empty text takes it away",
      fr: "Ajouter ou modifier un copieur. Ce qui n'est pas donné reste, un texte vide le retire",
    },
    subject: "printers",
    who: "operator",
    permission: "queues.change",
    freshProof: "never",
    approval: "never",
    repeat: "runs-again",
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
        .meta(
          note(
            "leave its scan counter out, where copies move it too",
            "ignorer son compteur de numérisations, si les copies le font aussi avancer",
          ),
        ),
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
    subject: "printers",
    who: "operator",
    permission: "queues.change",
    freshProof: "never",
    approval: "never",
    repeat: "runs-again",
    params,
    answer: done,
  },
  "POST /api/v1/copiers/proposal": {
    summary: {
      en: "Ask a machine who made it, and propose the profile of its counters",
      fr: "Demander à une machine qui l'a fabriquée, et proposer le profil de ses compteurs",
    },
    subject: "printers",
    who: "operator",
    permission: "queues.change",
    freshProof: "never",
    approval: "never",
    repeat: "runs-again",
    body: z.strictObject({ address }),
    answer: z.object({ profile: z.string(), title: z.string() }),
  },
  "POST /api/v1/copiers/{copier}/trial": {
    summary: {
      en: "Compare copies that somebody makes now with what is counted; answers when they are. `stopped`: it is closed with the first, to see whether that locks it",
      fr: "Comparer des copies faites maintenant avec ce qui est compté ; répond quand elles le sont. `stopped` : il est fermé à la première, pour voir si cela le verrouille",
    },
    subject: "printers",
    who: "operator",
    permission: "queues.change",
    freshProof: "never",
    approval: "never",
    repeat: "runs-again",
    params,
    body: z.strictObject({
      part: z
        .enum(trialParts)
        .default("counted")
        .meta(
          note(
            "counted: black copies on A4; color: colour copies; scan: scanned pages; a3: black copies on A3",
            "counted : copies noires en A4 ; color : copies couleur ; scan : pages numérisées ; a3 : copies noires en A3",
          ),
        ),
      made: z.int().min(1).max(50).default(3),
    }),
    answer: copierView,
  },
  "GET /api/v1/copiers/{copier}/codes": {
    summary: {
      en: "The list of people's codes to load into a copier that has codes of its own, as CSV",
      fr: "La liste des codes à charger dans un copieur qui a ses propres codes, en CSV",
    },
    subject: "printers",
    who: "operator",
    permission: "cards.change",
    freshProof: "never",
    approval: "never",
    repeat: "runs-again",
    audit: { act: "copier codes downloaded", when: "after" },
    params,
    answer: z.any(),
    file: true,
  },
  "POST /api/v1/copiers/{copier}/codes": {
    summary: {
      en: "Read the counters by code that a copier saved; what is new since the last file is charged",
      fr: "Lire les compteurs par code qu'un copieur a enregistrés ; ce qui est nouveau depuis le dernier fichier est débité",
    },
    subject: "printers",
    who: "operator",
    permission: "queues.change",
    freshProof: "never",
    approval: "never",
    repeat: "runs-again",
    params,
    query: z.strictObject({
      reset: z
        .enum(codeResets)
        .exactOptional()
        .meta(
          note(
            "Counters that were set to 0 since the last file: all, or those that are lower now",
            "compteurs remis à zéro depuis le dernier fichier : tous, ou ceux qui ont reculé",
          ),
        ),
    }),
    document: ["application/octet-stream"],
    answer: z.object({
      people: z.int(),
      pages: z.int(),
      unknown: z.array(z.string()),
      /** Column headings that were not recognised, and codes whose row has no numbers. Neither is charged. */
      unreadColumns: z.array(z.string()).readonly().exactOptional(),
      unreadCodes: z.array(z.string()).readonly().exactOptional(),
      /**
       * True if this is an old counter file: it was imported before, and a newer one has been imported since.
       * Nothing is charged.
       */
      repeat: z.literal(true).exactOptional(),
    }),
  },
  "GET /api/v1/me/copier-code": {
    summary: {
      en: "The code that I type at copiers with codes of their own; absent where there are none",
      fr: "Le code que je tape aux copieurs qui ont leurs propres codes ; absent s'il n'y en a pas",
    },
    subject: "me",
    who: "person",
    permission: "account",
    freshProof: "never",
    approval: "never",
    repeat: "runs-again",
    answer: z.object({
      code: z.string().exactOptional(),
      /** The user's department number and PIN, for copiers that ask for both instead of a single code. */
      department: z.object({ id: z.string(), pin: z.string() }).exactOptional(),
    }),
  },
  "POST /api/v1/kiosk/copies": {
    summary: {
      en: "Press the panel of the simulated copier beside this screen; refused where no card has opened it",
      fr: "Appuyer sur le panneau du copieur simulé à côté de cet écran ; refusé si aucune carte ne l'a ouvert",
    },
    subject: "screen",
    who: "kiosk",
    permission: "none",
    freshProof: "never",
    approval: "never",
    repeat: "runs-again",
    body: z.strictObject({ function: z.enum(copierFunctions), pages: z.int().min(1).max(100) }),
    answer: done,
  },
});
