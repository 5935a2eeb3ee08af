// What pages say about the printing of a person or a group. `daemon/state/release/sample-prints.ts` reads all of it from the
// decisions of sample jobs.
import type { Span } from "../calendar.ts";
import type { PrinterFunction } from "./access-right.ts";
import type { BeyondQuota, Quota, QuotaOwner } from "./quota.ts";

/** What keeps a person from printing even one page. `budget` is empty; `stopped-budget` pays nothing, whatever it holds. */
export const obstacles = [
  "suspension",
  "right",
  "rule",
  "quota",
  "budget",
  "stopped-budget",
  "credit",
] as const;
export type Obstacle = (typeof obstacles)[number];

/**
 * What sample jobs cannot show: opening `hours`, and rules on the document or the time, which `limit` printing or change
 * its `price` or payer.
 */
export const caveats = ["hours", "limit", "price"] as const;
export type Caveat = (typeof caveats)[number];

/** `department` is the budget of the person's own department, and `budget` any other. */
export const payerKinds = ["free", "offered", "credit", "establishment", "department", "budget"] as const;

export interface PagePayer {
  readonly pays: (typeof payerKinds)[number];
  /** The title of the budget. Absent where each person has that of their own department. */
  readonly title?: string;
}

/** Who pays for a black page that no quota offers. */
export interface PayerTerms extends PagePayer {
  /** Set if the person may not choose their credit instead. */
  readonly isOnly?: true;
  /** Set if somebody else pays for a colour page. */
  readonly color?: PagePayer;
}

/** An amount for each period. */
export interface Recurring {
  readonly amount: number;
  readonly span: Span;
}

export const detailKinds = ["share", "gift", "department", "activity", "budget"] as const;

/**
 * What holds besides the payer: the most that a member may spend of its budget (`share`), a regular grant (`gift`),
 * or a budget that they may choose instead, of their `department`, of an `activity`, or another `budget`.
 */
export interface PayerDetail extends Partial<Recurring> {
  readonly about: (typeof detailKinds)[number];
  /** The title of a `budget`. */
  readonly title?: string;
}

/** The limits of one quota that count a person's pages. */
export type QuotaTerms = Quota["limits"] & {
  readonly kind: QuotaOwner["kind"];
  /** The title of its owner. Absent for a person's own, and where people have such a quota from different owners. */
  readonly title?: string;
  readonly sheets: boolean;
  readonly span: Span;
  /** Set if it offers its pages. */
  readonly beyond?: BeyondQuota;
};

export interface PrintTerms {
  readonly payer: PayerTerms;
  readonly quotas: QuotaTerms[];
  /** The number of printers at which neither a right nor a rule refuses a black page. */
  readonly printers: number;
}

export const termTopics = ["payer", "quotas", "printers"] as const;
export type TermTopic = (typeof termTopics)[number];

/** What happens to a person's next page. */
export interface NextPage extends PagePayer {
  /** What follows the offered pages. */
  readonly beyond?: BeyondQuota;
  /** Set if the page is refused, and prints once the person chooses this payer. */
  readonly wayOut?: Omit<NextPage, "wayOut">;
}

export const settingSubjects = ["right", "quota", "payer", "price"] as const;

/** `payer`: nothing is offered while a budget or the establishment pays. `no-budget`: there is none to charge. */
export const winnerKinds = ["group", "user", "budget", "payer", "no-budget", "rule", "free"] as const;

/** A setting of one of a person's groups that the decision did not follow. */
export interface Overruling {
  readonly group: string;
  readonly about: (typeof settingSubjects)[number];
  readonly function?: PrinterFunction;
  /** The price profile of a share. */
  readonly price?: string;
  readonly by: (typeof winnerKinds)[number];
  /** The name of the group, or the title of the budget, that wins. */
  readonly winner?: string;
  /** Set if the setting still holds at some printer, or in some unit. */
  readonly isPartial?: boolean;
  /** Set if the winner says `never`. */
  readonly never?: true;
  /** Set if the person would gain this right everywhere, and no other, if the winner said `no` instead. */
  readonly isLiftable?: boolean;
  /** Set if the overruling quota wins because its pages are free to the person. */
  readonly offers?: true;
}
