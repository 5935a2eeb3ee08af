// A user, their secrets, sessions and locks.

import { type AccountId, type PrinterName, type SourceName, type UserId, userAccount } from "../ids.ts";
import type { Money } from "../money/money.ts";
import type { NoticeChoices, NoticeEvent } from "../reports/user-notification.ts";
import type { PersonProfile } from "./person-fields.ts";
import type { Suspension } from "./suspension.ts";
import { splitWindowsNames } from "./windows-name.ts";

/** Roles that give access to other users' data. Users need no role for their own. */
export const roles = [
  "administrator",
  "operator",
  "cashier",
  "department-head",
  "technician",
  "auditor",
  "director",
  "print-room",
  "secretary",
] as const;
export type Role = (typeof roles)[number];

/**
 * The sites and departments to which a user's roles are limited. The role of department head needs no such
 * scope, because each department's own record names its head.
 */
export interface RoleScope {
  readonly sites?: readonly string[];
  readonly departments?: readonly string[];
}

/** A directory or list from which a user is synchronised. */
export interface PersonSource {
  readonly name: SourceName;
  /** The user's permanent id in that source. */
  readonly id: string;
  /** The fields that the source supplies. They are read-only in Quoin. */
  readonly fields: readonly string[];
  /**
   * Hash of the user's data as last read from the source, so that a synchronisation can skip unchanged users.
   */
  readonly digest: string;
  /** The cards that the source supplied. */
  readonly cards?: readonly string[];
  /** The further names and addresses that the source supplied. They are among the user's `logins`, unless somebody else has them. */
  readonly aliases?: readonly string[];
  /** Set while the user's entry has vanished, and nobody has said whether this new one is theirs. */
  readonly successor?: SourceEntry & { readonly since: number };
}

/** A person as a source has them, with their id there. */
export interface SourceEntry {
  readonly id: string;
  readonly login: string;
  readonly name: string;
}

/**
 * When a user's documents are printed. `manual`: they wait until the user selects them, even on a queue that
 * normally prints directly. `automatic`: they print as soon as the queue allows, and a card tap prints all of
 * them at once. `default`: the queue's setting decides.
 */
export const releaseModes = ["default", "manual", "automatic"] as const;
export type ReleaseMode = (typeof releaseModes)[number];

/** The words by which a text can name a user. */
export interface UserIdentifiers {
  readonly logins: readonly string[];
  readonly names: readonly string[];
  readonly emails: readonly string[];
}

/** A time in which a login meant one user. Both ends are included, in ms since 1970. */
export interface LoginSpan {
  readonly login: string;
  readonly from: number;
  readonly until: number;
}

/** The credentials in a user's own record. `email` and `logins` are what a sign-in service finds them by. */
export const userCredentialKinds = ["password", "pin", "code", "email", "logins"] as const;
export type UserCredentialKind = (typeof userCredentialKinds)[number];

/** What a user is recognised by. `addresses` are their personal printing addresses. */
export const credentialKinds = [...userCredentialKinds, "cards", "addresses"] as const;
export type CredentialKind = (typeof credentialKinds)[number];

/** The rights of an operator or key that set a credential and is no administrator of everything. */
export interface SetterRights {
  /** Where they could give roles. Absent if nowhere. */
  readonly givesRolesIn?: RoleScope;
  /** Set if they could release anybody's documents. */
  readonly releasesAll?: true;
}

/** Who a user is at a sign-in service. Both fields are hashes. */
export interface ServiceSubject {
  /** Stands for the service's address and client id. A subject means nothing at another one. */
  readonly issuer: string;
  readonly subject: string;
}

/** What the library system last said of a user (`daemon/domain/people/patron.ts`). */
export interface Patron {
  /** As the library writes it. The user's login is the same in small letters. */
  readonly barcode: string;
  readonly category?: string;
  /** Stands for the system's own number of the patron, if it sends one. `/q/linked/` leads from it to the user. */
  readonly number?: ServiceSubject & { readonly subject: UserId };
  /** Set while the patron has a block that stops printing. Which one is not kept. */
  readonly blocked?: true;
}

/** A slip or mailed link with which a user has not yet chosen a password (`daemon/domain/people/slip.ts`). */
export interface Slip {
  /** In ms since 1970. */
  readonly endsAt: number;
  /** Keyed hash of the link. Absent once the link has signed in. */
  readonly link?: string;
  /** The code for printers that came on the slip, as in `User.code`. */
  readonly code?: string;
  readonly mailed?: true;
}

