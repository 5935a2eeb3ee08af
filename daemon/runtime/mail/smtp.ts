// A mail, and the form in which it is handed to an SMTP server.
import type MimeNode from "nodemailer/lib/mime-node";
import type { Letterhead } from "#domain/boxes/establishment.ts";
import { mailTextToHtml } from "./html.ts";
import { addLetterhead, logoContentId } from "./letterhead.ts";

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

export type ComposedMail = Pick<MimeNode, "getEnvelope" | "createReadStream">;

/** Keep `id` the same on retries, so that mail clients can drop a duplicate. */
export async function composeMail(
  sender: string,
  { to, replyTo, subject, text, html, language, attachments = [] }: Mail,
  id: string,
  establishment?: Letterhead,
): Promise<ComposedMail> {
  // Loaded lazily to save memory on boxes that send no mail.
  const { default: MailComposer } = await import("nodemailer/lib/mail-composer");
  // A mail without a body is a fax, whose receiver would print a letterhead as a further page.
  const letterhead = html === "" ? undefined : establishment;
  const body = { text, html: html ?? mailTextToHtml(text, language) };
  const logo = letterhead?.logo && { name: "logo.png", type: "image/png", data: letterhead.logo.png };
  return new MailComposer({
    from: letterhead ? { name: letterhead.name, address: sender } : sender,
    to: { name: "", address: to },
    ...(replyTo ? { replyTo: { name: "", address: replyTo } } : {}),
    subject,
    ...(letterhead ? addLetterhead(body, letterhead) : body),
    messageId: `<${id}@${domainOf(sender)}>`,
    headers: { "Content-Language": language, "Auto-Submitted": "auto-generated" },
    attachments: [
      ...attachments.map(toMimePart),
      ...(logo ? [{ ...toMimePart(logo), cid: logoContentId }] : []),
    ],
    // Never let a mail's content pull in local files or URLs.
    disableFileAccess: true,
    disableUrlAccess: true,
  }).compile();
}

const toMimePart = ({ name, type, data }: Attachment) => ({
  filename: name,
  contentType: type,
  content: data,
  encoding: "base64",
});

const domainOf = (address: string): string => address.slice(address.lastIndexOf("@") + 1);
