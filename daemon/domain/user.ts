// A user, their secrets, sessions and locks.
import type { BoxId, ProviderName, SourceName, UserId } from "./ids.ts";
import type { NoticeChoices, NoticeEvent } from "./message.ts";
import type { Money } from "./money.ts";
import { hourMs } from "./time-units.ts";
import type { PersonProfile } from "./person-fields.ts";

/** Roles over the affairs of others. Every user may do everything for themselves. */
export const roles = [
  "administrator",
  "operator",
  "cashier",
  "department-head",
  "technician",
  "auditor",
] as const;
export type Role = (typeof roles)[number];

/** Units within which the roles of a user hold. A department's head needs none: the department names its head. */
export interface RoleScope {
  readonly sites?: readonly string[];
  readonly departments?: readonly string[];
}

/** A directory or list that knows a user. */
export interface PersonSource {
  readonly name: SourceName;
  /** Id of the person there, which never changes. */
  readonly id: string;
  /** Fields that it gives: they are changed there, and locked here. */
  readonly fields: readonly string[];
  /** Hash of what it gave last: a run that reads the same has nothing to do. */
  readonly digest: string;
  /** Cards that it gave. */
  readonly cards?: readonly string[];
}

/**
 * `manual`: documents wait until their owner chooses them, also on direct queues. `automatic`: they print as soon as the queue allows, and all
 * together at the card. `default`: as the queue is set.
 */
export type ReleaseMode = "default" | "manual" | "automatic";

export interface User extends PersonProfile {
  readonly id: UserId;
  readonly realm: string;
  readonly login: string;
  readonly name: string;
  /** A limited person prints within their credit; an unlimited one is counted and never refused for credit. */
  readonly limited: boolean;
  /** Debt that a limited person may have. Absent: not at all. */
  readonly overdraft?: Money;
  /** The address as an administrator entered it. The person is known by it while it is also `email`, which they may change themselves. */
  readonly enteredEmail?: string;
  readonly release: ReleaseMode;
  /** Titles of documents show their first letter only at printers' screens. */
  readonly titlesHidden?: boolean;
  /** Sessions at printers' screens end later. */
  readonly moreTime?: boolean;
  /** Keys of the unique indexes this person holds: `/q/card/…` and `/q/code/…` without their prefix. */
  readonly cards: readonly string[];
  readonly code?: string;
  /** scrypt hash made by people/secrets; undefined: the card alone is enough. */
  readonly pin?: string;
  readonly password?: string;
  /** Absent: none. */
  readonly roles?: readonly Role[];
  /** Absent: everywhere. */
  readonly scope?: RoleScope;
  /** Absent: a member of the house. */
  readonly kind?: "guest";
  /** Session of a visitor without an account (`daemon/domain/visit.ts`): they are in no list of people. */
  readonly visit?: string;
  /** Further logins that lead to this person. */
  readonly logins?: readonly string[];
  /** The activity that they chose last, which is offered first. */
  readonly lastActivity?: string;
  readonly sources?: readonly PersonSource[];
  /** End of a guest's account, or of a user's time here, ms since 1970. */
  readonly endsAt?: number;
  /** Left at this time: cards, code and sign-ins are off. Closed as soon as nothing of theirs is open. */
  readonly leavingSince?: number;
  /** Erased at this time, ms since 1970: a user who is here again has come back since. */
  readonly erasedAt?: number;
  /** Times that they came back after they had left: browsers of the time before stay signed out. */
  readonly returns?: number;
  /** Preferred language as a BCP 47 tag; absent: that of the page or the box. */
  readonly language?: string;
  /** Chosen notifications; absent: the defaults of the box. */
  readonly notices?: NoticeChoices;
  /** Events of which they want a mail, too. */
  readonly mailed?: readonly NoticeEvent[];
  /** Lifted only by directories and administrators; a closed person neither signs in nor prints. */
  readonly closed: boolean;
  /** Closed at this time, ms since 1970. Absent in old records until the upkeep of personal data sees them. */
  readonly closedAt?: number;
  readonly version?: number;
}

/** Administrator of everything. One of a site alone has a scope. */
export const isAdministrator = (user: User): boolean =>
  !user.closed && user.scope === undefined && (user.roles?.includes("administrator") ?? false);

