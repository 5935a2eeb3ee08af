// Builds the text of a notification to a user. Pure.
import { printedNothingReason } from "#domain/jobs/charges/page-count-evidence.ts";
import { driverOptions } from "#domain/jobs/driver-file.ts";
import { asksForAnswer } from "#domain/jobs/job-question.ts";
import { splitCauses } from "#domain/jobs/print-end.ts";
import type { Purse } from "#domain/limits/purse.ts";
import { money } from "#domain/money/money.ts";
import type { Refusal, RefusalCode } from "#domain/refusal.ts";
import { isOwnReason } from "#domain/reports/own-reasons.ts";
import {
  approvalStepOf,
  asksAboutOldCards,
  isAboutGift,
  isAboutNewCard,
  isAboutNewPassword,
  isAboutScans,
  type Message,
} from "#domain/reports/user-notification.ts";
import { formatMoney, formatWhen } from "./format.ts";
import { type Language, say } from "./index.ts";
import { purseLabel } from "./money/purses.ts";
import { placeCharges } from "./place-usage.ts";
import { endCausesSentence } from "./printing/print-end.ts";
import { sizeText } from "./printing/size-change.ts";
import { refusalSentence } from "./problems/refusal-sentence.ts";

/**
 * Returns a notification's text. `title` is the document's title, already escaped by the caller as needed.
 * `zone` is the site's time zone and defaults to the device's.
 */
export function messageSentence(
  language: Language,
  message: Message,
  currency: string,
  title: string,
  zone?: string,
): string {
  if (isAboutNewPassword(message)) return passwordSentence(language, message, zone);
  const { purse, purseTitle, decision, reason, rest } = message.facts ?? {};
  const kept = rest && message.event === "refunded" ? ` ${say(language, "rest.kept")}` : "";
  const ending = causesText(language, message) + releaserText(language, message) + kept;
  if (purse === undefined || message.problem !== undefined || (decision === undefined && !placeCharges()))
    return eventSentence(language, message, currency, title, zone) + ending;
  const payer = purseLabel(language, purse as Purse, purseTitle?.toString());
  if (decision === undefined)
    return `${eventSentence(language, message, currency, title, zone)} ${say(language, "purse.paid-by", { payer })}${ending}`;
  const refunded = formatMoney(language, message.refunded ?? money(0), currency);
  return say(language, "message.refund-to-purse", { title, refunded, payer, reason: String(reason) });
}

/** Returns an extra sentence with why a print stopped or which option it lacks, or "". */
function causesText(language: Language, { problem, printer, facts }: Message): string {
  // A refusal's own sentence has its causes.
  const sentence = problem ? "" : endCausesSentence(language, printer, splitCauses(facts?.["causes"]));
  return sentence === "" ? "" : ` ${sentence}`;
}

/** Returns an extra sentence naming who printed the job for its owner, or "". */
function releaserText(language: Language, { facts }: Message): string {
  const name = facts?.["releasedBy"];
  if (name === undefined) return "";
  return ` ${name ? say(language, "job.released-by", { name }) : say(language, "job.released-by-desk")}.`;
}

/** Says why a job waits. Without a refusal, nothing is left but to release it. */
export const questionSentence = (
  language: Language,
  refusal: Refusal | undefined,
  currency: string,
): string => (refusal ? refusalSentence(language, refusal, currency) : say(language, "job.to-confirm"));

