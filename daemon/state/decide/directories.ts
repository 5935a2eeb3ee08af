// Sources of people: directories and lists, their runs, and the people whom they bring, change and take away.
import { left, openAccount } from "../../domain/account.ts";
import { defined } from "../../domain/defined.ts";
import { type BoxId, type SourceName, userAccount, type UserId } from "../../domain/ids.ts";
import { isLogin, loginOf } from "../../domain/login.ts";
import { type Refusal, refuse } from "../../domain/refusal.ts";
import type { RunCounts, Source, SourceRun, SyncedFields } from "../../domain/source.ts";
import type { PersonSource, User } from "../../domain/user.ts";
import { keys } from "../keys.ts";
import type { SeenVersion } from "../seen-version.ts";
import type { Stamp, View } from "../view.ts";
import { audit } from "./audit.ts";
import type { CommandOf, CommandTable } from "./command-table.ts";
import { isFull } from "./credentials.ts";
import { withoutEmpty } from "./emptied.ts";
import { wasRemoved } from "./leavers.ts";
import { alwaysThere, mostLogins, needsUpgrade, setLogins } from "./people.ts";
import type { EarlierRows } from "./repeat.ts";
import { isStale, nextVersion } from "./versions.ts";

export interface DirectoryCommands {
  "set-source": {
    input: {
      source: Pick<Source, "name" | "kind"> & Partial<Omit<Source, "paused">> & { paused?: boolean };
    } & SeenVersion;
    answer: Source;
  };
  /** Its people stay, with every field free to change. */
  "remove-source": { input: { source: SourceName }; answer: { done: true } };
  /** `run`: the number after that of the last one; two boxes that begin at once have one run. */
  "begin-run": { input: { source: SourceName; run: number; box: BoxId; full: boolean }; answer: SourceRun };
  "end-run": {
    /** `confirmed`: an administrator said yes to the leavers, who therefore count for nothing in the next runs. */
    input: { source: SourceName; run: number; counts: RunCounts; confirmed?: boolean } & Partial<
      Pick<SourceRun, "problem" | "detail" | "awaits" | "marker">
    >;
    answer: SourceRun;
  };
  /**
   * Adds or changes a person as a source has them. `user` is derived from the source and `personId`, so that the same person is found again.
   * `adopts`: a user here with that login, whom no source has, is this person. `cards` absent: the source gives none.
   */
  "sync-person": {
    input: {
      source: SourceName;
      run: number;
      user: UserId;
      personId: string;
      /** Id for a user who was removed since: the ledger has rows of the account that belongs to `user`. */
      returning: UserId;
      /** Hash of all that follows, by which the next run knows that nothing changed. */
      digest: string;
      login: string;
      fields: SyncedFields;
      cards?: readonly { readonly index: string; readonly ends?: string }[];
      adopts: boolean;
    };
    answer: SyncAnswer;
  };
  /** The source has them no more. Who is in no other one leaves: cards, codes and sign-ins end at once, whatever is printing. */
  "leave-source": { input: { source: SourceName; run: number; user: UserId }; answer: User };
}

export interface SyncAnswer {
  readonly user: User;
  readonly change: "added" | "changed";
  /** Number of cards that stay with their owners. */
  readonly cardsTaken: number;
}

export const directoryCommands: CommandTable<DirectoryCommands> = {
  "set-source": {
    decide: setSource,
    level: 2,
    observer: "administrator",
    // Unlike a directory, a list verifies no passwords.
    permission: ({ source }) => (source.kind === "list" ? "people.import" : "settings.change"),
    offline: "never",
    repeat: "by-id",
  },
  "remove-source": {
    decide: removeSource,
    level: 2,
    observer: "administrator",
    permission: "settings.change",
    offline: "never",
    repeat: "by-id",
  },
  "begin-run": {
    decide: beginRun,
    level: 2,
    // Any voter may read a directory.
    observer: "voter",
    permission: "people.import",
    offline: "never",
    repeat: "by-id",
  },
  "end-run": {
    decide: endRun,
    level: 2,
    observer: "voter",
    permission: "people.import",
    offline: "never",
    repeat: "by-id",
  },
  "sync-person": {
    decide: syncPerson,
    level: 2,
    observer: "voter",
    permission: "people.import",
    offline: "never",
    repeat: "by-id",
  },
  "leave-source": {
    decide: leaveSource,
    level: 2,
    observer: "voter",
    permission: "people.import",
    offline: "never",
    repeat: "by-id",
  },
};

