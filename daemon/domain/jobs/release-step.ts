// The explanation of a release: the steps of its decision, and the ways out of a refusal.

import { defined } from "../defined.ts";
import type { Purse } from "../limits/purse.ts";
import type { Money } from "../money/money.ts";
import { addFacts, isRefusedAs, type Refusal, type RefusalCode } from "../refusal.ts";
import { sumBy } from "../sum.ts";
import type { Quote } from "./charges/price.ts";
import type { Ticket } from "./document.ts";
import { reasonOfRefusal, type StepTopic } from "./release-refusals.ts";

export const stepOutcomes = ["passed", "asks", "refused"] as const;

export type PassedStepCode =
  | "groups" // the person is in `groups`, one a line
  | "no-group"
  | "printer-open" // printer `name` has no opening hours
  | "printer-in-hours" // printer `name` is within its opening hours
  | "queue-tracked" // queue `name` only records jobs
  | "no-rule"
  | "rule-applies" // the rule with the id `rule` and the `title` does `action`
  | "right-default" // nothing forbids `function`
  | "right-given" // `group` allows `function`
  | "no-quota"
  | "quota-counts" // a quota has `left` of its `limit` in `unit`; `name` is set for a shared one
  | "quota-offers" // the same for a quota that offers pages; it offers `offered` of this job
  | "nobody-pays" // the job is only recorded
  | "offered" // quotas offer the whole job, which is worth `value`
  | "credit-pays" // `total` is taken from credit, of which there is `left` unless it has no limit
  | "budget-pays" // the same for budget `name`, within the `share` of each member if it has one
  | "establishment-pays";

/** One step of a decision. A step that refuses or asks has the code and the facts of its refusal. */
export type ReleaseStep = {
  readonly topic: StepTopic;
  readonly with?: Readonly<Record<string, string | number>>;
} & (
  | { readonly outcome: "passed"; readonly code: PassedStepCode }
  | { readonly outcome: "asks" | "refused"; readonly code: RefusalCode }
);

/** A change after which a refused release is allowed. */
export type ReleaseChange =
  | { readonly way: "black"; readonly ticket: Ticket }
  | { readonly way: "fewer-copies"; readonly ticket: Ticket; readonly copies: number }
  /** One copy of the first `pages` of the chosen pages. */
  | { readonly way: "fewer-pages"; readonly ticket: Ticket; readonly pages: number }
  /** `title` is that of a budget's department or activity. `isOffered`: offered pages cover the whole job. */
  | { readonly way: "other-payer"; readonly purse: Purse; readonly title?: string; readonly isOffered?: true }
  /** `tills` are the titles of a few places that take money. `online` is set if the portal does. */
  | {
      readonly way: "add-credit";
      readonly missing: Money;
      readonly tills: readonly string[];
      /** Set if a terminal takes coins or bank cards. */
      readonly machine?: true;
      readonly online: boolean;
    };

/** The paper sizes with which a release can be tried. */
export const trialSizes = ["a4", "a3", "a5", "letter", "legal", "ledger", "a2", "a1", "a0"] as const;

export const wayNames = ["black", "other-payer", "fewer-copies", "fewer-pages", "add-credit"] as const;

/** A change that was tried and works, with the price and the steps of the release after it. */
export type WayOut = ReleaseChange & { readonly quote: Quote; readonly steps: readonly ReleaseStep[] };

export interface Explanation {
  /** Absent if the release is refused before it has a price. */
  readonly quote?: Quote;
  /** What the user must answer first: an activity, a field, or a rule's question. */
  readonly question?: Refusal;
  /** Why the release is refused once every question is answered. */
  readonly refusal?: Refusal;
  /**
   * Everything that stands between the owner and this print, questions included: whoever lifts them all can print.
   * Missing credit comes last, and is the `refusal` only where paying is enough. Absent if nothing stands.
   */
  readonly obstacles?: readonly Refusal[];
  /**
   * The owner's credit before the release, with what can be recalled from boxes. Negative if a debt must be paid
   * first. Absent if it has no limit.
   */
  readonly credit?: Money;
  /** What the owner has besides `credit`, but cannot spend at this box now. */
  readonly withheld?: Money;
  /** Set if the job draws on a quota, a budget or partly withheld credit, so that it matters which jobs print before it. */
  readonly isCounted?: true;
  readonly steps: readonly ReleaseStep[];
  readonly ways: readonly WayOut[];
}

/** Returns the refusal that a screen shows in place of its button. None while an activity may change the payer. */
export const certainRefusalOf = ({ quote, question, refusal }: Explanation): Refusal | undefined =>
  quote && question?.refused === "activity-needed" ? undefined : refusal;

/** Whether an obstacle is a question, which whoever releases the job answers on the spot. */
export const isQuestion = (obstacle: Refusal): boolean =>
  isRefusedAs(
    obstacle,
    "activity-needed",
    "job-field-needed",
    "rest-page-needed",
    "rule-asks",
    "size-changes",
  );

/** Returns how much credit is missing, if that is all that a refusal is about. Money at another box is not missing. */
export const missingCreditOf = (refusal: Refusal | undefined): Money | undefined =>
  isRefusedAs(refusal, "account-limit-reached") && !refusal.with?.lent ? refusal.with?.missing : undefined;

/** Whether a quota or a budget is lacking, which another printer would seldom change. */
export const isShortage = ({ refused }: Refusal): boolean =>
  ["quota", "budget"].includes(reasonOfRefusal(refused).lacks);

/** Notes in a shortage that it counts other jobs, which have not printed yet. */
export const afterOtherJobs = (refusal: Refusal): Refusal =>
  isRefusedAs(refusal, "quota-reached", "budget-reached") ? addFacts(refusal, { afterOthers: 1 }) : refusal;

/** Returns by how much `credit` falls short of the prices that it pays, whatever else refuses the prints. */
export function computeMissingCredit(
  quotes: readonly Quote[],
  { credit, withheld }: Pick<Explanation, "credit" | "withheld"> = {},
): Money | undefined {
  const total = sumBy(quotes, (quote) => (quote.purse ? 0 : quote.total));
  return credit !== undefined && total > Math.max(0, credit) + (withheld ?? 0)
    ? ((total - credit) as Money)
    : undefined;
}

/** Returns the step at which a refusal ends the decision, or at which the user is asked. */
export const toRefusedStep = (refusal: Refusal, outcome: "asks" | "refused" = "refused"): ReleaseStep => ({
  topic: reasonOfRefusal(refusal.refused).topic,
  outcome,
  code: refusal.refused,
  ...defined({ with: refusal.with }),
});
