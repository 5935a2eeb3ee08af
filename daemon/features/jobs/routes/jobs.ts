// API routes with which operators list and manage live and ended jobs.

import { z } from "zod";
import { ruledChanges } from "#domain/jobs/charges/price.ts";
import { identityStrengths } from "#domain/jobs/job.ts";
import type { JobState } from "#domain/jobs/job-phase.ts";
import type { RestView } from "#domain/jobs/job-rest.ts";
import { senderSteps } from "#domain/jobs/sender-steps.ts";
import { maxEffectLength } from "#domain/limits/rule-effect.ts";
import { jobEnds } from "#domain/money/ledger.ts";
import { copierServices } from "#domain/printers/copier.ts";
import { savingCauses, savingFilters } from "#domain/reports/saving.ts";
import { jobMoney, movedCharge, plannedMove } from "#features/credit/routes.ts";
import { defineRoutes, usualSafeguards } from "#http/route.ts";
import { colorEstimated } from "#http/schemas/color-estimated.ts";
import { colorSides } from "#http/schemas/color-sides.ts";
import { listQuery, pageView } from "#http/schemas/lists.ts";
import { obstacleList } from "#http/schemas/obstacles.ts";
import { offeredUse, offerView } from "#http/schemas/offered-pages.ts";
import { printedPaper } from "#http/schemas/printed-paper.ts";
import type { ShapeOf } from "#http/schemas/shape-of.ts";
import {
  byName,
  done,
  jobRef,
  login,
  maxTextLength,
  moneyOut,
  nonNegativeInt,
  optionalFlag,
  printerName,
  purse,
  queryBoolean,
  queueName,
  stoppedView,
  text,
  time,
  typedLogin,
  undoSeconds,
} from "#http/schemas/shapes.ts";
import { jobFieldValues } from "./job-fields.ts";

export type { SavingFilter } from "#domain/reports/saving.ts";

