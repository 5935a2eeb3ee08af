// Decides data retention periods and the erasure of users.

import type { PaymentId, UserId } from "#domain/ids.ts";
import type { IdentifierHashes } from "#domain/people/erasure.ts";
import {
  defaultRetention,
  maxRetentionDays,
  type Retention,
  retentionKinds,
} from "#domain/people/personal-data-retention.ts";
import type { User } from "#domain/people/user.ts";
import { badInput, notFound, type Refusal, refuse } from "#domain/refusal.ts";
import { keys } from "#state/storage/keys.ts";
import type { View } from "#state/storage/transaction-view.ts";
import { type CommandOf, type CommandTable, type Done, done, usualRules } from "../command-table.ts";
import { appendAuditRow } from "../reports/audit.ts";
import { forgetInExtras } from "./erasure-list.ts";
import { checkLeaverSettled, wasRemoved } from "./leavers.ts";
import { unlinkPatron } from "./people.ts";

export interface PrivacyCommands {
  /** Sets how many days personal data is kept. Omitted kinds stay unchanged. */
  "set-retention": { input: { retention: Partial<Retention> }; answer: Retention };
  /**
   * Erases the name, mail address and devices of a closed user who has no credit. The caller lists the user's
   * `tokens` and `sessions`. `marks` are hashes of the user's names, used to find ledger rows that lack the
   * user's id.
   */
  "erase-user": {
    input: {
      user: UserId;
      marks: IdentifierHashes;
      tokens: readonly string[];
      sessions: readonly string[];
      signIns?: readonly string[];
      /** Reservation ids of the user's refund requests. */
      refunds?: readonly string[];
      /** The user's online payments. An open one prevents the erasure. */
      payments?: readonly PaymentId[];
    };
    answer: Done;
  };
}

export const privacyCommands: CommandTable<PrivacyCommands> = {
  "set-retention": { decide: setRetention, ...usualRules.operator("administrator") },
  "erase-user": {
    decide: eraseUser,
    observer: "administrator",
    permission: "people.change",
    offline: "never-recall-credit",
    repeat: "by-id",
  },
};

type Command<N extends keyof PrivacyCommands> = CommandOf<PrivacyCommands, N>;

function setRetention(command: Command<"set-retention">, view: View): Retention | Refusal {
  const wrong = retentionKinds.find((kind) => {
    const days = command.retention[kind];
    return days !== undefined && !(Number.isInteger(days) && days >= 1 && days <= maxRetentionDays);
  });
  if (wrong !== undefined) return badInput(wrong, "too-big", { n: maxRetentionDays });
  const before: Retention = { ...defaultRetention, ...view.get(keys.retention) };
  const after: Retention = { ...before, ...command.retention };
  const changed = retentionKinds.filter((kind) => before[kind] !== after[kind]);
  if (changed.length === 0) return before;
  view.put(keys.retention, after);
  appendAuditRow(
    view,
    command,
    "retention changed",
    "retention",
    changed.map((kind) => `${kind}: ${after[kind]}`).join(", "),
  );
  return after;
}

/** The user's id and account stay, so all sums are preserved. Each box then cleans its own ledger. */
function eraseUser(command: Command<"erase-user">, view: View): Done | Refusal {
  const { user: id, marks, tokens, sessions, signIns = [], refunds = [] } = command;
  const before = view.get(keys.user(id));
  if (!before && wasRemoved(view, id)) {
    view.put(keys.erased(id), { user: id, at: view.at, marks });
    appendAuditRow(view, command, "user erased", id);
    return done;
  }
  if (!before) return notFound("user", id);
  if (!before.closed) return refuse("still-in-use", { kind: "user", name: before.login });
  const open = checkLeaverSettled(view, before, command.payments);
  if (open) return open;
  for (const token of tokens) if (view.get(keys.token(token))?.user === id) view.delete(keys.token(token));
  for (const session of sessions)
    if (view.get(keys.session(session))?.user === id) view.delete(keys.session(session));
  for (const signIn of signIns)
    if (view.get(keys.signIn(signIn))?.user === id) view.delete(keys.signIn(signIn));
  for (const refund of refunds)
    if (view.get(keys.refundRequest(refund))?.user === id) view.delete(keys.refundRequest(refund));
  view.deleteExisting(
    keys.secondFactor(id),
    keys.payer(id),
    keys.budgetMember(id),
    keys.scanPreferences(id),
    keys.taughtNames(id),
    keys.clouds(id),
    keys.messages(id),
    keys.pushAddresses(id),
  );
  forgetInExtras(view, before);
  unlinkPatron(view, before);
  const anonymized: User = {
    id,
    realm: before.realm,
    login: "",
    name: "",
    limited: before.limited,
    release: "default",
    cards: [],
    closed: true,
    closedAt: before.closedAt ?? view.at,
    erasedAt: view.at,
  };
  view.put(keys.user(id), anonymized);
  view.put(keys.erased(id), { user: id, at: view.at, marks });
  appendAuditRow(view, command, "user erased", id);
  return done;
}