function eventSentence(
  language: Language,
  message: Message,
  currency: string,
  title: string,
  zone: string | undefined,
): string {
  const { event, problem, job, credited, facts = {} } = message;
  const amounts = [message.amount, message.refunded, Number(facts["missing"] ?? 0)];
  const [amount, refunded, missing = ""] = amounts.map((value = 0) =>
    formatMoney(language, money(value), currency),
  );
  if (approvalStepOf(message)) return approvalSentence(language, message, title, amount ?? "");
  if (isAboutGift(message))
    return say(language, "message.gift", { name: String(facts["givenBy"]), amount: amount ?? "" });
  if (isAboutNewCard(message) || asksAboutOldCards(message)) return cardSentence(language, message);
  switch (event) {
    case "printed":
      return printedSentence(language, message, title, amount ?? "") + missedText(language, facts, currency);
    case "refunded":
      if (facts["pages"] !== undefined)
        return say(language, "message.refund-pages", {
          title,
          n: Number(facts["pages"]),
          reason: String(facts["reason"]),
        });
      if (facts["decision"] !== undefined) {
        const key = facts["decision"] === "given" ? "message.refund-given" : "message.refund-refused";
        const answer = { title, refunded: refunded ?? "", reason: String(facts["reason"]) };
        if (facts["lapsed"] === undefined) return say(language, key, answer);
        const lapsed = formatMoney(language, money(Number(facts["lapsed"])), currency);
        return say(language, "message.refund-lapsed", { ...answer, lapsed });
      }
      return stoppedSentence(language, message, title, refunded ?? "");
    case "expired":
      return isAboutScans(message)
        ? scansSentence(language, facts, zone)
        : expirySentence(language, facts, title, zone);
    case "credit-low":
      if (facts["budget"] !== undefined)
        return say(language, "message.budget-low", { name: String(facts["budget"]), amount: amount ?? "" });
      if (facts["owes"]) return say(language, "message.owes");
      return say(language, "message.credit-low", { amount: amount ?? "" });
    default:
      if (problem === "document-password-error") return say(language, "message.locked", { title });
      if (problem === "card-unknown")
        return say(language, "message.card-unknown", { ends: String(facts["ends"]) });
      if (credited) return say(language, "message.credited", { title });
      // Where a cut is the cause, the refusal's own sentence says so.
      if (problem === "account-limit-reached" && job && facts["missing"] && !facts["here"] && !facts["lent"])
        return say(language, "message.lacks-credit", { title, missing });
      if (problem === "rule-approval-awaited")
        return say(language, "message.approval.awaited", { title, name: String(facts["manager"]) });
      if (problem === "size-changes")
        return say(language, "message.size-changes", {
          title,
          resized: sizeText(language, String(facts["resized"])),
        });
      if (problem === "strength-too-low" && job)
        return say(language, facts["atReader"] ? "message.not-by-card" : "message.named-only", { title });
      if (facts["saved"] !== undefined) {
        const saved = formatMoney(language, money(Number(facts["saved"])), currency);
        return say(language, "message.offer", { title, printer: String(facts["name"]), saved });
      }
      return say(
        language,
        asksForAnswer(problem) || facts["confirmed"] ? "message.waits" : "message.refused",
        {
          title,
          sentence: refusalSentence(language, { refused: problem as RefusalCode, with: facts }, currency),
        },
      );
  }
}

/** Says who set the password, and when. A key and the command line have no name. */
function passwordSentence(language: Language, { at, facts }: Message, zone: string | undefined): string {
  const name = String(facts?.["passwordBy"] || say(language, "message.password-set.staff"));
  return say(language, "message.password-set", { name, at: formatWhen(language, at, zone) });
}

function cardSentence(language: Language, message: Message): string {
  const { facts = {} } = message;
  return isAboutNewCard(message)
    ? say(language, facts["replaced"] ? "message.card-replaced" : "message.card-added", {
        ends: String(facts["newCard"]),
        n: Number(facts["replaced"] ?? 0),
      })
    : say(language, "message.card-replaces", { ends: String(facts["ends"]), n: Number(facts["replaces"]) });
}

/** Says that a job or an order was printed. It names no amount where the pages cost nobody any money. */
function printedSentence(language: Language, message: Message, title: string, amount: string): string {
  const { impressions: n = 0, printer, facts = {} } = message;
  const offered = Number(facts["offered"] ?? 0);
  const isFree = facts["purse"] === "establishment" || (offered > 0 && !message.amount);
  const cost = isFree ? say(language, "message.cost.none") : amount;
  const offer = offered > 0 ? ` ${say(language, "message.offered", { n: offered })}` : "";
  if (facts["order"] !== undefined)
    return (
      (isFree
        ? say(language, "message.order.ready", { title })
        : orderSentence(language, facts, title, amount)) + offer
    );
  if (facts["causes"] === printedNothingReason)
    return say(language, "message.uncounted", { title, amount: cost });
  const printed =
    printer === undefined
      ? say(language, "message.printed", { title, n, amount: cost })
      : say(language, "message.printed-at", { title, printer, n, amount: cost });
  const late = facts["late"]
    ? ` ${say(language, "rest.late")} ${say(language, "rest.late.refund")}`.trimEnd()
    : "";
  const resized = facts["resized"] ? ` ${sizeText(language, String(facts["resized"]))}` : "";
  return printed + offer + late + resized + lostOptionsText(language, facts);
}

