// Users: added, changed, closed; and the tries that lock them.
import { left, openAccount } from "../../domain/account.ts";
import { defined } from "../../domain/defined.ts";
import { userAccount } from "../../domain/ids.ts";
import { isHeld } from "../../domain/job.ts";
import { money } from "../../domain/money.ts";
import { isLogin, loginOf } from "../../domain/login.ts";
import { type Refusal, refuse } from "../../domain/refusal.ts";
import { afterWrongTry, type RoleScope, type User } from "../../domain/user.ts";
import type { Command } from "../commands.ts";
import { keys } from "../keys.ts";
import { levelOf, ownLevel, profiledFrom } from "../levels.ts";
import { isStale, nextVersion } from "./versions.ts";
import type { Stamp, View } from "../view.ts";
import { putBox } from "./upgrades.ts";
import { endJob } from "./ending.ts";
import { endGrantsOf } from "./grants.ts";
import { withoutEmpty } from "./emptied.ts";

const done = { done: true } as const;
const longestName = 200;

/** Makes the first records of a new state, and brings this box's name, its feature level and the currency up to date. */
export function initBox(command: Command<"init-box">, view: View): { done: true } {
  const meta = view.get(keys.meta);
  if (!meta) {
    view.put(keys.meta, { level: ownLevel, incarnation: command.incarnation, currency: command.currency });
    view.put(keys.userCount, 0);
  } else if (meta.currency !== command.currency) {
    // The box looked before it asked: no amount has moved yet, so none is relabelled.
    view.put(keys.meta, { ...meta, currency: command.currency });
  }
  const before = view.get(keys.box(command.box));
  if (before?.level !== ownLevel || before.name !== command.boxName)
    putBox(view, { ...before, id: command.box, name: command.boxName, level: ownLevel });
  if (!before) view.put(keys.epoch(command.box), { epoch: 1 });
  return done;
}

/** Makes the first administrator of a box. The claim outlives the user. */
export function claimBox(command: Command<"claim-box">, view: View, stamp: Stamp): User | Refusal {
  if (view.get(keys.claim)) return refuse("already-claimed");
  const { password, language } = command;
  const user = newUser(command, view, {
    limited: false,
    password,
    roles: ["administrator"],
    ...defined({ language }),
  });
  if ("refused" in user) return user;
  view.put(keys.claim, { user: user.id, at: stamp.at });
  audit(view, command, "box claimed", user.login);
  return user;
}

/** Records in an audit row that a backup was restored, and how many rows it lacks. */
export function recordRestore(command: Command<"record-restore">, view: View): { done: true } {
  audit(view, command, "backup restored", command.made, `rows not in it: ${command.rowsLost}`);
  return { done: true };
}

/** Adds a user by hand or from a list, with their profile. */
export function addUser(command: Command<"add-user">, view: View): User | Refusal {
  const {
    limited,
    department,
    groups,
    email,
    comment,
    homeFolder,
    activities,
    asksActivity,
    site,
    kind,
    endsAt,
  } = command;
  const later = withoutEmpty<Partial<User>>({
    comment,
    homeFolder,
    activities,
    asksActivity,
    site,
    kind,
    endsAt,
  });
  if (Object.keys(later).length > 0 && levelOf(view.get(keys.meta)) < profiledFrom)
    return refuse("upgrade-under-way");
  const more = {
    ...defined({ department, groups }),
    ...(email ? { email, enteredEmail: email } : {}),
    ...later,
  };
  const user = newUser(command, view, { limited, ...more });
  if (!("refused" in user)) audit(view, command, "user added", user.login);
  return user;
}

function newUser(
  command: Command<"add-user" | "claim-box">,
  view: View,
  more: Pick<User, "limited"> & Partial<User>,
): User | Refusal {
  const login = loginOf(command.login);
  if (!isLogin(login)) return refuse("bad-input", { field: "login", detail: "login" });
  if (command.displayName.length > longestName)
    return refuse("bad-input", { field: "name", detail: "too-long", n: longestName });
  if (view.get(keys.login("local", login))) return refuse("already-exists", { kind: "user", name: login });
  const user: User = {
    id: command.user,
    realm: "local",
    login,
    name: command.displayName,
    release: "default",
    cards: [],
    closed: false,
    ...more,
  };
  view.put(keys.user(user.id), user);
  view.put(keys.login("local", login), user.id);
  view.put(keys.account(userAccount(user.id)), openAccount(userAccount(user.id), user.limited));
  view.put(keys.userCount, (view.get(keys.userCount) ?? 0) + 1);
  return user;
}

