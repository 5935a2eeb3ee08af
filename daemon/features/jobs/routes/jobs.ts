// Jobs: those that wait, and how the last ones ended.
import { z } from "zod";
import { copierServices } from "../../../domain/copier.ts";
import { jobEnds } from "../../../domain/ledger.ts";
import { maxEffectLength } from "../../../domain/rule-effect.ts";
import { savedBys, savingCauses } from "../../../domain/saving.ts";
import { jobFieldValues } from "./job-fields.ts";
import { listQuery, pageView } from "../../../http/schemas/lists.ts";
import { note, defineRoutes } from "../../../http/route.ts";
import {
  done,
  jobRef,
  longestText,
  moneyOut,
  printerName,
  queueName,
  stopped,
  text,
  time,
  typedLogin,
  undoSeconds,
  yes,
} from "../../../http/schemas/shapes.ts";
import { jobMoney } from "../../credit/routes.ts";

export type { SavedBy } from "../../../domain/saving.ts";

export const jobView = z
  .object({
    id: z.string(),
    /** Each box counts its own. */
    number: z.int(),
    /** The box that counts, where it is another one. */
    box: z.string().exactOptional(),
    queue: z.string(),
    /** Made at a copier, not printed. */
    service: z.enum(copierServices).exactOptional(),
    title: z.string(),
    state: z.string(),
    reasons: z.array(z.string()),
    held: z.boolean(),
    login: z.string().exactOptional(),
    named: z.string(),
    strength: z.enum(["none", "named", "bound", "proven"]),
    /** Absent where only the ledger still knows the job, as are its copies. */
    createdAt: time.exactOptional(),
    /** Address of the sender, while the job lives. */
    address: z.string().exactOptional(),
    printer: z.string().exactOptional(),
    /** Account or project named by the client. */
    activity: z.string().exactOptional(),
    /** Code that was sent with an ended job, and that no activity was charged for. */
    namedActivity: z.string().exactOptional(),
    fields: jobFieldValues
      .exactOptional()
      .meta(note("Extra fields, by their names", "champs en plus, par leur nom")),
    format: z.string().exactOptional(),
    bytes: z.int().exactOptional(),
    copies: z.int().exactOptional(),
    impressions: z.int().exactOptional(),
    impressionsColor: z.int().exactOptional(),
    /** Number of impressions that were to be printed, where fewer came out. */
    expected: z.int().exactOptional(),
    sheets: z.int().exactOptional(),
    /** Price now, or at the end where no user was charged; absent where it is unknown. */
    price: moneyOut.exactOptional(),
    /** The box that keeps a second copy of its document. */
    copyOn: z.string().exactOptional(),
    /** No box that has its document answers: the one that took it, and when it did last. */
    away: z.object({ box: z.string(), seenAt: time.exactOptional() }).exactOptional(),
    /** Reason why it cannot be printed as it is. */
    problem: z.string().exactOptional(),
    sentence: z.string().exactOptional(),
    endedAt: time.exactOptional(),
    charged: moneyOut.exactOptional(),
    /** Money that it saved, by cause. */
    saved: z.partialRecord(z.enum([...savingCauses, "declined"]), moneyOut).exactOptional(),
    /** Reason of its end: keywords, or the words of the person who ended it. */
    reason: z.string().exactOptional(),
    /** Name of the actor who deleted or stopped it, or who printed it for its owner. */
    by: z.string().exactOptional(),
    /** Deletion in a few seconds, which can be taken back until then. */
    deleting: z.literal(true).exactOptional(),
    /** The printer did not prove what came out. */
    unproven: z.literal(true).exactOptional(),
    /** Reason why an administrator should look at it. */
    review: z.string().exactOptional(),
  })
  .meta({ id: "Job" });
export type JobView = z.output<typeof jobView>;

