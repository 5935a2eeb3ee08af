// Printers for a waiting job, with their prices, and the reasons against the others.
import type { PrinterName, UserId } from "../../domain/ids.ts";
import type { Job } from "../../domain/job.ts";
import type { Money } from "../../domain/money.ts";
import { omissionsOf } from "../../domain/original.ts";
import type { Quote } from "../../domain/price.ts";
import { leftOut } from "../../domain/printing.ts";
import { isOnlyColor, isRefusal, type Refusal } from "../../domain/refusal.ts";
import { effectField } from "../../domain/rule-effect.ts";
import { type Language, say } from "../../words/index.ts";
import { sentence } from "../../words/refusals.ts";
import { mayKeepColor } from "../../printing/jobs/colors.ts";
import type { JobPlace } from "./routes/jobs.ts";
import type { PrinterCondition } from "../../printing/printers/printer-monitor.ts";
import type { Core } from "../../core.ts";
import { printerName, titleOf } from "../../http/printer-titles.ts";

/** The cheapest first, of those that print it now and as it is; where it cannot come out last, each with why. */
export function printersForJob(
  deps: Core,
  job: Job,
  language: Language,
  conditions: readonly PrinterCondition[],
): JobPlace[] {
  const printers = deps.accounting.query({ name: "queue", queue: job.queue })?.printers ?? [];
  return printers
    .map((printer): JobPlace => {
      const quote = deps.accounting.query({ name: "quote", job: job.id, printer });
      const state = stateOf(conditions, printer);
      const named = { printer, ...titleOf(deps, printer) };
      return isRefusal(quote)
        ? {
            ...named,
            state,
            sentence: sentence(language, quote, deps.currency),
            ...inBlack(deps, job, printer, quote),
          }
        : {
            ...named,
            state,
            price: quote.total,
            ...effectField(quote),
            ...missingOf(deps, job.sender.user, quote.total),
            ...otherwise(deps, job, printer, quote, language),
            ...ruledAt(deps, job, printer, quote),
          };
    })
    .sort((a, b) => hindrance(a) - hindrance(b) || (a.price ?? 0) - (b.price ?? 0));
}

/** Price in black at a printer that refuses only the colours. */
function inBlack(
  { accounting }: Core,
  job: Job,
  printer: PrinterName,
  refusal: Refusal,
): Pick<JobPlace, "inBlack"> {
  const black =
    isOnlyColor(refusal) &&
    accounting.query({ name: "quote", job: job.id, printer, ticket: { ...job.ticket, color: "monochrome" } });
  return !black || isRefusal(black) ? {} : { inBlack: black.total };
}

/** Effect of the place's rules there: what they change, and the cheaper printer that they suggest. */
function ruledAt(
  { accounting }: Core,
  job: Job,
  printer: PrinterName,
  { ruled, total }: Quote,
): Pick<JobPlace, "ruled" | "ruledActivity" | "keepsColor" | "cheaper"> {
  if (!ruled) return {};
  const { becomes, suggested, activity } = ruled;
  const there = suggested && accounting.query({ name: "quote", job: job.id, printer: suggested });
  return {
    ...(becomes.length === 0 ? {} : { ruled: [...becomes] }),
    ...(activity === undefined ? {} : { ruledActivity: activity }),
    ...(becomes.includes("black") && mayKeepColor(accounting, job, printer)
      ? { keepsColor: true as const }
      : {}),
    ...(there && !isRefusal(there) && there.total < total
      ? { cheaper: { printer: suggested, price: there.total, ...effectField(there) } }
      : {}),
  };
}

/** Order of the printers: a user who only presses the button gets the document's colours and paper. */
function hindrance({ price, state, missing, otherwise }: JobPlace): number {
  if (price === undefined) return 8;
  return (standsStill(state) ? 4 : 0) + (missing === undefined ? 0 : 2) + (otherwise ? 1 : 0);
}

/** Says whether a printer in this state prints nothing now: it is stopped or unreachable. */
export const standsStill = (state: string): boolean => state === "stopped" || state === "unreachable";

/** Differences in the print, with the words of the screen beside that printer. */
function otherwise(
  { accounting }: Core,
  job: Job,
  printer: PrinterName,
  quote: Quote,
  language: Language,
): Pick<JobPlace, "otherwise"> {
  const facts = job.document?.facts;
  const able = accounting.query({ name: "printer", printer })?.capabilities;
  const left = facts ? omissionsOf(quote, facts, leftOut(job.ticket, facts, able, job.document?.format)) : [];
  return left.length === 0
    ? {}
    : {
        otherwise: left.map((what) =>
          say(language, `screen.leaves-out.${what}`, { printer: printerName({ accounting }, printer) }),
        ),
      };
}

/** State of one printer among the conditions; `unknown` where it has none. */
export const stateOf = (conditions: readonly PrinterCondition[], printer: PrinterName): string =>
  conditions.find(({ name }) => name === printer)?.state ?? "unknown";

/** Amount that a user's credit lacks of a price, if any. */
export function missingOf(deps: Core, user: UserId | undefined, total: Money): { missing?: number } {
  const userCredit = user === undefined ? undefined : deps.accounting.query({ name: "user-credit", user });
  return userCredit?.limited && total > userCredit.spendable ? { missing: total - userCredit.spendable } : {};
}
