// Routes of the first-run wizard, which follows the creation of the administrator: its progress, and the
// actions that only the wizard needs.

import { z } from "zod";
import { declinableSteps, firstSteps } from "#domain/boxes/first-steps.ts";
import { obstacles, payerKinds } from "#domain/limits/print-terms.ts";
import { audiences } from "#domain/people/group-nesting.ts";
import { defineRoutes, usualSafeguards } from "#http/route.ts";
import type { ShapeWith } from "#http/schemas/shape-of.ts";
import { cardNumber, login, printerName, queryBoolean, terminalName } from "#http/schemas/shapes.ts";
import type { Readiness } from "#state/people/headcount.ts";

const step = z.enum([
  "place",
  "network",
  "printer",
  "calibration",
  "terminal",
  "prices",
  "person",
  "payment",
  "patrons",
  "photocopy",
  "mail",
  "backup",
  "ready",
]);

export const firstRunView = z
  .object({
    open: z.boolean().describe("True while the setup wizard of a new box is not finished."),
    step: step.exactOptional(),
    printer: z.string().exactOptional(),
    person: z.string().exactOptional(),
    reader: z.string().exactOptional().describe("The name of a terminal that has a working card reader."),
  })
  .meta({ id: "FirstRun" });
export type FirstRunView = z.output<typeof firstRunView>;

const firstStepView = z.object({
  step: z.enum(firstSteps),
  state: z.enum(["done", "waiting", "declined"]),
  copier: z.string().exactOptional().describe("The copier whose unfinished test keeps this step waiting."),
});
export type FirstStepView = z.output<typeof firstStepView>;
const stepsView = z.object({ steps: z.array(firstStepView) });

const schoolGroup = z.object({
  group: z.string().describe("The group that a list's people are put in. It may not exist yet."),
  groups: z.array(z.string()).describe("All groups of this kind that have members."),
  departments: z.array(z.string()).describe("The classes or departments of their members."),
});
const schoolView = z.object({ pupils: schoolGroup, staff: schoolGroup, noColor: schoolGroup });
export type SchoolView = z.output<typeof schoolView>;

const readiness = z.object({
  lines: z
    .array(
      z.object({
        audience: z.enum(audiences),
        pays: z.enum(payerKinds),
        obstacle: z.enum(obstacles).exactOptional().describe("Why they cannot print."),
        lacksDepartment: z.boolean(),
        people: z.int(),
        users: z
          .array(z.object({ id: z.string(), login: z.string() }))
          .describe("The first 500, if they cannot print."),
      } satisfies ShapeWith<keyof Readiness>),
    )
    .describe(
      "The people other than the caller, grouped by whether they can print a black page and who pays for it. Empty while there is no printer.",
    ),
  canCallerPrint: z.boolean(),
  withoutPassword: z
    .array(z.string())
    .describe(
      "The logins of those who have no password, neither here nor in a directory. `lines` does not count them as able to print.",
    ),
  withoutSignIn: z
    .int()
    .describe(
      "How many have no way to sign in and get no slip, such as the people of a cloud without a working sign-in service. `lines` does not count them as able to print.",
    ),
});
export type ReadinessView = z.output<typeof readiness>;

export const firstRunRoutes = defineRoutes("setup", {
  "GET /api/v1/first-run": {
    summary: { en: "The progress of the setup assistant", fr: "L'avancement de la mise en service" },
    permission: "settings.change",
    answer: firstRunView,
  },
  "PUT /api/v1/first-run": {
    summary: {
      en: "Record a step of the setup assistant, or its completion. An earlier step is ignored",
      fr: "Enregistrer une étape de la mise en service, ou sa fin. Une étape antérieure est ignorée",
    },
    permission: "settings.change",
    ...usualSafeguards,
    body: z.strictObject({
      step: step.or(z.literal("done")),
      printer: printerName.exactOptional(),
      person: login.exactOptional(),
    }),
    answer: firstRunView,
  },
  "GET /api/v1/first-run/steps": {
    summary: {
      en: "The setup checklist: which steps are done, pending or dismissed",
      fr: "Les premiers pas faits, en attente ou écartés, d'après les données du site",
    },
    permission: "settings.change",
    answer: stepsView,
  },
  "PUT /api/v1/first-run/steps/{step}": {
    summary: {
      en: "Dismiss a step of the setup checklist or one of the cluster's precautions, or restore it",
      fr: "Écarter un des premiers pas ou une précaution de l'ensemble, ou les rétablir",
    },
    permission: "settings.change",
    ...usualSafeguards,
    params: z.object({ step: z.enum(declinableSteps) }),
    body: z.strictObject({ declined: z.boolean() }),
    answer: stepsView,
  },
  "GET /api/v1/first-run/school": {
    summary: {
      en: "The groups of the public, the staff and those without colour, and on request who can print",
      fr: "Les groupes du public, du personnel et des personnes sans couleur, et sur demande qui peut imprimer",
    },
    permission: "settings.change",
    query: z.object({ readiness: queryBoolean.exactOptional(), card: cardNumber.exactOptional() }),
    answer: schoolView.extend({
      readiness: readiness.exactOptional(),
      isCardTaken: z
        .boolean()
        .exactOptional()
        .describe("Whether the number given as `card` is that of somebody else's card."),
    }),
  },
  "GET /api/v1/school": {
    summary: {
      en: "The groups of the public and of the staff, with their departments. A group that does not exist is absent",
      fr: "Les groupes du public et du personnel, avec leurs départements. Un groupe qui n'existe pas est absent",
    },
    subject: "people",
    permission: "people.see",
    answer: z.object({
      pupils: schoolGroup.exactOptional(),
      staff: schoolGroup.exactOptional(),
      isStaffOnly: z
        .boolean()
        .exactOptional()
        .describe("True at a kind of establishment where only staff print."),
    }),
  },
  "POST /api/v1/first-run/terminal": {
    summary: {
      en: "Assign a plugged-in card reader to a printer. `restarts`: the box restarts to apply this",
      fr: "Associer un lecteur de cartes branché à une imprimante. `restarts` : le boîtier redémarre pour l'appliquer",
    },
    permission: "settings.change",
    ...usualSafeguards,
    body: z.strictObject({ printer: printerName }),
    answer: z.object({ terminal: z.string().exactOptional(), restarts: z.boolean() }),
  },
  "POST /api/v1/first-run/test-print": {
    summary: {
      en: "Create a three-page test job for a user, which is refunded once printed. Without `printer`, it waits to be released. `staysCharged`: an ordinary box could not arrange the refund with a main box",
      fr: "Créer pour une personne une impression d'essai de trois pages, remboursée une fois imprimée. Sans `printer`, elle attend sa libération. `staysCharged` : un boîtier ordinaire n'a pas pu convenir du remboursement avec un principal",
    },
    permission: "settings.change",
    ...usualSafeguards,
    body: z.strictObject({ login, printer: printerName.exactOptional() }),
    answer: z.object({ job: z.int(), staysCharged: z.literal(true).exactOptional() }),
  },
  "POST /api/v1/terminals/{terminal}/card-readings": {
    summary: {
      en: "Read the next card at a terminal without signing it in. `number` is absent if none is read within 30 seconds",
      fr: "Lire la prochaine carte à un terminal sans ouvrir de session. `number` est absent si aucune n'est lue en 30 secondes",
    },
    subject: "terminals",
    permission: "cards.change",
    ...usualSafeguards,
    params: z.object({ terminal: terminalName }),
    answer: z.object({ number: z.string().exactOptional() }),
  },
});
