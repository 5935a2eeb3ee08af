// Fetches new mail from an IMAP mailbox. Handled mail is marked as read and left for the mailbox's owner to
// delete. Mail that can never be taken is flagged as well.
import { systemClock } from "#runtime/clock.ts";
import { type FetchedMailHandler, MailboxBacklog } from "./mailbox-backlog.ts";
import type { WatchedMailbox } from "./watched-mailbox.ts";

/** Passes unread mail to `handle` and returns how many were handled. The mailbox keeps track of failures. */
export async function fetchMail(
  mailbox: Pick<WatchedMailbox, "read" | "state">,
  handle: FetchedMailHandler,
  backlog = new MailboxBacklog(systemClock),
): Promise<number> {
  const { server, user } = mailbox.state() ?? {};
  const read = await mailbox.read((client) => backlog.readRound(client, `${user} at ${server}`, handle));
  return "value" in read ? read.value : 0;
}
