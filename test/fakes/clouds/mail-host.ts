// Plays the mail servers of Microsoft 365 or Google: a real Dovecot, for IMAP and SMTP, that asks the simulated
// clouds whether a token opens its one mailbox.
import { startDovecot } from "../mail/dovecot.ts";
import { startSmtpServer } from "../mail/smtp-server.ts";
import type { Clouds } from "./clouds.ts";

export const printAddress = "print@school.example";

export async function startMailHost(
  clouds: Clouds,
  options: { readonly tls: boolean; readonly mechanisms?: string },
) {
  const relay = await startSmtpServer();
  const dovecot = await startDovecot({
    user: printAddress,
    introspectionUrl: clouds.introspectionUrl(printAddress, "imap"),
    authority: clouds.tls.cert,
    submission: { introspectionUrl: clouds.introspectionUrl(printAddress, "smtp"), relayPort: relay.port },
    mechanisms: options.mechanisms ?? "xoauth2",
    ...(options.tls && { tls: clouds.tls }),
  });
  return {
    dovecot,
    /** Holds the mails that were sent. */
    relay,
    [Symbol.asyncDispose]: async () => {
      await dovecot[Symbol.asyncDispose]();
      await relay[Symbol.asyncDispose]();
    },
  };
}
