// The second half of a run: applies what differs. Users are written in small batches, so that printing and web
// requests are not held up.
import type { Actor } from "#domain/access/actor.ts";
import { defined } from "#domain/defined.ts";
import { isRenaming } from "#domain/people/person-names.ts";
import { type RunCounts, readsChanges, type Source, type SourceRun } from "#domain/people/user-source.ts";
import { isRefusal } from "#domain/refusal.ts";
import { creditTermsOf, forEachConcurrently, rowProblemOf } from "#features/lists/index.ts";
import { closeUser } from "#features/people/index.ts";
import { isSupann } from "./affiliations.ts";
import type { RemadeEntry } from "./remade-entries.ts";
import { maxProblems, type RunComparison, type RunParts } from "./run-comparison.ts";
import { type OperatorChoices, planRun } from "./run-plan.ts";
import type { PersonProblem } from "./source-person.ts";
import { displayNameOf, type KnownPerson } from "./sync-plan.ts";
import { type RunContext, setUnitTitles, syncPerson } from "./sync-writes.ts";

/** The names of the people whom a run adds, changes, renames and removes. */
export interface RunChanges extends Record<"added" | "changed" | "renamed" | "left", string[]> {
  /** True if so many users leave that an administrator must confirm. */
  asks: boolean;
}

export const noChanges = (): RunChanges => ({ added: [], changed: [], renamed: [], left: [], asks: false });

export interface RunResult extends Pick<SourceRun, "problem" | "detail" | "awaits" | "doubts" | "marker"> {
  readonly counts: RunCounts;
  readonly confirmed?: boolean;
}

export const noCounts = { read: 0, added: 0, changed: 0, left: 0, refused: 0 };

export interface ChangeRequest extends OperatorChoices {
  readonly by: Actor;
}

/** How many users are written at once, in one batch. A larger batch would delay the release of print jobs. */
const concurrency = 16;

const forEachInBatches = <T>(items: readonly T[], action: (item: T) => Promise<void>): Promise<void> =>
  forEachConcurrently(items, action, concurrency);

export async function applyComparison(
  parts: RunParts,
  source: Source,
  run: Pick<SourceRun, "run" | "left" | "marker">,
  request: ChangeRequest,
  compared: RunComparison,
  done = noChanges(),
): Promise<RunResult> {
  const { accounting, signal } = parts;
  const { comparison, known, units, titles, sender: by = request.by } = compared;
  const problems = comparison.problems.slice(0, maxProblems);
  parts.showProblems(problems);
  const { dropped, changed, kept, doubts, unasked, asks, awaits } = await planRun(
    parts,
    source,
    run,
    compared,
    request,
  );
  done.asks = asks;
  const leaving = dropped.filter(({ isClosedByHand }) => !isClosedByHand);
  const counts = { ...noCounts, read: comparison.read, refused: comparison.problems.length };
  const total = changed.length + leaving.length;
  const count = (counter: "added" | "changed" | "left", name: string): void => {
    done[counter].push(name);
    counts[counter] += 1;
    parts.showProgress({ read: counts.read, done: counts.added + counts.changed + counts.left, total });
  };
  let isRightMissing = false;
  const report = (problem: PersonProblem): void => {
    counts.refused += 1;
    isRightMissing ||= problem.why.startsWith("no-right");
    if (problems.length < maxProblems) problems.push(problem);
  };
  for (const { doubt, successor } of unasked) {
    const { login = "" } = accounting.query({ name: "user", id: doubt.name }) ?? {};
    report({ row: successor.login, why: "maybe-same", what: login });
  }
  const context = { by, source: source.name, run: run.run, report, terms: creditTermsOf(parts, source) };
  await forEachInBatches(kept, (entry) => keepInDoubt(parts, context, entry));
  // Process leavers first, so that their logins and cards are free for new users.
  await forEachInBatches(dropped, async (person) => {
    if (await leave(parts, context, person)) count("left", person.name);
  });
  const returningIds = new Set(changed.map(({ person }) => person.id));
  const before = known
    .entries()
    .filter(([id, person]) => person.isLeaving && !returningIds.has(id))
    .map(([, person]) => person);
  await closeLeavers(parts, by, [...before, ...leaving]);
  await forEachInBatches(changed, async (person) => {
    const { id, login } = person.person;
    const former = known.get(id) ?? accounting.query({ name: "user-by-login", login });
    const change = signal.aborted ? undefined : await syncPerson(parts, context, person);
    if (change) count(change, displayNameOf(person));
    const { name } = person.person.fields;
    if (change === "changed" && former && name && isRenaming(former, name))
      done.renamed.push(`${former.name} → ${name}`);
  });
  if (signal.aborted) return { counts, problem: "broken-off" };
  await units.update(accounting, by, source.name);
  if (isSupann(source)) await setUnitTitles(parts, by, source.name, titles);
  // What a directory changed and this requester may not apply is read again by the box's next run.
  const marker = isRightMissing && readsChanges(source) ? run.marker : compared.marker;
  // A run of changes would miss nobody, and so drop the question about the leavers or the doubts.
  const isAsking = awaits !== undefined || doubts.length > 0;
  return {
    counts,
    ...defined({ awaits, marker: isAsking && readsChanges(source) ? "" : marker }),
    ...(doubts.length > 0 ? { doubts } : {}),
    ...(request.leavers && awaits === undefined ? { confirmed: true } : {}),
  };
}

async function keepInDoubt(
  { accounting }: RunParts,
  { report, terms: _terms, ...context }: RunContext,
  { doubt, successor }: RemadeEntry,
): Promise<void> {
  const kept = await accounting.execute({ name: "doubt-entry", ...context, user: doubt.name, successor });
  const { login } = successor;
  if (isRefusal(kept)) report({ row: login, why: rowProblemOf(kept, "not-now"), what: login });
}

async function leave(
  { accounting, signal }: RunParts,
  { report, terms: _terms, ...context }: RunContext,
  { user, login, isClosedByHand }: KnownPerson,
): Promise<boolean> {
  if (signal.aborted) return false;
  const left = await accounting.execute({ name: "leave-source", ...context, user });
  if (isClosedByHand) return false; // The account is closed already, so there is nothing to count or report.
  if (!isRefusal(left)) return left.leavingSince !== undefined;
  report({ row: login, why: rowProblemOf(left, "not-now"), what: login });
  return false;
}

/**
 * Closes the accounts of users who left, unless a job of theirs is printing. Their remaining credit is kept
 * and listed.
 */
function closeLeavers(
  { accounting, signal }: RunParts,
  by: Actor,
  leavers: readonly KnownPerson[],
): Promise<void> {
  return forEachInBatches(leavers, async ({ user: id }) => {
    const user = accounting.query({ name: "user", id });
    if (signal.aborted || user?.leavingSince === undefined || user.closed) return;
    await closeUser(accounting, user, by, "left");
  });
}