export const jobView = z
  .object({
    id: z.string(),
    number: z.int().describe("The job's number, unique only within one box."),
    box: z.string().exactOptional().describe("The box that numbered the job, if it is not this box."),
    queue: z.string(),
    queueTitle: z.string().exactOptional(),
    service: z
      .enum(copierServices)
      .exactOptional()
      .describe("Set for a copy, scan or fax made at a copier; absent for a print."),
    title: z.string(),
    state: z.string<JobState>(),
    reasons: z.array(z.string()),
    held: z.boolean(),
    login: z.string().exactOptional(),
    userName: z.string().exactOptional(),
    userId: z.string().exactOptional(),
    named: z.string(),
    strength: z.enum(identityStrengths),
    senderSteps: z
      .array(z.enum(senderSteps))
      .exactOptional()
      .describe("How the box found who sent the job, in order."),
    createdAt: time
      .exactOptional()
      .describe(
        "When the job was submitted. Like `copies`, it is absent once the job exists only in the ledger.",
      ),
    address: z.string().exactOptional().describe("Network address of the sender, until the job ends."),
    printer: z.string().exactOptional(),
    purse: purse
      .exactOptional()
      .describe("The budget that pays or paid, or the establishment. Absent if it is the owner's credit."),
    purseTitle: z
      .string()
      .exactOptional()
      .describe("For an ended job: the title of that budget, if it has one."),
    activity: z.string().exactOptional().describe("Account or project named by the client."),
    activityCode: z
      .string()
      .exactOptional()
      .describe("The code that this activity has today, if it differs from `activity`."),
    chosenActivity: z
      .object({ name: z.string(), label: z.string() })
      .exactOptional()
      .describe("For a held job: the activity that it will count for, unless a print rule names another."),
    hasActivityChoice: z
      .literal(true)
      .exactOptional()
      .describe("The owner of a held job has several activities to choose from."),
    namedActivity: z
      .string()
      .exactOptional()
      .describe(
        "For an ended job: the code of the activity that the print client asked to charge the job to. Set only if that code matched no activity that could be charged.",
      ),
    fields: jobFieldValues.exactOptional().describe("Custom job fields, by name."),
    format: z.string().exactOptional(),
    bytes: z.int().exactOptional(),
    copies: z.int().exactOptional(),
    impressions: z.int().exactOptional(),
    impressionsColor: z.int().exactOptional(),
    colorSides,
    printedPapers: z
      .array(printedPaper)
      .exactOptional()
      .describe(
        "The pages of an ended job by paper size and colour. Absent if no paper came out, or its sizes are not known.",
      ),
    colorEstimated,
    expected: z
      .int()
      .exactOptional()
      .describe("Number of impressions that should have been printed; present only if fewer were."),
    sheets: z.int().exactOptional(),
    price: moneyOut
      .exactOptional()
      .describe(
        "For a held job, its current price. For an ended job that was not charged to any user, its final price. Absent if unknown.",
      ),
    offer: offerView.exactOptional().describe("For a held job whose owner has a quota that offers pages."),
    offered: offeredUse.exactOptional().describe("For an ended job: what was offered of it."),
    copyOn: z.string().exactOptional().describe("The box that keeps a second copy of the job's document."),
    away: z
      .object({ box: z.string(), seenAt: time.exactOptional() })
      .exactOptional()
      .describe(
        "Set if none of the boxes that store the job's document is reachable. Gives the box that received the job, and when that box last answered.",
      ),
    confidential: optionalFlag.describe(
      "True if only the owner may release the job, even if they have delegates.",
    ),
    waitReason: z.string().exactOptional().describe("Why a job that could print waits for its owner."),
    approver: z.string().exactOptional().describe("Whose approval the job awaits."),
    problem: z
      .string()
      .exactOptional()
      .describe("Refusal code that says why the job cannot be printed as it is."),
    sentence: z.string().exactOptional(),
    waitsForPrinter: optionalFlag.describe(
      "True while a released job waits for a printer that has not stopped. `sentence` says why.",
    ),
    endedAt: time.exactOptional(),
    charged: moneyOut.exactOptional(),
    watermark: z
      .string()
      .exactOptional()
      .describe(
        "For an ended job that a print rule stamped: the number on its pages, which also addresses the job.",
      ),
    saved: z
      .partialRecord(z.enum([...savingCauses, "declined"]), moneyOut)
      .exactOptional()
      .describe("Money saved on this job, by cause."),
    reason: z
      .string()
      .exactOptional()
      .describe("Why the job ended: keywords, or the reason typed by the person who ended it."),
    by: z
      .string()
      .exactOptional()
      .describe("Who deleted or stopped the job, or who released it on the owner's behalf."),
    byName,
    releasedBy: z.string().exactOptional().describe("The name of whoever printed the job for its owner."),
    refund: z
      .enum(["whole", "part"])
      .exactOptional()
      .describe("In a list of ended jobs: how much was refunded."),
    releasedByProgram: z
      .literal(true)
      .exactOptional()
      .describe("True if `releasedBy` names a program or an API key."),
    deleting: optionalFlag.describe(
      "True if the job will be deleted in a few seconds, unless that is undone.",
    ),
    unproven: optionalFlag.describe(
      "True if the printer's report did not prove how many pages were printed.",
    ),
    restJob: z
      .string()
      .exactOptional()
      .describe("For a stopped job: the id of the job that its rest became."),
    part: z
      .enum(["rest", "late"])
      .exactOptional()
      .describe(
        "For a later part of a job: its rest after a stop or beyond a budget, or pages that came out after a stop.",
      ),
    rest: z
      .object({
        printer: z.string().describe("Where the print stopped."),
        page: z
          .int()
          .exactOptional()
          .describe("Where the rest begins. Without a page, unfinished copies begin again."),
        copy: z.int().exactOptional(),
        suggested: optionalFlag.describe(
          "Set until a person has chosen the page, if the printer did not prove it.",
        ),
        mayComeOut: optionalFlag.describe("Set if the first printer did not confirm the cancellation."),
      } satisfies ShapeOf<RestView>)
      .exactOptional()
      .describe("Set if this job is the rest of a stopped print, while it waits or prints."),
    review: z.string().exactOptional().describe("Why an administrator should review the job."),
    signedIn: z
      .object({ login: z.string(), name: z.string() })
      .exactOptional()
      .describe("For copies that are nobody's: in whose session they came out."),
  })
  .meta({ id: "Job" });
export type JobView = z.output<typeof jobView>;

