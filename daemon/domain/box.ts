// A box as its cluster knows it: identity, addresses, role, version.
import type { BoxId } from "./ids.ts";
import type { Money } from "./money.ts";

/** `alone`: no cluster. A voter keeps the state and decides; an observer follows it. */
export type BoxRole = "alone" | "voter" | "observer";

export interface BoxRecord {
  readonly id: BoxId;
  readonly name: string;
  /** Its place, from the list that it was expected from. */
  readonly place?: string;
  /** Absent: alone. */
  readonly role?: BoxRole;
  /** SHA-256 of its certificate, in hex; and of the one that was signed for it since, until it says that it holds it. */
  readonly fingerprint?: string;
  readonly nextFingerprint?: string;
  /** Serial numbers of its certificates, in hex, newest first, to be named when they are revoked. */
  readonly serials?: readonly string[];
  /** Serial numbers of certificates from the time when it voted: etcd refuses them since it votes no more. */
  readonly revoked?: readonly string[];
  /** An administrator let it become a voter. */
  readonly promoted?: true;
  /** Box that votes in place of this one, which was lost. Ends when this one reports again. */
  readonly standIn?: BoxId;
  /** `host:port` where other boxes reach it. */
  readonly addresses?: readonly string[];
  readonly version?: string;
  /** Fingerprints of the keys with which it stores cards, codes, PINs and passwords, by file. The first one told stays. */
  readonly keys?: Readonly<Record<string, string>>;
  /** Feature level of its code (`daemon/state/levels.ts`), as it reported last. */
  readonly level?: number;
  /** Overdraft that all users together may make there in one outage; absent: none. */
  readonly overdraft?: Money;
  /** The day on which it last said anything of itself, ms since 1970. */
  readonly saidAt?: number;
  /** No upgrade waits for it any more, since then; until it is back. */
  readonly passedOver?: { readonly at: number };
  /** Time of the last erasure whose words this box has deleted from its ledger. */
  readonly erasedUpTo?: number;
  /** ms since 1970. */
  readonly joinedAt?: number;
  /** Known from before a restore, and not back yet: a token lets it in under its old identity, with the journal it kept. */
  readonly awaited?: true;
  /** Removed for ever: it may do nothing any more, even with all of its data. */
  readonly removed?: { readonly at: number; readonly reason: string };
}

/** The beginning of an id is the time at which it was made. */
export const endOf = (id: BoxId): string => id.slice(-8);

/** Name of a box until it is given one. */
const unnamed = "quoin";

/** A job's number for the log, which is read at every box, for ever: each box counts its own. */
export function loggedNumber(number: number, box: BoxRecord | undefined): string {
  if (!box?.role || box.role === "alone") return String(number);
  return `${number}@${box.name === unnamed ? endOf(box.id) : box.name}`;
}

/** Feature level of a box for which upgrades wait; undefined: they do not. */
export const holdsAt = (box: BoxRecord): number | undefined => (isExpected(box) ? box.level : undefined);

const isExpected = ({ removed, passedOver, awaited }: BoxRecord): boolean =>
  !removed && !passedOver && !awaited;

/** State of an upgrade: the newest level that a box can do, and the boxes that are still below it. */
export function upgradeOf(boxes: readonly BoxRecord[]): {
  readonly newest: number;
  readonly late: readonly BoxRecord[];
} {
  const expected = boxes.filter(isExpected);
  const newest = Math.max(1, ...expected.map(({ level = 1 }) => level));
  return { newest, late: expected.filter(({ level = 1 }) => level < newest) };
}

/** A box that said nothing for so long lies in a drawer: an upgrade may go on without it. */
export const inDrawerMs = 30 * 24 * 60 * 60_000;

/** A token admits one box, once, for so long. */
export const joinTokenMs = 15 * 60_000;

/** Time for which a box from a list is let in: it is sent by post, and plugged in by the staff there. */
export const invitationMs = 30 * 24 * 60 * 60_000;

/** Name and place that a box from a list has from its first day on. */
export interface InvitedBox {
  readonly name: string;
  readonly place?: string;
}

export interface JoinToken {
  readonly hash: string;
  /** ms since 1970. */
  readonly madeAt: number;
  /** The box that counts its time. */
  readonly madeBy: BoxId;
  /** The box whose place the new one takes: that one is removed in the same moment. */
  readonly replaces?: BoxId;
  readonly invited?: InvitedBox;
}

/** Time at which a join token expires, ms since 1970: an invitation from a list lasts longer. */
export const endOfToken = ({ madeAt, invited }: JoinToken): number =>
  madeAt + (invited ? invitationMs : joinTokenMs);

/** Rejects tokens from the future, too: the clock of their maker was set. */
export const isGoodToken = (token: JoinToken, now: number): boolean =>
  now >= token.madeAt && now < endOfToken(token);
