// Applies print rules and opening hours at a copier, to decide whether a user may copy, at what price and
// for which activity.

import { defined } from "#domain/defined.ts";
import type { PrinterName, QueueName } from "#domain/ids.ts";
import { quoteCopies, type UserPrices } from "#domain/jobs/charges/price.ts";
import { plainTicket, type Tally } from "#domain/jobs/document.ts";
import { toLocalTime } from "#domain/limits/opening-hours.ts";
import { actions, isKnownTo, type Rule, runRules } from "#domain/limits/print-rule.ts";
import { refuseIfSuspended } from "#domain/people/suspension.ts";
import type { User } from "#domain/people/user.ts";
import type { Copier } from "#domain/printers/copier.ts";
import { displayName } from "#domain/printers/printing.ts";
import type { Refusal } from "#domain/refusal.ts";
import { createQuotaLeftReader } from "#state/limits/remaining-quota.ts";
import { readRuleBook } from "#state/limits/rule-books.ts";
import { findRuleRefusal } from "#state/limits/rule-refusal.ts";
import { activityOf } from "#state/money/activities.ts";
import { groupsOf } from "#state/people/groups.ts";
import { isClosedTo, isPrinterOpen, zoneOfSite } from "#state/place-time.ts";
import { applyRulePriceFactor } from "#state/prices/pricing.ts";
import { keys } from "#state/storage/keys.ts";
import type { KeyReader, TimedReader } from "#state/storage/transaction-view.ts";

export interface CopyCheck {
  readonly copier: Copier;
  readonly user: User;
  readonly own: UserPrices;
  /** The sides of a run or a session. */
  readonly sides: Tally;
  /** When they are copied, in ms since 1970. */
  readonly at: number;
  /** The activity that the user chose. */
  readonly activity?: string | undefined;
}

export interface CopyVerdict {
  readonly allowed: boolean;
  /** Whether colour copies are allowed too. */
  readonly allowsColor: boolean;
  /** Set if a suspension or a print rule refuses the copies. */
  readonly refusal?: Refusal;
  /** The activity that a print rule charges the copies to. */
  readonly activity?: string;
  /** The prices as the print rules leave them. */
  readonly prices: UserPrices;
}

/** Whether a rule can be evaluated for copies and has an effect on them. */
export const isForCopies = ({ when, action }: Rule): boolean =>
  actions[action.do].atCopiers && isKnownTo("copiers", when);

export function judgeCopies(
  view: TimedReader,
  { copier, user, own, sides, at, activity: chosen }: CopyCheck,
): CopyVerdict {
  const suspended = refuseIfSuspended(user, view.at);
  const isOpen = !suspended && isCopierOpenAt(view, copier, at, user);
  const book = readRuleBook(view);
  const rules =
    book?.rules.filter(
      (rule) => isForCopies(rule) && (copier.interface !== "codes" || isKnownTo("code-copiers", rule.when)),
    ) ?? [];
  if (!book || rules.length === 0)
    return { allowed: isOpen, allowsColor: isOpen, prices: own, ...defined({ refusal: suspended }) };
  const quote = quoteCopies("copy", sides, own);
  const copied = {
    title: "",
    queue: "" as QueueName,
    printer: copier.printer ?? (copier.name as string as PrinterName),
    user: user.id,
    login: user.login,
    groups: groupsOf(view, user),
    facts: { copiesInside: 1, pages: "", engine: "" },
    ticket: plainTicket,
    quotaLeft: createQuotaLeftReader(view, at + view.today - view.at, user, () =>
      activityOf(view, user, chosen),
    ),
    ...defined({ department: user.department }),
  };
  const printer = copier.printer && view.get(keys.printer(copier.printer));
  const outcome = runRules(rules, copied, toLocalTime(at, zoneOfSite(view, printer?.site, book.zone)), {
    priced: () => quote,
    can: () => true,
  });
  const { approvers, ticket, activity } = outcome;
  const refusal = findRuleRefusal(view, outcome, {
    user,
    machine: displayName(printer ?? { name: copied.printer }),
  });
  // A copier cannot be forced to copy in black, so a rule that forces black refuses colour copies.
  // Nor can it wait for an answer, so copies that would need approval are refused.
  const allowed = isOpen && !refusal && !approvers;
  return {
    allowed,
    allowsColor: allowed && ticket.color !== "monochrome",
    prices: applyRulePriceFactor(own, outcome),
    ...defined({ refusal: suspended ?? refusal, activity }),
  };
}

/**
 * Whether a copier is open at this time, by the hours of the place and of the printer that is the same machine.
 * Opening hours do not apply to a copier that manages user codes itself.
 */
export function isCopierOpenAt(
  view: KeyReader,
  { printer, interface: copierInterface }: Copier,
  at: number,
  user?: User,
): boolean {
  if (copierInterface === "codes") return true;
  const machine = printer && view.get(keys.printer(printer));
  return (!machine || isPrinterOpen(view, machine, at)) && !isClosedTo(view, user, machine?.site, at);
}
