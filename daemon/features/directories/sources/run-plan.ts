// Chooses what a run applies of all that it has read, and what waits for an operator's confirmation or answer.
import type { UserId } from "#domain/ids.ts";
import { maxDoubts, type Source, type SourceDoubt, type SourceRun } from "#domain/people/user-source.ts";
import { finishInTurns } from "#runtime/event-loop.ts";
import { findRemadeEntries, type RemadeEntry } from "./remade-entries.ts";
import { findDoubtedUnits, holdBack } from "./renamed-units.ts";
import type { RunComparison } from "./run-comparison.ts";
import { type DoubtAnswer, keptUntil, listOpenDoubts } from "./source-doubts.ts";
import {
  type ChangedPerson,
  countPresent,
  hasTooManyLeavers,
  type KnownPerson,
  withoutReplacements,
} from "./sync-plan.ts";
import type { SyncWriteDeps } from "./sync-writes.ts";

export interface OperatorChoices {
  /** The number of departing users whose removal an administrator has confirmed. */
  readonly leavers?: number;
  readonly answer?: DoubtAnswer;
  /** The doubt that was answered just before, and is not raised again. */
  readonly answered?: SourceDoubt | undefined;
}

interface RunPlan {
  /** Those whom the source has no more, also if they were closed by hand. */
  readonly dropped: readonly KnownPerson[];
  readonly changed: readonly ChangedPerson[];
  /** Those who stay although their entry has vanished. Their successors get no account. */
  readonly kept: readonly RemadeEntry[];
  readonly doubts: readonly SourceDoubt[];
  /** The closed accounts that seem made again, for which no question has room. */
  readonly unasked: readonly RemadeEntry[];
  /** True if so many users leave that an administrator must confirm. */
  readonly asks: boolean;
  /** The number of leavers, if they wait for that confirmation. */
  readonly awaits: number | undefined;
}

export async function planRun(
  deps: SyncWriteDeps,
  source: Source,
  run: Pick<SourceRun, "left">,
  { comparison, known, isWhole }: RunComparison,
  { leavers: confirmed = 0, answer, answered }: OperatorChoices,
): Promise<RunPlan> {
  const { accounting } = deps;
  const { changed } = comparison;
  const isOpen = ({ kind, name }: SourceDoubt): boolean => kind !== answered?.kind || name !== answered.name;
  const open = listOpenDoubts(accounting, source.name);
  const missing = await finishInTurns(comparison.leavers(isWhole));
  const vanished = missing.filter(({ isClosedByHand }) => !isClosedByHand);

  // A list has questions of its own about its rows, and its cards and addresses pass from one pupil to the next.
  const reading = { source: source.name, known, changed };
  const openEntries = open.filter((doubt) => doubt.kind === "person");
  const remade =
    source.kind !== "list"
      ? await finishInTurns(findRemadeEntries(deps, reading, vanished, openEntries))
      : [];
  const wasAsked = ({ doubt }: RemadeEntry): boolean => openEntries.some(({ name }) => name === doubt.name);
  // A new question never takes the room of one that was asked before.
  const doubted = remade
    .filter(({ doubt }) => isOpen(doubt))
    .toSorted((a, b) => Number(wasAsked(b)) - Number(wasAsked(a)));
  const vanishedIds = new Set(vanished.map(({ user }) => user));
  const keepable = doubted.filter(
    ({ doubt: { name } }) =>
      vanishedIds.has(name) && !comparison.shutOut.has(name) && mayWait(deps, source, name),
  );
  const kept = keepable.slice(0, maxDoubts);
  const stays = ({ user }: KnownPerson): boolean => kept.some(({ doubt }) => doubt.name === user);
  // The answer "no" confirms that this person has left.
  const isConfirmed = ({ user }: KnownPerson): boolean =>
    answer?.kind === "person" && !answer.isSame && answer.name === user;
  const leaving = vanished.filter((person) => !stays(person) && !isConfirmed(person));
  // Those for whom no question has room are not closed without a word either.
  const asks =
    keepable.length > kept.length || hasTooManyLeavers(leaving.length, countPresent(known), run.left);
  const isBraked = asks && leaving.length > confirmed;
  // Those whom the brake holds are asked about by the run that closes them.
  const closed = doubted.filter(
    (entry) => !kept.includes(entry) && (wasAsked(entry) || !(isBraked && vanishedIds.has(entry.doubt.name))),
  );

  const openUnits = open.filter((doubt) => doubt.kind !== "person");
  const renamed = await finishInTurns(findDoubtedUnits(accounting, { changed, known, vanished }, openUnits));
  const units = renamed.filter(isOpen);
  const successors = new Set(kept.map(({ successor }) => successor.id));
  const applied = changed.filter(({ isNew, person }) => !isNew || !successors.has(person.id));
  return {
    dropped: missing.filter((person) => (isBraked ? isConfirmed(person) : !stays(person))),
    changed: holdBack(isBraked ? withoutReplacements(applied, leaving) : applied, units),
    kept,
    doubts: [...units, ...[...kept, ...closed.slice(0, maxDoubts)].map(({ doubt }) => doubt)],
    unasked: closed.slice(maxDoubts),
    asks,
    awaits: isBraked ? leaving.length : undefined,
  };
}

/** Says whether an account whose entry has vanished may stay open for the answer. A role never outlasts its entry. */
function mayWait({ accounting, clock }: SyncWriteDeps, source: Source, id: UserId): boolean {
  const user = accounting.query({ name: "user", id });
  return !user?.roles?.length && clock.now() < (keptUntil(user, source.name) ?? Number.POSITIVE_INFINITY);
}