type Command<N extends keyof DirectoryCommands> = CommandOf<DirectoryCommands, N>;

const done = { done: true } as const;
/** A run that says nothing for so long has broken off. Its box sends a person every few seconds at least. */
const silentMs = 15 * 60_000;
/** Leavers of these days count together, so that some each hour are noticed like many at once. */
const leaversMs = 7 * 24 * 60 * 60_000;

/** Adds or changes a directory or a list that people are read from. */
function setSource(command: Command<"set-source">, view: View): Source | Refusal {
  const { name } = command.source;
  const before = view.get(keys.source(name));
  if (isStale(command, before)) return refuse("changed-meanwhile", { kind: "source", name });
  const defaults = { order: 0, options: {} };
  const source = withoutEmpty<Source>(
    { ...defaults, ...before, ...command.source, version: nextVersion(before) },
    ["order"],
  );
  view.put(keys.source(name), source);
  audit(view, command, before ? "source changed" : "source added", name);
  return source;
}

/** Removes a source and its last run. Its people stay. */
function removeSource(command: Command<"remove-source">, view: View): { done: true } {
  if (!view.get(keys.source(command.source))) return done;
  view.delete(keys.source(command.source));
  if (view.get(keys.run(command.source))) view.delete(keys.run(command.source));
  audit(view, command, "source removed", command.source);
  return done;
}

/** Begins the next run of a source. Refused while another is under way, unless that one began too long ago. */
function beginRun(command: Command<"begin-run">, view: View, stamp: Stamp): SourceRun | Refusal {
  const { source, run, box, full } = command;
  if (!view.get(keys.source(source))) return refuse("no-such-thing", { kind: "source", name: source });
  const before = view.get(keys.run(source));
  const isUnderWay =
    before !== undefined && before.endedAt === undefined && Math.abs(stamp.at - before.startedAt) < silentMs;
  if (isUnderWay || run !== (before?.run ?? 0) + 1) return refuse("run-under-way", { name: source });
  const {
    endedAt: _ended,
    counts: _counts,
    problem: _problem,
    detail: _detail,
    awaits: _awaits,
    ...lasting
  } = before ?? {};
  const begun: SourceRun = { ...lasting, source, run, box, full, startedAt: stamp.at };
  view.put(keys.run(source), begun);
  return begun;
}

/** Ends a run with its counts or its problem, and remembers how many people left lately. */
function endRun(command: Command<"end-run">, view: View, stamp: Stamp): SourceRun | Refusal {
  const run = runOf(view, command);
  if ("refused" in run) return run;
  const { counts, problem, detail, awaits, marker = run.marker, confirmed = false } = command;
  const left = confirmed
    ? []
    : [...(run.left ?? []), { at: stamp.at, people: counts.left }].filter(
        ({ at, people }) => people > 0 && stamp.at - at < leaversMs,
      );
  const fullAt = run.full && problem === undefined ? stamp.at : run.fullAt;
  const ended = withoutEmpty<SourceRun>(
    { ...run, endedAt: stamp.at, fullAt, counts, problem, detail, awaits, marker, left },
    ["full"],
  );
  view.put(keys.run(command.source), ended);
  if (counts.added + counts.changed + counts.left > 0)
    audit(
      view,
      command,
      "people read",
      command.source,
      `${counts.added} added, ${counts.changed} changed, ${counts.left} left`,
    );
  return ended;
}

/** The run that a command belongs to. One that another box has followed does nothing more. */
function runOf(
  view: View,
  { source, run }: { readonly source: SourceName; readonly run: number },
): SourceRun | Refusal {
  const found = view.get(keys.run(source));
  return found?.run === run && found.endedAt === undefined ? found : refuse("run-over", { name: source });
}