/** Printer for a waiting job: the cheapest that prints it now and as it is comes first, those that cannot last. */
export const jobPlace = z.object({
  printer: z.string(),
  /** Name that people read, where the printer has one. */
  title: z.string().exactOptional(),
  state: z.string(),
  price: moneyOut.exactOptional(),
  /** Amount that its owner lacks of that price. */
  missing: moneyOut.exactOptional(),
  /** Differences to the document as it was sent, in the reader's language. */
  otherwise: z.array(z.string()).exactOptional(),
  /** Changes that the place's rules make to it. */
  ruled: z.array(z.enum(["black", "two-sided", "confidential"])).exactOptional(),
  /** Activity that a rule charges it to. */
  ruledActivity: z.string().exactOptional(),
  /** Stands for all that the rules do there: send it with the release. Absent: `none`. */
  effect: z.string().exactOptional(),
  /** Its owner may have the colours back. */
  keepsColor: z.literal(true).exactOptional(),
  /** Cheaper printer that a rule suggests, with the price there. */
  cheaper: z
    .object({ printer: z.string(), price: moneyOut, effect: z.string().exactOptional() })
    .exactOptional(),
  /** Price in black, where only colour is refused. */
  inBlack: moneyOut.exactOptional(),
  /** Reason why it cannot be printed there, in the reader's language. */
  sentence: z.string().exactOptional(),
});

export type JobPlace = z.output<typeof jobPlace>;

/** `effect` of the place that was shown, or `none`. A release is refused where the rules do something else by now. */
export const shownEffect = z.string().max(maxEffectLength).exactOptional();

const fact = z.string().trim().max(longestText).exactOptional();
const whole = z.coerce.number().int().min(0);
const params = z.object({ job: jobRef });

