// Detects a document sent twice by mistake: a user who sees nothing come out prints again, and would pay for both.
import type { Job } from "./job.ts";

/** Time after which the same document is taken for a second, intended print. */
export const twiceWithinMs = 30_000;

/** Key that is equal for two submissions of one print: owner or address, document, title and options. */
export function sameDocumentKey({ sender, document, title, ticket, activity }: Job): string {
  const whose = sender.user === undefined ? ["address", sender.address] : ["user", sender.user];
  const options = Object.entries(ticket).toSorted(([a], [b]) => (a < b ? -1 : 1));
  return JSON.stringify([...whose, document?.hash, title, activity, options]);
}

/** Says whether a job's document was marked as sent twice. */
export const isSentTwice = ({ document }: Job): boolean => document?.sentTwice === true;
