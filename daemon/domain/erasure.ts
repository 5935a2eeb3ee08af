// Erasure of a person: what stays of them is a number and a time.
import type { UserId } from "./ids.ts";

/** Hashed words by which rows that name a person without their id are found: each ledger deletes its own. */
export interface WordMarks {
  readonly salt: string;
  readonly hashes: readonly string[];
  /** The person was not here before, ms since 1970: an earlier use of their name means another person. */
  readonly since?: number;
}

export interface Erasure {
  readonly user: UserId;
  /** ms since 1970. A later person with the same login is another one. */
  readonly at: number;
  readonly marks: WordMarks;
}
