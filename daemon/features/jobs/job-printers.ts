// Lists the printers for a held job, each with its price or the reason why it cannot print the job.

import type { Core } from "#core.ts";
import { isAtSites, listSitesOfBox } from "#domain/boxes/cut-plan.ts";
import { defined } from "#domain/defined.ts";
import type { PrinterName } from "#domain/ids.ts";
import type { Quote } from "#domain/jobs/charges/price.ts";
import { listOmissions } from "#domain/jobs/driver-passthrough.ts";
import type { Job } from "#domain/jobs/job.ts";
import { listOmittedOptions } from "#domain/jobs/options/ticket-adaptation.ts";
import {
  certainRefusalOf,
  computeMissingCredit,
  type Explanation,
  missingCreditOf,
} from "#domain/jobs/release-step.ts";
import { toEffectField } from "#domain/limits/rule-effect.ts";
import { isRefusal, isRefusedAs, lacksOnlyColorRight, type Refusal } from "#domain/refusal.ts";
import { printerDisplayName, printerTitleOf } from "#http/printer-titles.ts";
import { toObstaclesField } from "#http/schemas/obstacle-views.ts";
import { mayKeepColor } from "#printing/jobs/color-exemption.ts";
import type { PrinterCondition } from "#printing/printers/printer-monitor.ts";
import { formatMoney } from "#words/format.ts";
import { type Language, say } from "#words/index.ts";
import { differenceSentences, reflowSentences } from "#words/printing/size-change.ts";
import { refusalSentence } from "#words/problems/refusal-sentence.ts";
import { type Reader, refusalSentenceFor, staffObstacleSentences } from "#words/problems/staff-sentence.ts";
import { describeColorElsewhere, lacksColorRight } from "./color-elsewhere.ts";
import type { JobPlace } from "./routes/jobs.ts";

/**
 * Lists a job's printers, best first. First come those that can print the job now and exactly as
 * requested: those of this box's site, then the others, each cheapest first. Printers that cannot print the job
 * come last, each with the reason.
 */
export function printersForJob(
  core: Core,
  job: Job,
  language: Language,
  conditions: readonly PrinterCondition[],
  printers = core.accounting.query({ name: "job-printers", job: job.id }),
  reader: Reader = "owner",
): JobPlace[] {
  const [explanations = []] = core.accounting.query({
    name: "explain-releases",
    jobs: [{ job: job.id, printers }],
    depth: "verdict",
  });
  const findAllowedQuote = (printer: PrinterName): Quote | undefined => {
    const explanation = explanations[printers.indexOf(printer)];
    return explanation && !certainRefusalOf(explanation) ? explanation.quote : undefined;
  };
  const states = mapPrinterStates(conditions);
  const quotes = explanations.map(({ quote, refusal }) => quote ?? (refusal as Refusal));
  const colorAdvice = quotes.some(lacksColorRight)
    ? describeColorElsewhere(
        language,
        quotes.map((quote, n) => ({ quote, title: printerDisplayName(core, printers[n] as PrinterName) })),
      )
    : undefined;
  const far = listFarPrinters(core, printers);
  const distanceOf = ({ printer }: JobPlace): number => Number(far.has(printer));
  // The layout is the same at every printer, so it is added after they are ranked.
  const reflow = reflowSentences(language, job.document?.facts?.reflow);
  const withReflow = (place: JobPlace): JobPlace =>
    reflow.length === 0 ? place : { ...place, otherwise: [...(place.otherwise ?? []), ...reflow] };
  return printers
    .map((printer, n): JobPlace => {
      const explanation = explanations[n] as Explanation;
      const quote = quotes[n] as Quote | Refusal;
      const state = states.get(printer) ?? "unknown";
      const obstacles = toObstaclesField(
        core,
        explanation.obstacles,
        language,
        reader === "staff" ? staffObstacleSentences : undefined,
      ).obstacles?.map((each) => (each.isColor && colorAdvice ? { ...each, sentence: colorAdvice } : each));
      const named = { printer, ...printerTitleOf(core, printer), ...defined({ obstacles }) };
      return isRefusal(quote)
        ? {
            ...named,
            state,
            sentence:
              (lacksColorRight(quote) && colorAdvice) ||
              refusalSentenceFor[reader](language, quote, core.currency),
            ...monochromePriceOf(core, job, printer, quote),
            ...(lacksPrintRight(quote) ? { forbidden: true as const } : {}),
          }
        : {
            ...named,
            state,
            price: quote.total,
            ...defined({ offer: quote.offered }),
            ...toEffectField(quote),
            ...defined({ asksSize: quote.asksSize }),
            ...defined({ purse: quote.purse, missing: computeMissingCredit([quote], explanation) }),
            ...describeShortage(core, certainRefusalOf(explanation), language, reader),
            ...describeOmissions(core, job, printer, quote, language),
            ...describeRuleEffects(core, job, printer, quote, findAllowedQuote),
            ...(quote.ruled?.approvers ? describeApproval(core, job, printer, language) : {}),
          };
    })
    .sort((a, b) => rankOf(a) - rankOf(b) || distanceOf(a) - distanceOf(b) || (a.price ?? 0) - (b.price ?? 0))
    .map(withReflow);
}

