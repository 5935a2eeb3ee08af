// Decides the making and the use of the codes by which an administrator gets back in.
import { type PlaceNetworks, stickNetworkName } from "#domain/access/place-networks.ts";
import { findRecoveryCode } from "#domain/access/recovery-code.ts";
import { listUserCounts } from "#domain/access/sign-in-lockout.ts";
import { withOwnName } from "#domain/boxes/box-names.ts";
import { defined } from "#domain/defined.ts";
import type { UserId } from "#domain/ids.ts";
import { isActiveAdministrator, type User } from "#domain/people/user.ts";
import { isRefusal, type Refusal, refuse } from "#domain/refusal.ts";
import type { RecoveryNotice } from "#domain/reports/mail-queue.ts";
import { keys } from "#state/storage/keys.ts";
import type { View } from "#state/storage/transaction-view.ts";
import { type CommandOf, type CommandTable, type Done, done, usualRules } from "../command-table.ts";
import { nextVersion } from "../optimistic-locking.ts";
import { signedOut } from "../people/slips.ts";
import { appendAuditRow } from "../reports/audit.ts";
import { enqueueMail } from "../reports/mail-queue.ts";

export interface RecoveryCommands {
  /** Replaces the site's written code. */
  "set-recovery-code": { input: { user: UserId; hash: string }; answer: Done };
  "accept-stick-code": { input: { user: UserId; hash: string }; answer: Done };
  /** Spends a code: sets the `password` hash, and ends the administrator's second factor, sessions and locks. */
  "recover-account": { input: { hash: string; password: string; address: string }; answer: Done };
}

export const recoveryCommands: CommandTable<RecoveryCommands> = {
  "set-recovery-code": { decide: setRecoveryCode, ...usualRules.person("administrator") },
  // An observer may be stolen. It is not believed about who stands at it, and it can read the hashes.
  "accept-stick-code": { decide: acceptStickCode, ...usualRules.voter("administrator") },
  "recover-account": { decide: recoverAccount, ...usualRules.voter("administrator") },
};

type Command<N extends keyof RecoveryCommands> = CommandOf<RecoveryCommands, N>;

const maxSeenSticks = 100;

function findAdministrator(view: View, id: UserId): User | Refusal {
  const user = view.get(keys.user(id));
  return user && isActiveAdministrator(user, view.at) ? user : refuse("recovery-no-administrator");
}

function setRecoveryCode(command: Command<"set-recovery-code">, view: View): Done | Refusal {
  const user = findAdministrator(view, command.user);
  if (isRefusal(user)) return user;
  const written = { hash: command.hash, user: user.id, madeAt: view.at };
  view.put(keys.recovery, { ...view.get(keys.recovery), written });
  appendAuditRow(view, command, "recovery code made", user.login);
  return done;
}

function acceptStickCode(command: Command<"accept-stick-code">, view: View): Done | Refusal {
  const { hash } = command;
  const user = findAdministrator(view, command.user);
  if (isRefusal(user)) return user;
  const { seenSticks = [], ...before } = view.get(keys.recovery) ?? {};
  if (seenSticks.includes(hash)) return refuse("recovery-stick-seen");
  view.put(keys.recovery, {
    ...before,
    stick: { hash, user: user.id, madeAt: view.at },
    seenSticks: [hash, ...seenSticks].slice(0, maxSeenSticks),
  });
  const where = nameSendingBox(view);
  appendAuditRow(view, command, "recovery stick read", user.login, where);
  mailRecovery(view, { step: "stick", user: user.id, where });
  return done;
}

function recoverAccount(command: Command<"recover-account">, view: View): Done | Refusal {
  const { hash, password, address } = command;
  const recovery = view.get(keys.recovery) ?? {};
  const code = findRecoveryCode(recovery, hash, view.at);
  const user = code && findAdministrator(view, code.user);
  if (!user || isRefusal(user)) return refuse("recovery-code-wrong");
  // The written code outlasts a stick, so that its holder can take the account back from an intruder.
  const { written, stick: _spent, ...rest } = recovery;
  view.put(keys.recovery, { ...rest, ...(code === written ? {} : defined({ written })) });
  view.put(keys.user(user.id), { ...user, ...signedOut(user), password, version: nextVersion(user) });
  view.deleteExisting(
    keys.secondFactor(user.id),
    ...listUserCounts(user.id).map(({ subject }) => keys.lock(subject)),
  );
  appendAuditRow(view, command, "account recovered", user.login, address);
  mailRecovery(view, { step: "used", user: user.id, where: address });
  return done;
}

/** Tells the administrators when the network of a stick opens the console to a new address. */
export function mailOpenedConsole(
  view: View,
  before: PlaceNetworks | undefined,
  after: PlaceNetworks | undefined,
): void {
  const address = findStickAddress(after);
  if (address && address !== findStickAddress(before))
    mailRecovery(view, { step: "console", address, where: nameSendingBox(view) });
}

const findStickAddress = (networks: PlaceNetworks | undefined): string | undefined =>
  networks?.named
    .find(({ name, allows }) => name === stickNetworkName && allows === "console")
    ?.ranges.join(", ");

function nameSendingBox(view: View): string {
  const box = view.get(keys.box(view.box));
  return box ? withOwnName(box).name : "";
}

const mailRecovery = (view: View, notice: RecoveryNotice): void =>
  enqueueMail(view, { id: `recovery.${view.get(keys.auditCount)}.${view.at}`, kind: "recovery", ...notice });
