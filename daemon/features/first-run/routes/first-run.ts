// Routes of the first-run wizard, which follows the creation of the administrator: its progress, and the
// actions that only the wizard needs.
import { z } from "zod";
import { firstSteps } from "../../../domain/boxes/first-steps.ts";
import { defineRoutes } from "../../../http/route.ts";
import { login, printerName, terminalName } from "../../../http/schemas/shapes.ts";

const step = z.enum(["place", "network", "printer", "calibration", "prices", "person", "mail", "ready"]);

export const firstRunView = z
  .object({
    /** True while the setup wizard of a new box is not finished. */
    open: z.boolean(),
    step: step.exactOptional(),
    printer: z.string().exactOptional(),
    person: z.string().exactOptional(),
    /** The name of a terminal that has a working card reader. */
    reader: z.string().exactOptional(),
  })
  .meta({ id: "FirstRun" });
export type FirstRunView = z.output<typeof firstRunView>;

const firstStepView = z.object({ step: z.enum(firstSteps), state: z.enum(["done", "waiting", "declined"]) });
export type FirstStepView = z.output<typeof firstStepView>;
const stepsView = z.object({ steps: z.array(firstStepView) });

/** A group, which may not exist yet, and the classes or departments of its members. */
const schoolGroup = z.object({ group: z.string(), departments: z.array(z.string()) });
const schoolView = z.object({ pupils: schoolGroup, staff: schoolGroup, noColor: schoolGroup });
export type SchoolView = z.output<typeof schoolView>;

export const firstRunRoutes = defineRoutes({
  "GET /api/v1/first-run": {
    summary: { en: "How far the first run has come", fr: "Jusqu'où la mise en service est arrivée" },
    subject: "setup",
    who: "operator",
    permission: "settings.change",
    freshProof: "never",
    approval: "never",
    repeat: "runs-again",
    answer: firstRunView,
  },
  "PUT /api/v1/first-run": {
    summary: {
      en: "A step is reached, or all is done. Reaching an earlier one again changes nothing",
      fr: "Une étape est atteinte, ou tout est fait. En atteindre de nouveau une précédente ne change rien",
    },
    subject: "setup",
    who: "operator",
    permission: "settings.change",
    freshProof: "never",
    approval: "never",
    repeat: "runs-again",
    body: z.strictObject({
      step: step.or(z.literal("done")),
      printer: printerName.exactOptional(),
      person: login.exactOptional(),
    }),
    answer: firstRunView,
  },
  "GET /api/v1/first-run/steps": {
    summary: {
      en: "Which first steps are done, waiting or declined, judged from the site's records",
      fr: "Les premiers pas faits, en attente ou écartés, d'après les données du site",
    },
    subject: "setup",
    who: "operator",
    permission: "settings.change",
    freshProof: "never",
    approval: "never",
    repeat: "runs-again",
    answer: stepsView,
  },
  "PUT /api/v1/first-run/steps/{step}": {
    summary: {
      en: "Take a first step off the checklist, or put it back",
      fr: "Écarter un des premiers pas de la liste, ou l'y remettre",
    },
    subject: "setup",
    who: "operator",
    permission: "settings.change",
    freshProof: "never",
    approval: "never",
    repeat: "runs-again",
    params: z.object({ step: z.enum(firstSteps) }),
    body: z.strictObject({ declined: z.boolean() }),
    answer: stepsView,
  },
  "GET /api/v1/first-run/school": {
    summary: {
      en: "The groups of pupils, staff and classes without colour, with their departments",
      fr: "Les groupes des élèves, du personnel et des classes sans couleur, avec leurs départements",
    },
    subject: "setup",
    who: "operator",
    permission: "settings.change",
    freshProof: "never",
    approval: "never",
    repeat: "runs-again",
    answer: schoolView,
  },
  "GET /api/v1/school": {
    summary: {
      en: "The groups of pupils and of staff, with their classes or departments. A group that does not exist is absent",
      fr: "Les groupes des élèves et du personnel, avec leurs classes ou départements. Un groupe qui n'existe pas est absent",
    },
    subject: "people",
    who: "operator",
    permission: "people.see",
    freshProof: "never",
    approval: "never",
    repeat: "runs-again",
    answer: z.object({ pupils: schoolGroup.exactOptional(), staff: schoolGroup.exactOptional() }),
  },
  "POST /api/v1/first-run/terminal": {
    summary: {
      en: "Let a card reader that is plugged in serve this printer. `restarts`: the box starts again for it",
      fr: "Faire servir cette imprimante par un lecteur de cartes branché. `restarts` : le boîtier redémarre pour cela",
    },
    subject: "setup",
    who: "operator",
    permission: "settings.change",
    freshProof: "never",
    approval: "never",
    repeat: "runs-again",
    body: z.strictObject({ printer: printerName }),
    answer: z.object({ terminal: z.string().exactOptional(), restarts: z.boolean() }),
  },
  "POST /api/v1/first-run/test-print": {
    summary: {
      en: "A test page in three sides, as a job of this person: it waits like any other until it is released",
      fr: "Une page d'essai en trois faces, comme impression de cette personne : elle attend comme toute autre d'être libérée",
    },
    subject: "setup",
    who: "operator",
    permission: "settings.change",
    freshProof: "never",
    approval: "never",
    repeat: "runs-again",
    body: z.strictObject({ login }),
    answer: z.object({ job: z.int() }),
  },
  "POST /api/v1/terminals/{terminal}/card-readings": {
    summary: {
      en: "Wait for the next card at a terminal's reader, and take it from its session. `number` is absent where none came in half a minute",
      fr: "Attendre la prochaine carte au lecteur d'un terminal, et la prendre à sa session. `number` manque si aucune n'est venue en une demi-minute",
    },
    subject: "terminals",
    who: "operator",
    permission: "cards.change",
    freshProof: "never",
    approval: "never",
    repeat: "runs-again",
    params: z.object({ terminal: terminalName }),
    answer: z.object({ number: z.string().exactOptional() }),
  },
});
