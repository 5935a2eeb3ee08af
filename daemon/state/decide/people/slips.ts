// Gives slips, spends their links, and ends a slip that no longer fits its person (`daemon/domain/people/slip.ts`).

import { signInAddressOf } from "#domain/access/account-control.ts";
import { newCodeDigits } from "#domain/access/sign-in-code-length.ts";
import { defined } from "#domain/defined.ts";
import type { UserId } from "#domain/ids.ts";
import { patronOf } from "#domain/people/patron.ts";
import {
  findSlipObstacle,
  firstPasswordPrefix,
  hasEndedCode,
  hasFirstPassword,
  hasValidSlip,
  passwordChoiceMs,
  resetLinkValidityMs,
  type SlipReplaces,
  slipValidityMs,
  takesSlipCode,
} from "#domain/people/slip.ts";
import type { PrintCode, User } from "#domain/people/user.ts";
import { keepsPasswords } from "#domain/people/user-source.ts";
import { isRefusal, type Refusal, refuse } from "#domain/refusal.ts";
import { slipCodeCutoffOf } from "#state/migrations/slip-codes.ts";
import { keys } from "#state/storage/keys.ts";
import type { View } from "#state/storage/transaction-view.ts";
import { notifyOfNewPassword } from "../access/password-news.ts";
import { listChanges } from "../changed-records.ts";
import {
  type CommandHeader,
  type CommandOf,
  type CommandTable,
  type Done,
  done,
  usualRules,
} from "../command-table.ts";
import { appendAuditRow } from "../reports/audit.ts";
import { findOpenUser } from "../users.ts";

export interface SlipCommands {
  /**
   * Gives a user a slip that is valid for 30 days. `password` and `link` are keyed hashes. `code` is ignored for
   * a user who has a code of their own. `mailTo` is the address to which the link goes.
   */
  "give-slip": {
    input: {
      user: UserId;
      password: string;
      link: string;
      replaces: SlipReplaces;
      code?: PrintCode;
      mailTo?: string;
    };
    answer: User;
  };
  /** Stores the keyed hash of a link that resets a password, in place of any earlier one. */
  "give-reset-link": { input: { user: UserId; link: string; mailTo: string }; answer: { endsAt: number } };
  /** Records that a slip's link or a reset link has signed in, which it does once. */
  "spend-slip-link": { input: { user: UserId; link: string }; answer: Done };
}

export const slipCommands: CommandTable<SlipCommands> = {
  "give-slip": {
    decide: giveSlip,
    ...usualRules.operator("people.change"),
    repeat: "idempotent",
  },
  "give-reset-link": { decide: giveResetLink, ...usualRules.voter("administrator"), isNew: true },
  "spend-slip-link": { decide: spendSlipLink, ...usualRules.voter("administrator") },
};

type Command<N extends keyof SlipCommands> = CommandOf<SlipCommands, N>;

const hasDirectory = (view: View, user: User): boolean =>
  patronOf(user) !== undefined ||
  (user.sources ?? []).some(({ name }) => keepsPasswords(view.get(keys.source(name))));

function giveSlip(command: Command<"give-slip">, view: View): User | Refusal {
  const before = findOpenUser(view, command.user);
  if (isRefusal(before)) return before;
  const { link, replaces, mailTo } = command;
  const password = `${firstPasswordPrefix}${command.password}`;
  if (before.password === password) return before;
  const why = findSlipObstacle(before, {
    hasDirectory: hasDirectory(view, before),
    byMail: mailTo !== undefined,
    replaces,
    now: view.at,
    codeCutoff: slipCodeCutoffOf(view),
  });
  if (why || (mailTo !== undefined && mailTo !== before.email))
    return refuse("changed-meanwhile", { kind: "user", name: before.login });
  const code = takesSlipCode(before) ? command.code : undefined;
  const digits = newCodeDigits(view.get(keys.userCount) ?? 0);
  if (code && (code.digits < digits || view.get(keys.code(code.index))))
    return refuse("code-refused", { digits });
  const user: User = {
    ...withoutSlipCode(view, before),
    password,
    slip: {
      endsAt: view.at + slipValidityMs,
      link,
      ...defined({ code: code?.index }),
      ...(mailTo === undefined ? {} : { mailed: true }),
    },
    ...defined({ code: code?.index }),
    ...(before.password === undefined ? {} : signedOut(before)),
  };
  view.put(keys.user(user.id), user);
  if (code) view.put(keys.code(code.index), { user: user.id, digits: code.digits });
  notifyOfNewPassword(view, command.by, before);
  const isReset = before.password !== undefined && !before.slip;
  const act = mailTo === undefined ? "slip given" : "link mailed";
  if (isReset) appendAuditRow(view, command, "password reset", user.login);
  appendAuditRow(view, command, act, user.login);
  return user;
}

