// What a change does: whom it harms, and a line for each kind of record that it changes.
import type { QueueName, TerminalName, UserId } from "./ids.ts";
import type { Obstacle, PagePayer } from "./limits/print-terms.ts";
import type { Money } from "./money/money.ts";
import type { AuditValue } from "./reports/audit-changes.ts";

/** A harm or a line counts all that it concerns, and names this many. */
export const maxNamed = 200;

export interface NamedPerson {
  readonly id: UserId;
  readonly name: string;
}

export type HarmFacts =
  /** Their account gets an end that lies in the past, and is closed once that can no longer be undone. */
  | { readonly kind: "ended" }
  /** They could print a page before, or lacked only credit. With `isColor`, black pages still print. */
  | { readonly kind: "cannot-print"; readonly obstacle: Obstacle; readonly isColor?: true }
  /** The directory that checked their password is gone, and they have no other. */
  | { readonly kind: "password" }
  /** The print rule with this id asks for an approval of their prints, which nobody is left to give. */
  | { readonly kind: "approver"; readonly rule: string }
  /**
   * Documents that wait could no longer be printed. The people are their owners. Also a queue that loses its last
   * printer or, with `lacksCleared`, a confidential one that keeps only printers which are not cleared.
   */
  | { readonly kind: "documents"; readonly queue: QueueName; readonly lacksCleared?: true }
  /** A terminal would lose its last printer. Only a preview has this harm: afterwards it is a finding. */
  | { readonly kind: "terminal"; readonly terminal: TerminalName }
  /** Money could no longer be spent: that of people who leave, or that of the `budget` with this title. */
  | { readonly kind: "money"; readonly budget?: string }
  /** With `behind`, these people are also in the harm `cannot-print` with this obstacle. */
  | {
      readonly kind: "payer";
      readonly before: PagePayer;
      readonly after: PagePayer;
      readonly behind?: Obstacle;
    }
  /** The price of an A4 page, at the machine where it changes most. */
  | {
      readonly kind: "price";
      readonly service: "print" | "copy";
      readonly isColor: boolean;
      readonly before: Money;
      readonly after: Money;
      readonly behind?: Obstacle;
    };

/** Worst first. */
export const harmKinds = [
  "ended",
  "cannot-print",
  "password",
  "approver",
  "documents",
  "terminal",
  "money",
  "payer",
  "price",
] as const;

export type Harm = HarmFacts & {
  /** The number of people, of whom `people` names the first. */
  readonly count: number;
  readonly people: readonly NamedPerson[];
  /** The number of documents, or the amount of money. */
  readonly total: number;
  /** The groups that all of these people leave. */
  readonly leftGroups: readonly string[];
};

export interface ChangedRecord {
  /** Its title or name. Empty for a record of which there is only one. */
  readonly name: string;
  /** Set for a person's own record. */
  readonly user?: UserId;
  /** As an audit row holds them. Both are absent for a secret. */
  readonly before?: AuditValue;
  readonly after?: AuditValue;
}

/** The `field` of the line for people's credit, whose values are amounts. */
export const creditField = "credit";

/** The `field` of the line for accounts that are joined, whose values are the two logins. */
export const joinedField = "joinedTo";

export interface ChangeLine {
  /** The kind of record, as its audit acts begin: "printer", "user", "department". */
  readonly record: string;
  readonly way: "added" | "removed" | "changed";
  /** For `changed`: the field, and an act by which `findAuditedField` finds its label and format. */
  readonly field?: string;
  readonly act: string;
  readonly count: number;
  readonly named: readonly ChangedRecord[];
}

export interface Consequences {
  readonly harms: readonly Harm[];
  readonly lines: readonly ChangeLine[];
}
