// Fetches new mail from a mailbox by IMAP. What was handled is marked as read, and stays there for its owner to delete.
import type { Config } from "../../../../config/index.ts";
import { loadSiteAuthorities } from "../../outgoing/site-authorities.ts";
import { mostMailBytes, type MailOutcome } from "./smtp-listener.ts";

const patienceMs = 30_000;
/** Mails of one look. */
const mostAtOnce = 50;

type MailboxSettings = Pick<Config["mailToPrint"], "server" | "port" | "encryption" | "user" | "password">;

/** Answers how many were handled. Throws what the mail server or the network says. */
export async function fetchMail(
  { server, port, encryption, user, password }: MailboxSettings,
  take: (raw: Buffer) => Promise<MailOutcome>,
): Promise<number> {
  if (server === undefined) return 0;
  const { ImapFlow } = await import("imapflow");
  if (encryption !== "none") loadSiteAuthorities();
  const client = new ImapFlow({
    host: server,
    port,
    secure: encryption === "tls",
    doSTARTTLS: encryption === "starttls",
    auth: { user, pass: password },
    logger: false,
    connectionTimeout: patienceMs,
    greetingTimeout: patienceMs,
    socketTimeout: patienceMs,
  });
  // A broken connection also rejects the call that waits for an answer.
  client.on("error", () => undefined);
  await client.connect();
  let handled = 0;
  try {
    const lock = await client.getMailboxLock("INBOX");
    try {
      const found = (await client.search({ seen: false }, { uid: true })) || [];
      for (const uid of found.slice(0, mostAtOnce)) {
        const size = await client.fetchOne(String(uid), { size: true }, { uid: true });
        const isTooLarge = size !== false && (size.size ?? 0) > mostMailBytes;
        const mail = isTooLarge ? false : await client.fetchOne(String(uid), { source: true }, { uid: true });
        if (mail !== false && mail.source && (await take(mail.source)) === "later") continue;
        await client.messageFlagsAdd(String(uid), ["\\Seen"], { uid: true });
        handled++;
      }
    } finally {
      lock.release();
    }
  } finally {
    await client.logout().catch(() => client.close());
  }
  return handled;
}
