// What failed attempts are counted against, how many of them lock it, and for how long.
//
// A guesser who fills the queue of password checks for one address can block the others there. A box that cannot
// reach its cluster counts failures separately, so a guesser gets the full number of attempts again there.
import type { UserId } from "../ids.ts";

/** Failed attempts within a sliding window. Replicated, so that a restart does not reset them. */
export interface Lock {
  /** Times of failed attempts, ms since 1970, oldest first; never more than the limit. */
  readonly tries: readonly number[];
  /** For each attempt, a short keyed hash of the unknown login or card that was tried, or "". */
  readonly marks?: readonly string[];
  /** The end of the record's key, by which locks are listed. */
  readonly subject?: string;
}

export interface TryLimit {
  readonly most: number;
  readonly withinMs: number;
}

const quarterHourMs = 15 * 60_000;
const triesPerAccount: TryLimit = { most: 5, withinMs: quarterHourMs };
export const attemptsPerReader: TryLimit = { most: 20, withinMs: quarterHourMs };
const triesPerBox: TryLimit = { most: 100, withinMs: 4 * quarterHourMs };
/** Leaves room for a class behind one address, which alone cannot reach the limit of the box. */
const requestsPerAddress: TryLimit = { most: 40, withinMs: quarterHourMs };
export const mailsPerVisitor: TryLimit = { most: 10, withinMs: quarterHourMs };
const requestsPerBox: TryLimit = { most: 400, withinMs: 4 * quarterHourMs };

/**
 * Everything that can be locked. `prefix` begins the key of the stored record, and `of` says what the rest of
 * the key names. A user has one count for each way in, so that whoever can reach one way cannot close the
 * others.
 */
const lockTable = {
  /** A login with a password or PIN: at a terminal, from a print client, or in a browser that is not known. */
  login: { prefix: "user", of: "user", limit: triesPerAccount },
  "known-browsers": { prefix: "browsers", of: "user", limit: triesPerAccount },
  /** The PIN or password that follows the user's card or code. */
  pin: { prefix: "pin", of: "user", limit: triesPerAccount },
  "second-factor": { prefix: "factor", of: "user", limit: triesPerAccount },
  "known-browsers-second-factor": { prefix: "browsers-factor", of: "user", limit: triesPerAccount },
  "job-secrets": { prefix: "jobs", of: "user", limit: triesPerAccount },
  vouchers: { prefix: "vouchers", of: "user", limit: triesPerAccount },
  /** Card numbers typed on the user's page, which says whether a number is somebody's. */
  "card-numbers": { prefix: "cards", of: "user", limit: triesPerAccount },
  /** The mails of "Forgot your password?" that go to the user. */
  "reset-mails": { prefix: "reset-mails", of: "user", limit: triesPerAccount },
  /** The people whose names the user's page has shown before a gift of credit. */
  receivers: { prefix: "receivers", of: "user", limit: attemptsPerReader },
  /** Unknown cards and codes at one terminal, and at all terminals of a box. */
  reader: { prefix: "place", of: "place", limit: attemptsPerReader },
  readers: { prefix: "box", of: "place", limit: triesPerBox },
  /** Codes that name nobody and come over the web: vouchers, card numbers, the set-up code and a screen's code. */
  "web-codes": { prefix: "web", of: "place", limit: triesPerBox },
  "setup-code": { prefix: "setup", of: "place", limit: attemptsPerReader },
  "recovery-code": { prefix: "recovery", of: "place", limit: triesPerAccount },
  scanner: { prefix: "scanner", of: "place", limit: attemptsPerReader },
  "visits-of-address": { prefix: "visit", of: "place", limit: requestsPerAddress },
  visits: { prefix: "visits", of: "place", limit: requestsPerBox },
  /** Visitors' mails have a count of their own, so that a flood of them shuts out nobody who is on the spot. */
  "visitors-mails": { prefix: "mailing", of: "place", limit: triesPerBox },
  "resets-of-address": { prefix: "resetting", of: "place", limit: requestsPerAddress },
  resets: { prefix: "resets", of: "place", limit: requestsPerBox },
  "registrations-of-address": { prefix: "registering", of: "place", limit: requestsPerAddress },
  registrations: { prefix: "registrations", of: "place", limit: requestsPerBox },
} as const satisfies Record<string, { prefix: string; of: "user" | "place"; limit: TryLimit }>;

export type LockKind = keyof typeof lockTable;
export const lockKinds = Object.keys(lockTable) as readonly LockKind[];

/** Says whether locks of this kind are a user's, as opposed to a terminal's, a box's or an address's. */
export const isUserLock = (kind: LockKind): boolean => lockTable[kind].of === "user";