export const jobPlace = z
  .object({
    printer: z.string(),
    title: z.string().exactOptional().describe("The printer's display title, if it has one."),
    state: z.string(),
    price: moneyOut.exactOptional(),
    offer: offerView.exactOptional().describe("Present if the owner has a quota that offers pages."),
    purse: purse
      .exactOptional()
      .describe("The budget that pays the price, or the establishment. Absent if it is the owner's credit."),
    missing: moneyOut.exactOptional().describe("How much the owner's credit lacks for this price."),
    lacks: z
      .object({ code: z.string(), sentence: z.string() })
      .exactOptional()
      .describe(
        "Why a release at this price would be refused: a quota, the credit or a budget has too little.",
      ),
    obstacles: obstacleList,
    otherwise: z
      .array(z.string())
      .exactOptional()
      .describe("How the print would differ from the document as sent, in the reader's language."),
    asksSize: optionalFlag.describe(
      "The job would change size, as `otherwise` says, and so does not print by itself.",
    ),
    ruled: z
      .array(z.enum(ruledChanges))
      .exactOptional()
      .describe("Changes that the print rules make to the job at this printer."),
    ruledActivity: z
      .string()
      .exactOptional()
      .describe("The activity (a project or cost centre) to which a print rule charges the job."),
    effect: z
      .string()
      .exactOptional()
      .describe(
        "A token that stands for what the print rules and the paper do to the job at this printer. Send it with the request that releases the job. If this field is absent, send `none` instead.",
      ),
    keepsColor: optionalFlag.describe("True if the owner may override a rule that prints the job in black."),
    cheaper: z
      .object({ printer: z.string(), price: moneyOut, effect: z.string().exactOptional() })
      .exactOptional()
      .describe("Cheaper printer that a rule suggests, with the price there."),
    approval: z
      .object({ sentence: z.string(), mayAsk: z.boolean(), inBlack: moneyOut.exactOptional() })
      .exactOptional()
      .describe(
        "Present while the print lacks somebody's approval. `inBlack` is its price in black, if that needs none.",
      ),
    inBlack: moneyOut
      .exactOptional()
      .describe("The black-and-white price, if the printer refuses the job only because of its colour."),
    forbidden: optionalFlag.describe("True if the owner has no right to print at this printer."),
    sentence: z
      .string()
      .exactOptional()
      .describe("Why the job cannot be printed on this printer, in the reader's language."),
  })
  .describe(
    "A printer on which a held job could be printed. In a list of these, the first is the cheapest printer that can print the job now and unchanged. Printers that cannot print the job come last.",
  );

export type JobPlace = z.output<typeof jobPlace>;

export const shownEffect = z
  .string()
  .max(maxEffectLength)
  .exactOptional()
  .describe(
    "The token for what the print rules do to the job (`effect`), as it was when the user was shown the printer, or `none`. The request to release the job is refused if the rules now have a different effect.",
  );

const movedActivity = z.string().max(256).exactOptional();
const attributeFilter = z.string().trim().max(maxTextLength).exactOptional();
const params = z.object({ job: jobRef });

