// Mail through Microsoft 365 or Google: translates between the few things that an administrator enters and the
// settings of the application, the mail server and the mailbox.
import { type Config, defaultConfig } from "#config/index.ts";
import { defined } from "#domain/defined.ts";
import { findMailbox, listMailServers, type MailAccount } from "#runtime/mail/mail-accounts.ts";
import { providerServers } from "#runtime/mail/mail-providers.ts";
import type { OAuthSetup, OAuthSetupView } from "./routes/mail-oauth.ts";

const findFirstServer = ({ mail }: Config): MailAccount | undefined =>
  listMailServers(mail).find(({ number }) => number === 1);

/** Returns undefined if neither the first mail server nor the mailbox uses OAuth. */
export function describeOAuthSetup(config: Config): OAuthSetupView | undefined {
  const [sender, mailbox] = [findFirstServer(config), findMailbox(config)].map(
    (one) => one?.oauth && one.user,
  );
  if (sender === undefined && mailbox === undefined) return undefined;
  const { provider, tenant, clientId, secret, secretEndsOn } = config.mail.oauth;
  return {
    provider,
    tenant,
    clientId,
    hasSecret: secret !== "",
    trustsSenders: config.mailToPrint.trustedService?.toLowerCase() === provider,
    ...defined({ secretEndsOn, sender, mailbox }),
  };
}

/** Returns the settings without any use of OAuth. Servers that take a password stay. */
export function withoutOAuth(config: Config): Config {
  const { mail, mailToPrint } = config;
  const { oauth, second, third } = defaultConfig.mail;
  const fallbacks = { second: dropOAuth(mail.second, second), third: dropOAuth(mail.third, third) };
  return {
    ...config,
    mail: { ...dropOAuth(mail, defaultConfig.mail), ...fallbacks, oauth },
    mailToPrint: dropOAuthMailbox(mailToPrint),
  };
}

type Connection = Omit<Config["mail"]["second"], "sender">;

function dropOAuth<Section extends Connection>(section: Section, standard: Connection): Section {
  if (section.signIn !== "oauth") return section;
  const { server, port, encryption, signIn, user, password } = standard;
  return { ...section, server, port, encryption, signIn, user, password };
}

/** Also clears the address and the trusted service, unless the box still receives mail by SMTP. */
const dropOAuthMailbox = (mailToPrint: Config["mailToPrint"]): Config["mailToPrint"] => ({
  ...dropOAuth(mailToPrint, defaultConfig.mailToPrint),
  ...(mailToPrint.signIn === "oauth" &&
    !mailToPrint.listen &&
    !mailToPrint.listenTls && { address: undefined, trustedService: undefined }),
});

/**
 * Returns the settings with the setup in force. What was chosen by hand stays as long as it fits: another server
 * or port with the same provider, another address (an alias) with the same account.
 */
export function withOAuth(config: Config, setup: OAuthSetup): Config {
  const { provider, tenant = "", clientId = "", secretEndsOn, sender, mailbox } = setup;
  const { secret = config.mail.oauth.secret } = setup;
  const { mail, mailToPrint } = provider === config.mail.oauth.provider ? config : withoutOAuth(config);
  const { sending, reading } = providerServers[provider];
  const signIn = (section: Connection, server: Partial<Connection>, user: string) => ({
    ...(section.signIn === "oauth" && section.server !== undefined ? {} : server),
    signIn: "oauth" as const,
    user,
    password: "",
  });
  const isSame = (account: MailAccount | undefined, user: string): boolean =>
    account?.user.toLowerCase() === user.toLowerCase();
  return {
    ...config,
    mail: {
      ...(sender === undefined
        ? dropOAuth(mail, defaultConfig.mail)
        : {
            ...mail,
            ...signIn(mail, sending, sender),
            sender: isSame(findFirstServer(config), sender) ? mail.sender : sender,
          }),
      oauth: { provider, tenant, clientId, secret, secretEndsOn },
    },
    mailToPrint:
      mailbox === undefined
        ? dropOAuthMailbox(mailToPrint)
        : {
            ...mailToPrint,
            ...signIn(mailToPrint, reading, mailbox),
            address: isSame(findMailbox(config), mailbox) ? mailToPrint.address : mailbox,
            // Anybody could forge the verdict of a service through which the mail no longer comes.
            ...(mailToPrint.signIn !== "oauth" &&
              mailToPrint.trustedService !== provider && { trustedService: undefined }),
          },
  };
}
