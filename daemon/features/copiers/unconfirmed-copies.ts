// Copies that came out in the session of somebody who had not opened the copier. They wait while the terminal asks
// that person about them, and stay nobody's unless the person confirms them. Pure.
import { defined } from "#domain/defined.ts";
import type { CopyAnswer } from "#terminals/copy-question.ts";
import { addUnbookedPages } from "./attribution.ts";
import type { CopierRecord, UnbookedPages } from "./copier-state-file.ts";
import type { ActiveSession, CopierUser } from "./session-totals.ts";

/** The copies are booked after this long, even if the terminal was never free to ask. */
const maxWaitMs = 180_000;

export const countSides = ({ mono, color }: UnbookedPages): number => mono + color;

/** Finds the copies that await the answer of `last`, the last person who signed in. */
export const findUnconfirmed = (
  { unbooked }: CopierRecord,
  last: CopierUser | undefined,
  now: number,
): UnbookedPages | undefined =>
  unbooked.find(
    ({ review, signedIn, wasAsked, job, at }) =>
      last?.canBeAsked &&
      signedIn === last.user &&
      review === "copied-unconfirmed" &&
      !wasAsked &&
      !job &&
      Math.abs(now - at) < maxWaitMs,
  );

/** Makes the copies a part of the session's own run, as if they had just come out. */
export function confirmCopies(
  record: CopierRecord,
  copies: UnbookedPages,
  { user, activity, purse }: ActiveSession,
  now: number,
): CopierRecord {
  const { review: _review, signedIn: _signedIn, isAfterSession: _after, ...made } = copies;
  const others = record.unbooked.filter((each) => each !== copies);
  return { ...record, unbooked: addUnbookedPages(others, [made], defined({ user, activity, purse }), now) };
}

/** A yes that the person's card or code did not follow may be the next person's. */
const reviewAfter = { yes: "copied-by-two", no: "copied-denied", none: "copied-unconfirmed" } as const;

export const leaveCopies = (
  record: CopierRecord,
  copies: UnbookedPages,
  answer: CopyAnswer,
): CopierRecord => ({
  ...record,
  unbooked: record.unbooked.map((each) =>
    each === copies ? { ...each, wasAsked: true, review: reviewAfter[answer] } : each,
  ),
});

/** Whoever signs in while another person's copies await an answer stood at the copier, and may have made them. */
export const doubtCopiesOfOthers = (record: CopierRecord, { user }: CopierUser): CopierRecord => ({
  ...record,
  unbooked: record.unbooked.map((each) =>
    each.review === "copied-unconfirmed" && each.signedIn !== user && !each.job
      ? { ...each, review: "copied-by-two" }
      : each,
  ),
});
