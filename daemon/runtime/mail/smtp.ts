// Delivers one mail to a mail server. A failure is a code with the server's own words, never an exception.
import type { Config } from "../../../config/index.ts";
import { loadSiteAuthorities } from "../outgoing/site-authorities.ts";
import { htmlOf } from "./html.ts";

export interface MailServer extends Pick<Config["mail"], "port" | "encryption" | "user" | "password"> {
  readonly server: string;
  /** Address from which mail comes. */
  readonly sender: string;
}

export interface Mail {
  readonly to: string;
  readonly subject: string;
  readonly text: string;
  /** Absent: made of the text. */
  readonly html?: string;
  /** BCP 47 tag of its texts. */
  readonly language: string;
  readonly attachments?: readonly Attachment[];
}

export interface Attachment {
  readonly name: string;
  readonly type: string;
  /** Base64. */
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
  /** Words of the mail server, or of the system. */
  readonly told: string;
  /** Another try of the same mail would fail, too. */
  readonly isFinal: boolean;
}

const patienceMs = 20_000;
/** A server that is off answers nothing at all: the next one has its turn soon. */
const connectMs = 5_000;

/**
 * Hands a mail to one server; undefined: the server took it.
 * `id`: the same at each try, so that mail programs show one mail where a server's answer was lost.
 */
export async function deliver(
  { server, port, encryption, user, password, sender }: MailServer,
  mail: Mail,
  id: string,
): Promise<MailFailure | undefined> {
  // Loaded with the first mail: it would add to the memory of each box.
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
    greetingTimeout: patienceMs,
    socketTimeout: patienceMs,
    // A mail names no files and no pages to fetch.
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
      html: html ?? htmlOf(text, language),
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
    return failureOf(error as SmtpError);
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

/** A server that says "later" (4xx), or does not answer, is asked again; so is one that does not let the box in, which people can mend. */
function failureOf({ code = "", responseCode = 0, response, message }: SmtpError): MailFailure {
  const told = (response ?? message).slice(0, 300);
  if (code === "EAUTH") return { problem: "sign-in", told, isFinal: false };
  if (code === "ETLS" || /STARTTLS/i.test(message)) return { problem: "no-tls", told, isFinal: false };
  if (responseCode >= 500)
    return { problem: code === "EENVELOPE" ? "address" : "rejected", told, isFinal: true };
  if (/certificate|self.signed|altnames/i.test(message))
    return { problem: "certificate", told, isFinal: false };
  if (code === "EENVELOPE" && responseCode === 0) return { problem: "address", told, isFinal: true };
  return { problem: responseCode >= 400 ? "rejected" : "unreachable", told, isFinal: false };
}
