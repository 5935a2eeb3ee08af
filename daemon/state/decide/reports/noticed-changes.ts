// Decides the commands that store and dismiss the task about a change that nobody watched. Its mail is queued in the
// same transaction, so it goes out once.
import {
  isNoticeOld,
  maxNoticedChanges,
  type NoticedChange,
  type NoticedChangeList,
} from "#domain/reports/noticed-change.ts";
import { keys } from "#state/storage/keys.ts";
import type { View } from "#state/storage/transaction-view.ts";
import { type CommandOf, type CommandTable, type Done, done, usualRules } from "../command-table.ts";
import { appendAuditRow } from "./audit.ts";
import { enqueueMail } from "./mail-queue.ts";

export interface NoticedChangeCommands {
  /**
   * Stores a change that harmed somebody. With `days`, it says that a box has compared the days between two times, and
   * does nothing if another box was first.
   */
  "notice-change": {
    input: { change?: Omit<NoticedChange, "at">; days?: { since: number; until: number } };
    answer: Done;
  };
  "dismiss-change": { input: { change: string }; answer: Done };
}

export const noticedChangeCommands: CommandTable<NoticedChangeCommands> = {
  "notice-change": {
    decide: noticeChange,
    ...usualRules.voter("administrator"),
    repeat: "idempotent",
  },
  "dismiss-change": { decide: dismissChange, ...usualRules.operator("settings.change") },
};

type Command<N extends keyof NoticedChangeCommands> = CommandOf<NoticedChangeCommands, N>;

const readList = (view: View): NoticedChangeList => view.get(keys.noticedChanges) ?? { changes: [] };

function noticeChange({ change, days }: Command<"notice-change">, view: View): Done {
  const list = readList(view);
  if (days && (list.comparedUntil ?? days.since) !== days.since) return done;
  if (list.changes.some(({ id }) => id === change?.id)) return done;
  const all = change ? [...list.changes, { id: change.id, at: view.at }] : list.changes;
  const changes = all.filter((each) => !isNoticeOld(each, view.at)).slice(-maxNoticedChanges);
  for (const each of all) if (!changes.includes(each)) view.delete(keys.noticedChange(each.id));
  view.put(keys.noticedChanges, { ...list, changes, ...(days && { comparedUntil: days.until }) });
  if (!change) return done;
  view.put(keys.noticedChange(change.id), { ...change, at: view.at });
  enqueueMail(view, { id: `change ${change.id}`, kind: "change", change: change.id });
  return done;
}

function dismissChange(command: Command<"dismiss-change">, view: View): Done {
  const list = readList(view);
  const changes = list.changes.filter(({ id }) => id !== command.change);
  if (changes.length === list.changes.length) return done;
  view.delete(keys.noticedChange(command.change));
  view.put(keys.noticedChanges, { ...list, changes });
  appendAuditRow(view, command, "task dismissed", command.change);
  return done;
}