const laterFields = [
  "comment",
  "homeFolder",
  "logins",
  "activities",
  "asksActivity",
  "site",
  "scope",
  "kind",
  "endsAt",
  "overdraft",
] as const;
/** Fields that say something where they are empty. */
export const alwaysThere = ["limited", "closed", "cards", "name", "release", "roles", "groups"];
/** Further logins of one person. */
export const mostLogins = 10;

/** Changes fields of a user. The first one who becomes an administrator claims the box. */
export function changeUser(command: Command<"change-user">, view: View, stamp: Stamp): User | Refusal {
  const before = view.get(keys.user(command.user));
  if (!before) return refuse("no-such-thing", { kind: "user", name: command.user });
  if (isStale(command, before)) return refuse("changed-meanwhile", { kind: "user", name: before.login });
  const refused = refusesChange(view, before, command.change);
  if (refused) return refused;
  const changed = withoutEmpty<User>(
    { ...before, ...command.change, version: nextVersion(before) },
    alwaysThere,
  );
  const user = setLogins(view, before, withoutEmptyScope(changed));
  const inDebt = limitCredit(view, before, user);
  if (inDebt) return inDebt;
  view.put(keys.user(user.id), user);
  // The machine's owner has said who runs the box: from now on no code opens it.
  if (command.change.roles?.includes("administrator") && !view.get(keys.claim))
    view.put(keys.claim, { user: user.id, at: stamp.at });
  const fields = Object.keys(command.change).filter((field) => field !== "enteredEmail");
  audit(view, command, "user changed", user.login, fields.join(", "));
  return user;
}

/** Follows a change of who is limited, and how far below 0. Refuses while more than that is owed. */
function limitCredit(
  view: View,
  before: User,
  { id, limited, overdraft = money(0) }: User,
): Refusal | undefined {
  if (limited === before.limited && overdraft === (before.overdraft ?? 0)) return undefined;
  const account = view.get(keys.account(userAccount(id)));
  if (!account) return undefined;
  const after = { ...account, limited, overdraft };
  const missing = -left(after);
  if (limited && missing > 0) return refuse("account-limit-reached", { missing, account: account.id });
  view.put(keys.account(account.id), after);
  return undefined;
}

/** Roles without a unit to hold them to hold everywhere. */
function withoutEmptyScope({ scope, ...user }: User): User {
  const units = withoutEmpty<RoleScope>(scope ?? {});
  return Object.keys(units).length === 0 ? user : { ...user, scope: units };
}

function refusesChange(
  view: View,
  before: User,
  change: Command<"change-user">["change"],
): Refusal | undefined {
  if ((change.overdraft ?? 0) < 0)
    return refuse("bad-input", { field: "overdraft", detail: "too-small", n: 0 });
  if (laterFields.some((field) => change[field] !== undefined) && levelOf(view.get(keys.meta)) < profiledFrom)
    return refuse("upgrade-under-way");
  for (const { name, fields } of before.sources ?? []) {
    const field = fields.find((each) => each in change && !isEqual(before, change, each));
    if (field !== undefined && view.get(keys.source(name))) return refuse("field-synced", { field, name });
  }
  for (const typed of change.logins ?? []) {
    const login = loginOf(typed);
    if (!isLogin(login)) return refuse("bad-input", { field: "logins", detail: "login" });
    const holder = view.get(keys.login("local", login));
    if (holder !== undefined && holder !== before.id)
      return refuse("already-exists", { kind: "user", name: login });
  }
  const isMore = (change.logins?.length ?? 0) > mostLogins;
  return isMore ? refuse("bad-input", { field: "logins", detail: "too-many", n: mostLogins }) : undefined;
}

/** A form sends all of its fields, also those that it shows locked. */
const isEqual = (before: object, change: object, field: string): boolean => {
  const [old, wanted] = [before, change].map((record) => (record as Record<string, unknown>)[field]);
  return (
    JSON.stringify(old ?? "") === JSON.stringify(wanted) ||
    (old === undefined && Array.isArray(wanted) && wanted.length === 0)
  );
};

