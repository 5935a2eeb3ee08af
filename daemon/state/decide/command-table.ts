// Defines the type of a command table, which maps each command's name to its handler and rules. Each file
// that handles commands declares the commands' types in one interface, and their handlers and rules in one
// such table. `command-list.ts` lists all the tables.

import type { Permission } from "#domain/access/role-permissions.ts";
import type { Safeguards } from "#domain/access/safeguards.ts";
import type { CommandId } from "#domain/ids.ts";
import type { Actor, MoneyRow } from "#domain/money/ledger.ts";
import type { RoleScope } from "#domain/people/user.ts";
import type { Refusal } from "#domain/refusal.ts";
import type { ActMark } from "#domain/undo.ts";
import type { View } from "../storage/transaction-view.ts";

/** Fields that every command has. */
export interface CommandHeader<Name = string> {
  readonly name: Name;
  readonly by: Actor;
  /**
   * Idempotency key: the command takes effect once, however often it is sent. Required for commands with
   * which people move money. Commands for jobs and reservations need none, because these have ids of their
   * own.
   */
  readonly id?: CommandId;
  /**
   * The limits of the request that caused the command. Without them, no re-authentication or approval is asked
   * for.
   */
  readonly safeguards?: Safeguards;
  /** The operator's request that caused the command. What the command changes is then kept for an undo. */
  readonly partOf?: ActMark;
}

/** An interface that maps each name to an input and its answer on success. */
export type Signatures<T> = { readonly [N in keyof T]: { readonly input: object; readonly answer: unknown } };

/**
 * The type of the command named `N` in the interface `T`, as it is passed to the command's `decide` function.
 */
export type CommandOf<T extends Signatures<T>, N extends keyof T = keyof T> = N extends unknown
  ? CommandHeader<N> & T[N]["input"]
  : never;

/** One entry for each command of the interface `T`. */
export type CommandTable<T extends Signatures<T>> = {
  readonly [N in keyof T]: CommandEntry<CommandOf<T, N>, T[N]["answer"], OfflineRuleFor<N>>;
};

/** Everything that Quoin needs to know about a command. */
export interface CommandEntry<C, Answer, Offline = OfflineRule> {
  /**
   * Decides the command. It reads and writes individual keys of the replicated state through `view`. Its
   * writes are dropped if it returns a refusal.
   */
  readonly decide: (command: C, view: View) => Answer | Refusal;
  /** Set if the previous release lacks the command, which is then refused until every box is updated. */
  readonly isNew?: true;
  readonly observer: ObserverRule | ((command: C) => ObserverRule);
  readonly permission: PermissionRule | ((command: C) => PermissionRule);
  readonly offline: Offline;
  readonly repeat: RepeatRule<C>;
  /**
   * For a command of an extra that needs `local.change`: refuses it unless it stays within the sites and
   * departments of a limited sender. Without it they are always refused (`access/local-changes.ts`).
   */
  readonly checkReach?: (command: C, reach: Required<RoleScope>, view: View) => Refusal | undefined;
}

/**
 * What an observer, a box without a vote, needs in order to send the command. Its disk may be stolen, so
 * voters trust it only about what it sees itself.
 * - `nothing`: any box may send it. For jobs, cards, printers and tills at that box.
 * - `itself`: the same, but the command's `box` must be the sender.
 * - `person`: the browser session of the command's `user`, or what `administrator` needs.
 * - `administrator`: an API key, or the browser session of an administrator or operator. `permission` is
 *   checked next.
 * - `voter`: observers may never send it.
 */
export type ObserverRule = "nothing" | "itself" | "person" | "administrator" | "voter";

/**
 * What an operator or an API key needs in order to send the command. Users who act for themselves, boxes and
 * the local command line are not checked.
 * - a permission: a role that has it. The command's `user` or `job` must also be in the operator's sites and
 *   departments.
 * - `administrator`: only an administrator of everything.
 * - `none`: no check, because the command only records what has happened.
 */
export type PermissionRule = Permission | "administrator" | "none";

/**
 * What a box does with the command while it is cut off from the voters.
 * - `never`: refuses it as `box-cut-off`. The usual choice.
 * - `never-recall-credit`: the same. The command takes the whole account of its `user`, so while linked the
 *   box first recalls all credit that is lent to boxes.
 * - `journal`: decides it alone and journals the command, which a voter replays later.
 * - `journal-if-job-here`: the same, but only if the job's document is on this box.
 * - `journal-sign-in`: as `journal`, and also accepted at a halted or removed box, where an administrator
 *   must be able to sign in.
 * - `journal-amounts`: decides it alone and journals the amounts, which a voter books unchanged.
 */
export type OfflineRule = VoterOnlyRule | ReplayRule | "journal-amounts";
type VoterOnlyRule = "never" | "never-recall-credit";
type ReplayRule = "journal" | "journal-if-job-here" | "journal-sign-in";

/** A cut-off box must journal a command that the journal's format includes, and cannot otherwise. */
type OfflineRuleFor<N> = N extends PlainAct
  ? ReplayRule
  : N extends JournaledWithAmounts
    ? "journal-amounts"
    : VoterOnlyRule;

/** The commands that a journal holds as they were sent. `offline-entry-booking.ts` replays them. */
export type PlainAct =
  | "accept-job"
  | "describe-document"
  | "change-job"
  | "claim-job"
  | "disown-job"
  | "cancel-job"
  | "count-wrong-try"
  | "forgive-tries"
  | "open-session"
  | "see-session"
  | "end-session"
  | "spend-second-factor"
  | "tell-refusal"
  | "confirm-message"
  | "record-refusal"
  | "begin-print"
  | "request-print-approval"
  | "open-till"
  | "empty-till"
  | "close-till"
  | "hand-out-receipt"
  | "report-unclaimed";

/** The commands that move money, each with a `JournalFact` of its own. */
export type JournaledWithAmounts = "top-up" | "reserve" | "settle" | "void" | "book-copies";

/**
 * Whether the command may be sent again when its answer was lost.
 * - `idempotent`: always, because a second time changes nothing.
 * - `by-id`: only if it carries an `id`; the stored answer is then given again. The usual choice.
 * - a function: as `by-id`, for a command that moves money. Its stored answer is deleted after a while; the
 *   function then says whether the ledger's first row under that `id` came from the same request.
 */
export type RepeatRule<C> = "idempotent" | "by-id" | ((command: C, row: MoneyRow) => boolean);

const usualFor = (observer: ObserverRule) => (permission: PermissionRule) =>
  ({ observer, permission, offline: "never", repeat: "by-id" }) as const;

/** The rules of a command that a cut-off box refuses and that is repeated by its id, by who may send it. */
export const usualRules = {
  anyBox: usualFor("nothing"),
  ownBox: usualFor("itself"),
  person: usualFor("person"),
  operator: usualFor("administrator"),
  voter: usualFor("voter"),
};

/** The answer of a command that has nothing to report. */
export const done = { done: true } as const;
export type Done = typeof done;
