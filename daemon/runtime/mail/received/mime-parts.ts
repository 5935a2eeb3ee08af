// Splits a mail into its header fields and its decoded parts, within limits.
import { Readable } from "node:stream";
import { finished, pipeline } from "node:stream/promises";
import type { MimeNode, SplitterChunk } from "@zone-eu/mailsplit/lib/types.js";
import { inSlices } from "#runtime/event-loop.ts";

/** A file or a text in a mail. */
export interface MailPart {
  /** The file name. Empty if the part has none. */
  readonly name: string;
  /** The media type declared by the sender's mail program, in lower case. */
  readonly type: string;
  readonly content: Buffer;
  /** The identifier by which the mail's HTML refers to the part. */
  readonly contentId: string | undefined;
  /** True if the mail program marked the part as an attachment. */
  readonly isAttached: boolean;
  /** True if the mail program marked the part as something that the mail's text shows. */
  readonly isInText: boolean;
}

/** What a mail and all the mails inside it may still use. Reading a mail subtracts from it. */
export interface MailBudget {
  parts: number;
  lines: number;
  dashedLines: number;
}

export const createMailBudget = (): MailBudget => ({
  parts: 500,
  // The largest mail has 700,000 lines of base64, which count again for each mail that it is forwarded in.
  lines: 1_500_000,
  // The library compares each line that begins with `--` with the boundaries of all parts around it.
  dashedLines: 20_000,
});

/** Exchange allows this much, which is more than other mail servers do. */
export const maxHeaderBytes = 256 * 1024;
const maxHeaderFields = 2_000;
/** The longest of the fields that are parsed. */
export const maxFieldLength = 8 * 1024;
const maxPartHeaderBytes = 64 * 1024;
/** RFC 5322 allows 998 characters. The libraries copy an unfinished line again for each slice of it. */
const maxLineBytes = 1024 * 1024;

const lineFeed = 0x0a;
const dash = 0x2d;

/** A mail's unfolded header fields, and its body, which begins with the line break after the last field. */
export interface SplitMail {
  readonly lines: readonly string[];
  readonly body: Buffer;
}

/** Returns undefined if the header is too large. */
export function splitHeaders(raw: Buffer): SplitMail | undefined {
  const start = raw.toString("latin1", 0, maxHeaderBytes + 4);
  const end = start.search(/\r?\n\r?\n/);
  const at = end < 0 ? raw.length : end;
  if (at > maxHeaderBytes) return undefined;
  const lines = start
    .slice(0, at)
    .replaceAll(/\r?\n[ \t]+/g, " ")
    .split(/\r?\n/);
  return lines.length > maxHeaderFields ? undefined : { lines, body: raw.subarray(at) };
}

/** Returns the values of all header fields of a name, which is given in lower case, from top to bottom. */
export const fieldValues = (lines: readonly string[], name: string): string[] =>
  lines.flatMap((line) => {
    const colon = line.indexOf(":");
    return colon > 0 && line.slice(0, colon).trimEnd().toLowerCase() === name
      ? line.slice(colon + 1).trim()
      : [];
  });

/** Subtracts a body's lines from the budget. Returns false if they are too many, or one is too long. */
function countLines(body: Buffer, budget: MailBudget): boolean {
  for (let at = 0; at < body.length;) {
    const next = body.indexOf(lineFeed, at) + 1 || body.length;
    if (body[at] === dash && body[at + 1] === dash) budget.dashedLines--;
    if (--budget.lines < 0 || budget.dashedLines < 0 || next - at > maxLineBytes) return false;
    at = next;
  }
  return true;
}

const mimeField = /^content-(?:type|transfer-encoding|disposition|id)\s*:/i;

/**
 * Decodes a mail's parts in turns with other work. A forwarded mail is one part. Returns undefined if the parts
 * exceed a limit or are damaged.
 */
export async function readMimeParts(
  { lines, body }: SplitMail,
  budget: MailBudget,
): Promise<MailPart[] | undefined> {
  const fields = lines.filter((line) => mimeField.test(line));
  if (budget.parts <= 0 || fields.some(({ length }) => length > maxFieldLength) || !countLines(body, budget))
    return undefined;
  // Loaded lazily, like the other mail libraries, because most boxes never receive mail.
  const { Splitter } = (await import("@zone-eu/mailsplit")).default;
  const pieces = async function* (): AsyncGenerator<Buffer> {
    yield Buffer.from(fields.join("\r\n") || "MIME-Version: 1.0", "latin1");
    yield* inSlices(body);
  };
  const splitter = new Splitter({
    ignoreEmbedded: true,
    maxHeadSize: maxPartHeaderBytes,
    maxChildNodes: budget.parts,
  });
  return pipeline(Readable.from(pieces()), splitter, (chunks) =>
    collectParts(chunks as AsyncIterable<SplitterChunk>, budget),
  ).catch(() => undefined);
}

async function collectParts(chunks: AsyncIterable<SplitterChunk>, budget: MailBudget): Promise<MailPart[]> {
  const parts: MailPart[] = [];
  let open: PartDecoder | undefined;
  for await (const chunk of chunks) {
    if (chunk.type === "body") open?.write(chunk.value);
    if (chunk.type !== "node") continue;
    budget.parts--;
    if (open) parts.push(await open.end());
    open = chunk.multipart ? undefined : decodePart(chunk);
  }
  if (open) parts.push(await open.end());
  return parts;
}

interface PartDecoder {
  write(encoded: Buffer): void;
  end(): Promise<MailPart>;
}

function decodePart(node: MimeNode): PartDecoder {
  const decoded: Buffer[] = [];
  const decoder = node.getDecoder().on("data", (bytes: Buffer) => decoded.push(bytes));
  const ended = finished(decoder);
  // An error is reported by `end`, and must not count as unhandled until then.
  ended.catch(() => undefined);
  return {
    write: (encoded) => void decoder.write(encoded),
    end: async () => {
      decoder.end();
      await ended;
      return describePart(node, Buffer.concat(decoded));
    },
  };
}

function describePart(node: MimeNode, content: Buffer): MailPart {
  const contentId =
    (node.headers ? node.headers.getFirst("Content-ID") : "").replace(/^<|>$/g, "") || undefined;
  const container = node.parentNode ? node.parentNode.multipart : false;
  const isAttached = node.disposition !== false && node.disposition !== "inline";
  // The parts of a digest are mails unless they say otherwise (RFC 2046, 5.1.5).
  const isDigested = container === "digest" && node.headers && !node.headers.hasHeader("Content-Type");
  return {
    name: node.filename || "",
    type: isDigested ? "message/rfc822" : node.contentType || "text/plain",
    content,
    contentId,
    isAttached,
    isInText: container === "related" || (contentId !== undefined && !isAttached),
  };
}
