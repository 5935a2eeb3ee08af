// Books the journal of a box that was cut off: each entry once and in order, none ever refused.
import type { BoxId } from "../../domain/ids.ts";
import { zero } from "../../domain/money.ts";
import { type Refusal, refuse } from "../../domain/refusal.ts";
import type { DrainPosition, JournalEntry } from "../journal.ts";
import { keys } from "../keys.ts";
import type { Stamp, View } from "../view.ts";
import { bookFact, isKnownFact } from "./booking.ts";
import type { CommandOf, CommandTable } from "./command-table.ts";
import type { EarlierRows } from "./repeat.ts";
import { raiseAlarm } from "./suspense.ts";
import { errorMessage } from "../../domain/error-message.ts";

export interface DrainCommands {
  /** Books what a box did while it was cut off: the next entries of its journal, in order, each once. None is refused. */
  drain: { input: { box: BoxId; entries: readonly JournalEntry[] }; answer: DrainPosition };
  /** A backup is complete: what it holds of the boxes' journals, and what they may forget since. */
  "record-backup": {
    input: { boxes: readonly { box: BoxId; held: number; safe: number }[] };
    answer: { done: true };
  };
}

export const drainCommands: CommandTable<DrainCommands> = {
  drain: {
    decide: drainJournal,
    level: 1,
    observer: "itself",
    permission: "none",
    offline: "never",
    repeat: "idempotent",
  },
  "record-backup": {
    decide: recordBackup,
    level: 1,
    observer: "voter",
    permission: "administrator",
    offline: "never",
    repeat: "idempotent",
  },
};

type Command<N extends keyof DrainCommands> = CommandOf<DrainCommands, N>;

/**
 * The number and the head of the chain are compared: of a message that comes twice or late nothing is booked again, and of a copy of the
 * box's disk nothing at all. Stops, and says how far it is, before a fact that only a later version knows.
 */
function drainJournal(
  command: Command<"drain">,
  view: View,
  stamp: Stamp,
  past: EarlierRows,
): DrainPosition | Refusal {
  const { box, entries } = command;
  if (box !== stamp.box) return refuse("account-authorization-failed");
  const before = view.get(keys.epoch(box));
  if (!before) return refuse("no-such-thing", { kind: "box", name: box });
  let { epoch, drained = 0, head = "" } = before;
  for (const entry of entries) {
    if (entry.sequence < drained || (entry.sequence === drained && entry.hash === head)) continue;
    if (entry.sequence > drained + 1) break; // one between was lost on its way
    if (entry.sequence === drained || entry.after !== head) return refuse("journal-forked");
    if (!isKnownFact(entry.fact)) break;
    // A store restored from before the box was declared dead.
    epoch = Math.max(epoch, entry.epoch);
    book(command, view, { entry, epoch, stamp, past });
    drained = entry.sequence;
    head = entry.hash;
  }
  if (drained !== (before.drained ?? 0) || epoch !== before.epoch)
    view.put(keys.epoch(box), { ...before, epoch, drained, head });
  return { epoch, drained, head };
}

/** Records a backup. The same one twice, or an older one, changes nothing. */
function recordBackup({ boxes }: Command<"record-backup">, view: View): { done: true } {
  for (const { box, held, safe } of boxes) {
    const before = view.get(keys.epoch(box));
    if (before && held + safe > (before.held ?? 0) + (before.safe ?? 0))
      view.put(keys.epoch(box), { ...before, held, safe });
  }
  return { done: true };
}

interface DrainedEntry {
  readonly entry: JournalEntry;
  readonly epoch: number;
  readonly stamp: Stamp;
  readonly past: EarlierRows;
}

/** A defect of ours holds up no later entry: it is reported, and the box keeps the entry. */
function book(command: Command<"drain">, view: View, { entry, epoch, stamp, past }: DrainedEntry): void {
  const at = Math.min(entry.at, stamp.at); // a clock that runs ahead tells no future
  try {
    view.part(at, (part, when) =>
      bookFact(command, part, { entry, epoch, stamp: when, now: stamp.at, past }),
    );
  } catch (error) {
    const why = `entry ${entry.sequence} of ${command.box} (${entry.fact.kind}): ${errorMessage(error)}`;
    view.part(at, (part) => raiseAlarm(command, part, { amount: zero, why, whom: "" }));
  }
}
