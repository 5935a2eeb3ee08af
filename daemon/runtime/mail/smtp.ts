// Delivers one mail to an SMTP server. Failures are returned as a code with the server's message, never
// thrown.
import type { Transporter } from "nodemailer";
import type { Letterhead } from "../../domain/boxes/establishment.ts";
import { loadSiteAuthorities } from "../outgoing/site-authorities.ts";
import { mailTextToHtml } from "./html.ts";
import { addLetterhead, logoContentId } from "./letterhead.ts";
import { type MailAccount, type MailServer, type MailTokens, withSignIn } from "./mail-accounts.ts";
import { isAboutOneMail, MailError, type MailFailure, type MailProblem } from "./mail-failure.ts";

export interface Mail {
  readonly to: string;
  readonly replyTo?: string;
  readonly subject: string;
  readonly text: string;
  /** The HTML body. Generated from `text` if absent. */
  readonly html?: string;
  /** The mail's language as a BCP 47 tag. */
  readonly language: string;
  readonly attachments?: readonly Attachment[];
}

export interface Attachment {
  readonly name: string;
  readonly type: string;
  /** The content in Base64. */
  readonly data: string;
}

const timeoutMs = 20_000;
/** The connect timeout is short so that failover is quick when a server is down. */
const connectMs = 5_000;

/**
 * Sends a mail through one server and returns undefined if it was accepted. Keep `id` the same on retries, so
 * that mail clients can drop a duplicate.
 */
export function deliverMail(
  server: MailServer,
  tokens: MailTokens,
  { to, replyTo, subject, text, html, language, attachments = [] }: Mail,
  id: string,
  establishment?: Letterhead,
): Promise<MailFailure | undefined> {
  // A mail without a body is a fax, whose receiver would print a letterhead as a further page.
  const letterhead = html === "" ? undefined : establishment;
  const body = { text, html: html ?? mailTextToHtml(text, language) };
  const logo = letterhead?.logo && { name: "logo.png", type: "image/png", data: letterhead.logo.png };
  return withTransport(server, tokens, (transport) =>
    transport.sendMail({
      from: letterhead ? { name: letterhead.name, address: server.sender } : server.sender,
      to: { name: "", address: to },
      ...(replyTo ? { replyTo: { name: "", address: replyTo } } : {}),
      subject,
      ...(letterhead ? addLetterhead(body, letterhead) : body),
      messageId: `<${id}@${domainOf(server.sender)}>`,
      headers: { "Content-Language": language, "Auto-Submitted": "auto-generated" },
      attachments: [
        ...attachments.map(toMimePart),
        ...(logo ? [{ ...toMimePart(logo), cid: logoContentId }] : []),
      ],
    }),
  );
}

const toMimePart = ({ name, type, data }: Attachment) => ({
  filename: name,
  contentType: type,
  content: data,
  encoding: "base64",
});

/** Connects and signs in without sending a mail. */
export const checkMailServer = (server: MailAccount, tokens: MailTokens): Promise<MailFailure | undefined> =>
  withTransport(server, tokens, (transport) => transport.verify());

async function withTransport(
  account: MailAccount,
  tokens: MailTokens,
  work: (transport: Transporter) => Promise<unknown>,
): Promise<MailFailure | undefined> {
  const attempt = async (accessToken?: string): Promise<MailFailure | undefined> => {
    const transport = await openTransport(account, accessToken);
    try {
      await work(transport);
      return undefined;
    } catch (error) {
      const failure = toMailFailure(error as SmtpError);
      if (isAboutOneMail(failure)) return failure;
      throw new MailError(failure.problem, failure.told);
    } finally {
      transport.close();
    }
  };
  return withSignIn(account, tokens, attempt).catch((error: unknown) => {
    if (error instanceof MailError) return error.failure;
    throw error;
  });
}

