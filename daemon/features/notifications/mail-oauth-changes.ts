// Tries, saves and ends mail through Microsoft 365 or Google.

import { type Config, listChangedValues } from "#config/index.ts";
import type { Core } from "#core.ts";
import { type Actor, signatureOf } from "#domain/access/actor.ts";
import { badInput, isRefusal, type Refusal } from "#domain/refusal.ts";
import { changeSettings } from "#http/change-settings.ts";
import { CloudTokens } from "#runtime/clouds/cloud-tokens.ts";
import { listUnread } from "#runtime/mail/received/imap-connection.ts";
import { WatchedMailbox } from "#runtime/mail/received/watched-mailbox.ts";
import { MailServers } from "#runtime/mail/servers.ts";
import type { Mail } from "#runtime/mail/smtp.ts";
import { uuidv7 } from "#runtime/random.ts";
import { findStrayOAuthSecret, oauthSecret } from "#settings/server-passwords.ts";
import { type Language, say } from "#words/index.ts";
import { describeMailFailure } from "./mail-failure-text.ts";
import { withOAuth, withoutOAuth } from "./mail-oauth-setup.ts";
import type { MailTrialResult, OAuthSetup, OAuthTrialView } from "./routes/mail-oauth.ts";

interface Asker {
  readonly by: Actor;
  readonly language: Language;
}

/** Returns the settings that a setup leads to, unless something is missing or the saved secret may not serve. */
function planSetup(config: Config, setup: OAuthSetup): Config | Refusal {
  if (setup.sender === undefined && setup.mailbox === undefined) return badInput("sender", "mail-no-address");
  const lacking = (["tenant", "clientId"] as const).find((field) => !setup[field]);
  if (setup.provider === "microsoft" && lacking) return badInput(lacking, "missing");
  const planned = withOAuth(config, setup);
  if (setup.secret !== undefined) return planned;
  if (config.mail.oauth.secret === "") return badInput("secret", "missing");
  return setup.provider !== config.mail.oauth.provider || findStrayOAuthSecret(config, planned).length > 0
    ? badInput("secret", "mail-secret-again")
    : planned;
}

export async function saveOAuthSetup(
  core: Core,
  setup: OAuthSetup,
  asker: Asker,
): Promise<Refusal | undefined> {
  const planned = planSetup(core.config, setup);
  if (isRefusal(planned)) return planned;
  // A secret that was typed is a change even if it is the saved one: it may then serve other mailboxes.
  const typed = setup.secret === undefined ? {} : { [oauthSecret]: setup.secret };
  const values = { ...listChangedValues(core.config, planned), ...typed };
  return changeSettings(core, { values, ...signatureOf(asker.by) }, asker.language);
}

export function endOAuthSetup(core: Core, { by, language }: Asker): Promise<Refusal | undefined> {
  const values = listChangedValues(core.config, withoutOAuth(core.config));
  return changeSettings(core, { values, ...signatureOf(by) }, language);
}

export const buildTrialMail = (to: string, language: Language): Mail => ({
  to,
  language,
  subject: say(language, "mail.trial.subject"),
  text: say(language, "mail.trial.text"),
});

/** Sends a mail and opens the mailbox with a setup that is not saved, and with new tokens. */
export async function tryOAuthSetup(
  core: Core,
  { to, ...setup }: OAuthSetup & { readonly to?: string },
  language: Language,
): Promise<OAuthTrialView | Refusal> {
  const config = planSetup(core.config, setup);
  if (isRefusal(config)) return config;
  const parts = { config, tokens: new CloudTokens(core), clock: core.clock, log: core.log };
  const send = async (recipient: string): Promise<MailTrialResult> => {
    const id = uuidv7(core.clock.now(), core.random);
    const failure = await new MailServers(parts).deliverTrial(buildTrialMail(recipient, language), id, 1);
    return failure
      ? { works: false, sentence: describeMailFailure(language, failure) }
      : { works: true, sentence: say(language, "mail.trial.done", { to: recipient }) };
  };
  const [sending, reading] = await Promise.all([
    setup.sender === undefined ? undefined : send(to ?? setup.sender),
    setup.mailbox === undefined ? undefined : tryMailbox(new WatchedMailbox(parts), language),
  ]);
  return { ...(sending && { sending }), ...(reading && { reading }) };
}

/** Counts the unread mails, and leaves them as they are. */
export async function tryMailbox(mailbox: Core["mailbox"], language: Language): Promise<MailTrialResult> {
  if (!mailbox.state()) return { works: false, sentence: say(language, "mail.mailbox.none") };
  const read = await mailbox.read(listUnread);
  return "failure" in read
    ? { works: false, sentence: describeMailFailure(language, read.failure) }
    : { works: true, sentence: say(language, "mail.mailbox.opened", { n: read.value.length }) };
}
