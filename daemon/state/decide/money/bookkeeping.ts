// Decides the command that sets the journal code and the account numbers of the bookkeeper's journal.
import {
  type BookkeepingSettings,
  type SavedBookkeeping,
  toBookkeepingAct,
} from "#domain/money/bookkeeping.ts";
import { type Refusal, refuse } from "#domain/refusal.ts";
import { findAuditChanges } from "#state/fields/audited-records.ts";
import { keys } from "#state/storage/keys.ts";
import type { SeenVersion } from "#state/storage/seen-version.ts";
import type { View } from "#state/storage/transaction-view.ts";
import { type CommandOf, type CommandTable, usualRules } from "../command-table.ts";
import { isStale, nextVersion } from "../optimistic-locking.ts";

export interface BookkeepingCommands {
  "set-bookkeeping": { input: { settings: BookkeepingSettings } & SeenVersion; answer: SavedBookkeeping };
}

export const bookkeepingCommands: CommandTable<BookkeepingCommands> = {
  "set-bookkeeping": { decide: setBookkeeping, ...usualRules.operator("administrator") },
};

/** The audit row holds the whole settings, because closed months keep those of their time. */
function setBookkeeping(command: CommandOf<BookkeepingCommands>, view: View): SavedBookkeeping | Refusal {
  const { settings, by } = command;
  const before = view.get(keys.bookkeeping);
  if (isStale(command, before)) return refuse("changed-meanwhile");
  const accounts = { ...before?.accounts, ...settings.accounts };
  const saved = { ...before, ...settings, accounts, version: nextVersion(before) };
  view.put(keys.bookkeeping, saved);
  view.append(toBookkeepingAct(saved.version), {
    kind: "audit",
    act: "bookkeeping set",
    subject: saved.journalCode,
    by,
    changes: findAuditChanges(view, "bookkeeping set", saved.journalCode),
    bookkeeping: saved,
  });
  return saved;
}
