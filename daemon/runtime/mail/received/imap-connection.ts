// Opens the inbox of a mailbox by IMAP, and says why that failed.
import type { ImapFlow } from "imapflow";
import { loadSiteAuthorities } from "#runtime/outgoing/site-authorities.ts";
import { type MailAccount, type MailTokens, withSignIn } from "../mail-accounts.ts";
import { findConnectionError, MailError, type MailProblem } from "../mail-failure.ts";

const timeoutMs = 30_000;

/** Runs `work` on the inbox, and returns its result. Every failure is thrown as a `MailError`. */
export async function withInbox<T>(
  account: MailAccount,
  tokens: MailTokens,
  work: (client: ImapFlow) => Promise<T>,
): Promise<T> {
  const client = await withSignIn(account, tokens, (accessToken) => connect(account, accessToken));
  try {
    const { readOnly } = await client.mailboxOpen("INBOX");
    // Mail that cannot be marked as read would be fetched again for ever.
    if (readOnly) throw new MailError("inbox", "READ-ONLY");
    return await work(client);
  } catch (error) {
    throw toMailError(error, client.usable ? "inbox" : "unreachable");
  } finally {
    await client.logout().catch(() => client.close());
  }
}

/** Returns the UIDs of the unread mails. */
export async function listUnread(client: Pick<ImapFlow, "search">): Promise<readonly number[]> {
  const found = await client.search({ seen: false }, { uid: true });
  if (!found) throw new Error("SEARCH failed");
  return found;
}

async function connect(
  { server, port, encryption, user, password }: MailAccount,
  accessToken: string | undefined,
): Promise<ImapFlow> {
  const { ImapFlow } = await import("imapflow");
  const client = new ImapFlow({
    host: server,
    port,
    secure: encryption === "tls",
    doSTARTTLS: encryption === "starttls",
    auth: accessToken === undefined ? { user, pass: password } : { user, accessToken },
    ...(encryption !== "none" && { tls: loadSiteAuthorities() }),
    logger: false,
    connectionTimeout: timeoutMs,
    greetingTimeout: timeoutMs,
    socketTimeout: timeoutMs,
  });
  // Ignore the error event, because a broken connection also rejects the pending call.
  client.on("error", () => undefined);
  try {
    await client.connect();
    return client;
  } catch (error) {
    client.close();
    throw findConnectionError(error, { server, port }) ?? toMailError(error, "unreachable");
  }
}

interface ImapError extends Error {
  readonly authenticationFailed?: boolean;
  readonly serverResponseCode?: string;
  readonly responseText?: string;
}

function toMailError(error: unknown, otherwise: MailProblem): MailError {
  if (error instanceof MailError) return error;
  const { message, authenticationFailed, serverResponseCode, responseText } = error as ImapError;
  const response = responseText ?? message;
  // With the code UNAVAILABLE, the server could not check the account.
  if (authenticationFailed && serverResponseCode !== "UNAVAILABLE") return new MailError("sign-in", response);
  if (/STARTTLS/i.test(message)) return new MailError("no-tls", response);
  return new MailError(otherwise, response);
}
