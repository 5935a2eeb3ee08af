// Builds mail settings that point to a test mail server on this machine.
import { type Config, defaultConfig } from "#config/index.ts";
import { systemClock } from "#runtime/clock.ts";
import type { MailTokens } from "#runtime/mail/mail-accounts.ts";
import { WatchedMailbox } from "#runtime/mail/received/watched-mailbox.ts";
import type { Dovecot } from "./dovecot.ts";

export const mailSettings = (port: number, overrides: Partial<Config["mail"]> = {}): Config["mail"] => ({
  ...defaultConfig.mail,
  server: "127.0.0.1",
  port,
  encryption: "none",
  anomalies: [],
  sender: "print@school.example",
  ...overrides,
});

/** For tests whose accounts all have passwords. */
export const noTokens: MailTokens = {
  get: () => Promise.reject(new Error("this test has no token service")),
  forget: () => undefined,
};

/** Returns the product's access to a Dovecot's mailbox. A failure to read it is thrown. */
export function mailboxAt({ port, user, password }: Dovecot): WatchedMailbox {
  const account = { server: "127.0.0.1", port, encryption: "none", user, password } as const;
  const mailToPrint = { ...defaultConfig.mailToPrint, ...account, address: "documents@school.example" };
  const warn = (...parts: readonly unknown[]): never => {
    throw new Error(JSON.stringify(parts));
  };
  const config = { ...defaultConfig, mailToPrint };
  return new WatchedMailbox({ config, tokens: noTokens, clock: systemClock, log: { warn } });
}