/** A count of failed attempts: the key of its record, and its limit. */
export interface TryCount {
  readonly subject: string;
  readonly limit: TryLimit;
  /** A short keyed hash of what was tried. `marked` says what it is for. */
  readonly mark?: string;
  /**
   * `once`: tries with the same mark count as one. `apart`: many marks share the record, and each has a count
   * of its own.
   */
  readonly marked?: "once" | "apart";
}

/** Returns the count of one kind for a user's id, or for the name of a terminal, box, scanner or address. */
export const countOf = (kind: LockKind, name: string): TryCount => ({
  subject: `${lockTable[kind].prefix}.${encodeURIComponent(name)}`,
  limit: lockTable[kind].limit,
});

/**
 * Returns the count of a login, card or mailbox that belongs to no user. It locks like a user's, so a lock does
 * not reveal who exists. All such counts share 256 records, one for each `bucket`, so that strangers cannot
 * fill the state.
 */
export const countOfStranger = (bucket: string, mark: string): TryCount => ({
  subject: `nobody.${bucket}`,
  limit: triesPerAccount,
  mark,
  marked: "apart",
});

/** The size of a shared record: more than twice its share of the passwords that a box hashes in 15 minutes. */
const maxSharedAttempts = 100;

/** Lists the counts that a user has. */
export const listUserCounts = (user: UserId): readonly TryCount[] =>
  lockKinds.filter(isUserLock).map((kind) => countOf(kind, user));

interface LockSubject {
  readonly kind: LockKind;
  readonly name: string;
  readonly limit: TryLimit;
}

/** Reads the key of a stored record. Returns undefined for the records that strangers share. */
export function parseLockSubject(subject: string): LockSubject | undefined {
  const kind = lockKinds.find((each) => subject.startsWith(`${lockTable[each].prefix}.`));
  if (!kind) return undefined;
  const { prefix, limit } = lockTable[kind];
  return { kind, limit, name: decodeURIComponent(subject.slice(prefix.length + 1)) };
}

/**
 * Says whether an attempt is within the window. One far in the future is not, so that setting the clock back a day
 * does not lock users out for a day.
 */
const isRecent = (at: number, { withinMs }: TryLimit, now: number): boolean => Math.abs(now - at) < withinMs;

/** Returns the times of the attempts in a record that belong to a count. A record without marks has only one. */
export function listAttempts(
  lock: Lock | undefined,
  count: Pick<TryCount, "mark" | "marked">,
): readonly number[] {
  const { tries = [], marks } = lock ?? {};
  return count.marked === "apart" && marks ? tries.filter((_, i) => marks[i] === count.mark) : tries;
}

/** Returns when the lockout ends, in ms since 1970, or undefined if another attempt is allowed now. */
export function lockedUntil(lock: Lock | undefined, limit: TryLimit, now: number): number | undefined {
  const oldest = lock?.tries.filter((at) => isRecent(at, limit, now)).at(-limit.most);
  return oldest === undefined ? undefined : oldest + limit.withinMs;
}

interface FailedAttempt {
  readonly at: number;
  readonly mark: string;
}

const listFailedAttempts = (lock: Lock | undefined): FailedAttempt[] =>
  (lock?.tries ?? []).map((at, i) => ({ at, mark: lock?.marks?.[i] ?? "" }));

function withAttempts(lock: Lock | undefined, kept: readonly FailedAttempt[]): Lock {
  const tries = kept.map(({ at }) => at);
  const { marks: _marks, ...rest } = lock ?? { tries };
  const marks = kept.map((each) => each.mark);
  return { ...rest, tries, ...(marks.some((each) => each !== "") ? { marks } : {}) };
}

/**
 * Adds a failed attempt to a lock, keeping only the attempts that count for its limit `now`. `at` is the time of the
 * attempt, which is earlier if a box reports it after an outage.
 */
export function withFailedAttempt(
  lock: Lock | undefined,
  limit: TryLimit,
  now: number,
  { mark = "", marked, at = now }: Pick<TryCount, "mark" | "marked"> & { readonly at?: number } = {},
): Lock {
  const recent = listFailedAttempts(lock).filter((each) => isRecent(each.at, limit, now));
  const isRepeated = marked === "once" && recent.some((each) => each.mark === mark);
  const all = isRepeated || !isRecent(at, limit, now) ? recent : [...recent, { at, mark }];
  const most = marked === "apart" ? maxSharedAttempts : limit.most;
  return withAttempts(lock, all.sort((a, b) => a.at - b.at).slice(-most));
}

/**
 * Returns the lock without the attempts up to the time `upTo`, or undefined if none is left. With `mark`, only
 * attempts that have it are taken out.
 */
export function withoutAttempts(lock: Lock, upTo: number, mark?: string): Lock | undefined {
  const left = listFailedAttempts(lock).filter(
    (each) => each.at > upTo || (mark !== undefined && each.mark !== mark),
  );
  return left.length === 0 ? undefined : withAttempts(lock, left);
}
