// Reads a mail that was sent to be printed: its sender, its documents, and whether a program wrote it.
import { hash } from "node:crypto";
import type { AddressObject } from "mailparser";

/** Server that brought a mail by SMTP. Of one that was fetched nothing is known. */
export interface MailOrigin {
  readonly address: string;
  readonly hello: string;
  readonly returnPath: string;
}

export interface ReceivedDocument {
  readonly title: string;
  /** Media type that the sender's program gave. */
  readonly declared: string;
  readonly content: Uint8Array;
}

export interface ReceivedMail {
  /** The same for every copy of one mail. */
  readonly id: string;
  /** Address of the only author; undefined: there are several, or none. */
  readonly from: string | undefined;
  readonly subject: string;
  readonly documents: readonly ReceivedDocument[];
  /** True where a program wrote the mail, such as an out-of-office reply: an answer to it would go round for ever. */
  readonly isAutomatic: boolean;
}

/** The head, with lines that were folded put together. */
function headOf(raw: Buffer): { readonly lines: readonly string[]; readonly body: Buffer } {
  const end = [raw.indexOf("\r\n\r\n"), raw.indexOf("\n\n")].filter((at) => at >= 0);
  const at = end.length === 0 ? raw.length : Math.min(...end);
  const lines = raw
    .subarray(0, at)
    .toString("latin1")
    .replaceAll(/\r?\n[ \t]+/g, " ")
    .split(/\r?\n/);
  return { lines, body: raw.subarray(at) };
}

export async function readMail(raw: Buffer): Promise<ReceivedMail> {
  const { lines, body } = headOf(raw);
  const field = (name: string): string | undefined =>
    lines
      .find((line) => line.toLowerCase().startsWith(`${name}:`))
      ?.slice(name.length + 1)
      .trim();
  // Loaded with the first mail, as are the other parts of this folder: most boxes get none.
  const { simpleParser } = await import("mailparser");
  const mail = await simpleParser(raw, { skipHtmlToText: true, skipTextToHtml: true, skipImageLinks: true });
  // A parser shows one of two authors, and mail programs perhaps the other.
  const authors = lines.filter((line) => /^from\s*:/i.test(line)).length;
  const [author, another] = (mail.from as AddressObject | undefined)?.value ?? [];
  return {
    id: hash("sha256", field("message-id") ?? body, "base64url"),
    from:
      authors === 1 && another === undefined && author?.address ? author.address.toLowerCase() : undefined,
    subject: mail.subject ?? "",
    // Pictures that the text shows are part of a signature.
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
