// The types of a box's journal. Entries are stored and hashed, so their format never changes.

import type { AccountId, ReservationId } from "#domain/ids.ts";
import type { Bill, Settlement } from "#domain/jobs/charges/final-charge.ts";
import type { PrintOwner, Reservation } from "#domain/jobs/charges/reservation.ts";
import type { Money } from "#domain/money/money.ts";
import type { SignInCommands } from "./decide/access/sessions-and-lockout.ts";
import type { SignInProviderCommands } from "./decide/access/sign-in-providers.ts";
import type { CommandOf, JournaledWithAmounts, PlainAct } from "./decide/command-table.ts";
import type { JobCommands } from "./decide/jobs/jobs.ts";
import type { ReleaseCommands } from "./decide/jobs/reserve.ts";
import type { SenderCommands } from "./decide/jobs/senders.ts";
import type { SettlementCommands } from "./decide/jobs/settle.ts";
import type { PrintApprovalCommands } from "./decide/limits/print-approvals.ts";
import type { TillCountCommands } from "./decide/money/till-opening-and-closing.ts";
import type { TillCommands } from "./decide/money/tills.ts";
import type { CreditCommands } from "./decide/money/top-ups-and-corrections.ts";
import type { CopyCommands, JudgedCopies } from "./decide/printers/copier-charges.ts";
import type { NotificationCommands } from "./decide/reports/notifications.ts";

/** The command tables that contain commands which a box can decide while cut off. */
type OfflineCommands = CopyCommands &
  CreditCommands &
  JobCommands &
  NotificationCommands &
  PrintApprovalCommands &
  ReleaseCommands &
  SenderCommands &
  SettlementCommands &
  SignInCommands &
  SignInProviderCommands &
  TillCommands &
  TillCountCommands;

export type JournaledCommand<N extends PlainAct | JournaledWithAmounts> = CommandOf<OfflineCommands, N>;

/** An event at a cut-off box, which is later booked with the prices and amounts that the box used. */
export type JournalFact =
  | { readonly kind: "act"; readonly command: JournaledCommand<PlainAct> }
  /**
   * If `here` is true, the payment is added to this box's allowance, since the user might already have spent
   * the money at this box. `here` is false if the cluster might have booked the payment already.
   */
  /** `receipt` is the number of the receipt that was issued for this payment. */
  | {
      readonly kind: "paid-in";
      readonly command: JournaledCommand<"top-up">;
      readonly here: boolean;
      readonly receipt?: string;
    }
  /**
   * `instead` is the id that this reservation would have had if the box had been online. That id counts as
   * void, in case the box's online request still reaches the cluster late.
   */
  | {
      readonly kind: "reserved";
      readonly command: JournaledCommand<"reserve">;
      readonly reservation: Reservation;
      readonly instead: ReservationId;
    }
  | {
      readonly kind: "settled";
      readonly command: JournaledCommand<"settle">;
      readonly settlement: Settlement;
      readonly of: PrintOwner;
    }
  | { readonly kind: "voided"; readonly command: JournaledCommand<"void"> }
  /** Pages of a copier, reserved and settled at once. */
  | {
      readonly kind: "copied";
      readonly command: JournaledCommand<"book-copies">;
      readonly parts: readonly JudgedCopies[];
    }
  /** The box returned its allowance. The amount is 0 if nothing was left. */
  | { readonly kind: "returned"; readonly account: AccountId; readonly amount: Money };

/** A fact, as far as it sets money aside or spends it. */
export type MoneyStep =
  | Exclude<JournalFact, { kind: "reserved" | "settled" | "copied" }>
  | { readonly kind: "reserved"; readonly reservation: JudgedCopies["reservation"] }
  | {
      readonly kind: "settled";
      readonly command: { readonly reservation: ReservationId };
      readonly settlement: Bill;
    };

/** Lists the steps of a fact, so that copies count as prints do. */
export const listMoneySteps = (fact: JournalFact): readonly MoneyStep[] =>
  fact.kind === "copied"
    ? fact.parts.flatMap(({ reservation, settlement }): MoneyStep[] => [
        { kind: "reserved", reservation },
        { kind: "settled", command: { reservation: reservation.id }, settlement },
      ])
    : [fact];

export interface JournalEntry<Fact = JournalFact> {
  /** The box's epoch when it wrote the entry. */
  readonly epoch: number;
  /** Sequence number in the journal, from 1 and without gaps. */
  readonly sequence: number;
  /** Hash of the previous entry; "" for the first. */
  readonly after: string;
  /** Time of the event by the clock of the box, ms since 1970. */
  readonly at: number;
  readonly fact: Fact;
  readonly hash: string;
}

/** How far the cluster has got in booking a box's journal. */
export interface DrainPosition {
  readonly epoch: number;
  readonly drained: number;
  /** Hash of the last booked entry; "" if there is none. */
  readonly head: string;
}
