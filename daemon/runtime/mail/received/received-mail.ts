// Parses a mail sent for printing: its sender, its documents, and whether it was generated automatically.
import { hash } from "node:crypto";
import type { AddressObject } from "mailparser";
import { findMailDocuments, type MailContents } from "./mail-documents.ts";
import { fieldValues, maxFieldLength, splitHeaders } from "./mime-parts.ts";
import { type MailSplit, readMailSplit } from "./split-mails.ts";

/** The SMTP client that delivered a mail. Not available for mail fetched over IMAP. */
export interface MailOrigin {
  readonly address: string;
  readonly hello: string;
  readonly returnPath: string;
}

export interface MailHeader {
  /** A hash that is the same for every copy of a mail. */
  readonly id: string;
  /** The sender's address. Undefined unless the mail has exactly one author. */
  readonly from: string | undefined;
  /** The addresses in `To` and `Cc`, in lower case. */
  readonly to: readonly string[];
  /** The field `Date`, as it is written. */
  readonly date: string | undefined;
  readonly split: MailSplit | undefined;
  readonly subject: string;
  /** True for automatic mail such as an out-of-office reply. Answering it could cause a mail loop. */
  readonly isAutomatic: boolean;
  /** True if the mail came through a group address or a mailing list, or is a newsletter. */
  readonly isFromList: boolean;
  /** The author whose address a group has replaced with its own, as Google Groups does. Never proven. */
  readonly listAuthor: string | undefined;
}

export type ReceivedMail = MailHeader & MailContents;

/** The fields that the mail library gets to see. It would parse every list of addresses. */
const parsedField = /^(?:from|subject)\s*:/i;
const maxDateLength = 100;

const listAddresses = (field: string): readonly string[] =>
  field
    .slice(0, maxFieldLength)
    .toLowerCase()
    .split(/"[^"]*"|[\s<>,;:]/)
    .filter((word) => word.includes("@"));

/** Reads a mail's header alone. Returns undefined if it exceeds a limit. */
export async function parseMailHeader(raw: Buffer): Promise<MailHeader | undefined> {
  const split = splitHeaders(raw);
  if (!split) return undefined;
  const { lines, body } = split;
  const field = (name: string): string | undefined => fieldValues(lines, name)[0];
  const fields = lines.filter((line) => parsedField.test(line));
  if (fields.some(({ length }) => length > maxFieldLength)) return undefined;
  // Loaded lazily, like the other mail libraries, because most boxes never receive mail.
  const { simpleParser } = await import("mailparser");
  const parsed = await simpleParser(
    Buffer.from(`${[...fields, "MIME-Version: 1.0"].join("\r\n")}\r\n\r\n`, "latin1"),
  ).catch(() => undefined);
  if (!parsed) return undefined;
  // Count the From headers: with two, the parser and a mail client might pick different senders.
  const authors = fieldValues(fields, "from").length;
  const [author, another] = (parsed.from as AddressObject | undefined)?.value ?? [];
  const precedence = field("precedence")?.toLowerCase() ?? "";
  const isFromList = field("list-id") !== undefined || precedence === "list";
  return {
    id: hash("sha256", field("message-id") ?? body, "base64url"),
    from:
      authors === 1 && another === undefined && author?.address ? author.address.toLowerCase() : undefined,
    to: ["to", "cc"].flatMap((name) => listAddresses(field(name) ?? "")),
    date: field("date")?.slice(0, maxDateLength),
    split: readMailSplit(field("content-type")?.slice(0, maxFieldLength) ?? "", parsed.subject ?? ""),
    subject: parsed.subject ?? "",
    isAutomatic:
      !/^no\b/i.test(field("auto-submitted") ?? "no") ||
      // A delivery report carries the mail that failed, with its attachments.
      /^multipart\/report/i.test(field("content-type") ?? "") ||
      ["junk", "auto_reply"].includes(precedence) ||
      (precedence === "bulk" && !isFromList),
    isFromList: isFromList || field("list-unsubscribe") !== undefined,
    listAuthor: isFromList ? field("x-original-sender")?.toLowerCase() : undefined,
  };
}

/** Returns undefined for a mail that cannot be read, now or later. */
export async function parseReceivedMail(raw: Buffer): Promise<ReceivedMail | undefined> {
  const header = await parseMailHeader(raw);
  const split = header && splitHeaders(raw);
  const contents = split && (await findMailDocuments(split));
  return contents && header && { ...header, ...contents };
}
