// Decides commands alone while the box is cut off, and writes the facts for its journal: each holds what was decided, so that it need not
// be decided again.
import type { Account } from "../domain/account.ts";
import { defined } from "../domain/defined.ts";
import { type BoxId, reservationId, userAccount } from "../domain/ids.ts";
import type { Job } from "../domain/job.ts";
import { money } from "../domain/money.ts";
import { countingOf, type Printer } from "../domain/printing.ts";
import { isRefusal, type Refusal, refuse } from "../domain/refusal.ts";
import type { Hold, Reservation } from "../domain/reservation.ts";
import { settlementOf } from "../domain/settlement.ts";
import type { User } from "../domain/user.ts";
import { type Command, offlineRuleOf, type Outcome } from "../state/commands.ts";
import type { JournaledWithAmounts, PlainAct } from "../state/decide/command-table.ts";
import type { JournalFact } from "../state/journal.ts";
import { keys } from "../state/keys.ts";
import type { Stamp } from "../state/view.ts";
import type { Decide, ReadText } from "./copy.ts";
import type { LocalHoldings, LocalCredit } from "./local-credit.ts";

export interface LocalDecision {
  readonly outcome: Outcome;
  /** None of what was refused, or was done before. */
  readonly facts: readonly JournalFact[];
}

export interface DecisionContext {
  readonly box: BoxId;
  readonly decide: Decide;
  readonly localCredit: LocalCredit;
  /** Behind all that was decided before. */
  readonly read: ReadText;
  readonly own: LocalHoldings;
  /** The stamp, with the number of the journal entry that will record the command. */
  readonly stamp: Stamp & { readonly journal: number };
  /** The command was sent to a voter that did not answer: it may have been done, or be done yet. */
  readonly doubt: boolean;
  /** The job's document is here, and was given to no other box. */
  readonly isHere: (job: Job) => boolean;
  /** A copy of them is. */
  readonly isCopied: (job: Job) => boolean;
}

function plain(command: Command<PlainAct>, situation: DecisionContext): LocalDecision {
  const { outcome, writes } = decided(command, situation);
  return { outcome, facts: isRefusal(outcome) || writes.size === 0 ? [] : [{ kind: "act", command }] };
}

/** Says whether a box that is cut off can decide this kind of command. */
export const canBeDoneHere = (command: Command): boolean => offlineRuleOf(command.name).startsWith("journal");

/** Decides a command without a voter; one that needs a voter is refused as `box-cut-off`. */
export function localDecisionOf(command: Command, situation: DecisionContext): LocalDecision {
  switch (offlineRuleOf(command.name)) {
    case "never":
    case "never-recall-credit":
      return refused(refuse("box-cut-off"));
    case "journal":
    case "journal-sign-in":
      return plain(command as Command<PlainAct>, situation);
    case "journal-if-job-here":
      return jobAct(command as Command<PlainAct>, situation);
    case "journal-amounts":
      return decideAmounts(command as Command<JournaledWithAmounts>, situation);
  }
}

function jobAct(command: Command<PlainAct>, situation: DecisionContext): LocalDecision {
  const id = "job" in command ? (typeof command.job === "string" ? command.job : command.job?.id) : undefined;
  const job = id && record<Job>(situation.read, keys.job(id));
  return job && !situation.isHere(job) ? refused(refuse("box-cut-off")) : plain(command, situation);
}

function decideAmounts(command: Command<JournaledWithAmounts>, situation: DecisionContext): LocalDecision {
  switch (command.name) {
    case "top-up":
      return payIn(command, situation);
    case "reserve":
      return reserve(command, situation);
    case "settle":
      return settle(command, situation);
    case "void":
      return undo(command, situation);
  }
}

const refused = (outcome: Refusal): LocalDecision => ({ outcome, facts: [] });

const decided = (
  command: Command,
  { decide, localCredit, read, own, stamp }: DecisionContext,
): ReturnType<Decide> => decide(command, localCredit.limitReads(read, own), stamp);

const record = <T>(read: ReadText, key: string): T | undefined => {
  const found = read(key);
  return found && (JSON.parse(found.value) as T);
};