/** Returns an extra sentence naming the cheaper printer about which the owner was not asked, or "". */
function missedText(
  language: Language,
  { cheaper, saved }: NonNullable<Message["facts"]>,
  currency: string,
): string {
  if (cheaper === undefined) return "";
  const amount = formatMoney(language, money(Number(saved)), currency);
  return ` ${say(language, "message.cheaper", { printer: String(cheaper), saved: amount })}`;
}

/** Says that a print stopped halfway. Its owner is refunded only what their own credit had set aside. */
function stoppedSentence(language: Language, message: Message, title: string, refunded: string): string {
  const { impressions: n = 0, printer, facts = {} } = message;
  if (n === 0) return say(language, "message.unconfirmed", { title });
  if (facts["purse"] !== undefined || !message.refunded)
    return printer === undefined
      ? say(language, "message.stopped", { title, n })
      : say(language, "message.stopped-at", { title, printer, n });
  return printer === undefined
    ? say(language, "message.refunded", { title, n, refunded })
    : say(language, "message.refunded-at", { title, printer, n, refunded });
}

/** Says that somebody asks for the approval of a print, or what the approver answered. */
function approvalSentence(language: Language, message: Message, title: string, amount: string): string {
  const { name: who = say(language, "print-approval.administrator"), reason, color } = message.facts ?? {};
  const name = String(who);
  const step = approvalStepOf(message);
  if (step === "asked") {
    const n = message.impressions ?? 0;
    return say(language, color ? "message.approval.asked.color" : "message.approval.asked", {
      name,
      n,
      amount,
    });
  }
  const answer = say(language, `message.approval.${step ?? "declined"}`, { name, title });
  return reason ? `${answer} ${say(language, "message.approval.word", { reason: String(reason) })}` : answer;
}

/** Says how many scans wait and until when, or that some have expired. */
const scansSentence = (
  language: Language,
  { scans, until }: NonNullable<Message["facts"]>,
  zone: string | undefined,
): string =>
  scans
    ? say(language, "message.scans", { n: Number(scans), at: formatWhen(language, Number(until), zone) })
    : say(language, "message.scans.expired");

/** Says that a job was deleted or reassigned, will expire soon, or has expired. */
function expirySentence(
  language: Language,
  facts: NonNullable<Message["facts"]>,
  title: string,
  zone: string | undefined,
): string {
  if (facts["reassigned"])
    return facts["to"]
      ? say(language, "message.reassigned.to", { title, name: String(facts["to"]) })
      : say(language, "message.reassigned", { title });
  if (facts["boxLost"] !== undefined) return say(language, "message.box-lost", { title });
  if (isOwnReason(String(facts["reason"]))) return say(language, "message.deleted.plain", { title });
  if (facts["reason"] !== undefined)
    return say(language, "message.deleted", { title, reason: String(facts["reason"]) });
  if (facts["until"] !== undefined)
    return say(language, "message.expiring", {
      title,
      at: formatWhen(language, Number(facts["until"]), zone),
    });
  return say(language, "message.expired", { title });
}

/** Returns an extra sentence naming the driver options that were lost in conversion, or "" if none were. */
function lostOptionsText(language: Language, { lost }: NonNullable<Message["facts"]>): string {
  const names = driverOptions.filter((option) => String(lost).split(" ").includes(option));
  const options = new Intl.ListFormat(language).format(
    names.map((option) => say(language, `driver.option.${option}`)),
  );
  return names.length === 0 ? "" : ` ${say(language, "message.converted", { options })}`;
}

/** The sentence about an order of the print room that was quoted, refused or printed. */
function orderSentence(
  language: Language,
  facts: NonNullable<Message["facts"]>,
  title: string,
  amount: string,
): string {
  const { order, answer, partly, unfinished } = facts;
  if (unfinished) return say(language, "message.order.unfinished", { title, amount });
  if (partly) return `${say(language, "message.order.rest-canceled", { title })} ${answer ?? ""}`.trim();
  if (order === "refused")
    return say(language, `message.order.refused${answer ? ".why" : ""}`, {
      title,
      answer: String(answer),
    });
  return say(language, `message.order.${order === "quoted" || order === "stopped" ? order : "printed"}`, {
    title,
    amount,
  });
}