/** Lets each login of a user lead to them, and no former one that is not theirs any more. */
export function setLogins(view: View, before: User | undefined, after: User): User {
  if (after.closed) return after;
  const isFree = (login: string): boolean =>
    [undefined, after.id].includes(view.get(keys.login("local", login)));
  const logins = after.logins?.map(loginOf).filter((login) => login !== after.login && isFree(login));
  const wanted = [after.login, ...(logins ?? [])];
  const former = before === undefined || before.closed ? [] : [before.login, ...(before.logins ?? [])];
  for (const login of former) if (!wanted.includes(login)) view.delete(keys.login("local", login));
  for (const login of wanted) if (!former.includes(login)) view.put(keys.login("local", login), after.id);
  return logins === undefined ? after : withoutEmpty<User>({ ...after, logins }, alwaysThere);
}

/** Cards, code and held jobs go; what was paid stays on the account and is listed. The login may be given again, to a person at 0. */
export function closeUser(command: Command<"close-user">, view: View, { at }: Stamp): User | Refusal {
  const before = view.get(keys.user(command.user));
  if (!before || before.closed) return refuse("no-such-thing", { kind: "user", name: command.user });
  for (const id of command.jobs) {
    const job = view.get(keys.job(id));
    if (!job || job.sender.user !== before.id) continue;
    if (!isHeld(job)) return refuse("still-in-use", { kind: "user", name: before.login });
    endJob(view, { job, ended: "canceled", by: command.by, reason: command.reason });
  }
  endGrantsOf(view, before);
  for (const index of before.cards) view.delete(keys.card(index));
  if (before.code !== undefined) view.delete(keys.code(before.code));
  const { code: _code, pin: _pin, password: _password, roles: _roles, ...rest } = before;
  const user: User = { ...rest, cards: [], closed: true, closedAt: at };
  view.put(keys.user(user.id), user);
  for (const login of [user.login, ...(user.logins ?? [])]) view.delete(keys.login(user.realm, login));
  if (user.sources) forgetNamesake(view, user);
  if (view.get(keys.messages(user.id))) view.delete(keys.messages(user.id));
  if (view.get(keys.pushAddresses(user.id))) view.delete(keys.pushAddresses(user.id));
  if (view.get(keys.secondFactor(user.id))) view.delete(keys.secondFactor(user.id));
  if (view.get(keys.clouds(user.id))) view.delete(keys.clouds(user.id));
  const count = user.visit === undefined ? keys.userCount : keys.visitCount;
  view.put(count, Math.max(0, (view.get(count) ?? 0) - 1));
  if (user.visit === undefined) audit(view, command, "user closed", user.login, undefined, command.reason);
  else view.delete(keys.session(user.visit));
  return user;
}

/** Forgets one of several people with the same login. A user who is left alone with it has it to themselves again. */
function forgetNamesake(view: View, { id, login }: User): void {
  const bare = login.replace(/@[^@]*$/, "");
  for (const shared of new Set([login, bare])) {
    const others = view.get(keys.namesakes(shared))?.filter((other) => other !== id);
    if (!others) continue;
    if (others.length > 1) return view.put(keys.namesakes(shared), others);
    view.delete(keys.namesakes(shared));
    const alone = others[0] === undefined ? undefined : view.get(keys.user(others[0]));
    if (!alone || alone.closed || alone.login === shared) return;
    view.put(
      keys.user(alone.id),
      setLogins(view, alone, { ...alone, logins: [...(alone.logins ?? []), shared] }),
    );
    return;
  }
}

/** Counts a wrong try in the lock of each subject. */
export function countWrongTry(command: Command<"count-wrong-try">, view: View, stamp: Stamp): { done: true } {
  for (const { subject, limit } of command.subjects) {
    view.put(keys.lock(subject), afterWrongTry(view.get(keys.lock(subject)), limit, stamp.at));
  }
  return done;
}

/** Forgets the wrong tries of a subject, which unlocks it. */
export function forgiveTries(command: Command<"forgive-tries">, view: View): { done: true } {
  if (view.get(keys.lock(command.subject))) view.delete(keys.lock(command.subject));
  return done;
}

/** One line of the log for what an operator did. The identity is the command's own, or the subject's revision counts the acts. */
export function audit(
  view: View,
  command: Command,
  act: string,
  subject: string,
  detail?: string,
  reason?: string,
): void {
  const serial = (view.get(keys.auditCount) ?? 0) + 1;
  view.put(keys.auditCount, serial);
  view.append(`audit.${serial}`, {
    kind: "audit",
    act,
    subject,
    by: command.by,
    ...defined({ detail, reason }),
  });
}