export const jobRoutes = defineRoutes({
  "GET /api/v1/jobs": {
    summary: {
      en: "Jobs that wait or print, oldest first; or those that ended, or of these the ones to be looked at, newest first",
      fr: "Les impressions qui attendent ou s'impriment, les plus anciennes d'abord ; ou celles qui sont terminées, ou parmi elles celles à vérifier, les plus récentes d'abord",
    },
    subject: "jobs",
    who: "operator",
    permission: "jobs.see",
    freshProof: "never",
    approval: "never",
    repeat: "runs-again",
    query: z.strictObject({
      held: yes.exactOptional(),
      unclaimed: yes.exactOptional(),
      ended: yes.exactOptional(),
      review: yes.exactOptional(),
      user: typedLogin.exactOptional(),
      printer: printerName.exactOptional(),
      /** End of the jobs. */
      state: z.enum(jobEnds).exactOptional(),
      /** Only ended jobs of which something came out; `false`: nothing. */
      printed: yes.exactOptional(),
      /** ms since 1970: those that came, or ended, from then on, and before `to`. */
      from: whole.exactOptional(),
      to: whole.exactOptional(),
      /** Only ended jobs with these facts, as reports know them; empty: without one. */
      group: fact,
      department: fact,
      activity: fact,
      format: fact,
      source: fact,
      /** Only ended jobs that saved something, by this cause or by any. */
      saved: z.enum(savedBys).exactOptional(),
      ...listQuery(["number", "title", "user", "state", "queue", "since"], "since"),
    }),
    answer: z.object({ jobs: z.array(jobView), ...pageView }),
  },
  "GET /api/v1/jobs/{job}": {
    summary: {
      en: "One job, also after it ended. `printer`: what it would cost there, instead of where it is cheapest",
      fr: "Une impression, même terminée. `printer` : ce qu'elle coûterait là, au lieu de l'endroit le moins cher",
    },
    subject: "jobs",
    who: "operator",
    permission: "jobs.see",
    freshProof: "never",
    approval: "never",
    repeat: "runs-again",
    params,
    query: z.strictObject({ printer: printerName.exactOptional() }),
    answer: jobView.extend({ places: z.array(jobPlace).exactOptional(), ...jobMoney.shape }),
  },
  "PUT /api/v1/jobs/{job}/refund": {
    summary: {
      en: "Give back what was charged for a job that ended, or a part of it, with its VAT. Once: the same asked again gives nothing more",
      fr: "Rembourser ce qui a été débité pour une impression finie, ou une partie, avec sa TVA. Une fois : la même demande répétée ne rend rien de plus",
    },
    subject: "jobs",
    who: "operator",
    permission: "money.refund",
    freshProof: "large-amounts",
    approval: "never",
    repeat: "runs-again",
    params,
    body: z.strictObject({
      amount: z.int().min(0).exactOptional(),
      /** Without an amount their price is refunded. Absent: the share of the amount in the price. */
      pages: z.int().min(0).max(1_000_000).exactOptional(),
      /** Colour pages among them. Absent: their share. */
      colorPages: z.int().min(0).max(1_000_000).exactOptional(),
      /** One of several charges of the job. Absent: its first. */
      charge: z.string().max(256).exactOptional(),
      reason: text,
    }),
    answer: z.object({ givenBack: moneyOut, pages: z.int(), balance: moneyOut }),
  },
  "PUT /api/v1/jobs/{job}/approval": {
    summary: {
      en: "Say that what was charged without proof is right: the job is to be looked at no more",
      fr: "Dire que ce qui a été débité sans preuve est juste : l'impression n'est plus à vérifier",
    },
    subject: "jobs",
    who: "operator",
    permission: "jobs.change",
    freshProof: "never",
    approval: "never",
    repeat: "runs-again",
    params,
    answer: done,
  },
  "POST /api/v1/jobs/{job}/release": {
    summary: {
      en: "Release a waiting job to a printer. Answers once it is reserved; the job tells the rest. A key of which nothing came is refused: use a new one",
      fr: "Libérer une impression en attente sur une imprimante. Répond dès que l'argent est réservé ; l'impression dit la suite. Une clé dont rien n'est sorti est refusée : prenez-en une nouvelle",
    },
    subject: "jobs",
    who: "operator",
    permission: "jobs.release",
    freshProof: "never",
    approval: "never",
    repeat: "by-key",
    params,
    body: z.strictObject({
      printer: printerName,
      shown: z.int().min(0).exactOptional(),
      effect: shownEffect,
      /** One of the activities of the job's owner. */
      activity: text.exactOptional(),
    }),
    answer: z.object({ reservation: z.string(), reserved: moneyOut, impressions: z.int() }),
  },
  "DELETE /api/v1/jobs/{job}": {
    summary: {
      en: "Delete a job, `undo` seconds later. One that is being printed is stopped at once: what came out is charged, the rest refunded",
      fr: "Supprimer une impression. En cours, elle est arrêtée : ce qui est sorti est débité, le reste remboursé",
    },
    subject: "jobs",
    who: "operator",
    permission: "jobs.change",
    freshProof: "never",
    approval: "never",
    repeat: "runs-again",
    params,
    query: z.strictObject({ reason: text.exactOptional(), undo: undoSeconds.exactOptional() }),
    answer: stopped,
  },
  "POST /api/v1/jobs/{job}/keep": {
    summary: {
      en: "Take back the deletion of a job, within the seconds that were given for it",
      fr: "Revenir sur la suppression d'une impression, pendant les secondes prévues pour cela",
    },
    subject: "jobs",
    who: "operator",
    permission: "jobs.change",
    freshProof: "never",
    approval: "never",
    repeat: "runs-again",
    params,
    answer: jobView,
  },
  "POST /api/v1/jobs/{job}/stop": {
    summary: {
      en: "Stop a job that is being printed, at any box: what came out is charged, the rest refunded. It waits again if nothing came out",
      fr: "Arrêter une impression en cours, sur n'importe quel boîtier : ce qui est sorti est débité, le reste remboursé. Si rien n'est sorti, elle reste en attente",
    },
    subject: "jobs",
    who: "operator",
    permission: "jobs.change",
    freshProof: "never",
    approval: "never",
    repeat: "runs-again",
    params,
    answer: stopped,
  },
  "POST /api/v1/jobs/{job}/assignment": {
    summary: {
      en: "Say whose waiting job it is: nobody's until now, or somebody else's, who is no longer charged for it",
      fr: "Dire à qui est une impression en attente : à personne jusqu'ici, ou à quelqu'un d'autre, qui ne la paie plus",
    },
    subject: "jobs",
    who: "operator",
    permission: "jobs.change",
    freshProof: "never",
    approval: "never",
    repeat: "runs-again",
    params,
    body: z.strictObject({ login: typedLogin, reason: text }),
    answer: jobView,
  },
  "POST /api/v1/jobs/{job}/queue": {
    summary: {
      en: "Move a waiting job to another queue, or to a printer and its queue: its printers and prices hold from now on",
      fr: "Déplacer une impression en attente vers une autre file : ses imprimantes et ses prix valent désormais",
    },
    subject: "jobs",
    who: "operator",
    permission: "jobs.change",
    freshProof: "never",
    approval: "never",
    repeat: "runs-again",
    params,
    /** Either names the queue. */
    body: z.strictObject({ queue: queueName.exactOptional(), printer: printerName.exactOptional() }),
    answer: jobView,
  },
});