const lacksPrintRight = (refusal: Refusal): boolean =>
  isRefusedAs(refusal, "right-missing") && refusal.with.function === "print";

/** Lists the printers that stand at another site than this box. */
function listFarPrinters({ accounting, box }: Core, printers: readonly PrinterName[]): ReadonlySet<string> {
  const sites = listSitesOfBox(accounting.query({ name: "sites-with-boxes" }), box);
  return new Set(
    printers.filter((printer) => !isAtSites(sites, accounting.query({ name: "printer", printer })?.site)),
  );
}

/** Returns the black-and-white price, if the printer refuses the job only because of its colour. */
function monochromePriceOf(
  { accounting }: Core,
  job: Job,
  printer: PrinterName,
  refusal: Refusal,
): Pick<JobPlace, "inBlack"> {
  const black =
    lacksOnlyColorRight(refusal) &&
    accounting.query({ name: "quote", job: job.id, printer, ticket: { ...job.ticket, color: "monochrome" } });
  return !black || isRefusal(black) ? {} : { inBlack: black.total };
}

/** Says whose approval the print still lacks at this printer, if anybody's. */
function describeApproval(
  { accounting, currency }: Core,
  job: Job,
  printer: PrinterName,
  language: Language,
): Pick<JobPlace, "approval"> {
  const need = accounting.query({ name: "approval-need", job: job.id, printer });
  if (!need) return {};
  const { refusal, inBlack } = need;
  const sentence = refusalSentence(language, refusal, currency);
  return {
    approval: { sentence, mayAsk: refusal.refused === "rule-approval-needed", ...defined({ inBlack }) },
  };
}

/** Returns what the print rules change at this printer, and any cheaper printer that they suggest. */
function describeRuleEffects(
  { accounting }: Core,
  job: Job,
  printer: PrinterName,
  { ruled, total }: Quote,
  findAllowedQuote: (printer: PrinterName) => Quote | undefined,
): Pick<JobPlace, "ruled" | "ruledActivity" | "keepsColor" | "cheaper"> {
  if (!ruled) return {};
  const { becomes, suggested, activity } = ruled;
  const code = activity && accounting.query({ name: "unit", kind: "activity", unit: activity })?.unit.code;
  const suggestedQuote = suggested && findAllowedQuote(suggested);
  return {
    ...(becomes.length === 0 ? {} : { ruled: [...becomes] }),
    ...defined({ ruledActivity: code ?? activity }),
    ...(becomes.includes("black") && mayKeepColor(accounting, job, printer)
      ? { keepsColor: true as const }
      : {}),
    ...(suggestedQuote && !suggestedQuote.asksSize && suggestedQuote.total < total
      ? { cheaper: { printer: suggested, price: suggestedQuote.total, ...toEffectField(suggestedQuote) } }
      : {}),
  };
}

/**
 * Returns a printer's sort rank, lowest first. The order is chosen so that a user who accepts the first
 * printer gets the document's own colours and paper size.
 */
function rankOf({ price, state, lacks, otherwise }: JobPlace): number {
  if (price === undefined) return 8;
  return (isPrinterDown(state) ? 4 : 0) + (lacks ? 2 : 0) + (otherwise ? 1 : 0);
}

/** Says whether a printer in this state cannot print now: it is stopped or unreachable. */
export const isPrinterDown = (state: string): boolean => state === "stopped" || state === "unreachable";

/** Lists the job's options that this printer would leave out, in the words that its terminal uses. */
function describeOmissions(
  { accounting }: Core,
  job: Job,
  printer: PrinterName,
  quote: Quote,
  language: Language,
): Pick<JobPlace, "otherwise"> {
  const facts = job.document?.facts;
  const capabilities = accounting.query({ name: "printer", printer })?.capabilities;
  const omissions = facts
    ? listOmissions(quote, facts, listOmittedOptions(job.ticket, facts, capabilities, job.document?.format))
    : [];
  if (omissions.length === 0 && !quote.resized) return {};
  const name = printerDisplayName({ accounting }, printer);
  return { otherwise: differenceSentences(language, name, { leavesOut: omissions, resized: quote.resized }) };
}

/** Maps the names of printers to their states. */
export const mapPrinterStates = (conditions: readonly PrinterCondition[]): ReadonlyMap<string, string> =>
  new Map(conditions.map(({ name, state }) => [name, state]));

/** Says why a print that has a price would be refused: for a quota, or because its purse has too little. */
function describeShortage(
  { currency, zone }: Core,
  refusal: Refusal | undefined,
  language: Language,
  reader: Reader,
): Pick<JobPlace, "lacks"> {
  if (!refusal) return {};
  const missing = missingCreditOf(refusal);
  const sentence =
    reader === "owner" && missing !== undefined && refusal.with?.here === undefined
      ? say(language, "portal.missing", { missing: formatMoney(language, missing, currency) })
      : refusalSentenceFor[reader](language, refusal, currency, zone);
  return { lacks: { code: refusal.refused, sentence } };
}