/** Adds or changes a user as a source has them, with their fields, cards and logins. */
function syncPerson(
  command: Command<"sync-person">,
  view: View,
  stamp: Stamp,
  past: EarlierRows,
): SyncAnswer | Refusal {
  const run = runOf(view, command);
  if ("refused" in run) return run;
  const login = loginOf(command.login);
  if (!isLogin(login)) return refuse("bad-input", { field: "login", detail: "login" });
  if (needsUpgrade(view, command.fields)) return refuse("upgrade-under-way");
  const known = knownPerson(view, command, login);
  // A login alone says nothing of who it is: next year's namesake would have the money of the one who left.
  if (known?.closed && loginOf(command.personId) === login) return refuse("account-closed");
  const before = known ?? newPerson(view, command, login, past);
  const cards = cardsAfter(view, command, before, stamp);
  const mine: PersonSource = {
    name: command.source,
    id: command.personId,
    fields: Object.keys(command.fields),
    // Cards that others have are asked for again by each run, until they are free.
    digest: cards.taken > 0 ? "" : command.digest,
    ...(cards.given.length === 0 ? {} : { cards: cards.given }),
  };
  const { leavingSince: _left, closedAt: _closed, ...present } = before;
  const after = withoutEmpty<User>(
    {
      ...present,
      ...returned(before),
      ...givenFields(view, command, before),
      cards: cards.all,
      sources: withSource(before, mine),
      closed: false,
    },
    alwaysThere,
  );
  const named = setLogins(view, known, {
    ...after,
    ...loginsAfter(view, command, { before, login, isNew: !known }),
  });
  const isSettled = setLimit(view, named) && named.login === login;
  // Looked at again by the next run: the login may be free by then, or a debt be paid.
  const user = isSettled ? named : { ...named, sources: withSource(named, { ...mine, digest: "" }) };
  view.put(keys.user(user.id), user);
  if (!known || known.closed) view.put(keys.userCount, (view.get(keys.userCount) ?? 0) + 1);
  if (!known) audit(view, command, "user added", user.login, command.source);
  return { user, change: known ? "changed" : "added", cardsTaken: cards.taken };
}

const returned = ({ closed, leavingSince, returns = 0 }: User): Pick<User, "returns"> =>
  closed || leavingSince !== undefined ? { returns: returns + 1 } : {};

const withSource = ({ sources = [] }: User, mine: PersonSource): readonly PersonSource[] =>
  sources.some(({ name }) => name === mine.name)
    ? sources.map((each) => (each.name === mine.name ? mine : each))
    : [...sources, mine];

/** The source has them no more. Those with a role stay until an administrator closes them. */
function leaveSource(command: Command<"leave-source">, view: View, stamp: Stamp): User | Refusal {
  const run = runOf(view, command);
  if ("refused" in run) return run;
  const before = view.get(keys.user(command.user));
  if (!before || before.closed) return refuse("no-such-thing", { kind: "user", name: command.user });
  const isElsewhere =
    before.sources?.some(({ name }) => name !== command.source && view.get(keys.source(name))) ?? false;
  if (isElsewhere || (before.roles?.length ?? 0) > 0) {
    const sources = before.sources?.filter(({ name }) => name !== command.source);
    const user = withoutEmpty<User>({ ...before, sources }, alwaysThere);
    view.put(keys.user(user.id), user);
    return user;
  }
  for (const card of before.cards) view.delete(keys.card(card));
  if (before.code !== undefined) view.delete(keys.code(before.code));
  const { code: _code, pin: _pin, password: _password, ...rest } = before;
  const user: User = { ...rest, cards: [], leavingSince: stamp.at };
  view.put(keys.user(user.id), user);
  audit(view, command, "user left", user.login, command.source);
  return user;
}

/** The person met before, under the id that the source gives them or, for who was here first, by their login. */
function knownPerson(
  view: View,
  { user: id, adopts }: Command<"sync-person">,
  login: string,
): User | undefined {
  const known = view.get(keys.user(view.get(keys.linked(id)) ?? id));
  if (known || !adopts) return known;
  const holder = view.get(keys.login("local", login));
  const here = holder === undefined ? undefined : view.get(keys.user(holder));
  if (!here || here.login !== login || here.sources?.some(({ name }) => view.get(keys.source(name))))
    return undefined;
  // A directory takes over no user who has a role.
  if ((here.roles?.length ?? 0) > 0) return undefined;
  view.put(keys.linked(id), here.id);
  return here;
}