/** Credits a payment; it can be spent here at once where no other box can have it. */
function payIn(command: Command<"top-up">, situation: DecisionContext): LocalDecision {
  const { outcome, writes } = decided(command, situation);
  if (isRefusal(outcome)) return { outcome, facts: [] };
  const account = record<Account>(situation.read, keys.account(userAccount(command.user)));
  const paid = outcome as Exclude<Outcome<"top-up">, Refusal>;
  const told: Outcome<"top-up"> = { ...paid, alone: true };
  return {
    outcome: told,
    facts:
      writes.size === 0
        ? []
        : [
            {
              kind: "paid-in",
              command,
              here: !situation.doubt && account?.limited === true,
              ...defined({ receipt: paid.receipt }),
            },
          ],
  };
}

function reserve(command: Command<"reserve">, situation: DecisionContext): LocalDecision {
  const { attempt: _asked, ...local } = command;
  const job = record<Job>(situation.read, keys.job(command.job));
  if (job && !situation.isHere(job) && !situation.isCopied(job)) return refused(refuse("job-not-here"));
  // The job may be printed where its copy is, without this box knowing: only a person may order it here as well.
  if (job?.copy !== undefined && command.by.kind === "box") return refused(refuse("box-cut-off"));
  const { outcome, writes } = decided(local, situation);
  const instead = job && insteadOf(job, situation);
  if (isRefusal(outcome)) {
    // A request that was refused here must not be carried out elsewhere afterwards.
    const facts = situation.doubt && instead !== undefined ? [voided(local, job as Job, instead)] : [];
    return { outcome: told(outcome, situation), facts };
  }
  const text = writes.get(keys.reservation((outcome as Reservation).id));
  if (text === undefined || instead === undefined) return { outcome, facts: [] };
  const made = JSON.parse(text) as Reservation;
  const holds = made.holds.map((hold) => localHold(hold, situation));
  const quotas = made.quotas?.map((hold) => ({ ...hold, allowance: situation.own.epoch }));
  const reservation = { ...made, holds, ...(quotas ? { quotas } : {}) };
  return {
    outcome: { ...outcome, holds: reservation.holds } as Outcome,
    facts: [{ kind: "reserved", command: local, reservation, instead }],
  };
}

/** The reservation this attempt would be if it was made elsewhere. */
const insteadOf = ({ id, attempt }: Job, { box, own }: DecisionContext) =>
  reservationId(id, box, own.epoch, attempt + 1);

const voided = (
  { by }: Command<"reserve">,
  { id: job }: Job,
  reservation: Reservation["id"],
): JournalFact => ({
  kind: "voided",
  command: { name: "void", by, reservation, job, reason: "never answered" },
});

/** Hold on the account of a limited user: from the allowance here, then by the policy. */
function localHold(hold: Hold, { read, localCredit, own }: DecisionContext): Hold {
  if (!record<Account>(read, keys.account(hold.account))?.limited) return hold;
  const owed = money(Math.max(0, hold.amount - localCredit.available(hold.account, own)));
  return { ...hold, allowance: own.epoch, ...(owed > 0 ? { owed } : {}) };
}

/** Refusal with the part of the credit that can be spent here; an unlimited user hears of this box's own limit. */
function told(refusal: Refusal, { read, localCredit, own }: DecisionContext): Refusal {
  if (refusal.refused !== "account-limit-reached") return refusal;
  const id = refusal.with?.account as Hold["account"];
  if (!record<Account>(read, keys.account(id))?.limited) return refuse("box-cut-off");
  return refuse("account-limit-reached", { ...refusal.with, here: localCredit.available(id, own) });
}

function settle(command: Command<"settle">, situation: DecisionContext): LocalDecision {
  const { outcome } = decided(command, situation);
  const reservation = record<Reservation>(situation.read, keys.reservation(command.reservation));
  if (isRefusal(outcome) || !reservation) return { outcome, facts: [] };
  const counting = countingOf(record<Printer>(situation.read, keys.printer(reservation.printer)));
  const owner = record<Job>(situation.read, keys.job(reservation.job))?.sender.user;
  const user = owner && record<User>(situation.read, keys.user(owner));
  const of = {
    job: reservation.job,
    by: reservation.by,
    ...(user ? { user: user.id, login: user.login } : {}),
  };
  return {
    outcome,
    facts: [
      { kind: "settled", command, settlement: settlementOf(reservation, command.evidence, counting), of },
    ],
  };
}

function undo(command: Command<"void">, situation: DecisionContext): LocalDecision {
  const { outcome, writes } = decided(command, situation);
  return { outcome, facts: isRefusal(outcome) || writes.size === 0 ? [] : [{ kind: "voided", command }] };
}