async function openTransport(
  { server, port, encryption, user, password }: MailAccount,
  accessToken: string | undefined,
): Promise<Transporter> {
  // Loaded lazily to save memory on boxes that send no mail.
  const { createTransport } = await import("nodemailer");
  if (encryption !== "none") loadSiteAuthorities();
  const auth =
    accessToken === undefined ? { user, pass: password } : ({ type: "OAuth2", user, accessToken } as const);
  return createTransport({
    host: server,
    port,
    secure: encryption === "tls",
    requireTLS: encryption === "starttls",
    ignoreTLS: encryption === "none",
    ...(user === "" ? {} : { auth }),
    ...(accessToken && { customAuth: { XOAUTH2: (dialogue) => presentToken(dialogue, user, accessToken) } }),
    connectionTimeout: connectMs,
    greetingTimeout: timeoutMs,
    socketTimeout: timeoutMs,
    // Never let a mail's content pull in local files or URLs.
    disableFileAccess: true,
    disableUrlAccess: true,
  });
}

const maxCommandLength = 510;

/**
 * Signs in by XOAUTH2. Nodemailer always puts the token on the command's line, which Microsoft's tokens make
 * longer than RFC 4954 allows.
 */
async function presentToken(
  { sendCommand }: { sendCommand(line: string): Promise<{ readonly status: number }> },
  user: string,
  accessToken: string,
): Promise<void> {
  const response = Buffer.from(`user=${user}\x01auth=Bearer ${accessToken}\x01\x01`).toString("base64");
  const command = `AUTH XOAUTH2 ${response}`;
  const [first, rest] = command.length > maxCommandLength ? ["AUTH XOAUTH2", [response]] : [command, []];
  let { status } = await sendCommand(first);
  // Gmail sends a refusal as another challenge, and gives its code after an empty line.
  for (const line of [...rest, ""]) if (status === 334) ({ status } = await sendCommand(line));
  if (status !== 235) throw new Error("the token was refused");
}

const domainOf = (address: string): string => address.slice(address.lastIndexOf("@") + 1);

interface SmtpError extends Error {
  readonly code?: string;
  readonly command?: string;
  readonly responseCode?: number;
  readonly response?: string;
}

/**
 * Replies that concern the box's account, at whichever command they come. Most have a permanent code, yet the
 * mail has to wait until the account is put right. The extended codes are Exchange Online's and Gmail's.
 */
const accountProblems: readonly (readonly [RegExp, MailProblem])[] = [
  [/SmtpClientAuthentication is disabled/i, "smtp-off"],
  [/^5\d\d[ -]5\.7\.30 Basic|^534[ -]5\.7\.9 Application-specific/, "oauth-needed"],
  [/SendAsDenied|^550[ -]5\.7\.60 /, "sender"],
  [/SubmissionQuotaExceeded|^550[ -]5\.4\.5 /, "quota"],
  [/^430 .*mailbox logon failure/, "sign-in"],
];

/** Classifies an SMTP error. It is final only if the server refuses this very mail permanently (5xx). */
function toMailFailure(error: SmtpError): MailFailure {
  const response = (error.response ?? error.message).slice(0, 300);
  const problem = accountProblems.find(([pattern]) => pattern.test(response))?.[1] ?? classify(error);
  const isPermanent = error.responseCode === undefined || error.responseCode >= 500;
  return {
    problem,
    told: response,
    isFinal: isPermanent && (problem === "address" || problem === "rejected"),
  };
}

function classify({ code, command, responseCode = 0, message }: SmtpError): MailProblem {
  const isPermanent = responseCode >= 500;
  if (code === "EAUTH") return responseCode === 454 || responseCode === 421 ? "unreachable" : "sign-in";
  if (code === "ETLS" || /STARTTLS|wrong version number/i.test(message)) return "no-tls";
  if (responseCode === 530) return "sign-in-needed";
  // With 552, the server refuses the size that was announced with the sender.
  if (isPermanent && command === "MAIL FROM" && responseCode !== 552) return "sender";
  if (isPermanent) return code === "EENVELOPE" ? "address" : "rejected";
  if (/certificate|self.signed|altnames/i.test(message)) return "certificate";
  if (code === "EENVELOPE" && responseCode === 0) return "address";
  return responseCode >= 400 ? "rejected" : "unreachable";
}
