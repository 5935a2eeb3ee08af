// Parses a mail sent for printing: its sender, its attachments, and whether it was generated automatically.
import { hash } from "node:crypto";
import type { AddressObject } from "mailparser";

/** The SMTP client that delivered a mail. Not available for mail fetched over IMAP. */
export interface MailOrigin {
  readonly address: string;
  readonly hello: string;
  readonly returnPath: string;
}

export interface ReceivedDocument {
  readonly title: string;
  /** The media type declared by the sender's mail program. */
  readonly declared: string;
  readonly content: Uint8Array;
}

export interface ReceivedMail {
  /** A hash that is the same for every copy of a mail. */
  readonly id: string;
  /** The sender's address. Undefined unless the mail has exactly one author. */
  readonly from: string | undefined;
  readonly subject: string;
  readonly documents: readonly ReceivedDocument[];
  /** True for automatic mail such as an out-of-office reply. Answering it could cause a mail loop. */
  readonly isAutomatic: boolean;
}

/** Splits a mail into its unfolded header lines and its body. */
function splitHeaders(raw: Buffer): { readonly lines: readonly string[]; readonly body: Buffer } {
  const end = [raw.indexOf("\r\n\r\n"), raw.indexOf("\n\n")].filter((at) => at >= 0);
  const at = end.length === 0 ? raw.length : Math.min(...end);
  const lines = raw
    .subarray(0, at)
    .toString("latin1")
    .replaceAll(/\r?\n[ \t]+/g, " ")
    .split(/\r?\n/);
  return { lines, body: raw.subarray(at) };
}

export async function parseReceivedMail(raw: Buffer): Promise<ReceivedMail> {
  const { lines, body } = splitHeaders(raw);
  const field = (name: string): string | undefined =>
    lines
      .find((line) => line.toLowerCase().startsWith(`${name}:`))
      ?.slice(name.length + 1)
      .trim();
  // Loaded lazily, like the other mail libraries, because most boxes never receive mail.
  const { simpleParser } = await import("mailparser");
  const mail = await simpleParser(raw, { skipHtmlToText: true, skipTextToHtml: true, skipImageLinks: true });
  // Count the From headers: with two, the parser and a mail client might pick different senders.
  const authors = lines.filter((line) => /^from\s*:/i.test(line)).length;
  const [author, another] = (mail.from as AddressObject | undefined)?.value ?? [];
  return {
    id: hash("sha256", field("message-id") ?? body, "base64url"),
    from:
      authors === 1 && another === undefined && author?.address ? author.address.toLowerCase() : undefined,
    subject: mail.subject ?? "",
    // Skip inline images, which usually belong to a signature.
    documents: mail.attachments
      .filter(({ related, contentDisposition }) => !related || contentDisposition === "attachment")
      .map(({ filename, contentType, content }) => ({
        title: filename ?? "",
        declared: contentType,
        content,
      })),
    isAutomatic:
      (field("auto-submitted") ?? "no").toLowerCase() !== "no" ||
      /^(?:bulk|junk|list)$/i.test(field("precedence") ?? "") ||
      field("list-id") !== undefined,
  };
}