/** Opens another account for a user who was removed: rows of the former one would begin again at 1. */
function newPerson(
  view: View,
  { user, returning }: Command<"sync-person">,
  login: string,
  past: EarlierRows,
): User {
  const isBack = wasRemoved(view, user, past);
  if (isBack) view.put(keys.linked(user), returning);
  const id = isBack ? returning : user;
  const account = userAccount(id);
  if (!view.get(keys.account(account))) view.put(keys.account(account), openAccount(account, true));
  return {
    id,
    realm: "local",
    login,
    name: login,
    limited: true,
    release: "default",
    cards: [],
    closed: false,
  };
}

/** Limits the account as its user is. Answers false where a debt has to be paid first. */
function setLimit(view: View, { id, limited }: User): boolean {
  const account = view.get(keys.account(userAccount(id)));
  if (!account || account.limited === limited) return true;
  if (limited && left(account) < 0) return false;
  view.put(keys.account(account.id), { ...account, limited });
  return true;
}

/** Fields that this source gives, but for those that an earlier one gives already. */
function givenFields(
  view: View,
  { source, fields }: Command<"sync-person">,
  { sources = [] }: User,
): SyncedFields {
  const order = view.get(keys.source(source))?.order ?? 0;
  const earlier = sources.filter(
    ({ name }) => name !== source && (view.get(keys.source(name))?.order ?? Number.POSITIVE_INFINITY) < order,
  );
  const taken = new Set(earlier.flatMap((each) => each.fields));
  return Object.fromEntries(Object.entries(fields).filter(([field]) => !taken.has(field)));
}

/** Gives the source's cards, and takes back those that it no longer has. A card of another user stays with them. */
function cardsAfter(view: View, { source, cards }: Command<"sync-person">, user: User, { at }: Stamp) {
  if (cards === undefined) return { all: user.cards, given: [], taken: 0 };
  const before = user.sources?.find(({ name }) => name === source)?.cards ?? [];
  const wanted = new Set(cards.map(({ index }) => index));
  const kept = user.cards.filter((card) => wanted.has(card) || !before.includes(card));
  for (const card of user.cards) if (!kept.includes(card)) view.delete(keys.card(card));
  const all = [...kept];
  let taken = 0;
  for (const { index, ends } of cards) {
    if (all.includes(index)) continue;
    if (view.get(keys.card(index)) || isFull(all)) {
      taken += 1;
      continue;
    }
    all.push(index);
    view.put(keys.card(index), { user: user.id, addedAt: at, ...defined({ ends }) });
  }
  return { all, given: all.filter((card) => wanted.has(card)), taken };
}

/**
 * Logins of a person. A directory's login beats a further login of another user, and a former one of the person goes on leading to them. Of
 * two people whom their directories both call `amelie`, the second is `amelie@` and the name of the source, and `amelie` alone means
 * neither.
 */
function loginsAfter(
  view: View,
  { source }: Command<"sync-person">,
  { before, login, isNew }: { readonly before: User; readonly login: string; readonly isNew: boolean },
): Pick<User, "login" | "logins"> {
  const own = `${login}@${source}`;
  if (!isNew && !before.closed && before.login === login) return withLogins(login, before.logins);
  const former =
    before.login === login || before.closed
      ? (before.logins ?? [])
      : [...(before.logins ?? []), before.login];
  const logins = former.filter((each) => each !== login && each !== own);
  const holder = view.get(keys.login("local", login));
  const other = holder === undefined || holder === before.id ? undefined : view.get(keys.user(holder));
  if (!other) return withLogins(login, logins);
  if (other.login === login) {
    const others = view.get(keys.namesakes(login)) ?? [other.id];
    view.put(keys.namesakes(login), [...others.filter((id) => id !== before.id), before.id]);
    return withLogins(own, logins);
  }
  // Their directory calls them the same.
  if (other.login.startsWith(`${login}@`)) view.put(keys.namesakes(login), [other.id, before.id]);
  const theirs = other.logins?.filter((each) => each !== login);
  view.put(keys.user(other.id), withoutEmpty<User>({ ...other, logins: theirs }, alwaysThere));
  return withLogins(login, logins);
}

const withLogins = (login: string, logins: readonly string[] | undefined): Pick<User, "login" | "logins"> =>
  logins === undefined || logins.length === 0 ? { login } : { login, logins: logins.slice(-mostLogins) };
