// Starts a box's queue of outgoing mail and the watch over its mailbox, which share their OAuth tokens.
import { join } from "node:path";
import type { StartupCore } from "#core.ts";
import { currentAddressOf } from "#domain/people/user.ts";
import { CloudTokens } from "#runtime/clouds/cloud-tokens.ts";
import { Mailer } from "#runtime/mail/outgoing-mail-queue.ts";
import { WatchedMailbox } from "#runtime/mail/received/watched-mailbox.ts";

type MailParts = Pick<
  StartupCore,
  | "accounting"
  | "role"
  | "data"
  | "config"
  | "settings"
  | "secrets"
  | "http"
  | "clock"
  | "random"
  | "log"
  | "shutdown"
>;

export function openMail(parts: MailParts): Pick<StartupCore, "mailer" | "mailbox"> {
  const shared = { ...parts, tokens: new CloudTokens(parts), log: parts.log.child("mail") };
  const mailer = new Mailer({
    ...shared,
    directory: join(parts.data, "mail"),
    addressOf: (id) =>
      currentAddressOf(
        parts.accounting.query({ name: "user", id }),
        parts.clock.now(),
        parts.accounting.query({ name: "sources" }),
      ),
    readLetterhead: () => parts.accounting.query({ name: "letterhead" }),
  });
  parts.shutdown.add("mail", () => mailer.close());
  // Corrected settings should not wait hours for a mail's next attempt.
  parts.settings.follow(async (changed) => {
    if (changed.some((name) => name.startsWith("mail.") && name !== "mail.anomalies"))
      void mailer
        .retry("waiting")
        .catch((error: unknown) => shared.log.error("mail was not retried", { error }));
  });
  const { mail, mailToPrint } = parts.config;
  const isReadElsewhere = (): boolean =>
    parts.role === "observer" &&
    (mailToPrint.signIn === "oauth" ? mail.oauth.secret : mailToPrint.password) === "";
  return { mailer, mailbox: new WatchedMailbox({ ...shared, isReadElsewhere }) };
}
