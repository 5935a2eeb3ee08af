// Finds what a change strands: documents that could not be printed, terminals without a printer, and money.
import type { HarmFacts } from "#domain/consequences.ts";
import { type PrinterName, type QueueName, type UserId, userAccount } from "#domain/ids.ts";
import { isHeld, type Job } from "#domain/jobs/job.ts";
import type { Budget } from "#domain/limits/budget.ts";
import { budgetAccount } from "#domain/limits/purse.ts";
import type { LongWork } from "#domain/long-work.ts";
import { ownBalance } from "#domain/money/account.ts";
import { listPrintersOfJob } from "../decide/jobs/payer-and-print-checks.ts";
import { titleOfBudget, unitOfBudget } from "../money/budgets.ts";
import { readBudget } from "../money/purse-funds.ts";
import { Rehearsal } from "../release/release-explanation.ts";
import { keys } from "../storage/keys.ts";
import type { StateReader } from "../storage/reader.ts";
import type { ComparedStates } from "./compared-states.ts";
import { isEndedBy } from "./ended-accounts.ts";
import type { HarmList } from "./harm-list.ts";

/** Says whether the asker may know of a person, or of what belongs to nobody. */
export type InScope = (user: UserId | undefined) => boolean;

/** How far a document gets: 0 to no printer, 1 to printers that refuse it, 2 to its price. */
function rateProspect(state: StateReader, { id }: Job, at: number): number {
  const job = state.get(keys.job(id));
  const printers = job ? listPrintersOfJob(state, job, job.ticket, state.engines) : [];
  if (!job || printers.length === 0) return 0;
  const rehearsal = new Rehearsal(state, "verdict", at);
  return printers.some((printer) => rehearsal.examine(job, printer).priced) ? 2 : 1;
}

const hasCleared = (state: StateReader, printers: readonly PrinterName[]): boolean =>
  printers.some((name) => state.get(keys.printer(name))?.cleared);

export function* findStrandedDocuments(
  { before, after }: ComparedStates,
  inScope: InScope,
  harms: HarmList,
): LongWork<void> {
  const uncleared = new Set<QueueName>();
  const factsOf = (queue: QueueName): HarmFacts => ({
    kind: "documents",
    queue,
    ...(uncleared.has(queue) && { lacksCleared: true }),
  });
  for (const { name, printers, confidential } of inScope(undefined) ? after.scan("/q/queue/") : []) {
    const had = before.get(keys.queue(name))?.printers ?? [];
    if (confidential && printers.length > 0 && hasCleared(before, had) && !hasCleared(after, printers))
      uncleared.add(name);
    if (uncleared.has(name) || (printers.length === 0 && had.length > 0)) harms.add(factsOf(name), {});
  }
  for (const indexed of [...after.jobs.all()]) {
    // The index is today's, and the change may have given the document another owner or queue.
    const job = after.get(keys.job(indexed.id)) ?? indexed;
    const owner = job.sender.user;
    if (!isHeld(job) || !inScope(owner)) continue;
    yield;
    // Both are judged at one time, since opening hours strand nothing.
    const prospect = rateProspect(after, job, after.at);
    if (prospect < 2 && prospect < rateProspect(before, job, after.at))
      harms.add(factsOf(job.queue), { user: owner && before.get(keys.user(owner)), amount: 1 });
  }
}

export function findStrandedTerminals(
  { before, after, changed, isPast }: ComparedStates,
  inScope: InScope,
  harms: HarmList,
): void {
  if (isPast || !inScope(undefined)) return;
  for (const key of changed.values().filter((each) => each.startsWith("/q/terminal/"))) {
    const terminal = after.get(key as `/q/terminal/${string}`);
    if (terminal?.printers.length === 0 && before.get(keys.terminal(terminal.name))?.printers.length)
      harms.add({ kind: "terminal", terminal: terminal.name }, {});
  }
}

const isSpendable = (state: StateReader, budget: Budget | undefined): boolean =>
  budget !== undefined && !unitOfBudget(state, budget.owner).closed && !readBudget(state, budget).stopped;

export function* findStrandedMoney(
  states: ComparedStates,
  inScope: InScope,
  harms: HarmList,
): LongWork<void> {
  const { before, after, changed, isPast } = states;
  for (const key of changed.values().filter((each) => each.startsWith("/q/user/"))) {
    yield;
    const user = after.get(key as `/q/user/${string}`);
    if (!user || before.get(keys.user(user.id))?.closed !== false || !inScope(user.id)) continue;
    // A preview foresees the closing that follows an end. Afterwards that closing is a change of its own.
    if (!user.closed && (isPast || !isEndedBy(states, user))) continue;
    // What a joined account still holds is lent to a box, and follows when it comes back.
    if (user.joinedTo) continue;
    const account = after.get(keys.account(userAccount(user.id)));
    if (account && ownBalance(account) > 0)
      harms.add({ kind: "money" }, { user, amount: ownBalance(account) });
  }
  for (const budget of inScope(undefined) ? before.scan("/q/budget/") : []) {
    yield;
    const id = budgetAccount(budget.owner);
    if (isSpendable(after, after.get(keys.budget(id))) || !isSpendable(before, budget)) continue;
    const amount = after.get(keys.account(id))?.balance ?? 0;
    if (amount > 0) harms.add({ kind: "money", budget: titleOfBudget(before, budget.owner) }, { amount });
  }
}

/** Counts the documents of an owner that wait in a queue today, and that no printer would take. */
export const countStrandedDocuments = (
  state: StateReader,
  queue: QueueName,
  owner: UserId | undefined,
): number =>
  [...(owner ? state.jobs.jobsOf(owner) : state.jobs.all())].filter(
    (job) =>
      job.queue === queue &&
      job.sender.user === owner &&
      isHeld(job) &&
      rateProspect(state, job, state.at) < 2,
  ).length;

/** Whether the budget with this title pays again today, or has been emptied. */
export const isBudgetFreed = (state: StateReader, title: string | undefined): boolean =>
  [...state.scan("/q/budget/")].some(
    (budget) =>
      titleOfBudget(state, budget.owner) === title &&
      (isSpendable(state, budget) || readBudget(state, budget).current.balance <= 0),
  );
