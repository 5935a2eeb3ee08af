// Decides who gets a scan and who pays for it, whichever way it came.
import type { UserId } from "#domain/ids.ts";
import { hourMs, minuteMs, secondMs } from "#domain/time-units.ts";

/** A sign-in at a scanner's panel, or at the terminal beside it. */
export interface ScannerSession {
  /** Absent if the person has been erased. */
  readonly user?: UserId;
  readonly from: number;
  /** Absent while the person is signed in. */
  readonly to?: number;
  /** Set at the panel of a copier that is not locked, where a stranger may have followed unnoticed. */
  readonly isUnguarded?: boolean;
}

/** A time by the scanner's clock. That in a file is of the scan; that of a mail may be of its sending. */
export interface StatedTime {
  readonly at: number;
  readonly isOfScan: boolean;
}

export interface ScanEvidence {
  /** The people whom the scanner names. */
  readonly sender?: UserId | undefined;
  readonly recipients: readonly UserId[];
  /** Set if it is sent to an address that is not one person's. Lists the people who share that address. */
  readonly mayBeFor?: readonly UserId[] | undefined;
  readonly stated?: StatedTime | undefined;
  /** When the scanner began to send. */
  readonly arrivedAt: number;
  /** How long after their stated times the scanner's last scans arrived, in ms. */
  readonly lags: readonly number[];
  /** Those of the last day. Undefined if people sign in for this scanner at another box. */
  readonly sessions: readonly ScannerSession[] | undefined;
}

/** Why a scan is nobody's. */
export const scanDoubts = [
  "nobody", // nobody is named, and nobody was signed in
  "several", // several people may have made it
  "clock", // it came late, or the scanner's clock is wrong
  "sender", // the sender is not who was signed in
  "other-box",
] as const;

export interface ScanVerdict {
  /** Absent until a scan in doubt is claimed or assigned. */
  readonly owner?: UserId;
  /** Set if the owner is only its recipient, so that nobody pays. */
  readonly isMakerUnknown?: true;
  /** The other recipients, who each get a free copy. */
  readonly copyFor?: readonly UserId[];
  readonly doubt?: (typeof scanDoubts)[number];
  /** The person whom the scanner named as the sender, if the box did not believe it. */
  readonly sender?: UserId;
  /** Who was signed in around that time. The desk sees them, but that gives them no right to the scan. */
  readonly near?: readonly UserId[];
  /** Who may take a scan in doubt. */
  readonly claimants?: readonly UserId[];
}

/** A clock counts as ahead beyond this. */
const aheadMs = 2 * secondMs;
/** A longer lag may come from a change of the clock, such as to summer time. */
const maxLateMs = 30 * minuteMs;

export function findScanOwner(evidence: ScanEvidence): ScanVerdict {
  const { sender, recipients, arrivedAt, sessions = [] } = evidence;
  const { from, to, isOfScan, isClockAhead } = findScanTime(evidence);
  const near = listUsers(sessions, isOfScan ? from : from - hourMs, to).filter((user) => user !== undefined);
  const lasting = sessions.filter((session) => session.from <= from && to <= (session.to ?? to));
  // A scan that does not say when it was made may be a late one of anybody who came before.
  const isAlone = listUsers(sessions, isOfScan ? from : Number.NEGATIVE_INFINITY, to).length === 1;
  const session = lasting.find(({ user, isUnguarded }) =>
    sender ? user === sender : isAlone && !isUnguarded,
  );
  // Some scanners send everybody's scans with one person's address.
  const isToOneself =
    sender && recipients.includes(sender) && listUsers(sessions, from, to).every((user) => user === sender);
  const maker = isToOneself ? sender : session?.user;

  if (maker && recipients.includes(maker))
    return { owner: maker, copyFor: recipients.filter((user) => user !== maker), near };
  // A scan for somebody else may be that person's own, made in a session that was left open.
  const [recipient, ...copyFor] = recipients;
  if (recipient) return { owner: recipient, isMakerUnknown: true, copyFor, near };
  if (evidence.mayBeFor) return { doubt: "several", near, claimants: evidence.mayBeFor };
  // A session alone gives nobody a scan: its person may have walked away, and the next one made it.
  if (maker) {
    const isOnTime = maker === sender || (!isClockAhead && arrivedAt <= (session?.to ?? arrivedAt));
    return { doubt: isOnTime ? "several" : "clock", near, claimants: [maker] };
  }
  if (sender)
    return {
      doubt: "sender",
      sender,
      near,
      claimants: near.length === 0 || near.includes(sender) ? [sender] : [],
    };
  if (!evidence.sessions) return { doubt: "other-box" };
  if (listUsers(sessions, from, to).length === 0) return { doubt: "nobody", near };
  return { doubt: lasting.length === 0 || isClockAhead ? "clock" : "several", near };
}

/**
 * Returns the span, by the box's clock, that a scan's stated time stands for. No scan arrives before it is made,
 * so the scanner's clock is behind by the shortest lag at most. A clock that is ahead is ignored.
 */
function findScanTime({ stated, arrivedAt, lags }: ScanEvidence) {
  const lag = arrivedAt - (stated?.at ?? arrivedAt);
  const shortestLag = Math.min(lag, ...lags);
  const isClockAhead = shortestLag < -aheadMs;
  if (!stated || isClockAhead) return { from: arrivedAt, to: arrivedAt, isOfScan: false, isClockAhead };
  // Stated times are rounded down to seconds.
  const from = stated.at + secondMs;
  const to = lag > maxLateMs ? arrivedAt : Math.min(from + shortestLag, arrivedAt);
  return { from: Math.min(from, to), to, isOfScan: stated.isOfScan, isClockAhead };
}

/** Says whose a document is whose parts came as files of their own, each with its verdict. */
export function joinScanVerdicts(verdicts: readonly ScanVerdict[], hasFirstPart: boolean): ScanVerdict {
  const [first = {}] = verdicts;
  const near = [...new Set(verdicts.flatMap(({ near = [] }) => near))];
  const maker = likelyMakerOf(first);
  const agrees = (part: ScanVerdict): boolean =>
    (makerOf(part) ? [part.owner] : (part.near ?? [])).every((user) => user === maker);
  // Pages that name nobody and lack their beginning may be the late rest of somebody else's scan.
  if (maker && (hasFirstPart || first.copyFor) && verdicts.every(agrees)) return { ...first, near };
  const addressed = verdicts.find(({ isMakerUnknown }) => isMakerUnknown);
  return { ...(addressed ?? { doubt: first.doubt ?? "several" }), near };
}

export const makerOf = ({ owner, isMakerUnknown }: ScanVerdict): UserId | undefined =>
  isMakerUnknown ? undefined : owner;

export const likelyMakerOf = (verdict: ScanVerdict): UserId | undefined =>
  makerOf(verdict) ?? verdict.claimants?.[0];

/** Returns the owner, or else whoever may claim the scan. */
export const likelyOwnerOf = ({ owner, claimants }: ScanVerdict): UserId | undefined =>
  owner ?? claimants?.[0];

/** Lists who was signed in at any time of a span. */
const listUsers = (sessions: readonly ScannerSession[], from: number, to: number): (UserId | undefined)[] => [
  ...new Set(sessions.filter((each) => each.from <= to && from <= (each.to ?? from)).map(({ user }) => user)),
];