export const jobRoutes = defineRoutes("jobs", {
  "GET /api/v1/jobs": {
    summary: {
      en: "Held and printing jobs, oldest first; or finished jobs or those to review, newest first",
      fr: "Les impressions en attente ou en cours, les plus anciennes d'abord ; ou celles terminées ou à vérifier, les plus récentes d'abord",
    },
    permission: "jobs.see",
    query: z.strictObject({
      held: queryBoolean.exactOptional(),
      unclaimed: queryBoolean.exactOptional(),
      ended: queryBoolean.exactOptional(),
      review: queryBoolean.exactOptional(),
      user: typedLogin.exactOptional(),
      printer: printerName.exactOptional(),
      waitsFor: printerName
        .exactOptional()
        .describe("Only live jobs that wait for this printer, released or held."),
      state: z.enum(jobEnds).exactOptional().describe("Only jobs that ended in this state."),
      printed: queryBoolean
        .exactOptional()
        .describe("Only ended jobs that printed at least one page or, if `false`, none."),
      from: nonNegativeInt
        .exactOptional()
        .describe(
          "Only jobs submitted (for ended jobs: ended) at or after `from` and before `to`, in ms since 1970.",
        ),
      to: nonNegativeInt.exactOptional().describe("In milliseconds since 1970."),
      group: attributeFilter.describe(
        "Only ended jobs with this group, department, activity, format or source. An empty value selects jobs that lack the attribute.",
      ),
      site: attributeFilter.describe("Only the ended jobs of this site's people."),
      department: attributeFilter,
      paidBy: attributeFilter.describe(
        "Only the ended jobs behind this row of the cost report by department.",
      ),
      activity: attributeFilter,
      format: attributeFilter,
      source: attributeFilter,
      saved: z
        .enum(savingFilters)
        .exactOptional()
        .describe("Only ended jobs on which money was saved, either by the given cause or by any cause."),
      totals: queryBoolean.exactOptional().describe("Also sums all matching jobs, whatever the `limit`."),
      ...listQuery(["number", "title", "user", "state", "queue", "since"], "since"),
    }),
    answer: z.object({
      jobs: z.array(jobView),
      ...pageView,
      totals: z
        .object({
          impressions: z.int(),
          impressionsColor: z.int(),
          charged: moneyOut.exactOptional().describe("Only for ended jobs. Refunds are not taken off."),
        })
        .exactOptional(),
    }),
  },
  "GET /api/v1/jobs/{job}": {
    summary: {
      en: "One job, even a finished one. `printer`: price it for that printer instead of the cheapest. `payer`: say in `refusal` why its charge cannot move there",
      fr: "Une impression, même terminée. `printer` : calculer son prix sur cette imprimante plutôt que sur la moins chère. `payer` : dire dans `refusal` pourquoi son débit ne peut y être réimputé",
    },
    permission: "jobs.see",
    ifOrdered: "orders.see",
    params,
    query: z.strictObject({
      printer: printerName.exactOptional(),
      payer: purse.exactOptional(),
      login: login
        .exactOptional()
        .describe("For copies that were charged to nobody: the person who made them."),
      activity: movedActivity.describe("Tries the move of an ended job to this activity, without making it."),
    }),
    answer: jobView.extend({
      places: z.array(jobPlace).exactOptional().describe("The printers on which the job could be printed."),
      order: z.string().exactOptional().describe("The print room order that this job belongs to."),
      refusal: z.string().exactOptional(),
      toCharge: moneyOut.exactOptional().describe("What `payer` would be charged."),
      move: plannedMove.exactOptional(),
      ...jobMoney.shape,
    }),
  },
  "PUT /api/v1/jobs/{job}/refund": {
    summary: {
      en: "Refund a finished job in full or in part, with its VAT. A job is refunded only once",
      fr: "Rembourser une impression terminée, en tout ou en partie, avec sa TVA. Une seule fois par impression",
    },
    permission: "money.refund",
    reauthentication: "large-amounts",
    approval: "never",
    repeat: "runs-again",
    params,
    body: z.strictObject({
      amount: z.int().min(0).exactOptional().describe("In ten-thousandths of the currency unit."),
      pages: z
        .int()
        .min(0)
        .max(1_000_000)
        .exactOptional()
        .describe(
          "Number of pages to refund. The price of these pages is refunded, unless `amount` is given. If `pages` is omitted, it is computed in proportion to the amount refunded.",
        ),
      colorPages: z
        .int()
        .min(0)
        .max(1_000_000)
        .exactOptional()
        .describe(
          "How many of the refunded pages are in colour. If omitted, the same proportion as in the job.",
        ),
      charge: z
        .string()
        .max(256)
        .exactOptional()
        .describe("Which charge to refund, if the job has several. Defaults to the first."),
      reason: text,
    }),
    answer: z.object({
      givenBack: moneyOut,
      pages: z.int(),
      balance: moneyOut,
      lapsed: jobMoney.shape.lapsed,
    }),
  },
  "PUT /api/v1/jobs/{job}/payer": {
    summary: {
      en: "Move a finished job to another activity or payer. A new payer gets a new charge, and the former one a refund. Repeating the request has no effect",
      fr: "Déplacer une impression finie vers une autre activité ou un autre payeur. Un nouveau payeur est débité, et l'ancien remboursé. La même demande répétée ne déplace rien de plus",
    },
    permission: "money.refund",
    reauthentication: "large-amounts",
    approval: "never",
    repeat: "runs-again",
    params,
    body: z.strictObject({
      purse: purse
        .exactOptional()
        .describe("The credit of the job's owner, or a budget or the establishment that may pay for them."),
      activity: movedActivity.describe(
        "In place of `purse`: any activity, or an empty text for none. The payer follows from it.",
      ),
      login: login
        .exactOptional()
        .describe("For copies that were charged to nobody: the person who made them."),
      charge: z
        .string()
        .max(256)
        .exactOptional()
        .describe(
          "Which charge to move. Defaults to the first. With it, a late repeat cannot undo a later move.",
        ),
      reason: text.exactOptional(),
    }),
    answer: movedCharge,
  },
  "PUT /api/v1/jobs/{job}/approval": {
    summary: {
      en: "Confirm a job's unverified charge, which removes it from the review list",
      fr: "Confirmer le débit non vérifié d'une impression, qui quitte la liste à vérifier",
    },
    permission: "jobs.change",
    ...usualSafeguards,
    params,
    answer: done,
  },
  "POST /api/v1/jobs/{job}/release": {
    summary: {
      en: "Release a held job to a printer. Responds once its price is reserved; read the job for the outcome. After a failed release, use a new idempotency key",
      fr: "Libérer une impression sur une imprimante. Répond dès que le prix est réservé ; consulter l'impression pour le résultat. Après un échec, utiliser une nouvelle clé d'idempotence",
    },
    permission: "jobs.release",
    ifOrdered: "orders.handle",
    reauthentication: "never",
    approval: "never",
    repeat: "by-key",
    params,
    body: z.strictObject({
      printer: printerName,
      shown: z
        .int()
        .min(0)
        .exactOptional()
        .describe(
          "The price that the user was shown, in ten-thousandths of the currency unit. The release is refused if it differs.",
        ),
      effect: shownEffect,
      activity: text
        .exactOptional()
        .describe(
          "The activity (a project or cost centre) to charge. It must be one of those of the job's owner.",
        ),
      purse: purse
        .exactOptional()
        .describe("Who pays, instead of the preset purse. It must be one of those of the job's owner."),
      fields: jobFieldValues.exactOptional().describe("Values for the required fields that the job lacks."),
      agreed: optionalFlag.describe("Confirms the question that a print rule asks."),
    }),
    answer: z.object({ reservation: z.string(), reserved: moneyOut, impressions: z.int() }),
  },
  "DELETE /api/v1/jobs/{job}": {
    summary: {
      en: "Delete a job after `undo` seconds. A printing job is stopped at once, and only its printed pages are charged",
      fr: "Supprimer une impression après `undo` secondes. En cours, elle est arrêtée aussitôt, et seules les pages sorties sont débitées",
    },
    permission: "jobs.change",
    ...usualSafeguards,
    params,
    query: z.strictObject({ reason: text.exactOptional(), undo: undoSeconds.exactOptional() }),
    answer: stoppedView,
  },
  "POST /api/v1/jobs/{job}/keep": {
    summary: {
      en: "Undo a job's deletion within its undo delay",
      fr: "Annuler la suppression d'une impression pendant le délai prévu",
    },
    permission: "jobs.change",
    ...usualSafeguards,
    params,
    answer: jobView,
  },
  "POST /api/v1/jobs/{job}/stop": {
    summary: {
      en: "Stop a printing job on any box. Only printed pages are charged; if there are none, the job is held again",
      fr: "Arrêter une impression en cours, sur n'importe quel boîtier : ce qui est sorti est débité, le reste remboursé. Si rien n'est sorti, elle reste en attente",
    },
    permission: "jobs.change",
    ifOrdered: "orders.handle",
    ...usualSafeguards,
    params,
    answer: stoppedView,
  },
  "POST /api/v1/jobs/{job}/assignment": {
    summary: {
      en: "Assign an unclaimed job, or reassign a held one, to a user who then pays for it. `login` may be a visitor's code",
      fr: "Attribuer une impression non réclamée, ou réattribuer une impression en attente, à la personne qui la paiera. `login` peut être le code d'un visiteur",
    },
    permission: "jobs.change",
    ...usualSafeguards,
    params,
    body: z.strictObject({ login: typedLogin, reason: text }),
    answer: jobView,
  },
  "POST /api/v1/jobs/{job}/activity": {
    summary: {
      en: "Choose the activity of a held job, among those of its owner",
      fr: "Choisir l'activité d'une impression en attente, parmi celles de son propriétaire",
    },
    permission: "jobs.change",
    ...usualSafeguards,
    params,
    body: z.strictObject({ activity: text }),
    answer: jobView,
  },
  "POST /api/v1/jobs/{job}/queue": {
    summary: {
      en: "Move a held job to another queue, or to a printer's queue, whose printers and prices then apply",
      fr: "Déplacer une impression en attente vers une autre file, ou celle d'une imprimante, dont les imprimantes et les prix s'appliquent alors",
    },
    permission: "jobs.change",
    ...usualSafeguards,
    params,
    body: z
      .strictObject({ queue: queueName.exactOptional(), printer: printerName.exactOptional() })
      .describe("The target queue, given by its name or by one of its printers."),
    answer: jobView,
  },
});
