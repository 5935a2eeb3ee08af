// Delivers one mail to an SMTP server. Failures are returned as a code with the server's message, never
// thrown.
import type { Config } from "../../../config/index.ts";
import { loadSiteAuthorities } from "../outgoing/site-authorities.ts";
import { mailTextToHtml } from "./html.ts";

export interface MailServer extends Pick<Config["mail"], "port" | "encryption" | "user" | "password"> {
  readonly server: string;
  /** The From address. */
  readonly sender: string;
}

export interface Mail {
  readonly to: string;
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

export type MailProblem =
  | "not-set-up"
  | "unreachable"
  | "certificate"
  | "no-tls"
  | "sign-in"
  | "address"
  | "rejected";

export interface MailFailure {
  readonly problem: MailProblem;
  /** The error message from the mail server or the operating system. */
  readonly told: string;
  /** True if retrying this mail is pointless. */
  readonly isFinal: boolean;
}

const timeoutMs = 20_000;
/** The connect timeout is short so that failover is quick when a server is down. */
const connectMs = 5_000;

/**
 * Sends a mail through one server and returns undefined if it was accepted. Keep `id` the same on retries, so
 * that mail clients can drop a duplicate.
 */
export async function deliverMail(
  { server, port, encryption, user, password, sender }: MailServer,
  mail: Mail,
  id: string,
): Promise<MailFailure | undefined> {
  // Loaded lazily to save memory on boxes that send no mail.
  const { createTransport } = await import("nodemailer");
  if (encryption !== "none") loadSiteAuthorities();
  const transport = createTransport({
    host: server,
    port,
    secure: encryption === "tls",
    requireTLS: encryption === "starttls",
    ignoreTLS: encryption === "none",
    ...(user === "" ? {} : { auth: { user, pass: password } }),
    connectionTimeout: connectMs,
    greetingTimeout: timeoutMs,
    socketTimeout: timeoutMs,
    // Never let a mail's content pull in local files or URLs.
    disableFileAccess: true,
    disableUrlAccess: true,
  });
  try {
    const { to, subject, text, html, language, attachments = [] } = mail;
    await transport.sendMail({
      from: sender,
      to: { name: "", address: to },
      subject,
      text,
      messageId: `<${id}@${domainOf(sender)}>`,
      html: html ?? mailTextToHtml(text, language),
      headers: { "Content-Language": language, "Auto-Submitted": "auto-generated" },
      attachments: attachments.map(({ name, type, data }) => ({
        filename: name,
        contentType: type,
        content: data,
        encoding: "base64",
      })),
    });
    return undefined;
  } catch (error) {
    return toMailFailure(error as SmtpError);
  } finally {
    transport.close();
  }
}

const domainOf = (address: string): string => address.slice(address.lastIndexOf("@") + 1);

interface SmtpError extends Error {
  readonly code?: string;
  readonly responseCode?: number;
  readonly response?: string;
}

/**
 * Classifies an SMTP error. Temporary (4xx) replies, timeouts and login failures are retried; an
 * administrator can fix the login meanwhile.
 */
function toMailFailure({ code = "", responseCode = 0, response, message }: SmtpError): MailFailure {
  const detail = (response ?? message).slice(0, 300);
  if (code === "EAUTH") return { problem: "sign-in", told: detail, isFinal: false };
  if (code === "ETLS" || /STARTTLS/i.test(message))
    return { problem: "no-tls", told: detail, isFinal: false };
  if (responseCode >= 500)
    return { problem: code === "EENVELOPE" ? "address" : "rejected", told: detail, isFinal: true };
  if (/certificate|self.signed|altnames/i.test(message))
    return { problem: "certificate", told: detail, isFinal: false };
  if (code === "EENVELOPE" && responseCode === 0) return { problem: "address", told: detail, isFinal: true };
  return { problem: responseCode >= 400 ? "rejected" : "unreachable", told: detail, isFinal: false };
}