export interface User extends PersonProfile {
  readonly id: UserId;
  readonly realm: string;
  readonly login: string;
  readonly name: string;
  /** A limited user can print only within their credit. An unlimited user is charged but never refused. */
  readonly limited: boolean;
  /** The debt that a limited user may run up. None if absent. */
  readonly overdraft?: Money;
  /**
   * The mail address as an administrator entered it. Users can change their own `email`, so the address is
   * used to identify the user only while `email` still equals this value.
   */
  readonly enteredEmail?: string;
  readonly release: ReleaseMode;
  /** If true, terminals show only the first letter of document titles. */
  readonly titlesHidden?: boolean;
  /** If true, terminal sessions have a longer timeout. */
  readonly moreTime?: boolean;
  /**
   * The user's cards. Each is given as the key under which the store indexes that card in `/q/card/…`,
   * without that prefix. Likewise, `code` is the key under which `/q/code/…` indexes the code that the user
   * types. Both indexes are unique.
   */
  readonly cards: readonly string[];
  readonly code?: string;
  /** Former cards and codes that no list or source gives back (`daemon/domain/people/revoked-credentials.ts`). */
  readonly revoked?: readonly string[];
  /**
   * scrypt hash of the PIN (see `daemon/runtime/crypto/password-hashing.ts`). If absent, the card alone is enough.
   */
  readonly pin?: string;
  readonly password?: string;
  /** Set while `password` is the first password of a slip. */
  readonly slip?: Slip;
  /** The keyed hash of the link that "Forgot your password?" has mailed, and when it ends. */
  readonly resetLink?: Required<Pick<Slip, "link" | "endsAt">>;
  /**
   * The other people who set this user's password, second factor, role or way to sign in, each with the time
   * (`daemon/domain/access/account-control.ts`).
   */
  readonly setBy?: Readonly<Record<string, number>>;
  /** The credentials that were set with limited rights (`daemon/domain/access/credential-trust.ts`). */
  readonly setWith?: Readonly<Partial<Record<UserCredentialKind, SetterRights>>>;
  /** For each sign-in service by its name, who signed in as this user first. Nobody else does afterwards. */
  readonly subjects?: Readonly<Record<string, ServiceSubject>>;
  /** For each sign-in service by its name, those of `groups` that it supplied, and may remove again. */
  readonly serviceGroups?: Readonly<Record<string, readonly string[]>>;
  readonly patron?: Patron;
  readonly roles?: readonly Role[];
  /** Limits the user's roles to some sites or departments. If absent, they apply everywhere. */
  readonly scope?: RoleScope;
  /** Absent for regular users. */
  readonly kind?: "guest";
  /**
   * Set on the temporary record of a visitor without an account (`daemon/domain/people/visit.ts`). Such records
   * appear in no user list.
   */
  readonly visit?: string;
  /** Set on a visit that began while `visits.offered` was on. It gets its group's offered pages and payer. */
  readonly visitOffered?: true;
  /** The printer at which a visitor means to print. */
  readonly visitPrinter?: PrinterName;
  /** The site whose limited roles see the visit. Unlike `site`, it changes no price, quota or rule. */
  readonly visitSite?: string;
  /** Alternative logins of this user. */
  readonly logins?: readonly string[];
  /**
   * Keyed hashes of what imported lists know the user by, such as their national number, so that a later list without
   * logins finds them. Each is a kind, a dot and the hash.
   */
  readonly listKeys?: readonly string[];
  /** What the user was called before, oldest first, so that an erasure finds that too. */
  readonly former?: UserIdentifiers;
  /** Since when `login` has been theirs without a break (`daemon/domain/people/login-spans.ts`). */
  readonly loginSince?: number;
  /** The logins that they had before that, oldest first. */
  readonly pastLogins?: readonly LoginSpan[];
  /** When the closed account was last reopened, in ms since 1970. Older delegations no longer apply. */
  readonly returnedAt?: number;
  /** The source that no longer has this administrator, until somebody decides what becomes of the account. */
  readonly leftSource?: SourceName;
  /**
   * Those of `activities` that count only when the user chooses them. They were added by hand, so they stay when a
   * source gives others.
   */
  readonly optionalActivities?: readonly string[];
  /** The activity (project to charge) that the user chose last, which is offered first. */
  readonly lastActivity?: string;
  readonly sources?: readonly PersonSource[];
  /** It may have run out, so read it with `suspensionOf`. */
  readonly suspension?: Suspension;
  /** When the user's access expires, in ms since 1970. */
  readonly endsAt?: number;
  /** When a change last ended their access with a date in the past. The account is closed once that is past undoing. */
  readonly endedAt?: number;
  /**
   * When the user left the organisation. Their cards, code and sign-in are disabled from then on. Their
   * account is closed once nothing of theirs is pending.
   */
  readonly leavingSince?: number;
  /**
   * When the user's personal data was erased, in ms since 1970. It is set only for a user who has come back
   * to the organisation since that erasure.
   */
  readonly erasedAt?: number;
  /**
   * How often the user has returned after leaving, or was signed out everywhere by a change of their record.
   * Browser sessions from before are invalid.
   */
  readonly returns?: number;
  /** Preferred language as a BCP 47 tag. Defaults to that of the page or the box. */
  readonly language?: string;
  /** The user's notification preferences. Defaults to the box's. */
  readonly notices?: NoticeChoices;
  /** The events for which the user also wants a mail. */
  readonly mailed?: readonly NoticeEvent[];
  /** A closed user can neither sign in nor print. Only a return to their source reopens them. */
  readonly closed: boolean;
  /**
   * When the user was closed, in ms since 1970. Absent in old records until the retention task fills it in.
   */
  readonly closedAt?: number;
  /** Set if the account was closed by undoing the import that added it. Such a person has not left. */
  readonly wasUndone?: true;
  /** Set on a closed account that was joined to another, which gets whatever still reaches this one. */
  readonly joinedTo?: UserId;
  /** The accounts that were joined to this one. The ledger's rows about them are this person's too. */
  readonly joinedFrom?: readonly UserId[];
  readonly version?: number;
}