/** Whoever may get a slip may reset a password that they have here, through an address that they did not type. */
const mayResetPassword = (view: View, user: User): boolean =>
  user.password !== undefined &&
  signInAddressOf(user) !== undefined &&
  !findSlipObstacle(user, {
    hasDirectory: hasDirectory(view, user),
    byMail: true,
    replaces: "password",
    now: view.at,
    codeCutoff: slipCodeCutoffOf(view),
  });

function giveResetLink(command: Command<"give-reset-link">, view: View): { endsAt: number } | Refusal {
  const user = findOpenUser(view, command.user);
  if (isRefusal(user)) return user;
  if (command.mailTo !== user.email) return refuse("changed-meanwhile", { kind: "user", name: user.login });
  if (!mayResetPassword(view, user)) return refuse("account-authorization-failed");
  const endsAt = view.at + resetLinkValidityMs;
  view.put(keys.user(user.id), { ...user, resetLink: { link: command.link, endsAt } });
  return { endsAt };
}

/** Ends the password and all sessions. The slip in their place has a first password that nobody can type. */
function spendResetLink(command: Command<"spend-slip-link">, view: View, before: User): Done | Refusal {
  const { resetLink, ...user } = hasEndedCode(before, slipCodeCutoffOf(view))
    ? withoutSlipCode(view, before)
    : before;
  if (view.at >= (resetLink?.endsAt ?? 0) || !mayResetPassword(view, before)) return refuse("slip-ended");
  view.put(keys.user(user.id), {
    ...user,
    ...signedOut(user),
    password: `${firstPasswordPrefix}reset ${view.at}`,
    slip: {
      endsAt: view.at + passwordChoiceMs,
      mailed: true,
      ...defined({ code: user.code && user.slip?.code }),
    },
  });
  appendAuditRow(view, command, "password reset", user.login);
  return done;
}

function spendSlipLink(command: Command<"spend-slip-link">, view: View): Done | Refusal {
  const user = view.get(keys.user(command.user));
  if (user?.resetLink?.link === command.link) return spendResetLink(command, view, user);
  if (!user?.slip || user.slip.link !== command.link || !hasValidSlip(user, view.at))
    return refuse("slip-ended");
  const { link: _spent, ...slip } = user.slip;
  view.put(keys.user(user.id), { ...user, slip });
  return done;
}

export const signedOut = ({ returns = 0 }: User): Pick<User, "returns"> => ({ returns: returns + 1 });

function withoutSlipCode(view: View, user: User): User {
  const { code, ...rest } = user;
  if (code === undefined || code !== user.slip?.code) return user;
  view.delete(keys.code(code));
  return rest;
}

/**
 * Runs after every decision, so no command can leave a slip with somebody who must not have one. A slip ends with
 * a new password, a role, a directory, or a change of the address that it was mailed to. Its code and its browser
 * stay only if the person has chosen the password: others may have seen the code, and nothing would mark it later.
 */
export function endUnfitSlips(view: View, { by }: CommandHeader): void {
  for (const { before, after } of listChanges(view, "/q/user/")) {
    if (!after?.slip) continue;
    const isReplaced = !hasFirstPassword(after);
    const isMisdirected = after.slip.mailed && after.email !== before?.email;
    if (!isReplaced && !isMisdirected && !after.roles?.length && !hasDirectory(view, after)) continue;
    const isChosen = isReplaced && by.kind === "user";
    const ended = isChosen ? after : { ...withoutSlipCode(view, after), ...signedOut(after) };
    const { slip: _ended, password, ...rest } = ended;
    view.put(keys.user(after.id), { ...rest, ...(isReplaced ? defined({ password }) : {}) });
  }
}

/** Runs after every decision. A reset link ends with a change of the password or of the address. */
export function endOutdatedResetLinks(view: View): void {
  for (const { before, after } of listChanges(view, "/q/user/")) {
    if (!after?.resetLink || (after.password === before?.password && after.email === before?.email)) continue;
    const { resetLink: _ended, ...user } = after;
    view.put(keys.user(user.id), user);
  }
}
