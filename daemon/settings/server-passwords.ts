// Keeps the passwords among a box's settings with the servers that they were typed for, and the
// secret for OAuth with its application, servers and mailboxes.
import { type Config, parseLibraryUrl } from "#config/index.ts";
import { hostDestination, maySendSecret, type SecretDestination } from "#domain/access/secret-destination.ts";
import { findMailbox, listMailServers, type MailAccount } from "#runtime/mail/mail-accounts.ts";
import { providerServers } from "#runtime/mail/mail-providers.ts";
import { proxyAddressOf } from "#runtime/outgoing/proxy-routing.ts";

type ServerSettings = Pick<Config["mailToPrint"], "server" | "port" | "encryption" | "password">;

interface ServerPassword {
  /** The settings' section, such as `mail.second`. */
  readonly section: string;
  readonly settingsOf: (config: Config) => ServerSettings;
  /** The protocol's standard ports, with and without encryption. */
  readonly usualPorts: readonly number[];
}

interface StraySecret {
  readonly setting: string;
  readonly isRemoved: boolean;
}

const smtpPorts = [25, 465, 587];
const imapPorts = [143, 993];

export const serverPasswords: readonly ServerPassword[] = [
  { section: "mail", settingsOf: ({ mail }) => mail, usualPorts: smtpPorts },
  { section: "mail.second", settingsOf: ({ mail }) => mail.second, usualPorts: smtpPorts },
  { section: "mail.third", settingsOf: ({ mail }) => mail.third, usualPorts: smtpPorts },
  { section: "mailToPrint", settingsOf: ({ mailToPrint }) => mailToPrint, usualPorts: imapPorts },
];

/**
 * Lists the password settings that a change from `before` to `after` would leave without their server.
 * `isRemoved` is true if there is no server any more, and false if there is another one or encryption ends.
 * Passwords that the change itself sets (`changed`) are not listed.
 */
export const findStrayPasswords = (
  before: Config,
  after: Config,
  changed: readonly string[],
): StraySecret[] => [
  ...serverPasswords.flatMap(({ section, settingsOf, usualPorts }) => {
    const setting = `${section}.password`;
    const typedFor = destinationOf(settingsOf(before), usualPorts);
    const now = destinationOf(settingsOf(after), usualPorts);
    if (!typedFor || settingsOf(after).password === "" || changed.includes(setting)) return [];
    return now && maySendSecret(typedFor, now) ? [] : [{ setting, isRemoved: !now }];
  }),
  ...(changed.includes(oauthSecret) ? [] : findStrayOAuthSecret(before, after)),
  ...(changed.includes(proxyPassword) ? [] : findStrayProxyPassword(before, after)),
  ...(changed.includes(libraryPassword) ? [] : findStrayLibraryPassword(before, after)),
];

export const libraryPassword = "library.password";

function findStrayLibraryPassword({ library: before }: Config, { library: after }: Config): StraySecret[] {
  const [typedFor, now] = [parseLibraryUrl(before.url), parseLibraryUrl(after.url)];
  if (!typedFor || after.password === "") return [];
  const isKept = now && maySendSecret(hostDestination(typedFor, []), hostDestination(now, []));
  return isKept ? [] : [{ setting: libraryPassword, isRemoved: !now }];
}

const proxyPassword = "network.proxyPassword";

function findStrayProxyPassword({ network: before }: Config, { network: after }: Config): StraySecret[] {
  const [typedFor, now] = [proxyAddressOf(before), proxyAddressOf(after)];
  if (typedFor === undefined || typedFor === now || after.proxyPassword === "") return [];
  return [{ setting: proxyPassword, isRemoved: now === undefined }];
}

export const oauthSecret = "mail.oauth.secret";

export const listOAuthAccounts = (config: Config): MailAccount[] =>
  [...listMailServers(config.mail), findMailbox(config)].flatMap((account) =>
    account?.oauth ? account : [],
  );

/**
 * The secret stays with the mailboxes for which it was typed, to send or to read, because Google's key opens
 * every mailbox of the domain. Tokens may go to the same servers as before, and to the provider's own.
 */
export function findStrayOAuthSecret(before: Config, after: Config): StraySecret[] {
  const [typedFor, now] = [listOAuthAccounts(before), listOAuthAccounts(after)];
  if (typedFor.length === 0 || after.mail.oauth.secret === "") return [];
  if (now.length === 0) return [{ setting: oauthSecret, isRemoved: true }];
  const serverOf = ({ server: host, port }: Pick<MailAccount, "server" | "port">): string =>
    hostDestination({ host, port, isEncrypted: true }, [...smtpPorts, ...imapPorts]).server;
  const identityOf = ({ user, oauth, ...others }: MailAccount): string =>
    ["sender" in others, user, oauth?.provider, oauth?.tenant, oauth?.clientId].join("\n").toLowerCase();
  const servers = [...typedFor, ...Object.values(providerServers[before.mail.oauth.provider])].map(serverOf);
  const identities = typedFor.map(identityOf);
  const isKept = now.every((one) => servers.includes(serverOf(one)) && identities.includes(identityOf(one)));
  return isKept ? [] : [{ setting: oauthSecret, isRemoved: false }];
}

const destinationOf = (
  { server: host, port, encryption }: ServerSettings,
  usualPorts: readonly number[],
): SecretDestination | undefined =>
  host === undefined
    ? undefined
    : hostDestination({ host, port, isEncrypted: encryption !== "none" }, usualPorts);

export const trustSetting = "mailToPrint.trustedService";

/**
 * Says whether a change moves the mailbox to another server but keeps trusting a mail service's sender
 * checks, whose results anybody could forge there. The box may keep trusting the service on the service's own
 * server, and for mail that arrives by SMTP.
 */
export function isTrustStray({ mailToPrint: before }: Config, { mailToPrint: after }: Config): boolean {
  const server = after.server?.toLowerCase();
  const service = after.trustedService?.toLowerCase();
  if (service === undefined || server === before.server?.toLowerCase()) return false;
  if (server === undefined) return after.listen === undefined;
  return !Object.entries(providerServers).some(
    ([name, { reading }]) => name === service && reading.server === server,
  );
}
