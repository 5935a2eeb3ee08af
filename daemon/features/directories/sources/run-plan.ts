// Chooses what a run applies of all that it has read, and what waits for an operator's confirmation or answer.
import { maxDoubts, type Source, type SourceDoubt, type SourceRun } from "#domain/people/user-source.ts";
import { finishInTurns } from "#runtime/event-loop.ts";
import { findRemadeEntries, type RemadeEntry } from "./remade-entries.ts";
import { findDoubtedUnits, holdBack } from "./renamed-units.ts";
import type { RunComparison } from "./run-comparison.ts";
import { listOpenDoubts } from "./source-doubts.ts";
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
  { leavers: confirmed = 0, answered }: OperatorChoices,
): Promise<RunPlan> {
  const { accounting } = deps;
  const { changed } = comparison;
  const mayAsk = accounting.query({ name: "every-box-updated" });
  const isOpen = ({ kind, name }: SourceDoubt): boolean => kind !== answered?.kind || name !== answered.name;
  const open = listOpenDoubts(accounting, source.name);
  const missing = await finishInTurns(comparison.leavers(isWhole));
  const vanished = missing.filter(({ isClosedByHand }) => !isClosedByHand);

  // A list has questions of its own about its rows, and its cards and addresses pass from one pupil to the next.
  const reading = { source: source.name, known, changed };
  const openEntries = open.filter((doubt) => doubt.kind === "person");
  const remade =
    mayAsk && source.kind !== "list"
      ? await finishInTurns(findRemadeEntries(deps, reading, vanished, openEntries))
      : [];
  const vanishedIds = new Set(vanished.map(({ user }) => user));
  const { present = [], closed = [] } = Object.groupBy(
    remade.filter(({ doubt }) => isOpen(doubt)),
    ({ doubt }) => (vanishedIds.has(doubt.name) ? "present" : "closed"),
  );
  const kept = present.slice(0, maxDoubts);
  const stays = ({ user }: KnownPerson): boolean => kept.some(({ doubt }) => doubt.name === user);
  const leaving = vanished.filter((person) => !stays(person));
  // Those for whom no question has room are not closed without a word either.
  const asks =
    present.length > kept.length || hasTooManyLeavers(leaving.length, countPresent(known), run.left);
  const isBraked = asks && leaving.length > confirmed;

  const openUnits = open.filter((doubt) => doubt.kind !== "person");
  const renamed = mayAsk ? await finishInTurns(findDoubtedUnits(accounting, changed, known, openUnits)) : [];
  const units = renamed.filter(isOpen);
  const successors = new Set(kept.map(({ successor }) => successor.id));
  const applied = changed.filter(({ isNew, person }) => !isNew || !successors.has(person.id));
  return {
    dropped: isBraked ? [] : missing.filter((person) => !stays(person)),
    changed: holdBack(isBraked ? withoutReplacements(applied, leaving) : applied, units),
    kept,
    doubts: [...units, ...[...kept, ...closed].slice(0, maxDoubts).map(({ doubt }) => doubt)],
    asks,
    awaits: isBraked ? leaving.length : undefined,
  };
}