/** Says whether a user may still sign in and print. */
export const isPresent = (user: Pick<User, "closed" | "leavingSince" | "endsAt">, now: number): boolean =>
  !user.closed && user.leavingSince === undefined && (user.endsAt === undefined || now < user.endsAt);

/** The code typed instead of a card: its key in the unique index, and how long it is. */
export interface PrintCode {
  readonly index: string;
  readonly digits: number;
}

/** A card as its owner tells it from another; `id` is its key in the unique index. */
export interface CardOf {
  readonly id: string;
  /** The last two characters of its number. */
  readonly ends?: string;
  readonly addedAt?: number;
  /** End of a card that is lent, ms since 1970. */
  readonly endsAt?: number;
}

/** Says whether a card is still worth something. */
export const isCardValid = ({ endsAt }: Pick<CardOf, "endsAt">, now: number): boolean =>
  endsAt === undefined || now < endsAt;

/** A browser in which a user signed in. */
export interface BrowserSession {
  /** The hash of its token: who reads it here cannot use it. */
  readonly id: string;
  readonly user: UserId;
  readonly createdAt: number;
  /** Never more than an hour behind. */
  readonly seenAt: number;
  readonly address: string;
  /** User-Agent of the browser. */
  readonly agent: string;
  /** Observer that alone saw the password: no other box believes the session. */
  readonly onlyAt?: BoxId;
  /** Service at which the user signed in, and the hash of the session's name there. */
  readonly provider?: ProviderName;
  readonly ticket?: string;
  /** `returns` of the user when it began. */
  readonly returns?: number;
}

/** A browser left alone is signed out after half a day, and any after a month. */
const idleMs = 12 * hourMs;
const longestMs = 30 * 24 * hourMs;
export const seenEveryMs = hourMs;

/** Says whether a session began in the time that its user is here now. */
export const isOfNow = (session: BrowserSession, user: User): boolean => session.returns === user.returns;

/** Says whether a session has ended. A clock that was set back makes none last longer. */
export const isOver = ({ createdAt, seenAt }: BrowserSession, now: number): boolean =>
  Math.abs(now - seenAt) >= idleMs || Math.abs(now - createdAt) >= longestMs;

/** Wrong tries inside a sliding window. Kept replicated, so that a restart forgives nothing. */
export interface Lock {
  /** Times of wrong tries, ms since 1970, oldest first; never more than the limit. */
  readonly tries: readonly number[];
}

export interface TryLimit {
  readonly most: number;
  readonly withinMs: number;
}

export const triesPerAccount: TryLimit = { most: 5, withinMs: 15 * 60_000 };
export const triesPerReader: TryLimit = { most: 20, withinMs: 15 * 60_000 };
export const triesPerBox: TryLimit = { most: 100, withinMs: 60 * 60_000 };

/** Tries within the window. Those far ahead were made before the clock was set back: a step of a day must not lock users for a day. */
const triesWithin = (lock: Lock | undefined, { withinMs }: TryLimit, now: number): readonly number[] =>
  (lock?.tries ?? []).filter((at) => Math.abs(now - at) < withinMs);

/** Time until which no further try is allowed, in ms since 1970; undefined when one is. */
export function lockedUntil(lock: Lock | undefined, limit: TryLimit, now: number): number | undefined {
  const recent = triesWithin(lock, limit, now);
  const oldest = recent.at(-limit.most);
  return oldest === undefined ? undefined : oldest + limit.withinMs;
}

/** Adds a wrong try to a lock, keeping only the tries that still count for its limit. */
export const afterWrongTry = (lock: Lock | undefined, limit: TryLimit, now: number): Lock => ({
  ...lock,
  tries: [...triesWithin(lock, limit, now), now].slice(-limit.most),
});

/** Digits that a code needs to sign in alone: 4 + ⌈log10(users)⌉. */
export const codeDigits = (users: number): number => 4 + Math.ceil(Math.log10(Math.max(1, users)));

/** One to spare: a code given today still signs in when there are ten times as many people. */
const spareDigits = 1;
/** Digits of a new code for so many users: those that are needed, and one to spare. */
export const codeDigitsToSet = (users: number): number => codeDigits(users) + spareDigits;
