// Decides commands for passkeys. They are stored in their owner's second factor, so whatever removes that
// removes them.
import type { SecondFactor } from "#domain/access/identity-provider.ts";
import {
  challengeRememberedMs,
  isCounterFresh,
  maxPasskeysPerUser,
  type Passkey,
  type PasskeyUse,
} from "#domain/access/passkey.ts";
import type { UserId } from "#domain/ids.ts";
import { type Refusal, refuse } from "#domain/refusal.ts";
import { keys } from "#state/storage/keys.ts";
import type { View } from "#state/storage/transaction-view.ts";
import { type CommandOf, type CommandTable, type Done, done, usualRules } from "../command-table.ts";
import { appendAuditRow } from "../reports/audit.ts";
import { findOpenUser } from "../users.ts";

export interface PasskeyCommands {
  /** `recovery` is stored only if the user has no recovery code left, which `tookRecovery` reports. */
  "add-passkey": {
    input: { user: UserId; passkey: Omit<Passkey, "addedAt" | "usedAt">; recovery: readonly string[] };
    answer: { tookRecovery: boolean };
  };
  "rename-passkey": { input: { user: UserId; passkey: string; title: string }; answer: Done };
  "remove-passkey": { input: { user: UserId; passkey: string }; answer: Done };
}

const ownPasskeys = usualRules.person("administrator");

export const passkeyCommands: CommandTable<PasskeyCommands> = {
  "add-passkey": { decide: addPasskey, ...ownPasskeys },
  "rename-passkey": { decide: renamePasskey, ...ownPasskeys },
  "remove-passkey": { decide: removePasskey, ...ownPasskeys },
};

type Command<N extends keyof PasskeyCommands> = CommandOf<PasskeyCommands, N>;

/** Bounds a user's record. No person uses a passkey this often in a quarter of an hour. */
const maxAnsweredChallenges = 100;

function addPasskey(command: Command<"add-passkey">, view: View): { tookRecovery: boolean } | Refusal {
  const user = findOpenUser(view, command.user);
  if ("refused" in user) return user;
  const factor = view.get(keys.secondFactor(user.id)) ?? { user: user.id, recovery: [], since: view.at };
  const { passkeys = [] }: SecondFactor = factor;
  if (passkeys.some(({ id }) => id === command.passkey.id)) return refuse("passkey-refused");
  if (passkeys.length >= maxPasskeysPerUser) return refuse("too-many-passkeys");
  const tookRecovery = factor.recovery.length === 0;
  view.put(keys.secondFactor(user.id), {
    ...factor,
    recovery: tookRecovery ? command.recovery : factor.recovery,
    passkeys: [...passkeys, { ...command.passkey, addedAt: view.at }],
  });
  appendAuditRow(view, command, "passkey added", user.login);
  return { tookRecovery };
}

function renamePasskey(command: Command<"rename-passkey">, view: View): Done | Refusal {
  const factor = view.get(keys.secondFactor(command.user));
  if (!factor?.passkeys?.some(({ id }) => id === command.passkey)) return refuse("passkey-unknown");
  view.put(keys.secondFactor(factor.user), changePasskey(factor, command.passkey, { name: command.title }));
  appendAuditRow(view, command, "passkey renamed", loginOf(view, factor));
  return done;
}

/** Removes a passkey. The last one of a user without an app takes the recovery codes with it. */
function removePasskey(command: Command<"remove-passkey">, view: View): Done | Refusal {
  const factor = view.get(keys.secondFactor(command.user));
  if (!factor?.passkeys?.some(({ id }) => id === command.passkey)) return refuse("passkey-unknown");
  const passkeys = factor.passkeys.filter(({ id }) => id !== command.passkey);
  if (passkeys.length === 0 && factor.secret === undefined) view.delete(keys.secondFactor(factor.user));
  else view.put(keys.secondFactor(factor.user), { ...factor, passkeys });
  appendAuditRow(view, command, "passkey removed", loginOf(view, factor));
  return done;
}

/** Records a passkey's use. Refuses a challenge that was answered before, and a counter that has not risen. */
export function spendPasskey(view: View, factor: SecondFactor, use: PasskeyUse): Done | Refusal {
  const { at, bookedAt: now = at } = view.stamp;
  const passkey = factor.passkeys?.find(({ id }) => id === use.id);
  const answered = (factor.answered ?? []).filter((each) => Math.abs(now - each.at) < challengeRememberedMs);
  if (
    !passkey ||
    !isCounterFresh(passkey.counter, use.counter) ||
    answered.length >= maxAnsweredChallenges ||
    answered.some(({ challenge }) => challenge === use.challenge)
  )
    return refuse("passkey-refused");
  view.put(keys.secondFactor(factor.user), {
    ...changePasskey(factor, use.id, {
      counter: use.counter,
      usedAt: Math.max(at, Math.min(passkey.usedAt ?? at, now)),
    }),
    answered: [...answered, { challenge: use.challenge, at }],
  });
  return done;
}

const changePasskey = (factor: SecondFactor, id: string, change: Partial<Passkey>): SecondFactor => ({
  ...factor,
  passkeys: (factor.passkeys ?? []).map((each) => (each.id === id ? { ...each, ...change } : each)),
});

const loginOf = (view: View, { user }: SecondFactor): string => view.get(keys.user(user))?.login ?? user;
