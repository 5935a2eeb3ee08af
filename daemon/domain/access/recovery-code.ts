// The codes by which an administrator who has lost their password or second factor gets back in.
import type { UserId } from "../ids.ts";
import { hourMs } from "../time-units.ts";

export interface RecoveryCode {
  /** A keyed hash of the code. */
  readonly hash: string;
  /** The administrator whose account it opens. */
  readonly user: UserId;
  readonly madeAt: number;
}

export interface Recovery {
  /** The code that the box drew and showed once. A site has one. */
  readonly written?: RecoveryCode;
  /** The code that somebody chose and brought to the box on a USB stick. */
  readonly stick?: RecoveryCode;
  /** The hashes of the last sticks' codes. A stick that stays plugged in is read again at every start. */
  readonly seenSticks?: readonly string[];
}

export const minStickCodeLength = 16;

/** Case, spaces and punctuation of a code do not count. */
export const normalizeCode = (typed: string): string =>
  typed
    .normalize("NFKD")
    .toUpperCase()
    .replaceAll(/[^A-Z0-9]/g, "");

/** Finds the code with this hash. One from a stick is valid for an hour. */
export function findRecoveryCode(
  { written, stick }: Recovery,
  hash: string,
  now: number,
): RecoveryCode | undefined {
  if (written?.hash === hash) return written;
  return stick?.hash === hash && Math.abs(now - stick.madeAt) < hourMs ? stick : undefined;
}
