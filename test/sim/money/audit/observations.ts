// All that the auditor believes: requests and their answers, paper, and rows of the ledger. It imports nothing of the product but types.
import type { Accounting } from "../../../../daemon/accounting.ts";
import type { BoxId, JobId, UserId } from "../../../../daemon/domain/ids.ts";
import type { MoneyRow, Row } from "../../../../daemon/domain/ledger.ts";
import type { Refusal } from "../../../../daemon/domain/refusal.ts";
import type { Command, Outcome } from "../../../../daemon/state/commands.ts";

/** A committed command with the rows that it left. */
export interface Booking {
  readonly command: Command;
  readonly outcome: Outcome;
  readonly rows: readonly Row[];
}

export interface Request {
  readonly box: BoxId;
  readonly command: Command;
  /** ms since 1970. */
  readonly sentAt: number;
  /** Time up to which the box had heard of every change. */
  readonly knownAt: number;
}

export interface Answer extends Request {
  readonly outcome: Outcome;
  /** The box may have decided alone. */
  readonly isCutOff: boolean;
  /** All lines were up, no message was lost, and no other person was acting. */
  readonly isQuiet: boolean;
}

/** Pages that came out of a printer, a copier, or the print room's own machine. */
export interface Paper {
  readonly job: JobId;
  readonly user: UserId;
  readonly sides: number;
  readonly colorSides: number;
  readonly sheets: number;
}

/** A payment on the web as its provider has it, after each change. */
export interface ProviderEntry {
  readonly payment: string;
  readonly user: UserId;
  /** Money that the school keeps of it. */
  readonly kept: number;
  /** Time until which it may still be paid; 0 once it is paid or has failed. */
  readonly openUntil: number;
}

export type Observation =
  | ({ readonly kind: "provider" } & ProviderEntry)
  /** A box answered 200 to the notification of a payment's change, counted from 0. */
  | { readonly kind: "acknowledgement"; readonly payment: string; readonly change: number }
  | ({ readonly kind: "booking" } & Booking)
  | ({ readonly kind: "request" } & Request)
  | ({ readonly kind: "answer" } & Answer)
  | ({ readonly kind: "paper" } & Paper);

/** Asks the product a question, as its pages do. */
export type Ask = Accounting["query"];

/** The rules that the auditor checks; test/README.md says what each demands. */
export const rules = [
  "own-money",
  "vat",
  "tills",
  "refunds",
  "plan-changes",
  "web-payments",
  "erasures-and-transfers",
  "attribution",
] as const;
export type Rule = (typeof rules)[number];

/** Records a broken rule. `books` stands for the sums that all rules rest on. */
export type Report = (rule: Rule | "books", text: string) => void;

export interface Check {
  observe?(observation: Observation): void;
  /** Called when every box is linked and nothing is under way. */
  atRest?(ask: Ask): void;
}

export const refusalOf = (outcome: Outcome): Refusal["refused"] | undefined =>
  (outcome as Partial<Refusal>).refused;

export const moneyRows = (rows: readonly Row[]): readonly MoneyRow[] =>
  rows.filter((row): row is MoneyRow => ["charge", "refund", "top-up", "adjustment"].includes(row.kind));

/** Sum of a row's legs on one account. */
export const legOn = (row: Row, account: string): number =>
  "legs" in row
    ? row.legs.reduce((sum: number, leg) => sum + (leg.account === account ? leg.amount : 0), 0)
    : 0;

/** Change of the credit of a row's user. */
export const creditIn = (row: MoneyRow): number => legOn(row, `user.${row.user}`);

/** Id of the command that left a row. */
export const actOf = ({ id }: Row): string => id.slice(0, id.lastIndexOf("/"));

export const sum = (amounts: Iterable<number>): number =>
  [...amounts].reduce((total, amount) => total + amount, 0);