/** Lists the ids under which the ledger knows a person: their own, and those of accounts that were joined to theirs. */
export const listOwnIds = ({ id, joinedFrom = [] }: Pick<User, "id" | "joinedFrom">): UserId[] => [
  id,
  ...joinedFrom,
];

export const listOwnAccounts = (user: User): AccountId[] => listOwnIds(user).map(userAccount);

/** Whether a user is a full administrator, as opposed to one limited by a scope. */
export const isAdministrator = (user: User): boolean =>
  !user.closed && user.scope === undefined && (user.roles?.includes("administrator") ?? false);

/** Says whether a user may still sign in and print. */
export const isUserActive = (user: Pick<User, "closed" | "leavingSince" | "endsAt">, now: number): boolean =>
  !user.closed && user.leavingSince === undefined && (user.endsAt === undefined || now < user.endsAt);

/**
 * Whether an operator closed or joined the account of somebody whom `source` has not dropped since. The source gives
 * such a person no account, or its next sync would undo the closing or the joining.
 */
export const isClosedByHand = (user: User, source: SourceName): boolean =>
  user.closed &&
  user.leavingSince === undefined &&
  (user.joinedTo !== undefined ||
    user.endsAt === undefined ||
    user.endsAt > (user.closedAt ?? user.endsAt)) &&
  user.sources?.some(({ name }) => name === source) === true;

/** The sources that the site has now. A user's record also names those that were removed. */
type SiteSources = readonly { readonly name: SourceName }[];

/** Whether a new entry of a directory, which may be a stranger's, seems to have replaced the user's. */
export const hasSuccessor = ({ sources = [] }: User, existing: SiteSources): boolean =>
  sources.some(({ name, successor }) => successor && existing.some((source) => source.name === name));

/** Lifts a user's bindings to sign-in services. Their sessions end, since a bound account may be somebody else's. */
export const withoutSubjects = ({ subjects, ...user }: User): User =>
  subjects ? { ...user, returns: (user.returns ?? 0) + 1 } : user;

/** Returns where mail reaches a user. A leaver's address may be somebody else's by now. */
export const currentAddressOf = (
  user: User | undefined,
  now: number,
  sources: SiteSources,
): string | undefined =>
  user?.email && isUserActive(user, now) && !hasSuccessor(user, sources) ? user.email : undefined;

/**
 * A code that a user types instead of tapping a card. Holds the code's store key in the unique index of
 * codes, and its length.
 */
export interface PrintCode {
  readonly index: string;
  readonly digits: number;
}

/** A card as shown to its owner. `id` is the card's key in the index that keeps cards unique. */
export interface UserCard {
  readonly id: string;
  /** The last two characters of its number. */
  readonly ends?: string;
  readonly addedAt?: number;
  /** When a temporary card expires, in ms since 1970. */
  readonly endsAt?: number;
}

/** Whether a card has not expired. */
export const isCardValid = ({ endsAt }: Pick<UserCard, "endsAt">, now: number): boolean =>
  endsAt === undefined || now < endsAt;

/** Whether a user is a full administrator who may still sign in. */
export const isActiveAdministrator = (user: User | undefined, now: number): boolean =>
  user !== undefined && isAdministrator(user) && isUserActive(user, now);

/** Lists a user's logins, names and mail addresses: the former ones, then those of today. */
export function listIdentifiers({
  former,
  login,
  logins = [],
  name,
  email,
  enteredEmail,
  windowsNames,
}: User): UserIdentifiers {
  const distinct = (...words: readonly (string | undefined)[]): string[] => [
    ...new Set(words.flatMap((word) => word || [])),
  ];
  return {
    logins: distinct(...(former?.logins ?? []), login, ...logins, ...splitWindowsNames(windowsNames)),
    names: distinct(...(former?.names ?? []), name),
    emails: distinct(...(former?.emails ?? []), email, enteredEmail),
  };
}

/**
 * Whether a user is a visitor who gets neither offered pages nor the payer of a group. Anybody can begin any number
 * of visits, so what each one gets has no limit in all.
 */
export const isPayingVisitor = ({ visit, visitOffered }: Pick<User, "visit" | "visitOffered">): boolean =>
  visit !== undefined && !visitOffered;
