// Detects a document sent twice by mistake: a user who sees nothing come out prints again, and would pay for
// both.
import type { Job } from "./job.ts";

/** After this time, sending the same document again counts as an intended second print. */
export const duplicateWindowMs = 30_000;

/**
 * Builds a key that is the same for two submissions of the same print. It combines the owner (or the sender's
 * address), a hash of the document, the title and the options.
 */
export function sameDocumentKey({ sender, title, ticket, activity }: Job, hash: string): string {
  const computer = sender.sharedAddress ? [sender.address, sender.named] : [sender.address];
  const owner = sender.user === undefined ? ["address", ...computer] : ["user", sender.user];
  const options = Object.entries(ticket).toSorted(([a], [b]) => (a < b ? -1 : 1));
  return JSON.stringify([...owner, hash, title, activity, options]);
}

/** Says whether a job's document was marked as sent twice. */
export const isSentTwice = ({ document }: Job): boolean => document?.sentTwice === true;
