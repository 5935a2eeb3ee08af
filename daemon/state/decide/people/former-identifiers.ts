// Runs after every decision, and records the logins, names and mail addresses that a user no longer has, and
// when they had each login. It goes by the changed records, so no command can leave it out.
import { loginStartOf } from "#domain/people/login-spans.ts";
import { listIdentifiers, type User, type UserIdentifiers } from "#domain/people/user.ts";
import { keys } from "#state/storage/keys.ts";
import type { View } from "#state/storage/transaction-view.ts";
import { listChanges } from "../changed-records.ts";

/** People can change their own address at will, so only the latest of each kind are kept. */
const maxFormerWords = 20;

export function recordFormerIdentifiers(view: View): void {
  for (const { before, after } of listChanges(view, "/q/user/")) {
    // An erased user has no login, and a visit has no name of its own.
    if (!before || !after || after.login === "" || before.visit !== undefined) continue;
    const { former: _former, ...current } = after;
    const known = listIdentifiers(before);
    const kept = listIdentifiers(current);
    const listLost = (kind: keyof UserIdentifiers): string[] =>
      known[kind].filter((word) => !kept[kind].includes(word)).slice(-maxFormerWords);
    const former = { logins: listLost("logins"), names: listLost("names"), emails: listLost("emails") };
    const hasLostAny = Object.values(former).some((words) => words.length > 0);
    if (hasLostAny) view.put(keys.user(after.id), { ...after, former });
  }
}

const hasLeft = ({ closed, leavingSince }: User): boolean => closed || leavingSince !== undefined;

export function recordLoginSpans(view: View): void {
  for (const { before, after } of listChanges(view, "/q/user/")) {
    if (!after || after.closed || after.visit !== undefined) continue;
    const isBack = before !== undefined && hasLeft(before) && !hasLeft(after);
    const isNewLogin = before?.login !== after.login || before.closed;
    if (!isBack && !isNewLogin) continue;
    // A clock that is ahead must not put these in the future.
    const now = Math.min(view.at, view.today);
    view.put(keys.user(after.id), {
      ...after,
      ...(isBack && { returnedAt: now }),
      ...(isNewLogin && { loginSince: now, ...endLoginSpan(before, view.at) }),
    });
  }
}

function endLoginSpan(user: User | undefined, now: number): Pick<User, "pastLogins"> {
  if (!user?.login || user.visit !== undefined) return {};
  const ended = { login: user.login, from: loginStartOf(user), until: user.closedAt ?? now };
  return { pastLogins: [...(user.pastLogins ?? []), ended].slice(-maxFormerWords) };
}
