// The accounts at mail servers that the settings describe, and how the box signs in to one: with a password, or
// with a token of Microsoft or Google (XOAUTH2).
import type { Config } from "#config/index.ts";
import { googleMailScope } from "#words/problems/mail-oauth.ts";
import { CloudError } from "../clouds/cloud-problem.ts";
import type { CloudCredentials, CloudTokens } from "../clouds/cloud-tokens.ts";
import { MailError } from "./mail-failure.ts";

export type MailConfig = Pick<Config, "mail" | "mailToPrint">;
export type MailTokens = Pick<CloudTokens, "get" | "forget">;

export interface MailAccount extends Pick<Config["mail"], "port" | "encryption" | "user" | "password"> {
  readonly server: string;
  /** The application whose token replaces the password. */
  readonly oauth?: Omit<Config["mail"]["oauth"], "secretEndsOn">;
}

/** Number of a mail server in the settings, from 1. */
export type ServerNumber = 1 | 2 | 3;

export interface MailServer extends MailAccount {
  readonly number: ServerNumber;
  /** The From address. */
  readonly sender: string;
}

type AccountSettings = Omit<Config["mail"]["second"], "sender">;

/** With OAuth, an account that is not named is that of the `address`. */
function toAccount(
  { server, port, encryption, signIn, user, password }: AccountSettings,
  address: string,
  { secretEndsOn: _, ...oauth }: Config["mail"]["oauth"],
): MailAccount | undefined {
  if (server === undefined) return undefined;
  return signIn === "oauth"
    ? { server, port, encryption, user: user || address, password: "", oauth }
    : { server, port, encryption, user, password };
}

/** Lists the mail servers that have an address and a sender, each with its number in the settings. */
export const listMailServers = (mail: Config["mail"]): readonly MailServer[] =>
  [mail, mail.second, mail.third].flatMap(({ sender = mail.sender, ...settings }, i) => {
    const account = sender && toAccount(settings, sender, mail.oauth);
    return account ? { ...account, number: (i + 1) as ServerNumber, sender } : [];
  });

/** Returns the account of the mailbox from which documents are fetched, if the settings name one. */
export const findMailbox = ({ mail, mailToPrint }: MailConfig): MailAccount | undefined =>
  mailToPrint.address === undefined ? undefined : toAccount(mailToPrint, mailToPrint.address, mail.oauth);

const microsoftMailScope = "https://outlook.office365.com/.default";

/**
 * Calls `connect` with a token, or with none if the account has a password. Both throw a `MailError`. A refused
 * token is replaced once, since it may have been revoked, or may lack a permission that was given since.
 */
export async function withSignIn<T>(
  { oauth, user, server }: MailAccount,
  tokens: MailTokens,
  connect: (accessToken?: string) => Promise<T>,
): Promise<T> {
  if (!oauth)
    return connect().catch((error: unknown) => {
      const isOutdated = isRefusedSignIn(error) && /(^|\.)(office365|outlook|office)\.com$/i.test(server);
      throw isOutdated ? new MailError("oauth-needed", error.failure.told) : error;
    });
  const { provider, tenant, clientId, secret } = oauth;
  if (secret === "") throw new MailError("no-secret");
  const [credentials, scope]: [CloudCredentials, string] =
    provider === "microsoft"
      ? [{ cloud: provider, tenant, clientId, secret }, microsoftMailScope]
      : [{ cloud: provider, subject: user, secret }, googleMailScope];
  for (let isRenewed = false; ; isRenewed = true) {
    try {
      return await connect(await tokens.get(credentials, scope));
    } catch (error) {
      if (error instanceof CloudError) throw new MailError("no-token", error.detail, error.code);
      if (!isRefusedSignIn(error)) throw error;
      if (isRenewed) throw new MailError(`${provider}-refused`, error.failure.told);
      tokens.forget(credentials, scope);
    }
  }
}

const isRefusedSignIn = (error: unknown): error is MailError =>
  error instanceof MailError && error.failure.problem === "sign-in";
