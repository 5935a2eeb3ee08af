// Validates a decoded IPP request and turns it into a `Call`. These are the checks that all operations share
// (RFC 8011 §4.1), in the RFC's order.
import { isLegacyCharset } from "#domain/jobs/client-text.ts";
import type { User } from "#domain/people/user.ts";
import type { Queue } from "#domain/printers/printing.ts";
import { findAttribute, groupOf, groupsOf, numberOf, plainText, textOf } from "#ipp-protocol/build.ts";
import { decodeDeclaredCharset } from "#ipp-protocol/charset.ts";
import { operations, statuses } from "#ipp-protocol/codes.ts";
import { type Attribute, type Group, type Message, tags } from "#ipp-protocol/message.ts";
import type { Clock } from "#runtime/clock.ts";
import type { RecordSecurityEvent } from "#runtime/logs/security-events.ts";
import type { Language } from "#words/index.ts";
import type { UnpackLimits } from "./compression.ts";
import { chooseIppLanguage, type IppLanguages } from "./language.ts";
import type { Notify } from "./notify/notify.ts";
import type { OutsideCaller } from "./outside-access.ts";
import type { PrintService } from "./print-service-interface.ts";
import { type IppResponse, isSupportedVersion, statusResponse, translated } from "./responses.ts";
import { type IppTarget, parseIppTarget } from "./target.ts";

/** What the HTTP connection reveals about the sender of a request. */
export interface Connection {
  /** The client's IP address, without port and without the `::ffff:` prefix of a mapped IPv4 address. */
  readonly address: string;
  readonly secure: boolean;
  readonly userAgent?: string;
  /** The HTTP path, which may hold a personal queue URI. */
  readonly path: string;
  /** `host:port` as the client wrote it. */
  readonly authority: string;
  /** The user who signed in by HTTP Basic over TLS. */
  readonly signedIn?: User;
  /** The public address, if the client called its printing port. The box's other ports may be unreachable there. */
  readonly publicPages?: string;
  /** Set if the client's network may not print, and only its personal queue URI admits it. */
  readonly outside?: OutsideCaller;
}

/** Context that stays the same for every request of a server. */
export interface IppContext extends Omit<Notify, "close"> {
  readonly service: PrintService;
  readonly clock: Clock;
  /** The stable id from which `printer-uuid` is derived, for the host and the personal URI that a client calls. */
  readonly identity: (host: string, tokenHash?: string) => string;
  readonly languages: () => IppLanguages;
  /** Quoin's version, reported as each queue's firmware version. */
  readonly version: string;
  readonly currency: string;
  readonly unpack: UnpackLimits;
  readonly recordSecurityEvent: RecordSecurityEvent;
  /** Scheme and port of the box's web pages, if it serves them. */
  readonly web: () => { readonly scheme: "http" | "https"; readonly port: number } | undefined;
  /** Returns the port that takes TLS, if the box has one. */
  readonly ippsPort: () => number | undefined;
}

export interface Call {
  readonly message: Message;
  readonly operation: Group;
  /** The job template attributes; empty if the request has none. */
  readonly template: readonly Attribute[];
  readonly connection: Connection;
  readonly language: Language;
  /** `requesting-user-name` without control characters; "" when absent. */
  readonly named: string;
  /** The user authenticated by HTTP Basic over TLS, or by a personal queue URI. */
  readonly proven: User | undefined;
  /** Identifies the personal queue URI in records that outlast the request. */
  readonly tokenHash?: string | undefined;
  /** The queue that the request addresses. Undefined if the request addresses a job by its URI instead. */
  readonly queue: Queue | undefined;
  /**
   * True if the request's URI names the box but no queue. `queue` is then the default queue, and listings may
   * cover all queues.
   */
  readonly box: boolean;
  /**
   * The token that identifies the user, if the client used a personal queue URI. It is repeated in the URIs
   * sent back to that client.
   */
  readonly token: string | undefined;
  readonly jobNumber: number | undefined;
  /** The bytes after the attributes. Can be read only once. */
  readonly document: AsyncIterable<Uint8Array>;
}

/** Operations that address the print server as a whole, not one queue. */
const serverOperations: ReadonlySet<number> = new Set([
  operations.cupsGetDefault,
  operations.cupsGetPrinters,
  operations.cupsGetClasses,
]);

/** Distinguishes a valid call from an error response. */
export const isCall = (value: Call | IppResponse): value is Call => "operation" in value;

/** Validates a request and finds its queue or job. Returns the call, or an error response. */
export function parseCall(
  request: Message,
  connection: Connection,
  document: AsyncIterable<Uint8Array>,
  context: IppContext,
): Call | IppResponse {
  const message = decodeDeclaredCharset(request);
  const errorResponse = validateMessage(message);
  if (errorResponse) return errorResponse;
  const operation = groupOf(message, tags.operation) as Group;
  const target = serverOperations.has(message.code)
    ? serverTarget
    : parseIppTarget(operation, connection.path);
  if (typeof target === "string") return statusResponse(statuses.badRequest, target);
  const resolved = target === serverTarget ? emptyTarget : resolveTarget(target, connection, context);
  if (resolved === undefined) return statusResponse(statuses.notFound, translated("ipp.queue.unknown"));
  return {
    message,
    operation,
    connection,
    document,
    queue: resolved.queue,
    token: resolved.token,
    tokenHash: resolved.tokenHash,
    box: target.box === true,
    template: groupOf(message, tags.job)?.attributes ?? [],
    language: chooseIppLanguage(context.languages(), textOf(operation, "attributes-natural-language")),
    named: stripControlCharacters(textOf(operation, "requesting-user-name") ?? ""),
    proven: resolved.proven ?? connection.signedIn,
    jobNumber: target.job ?? numberOf(operation, "job-id"),
  };
}

/** Replaces control characters with spaces, to keep them out of terminal displays and logs. */
export const stripControlCharacters = (text: string): string => text.replace(/\p{Cc}+/gu, " ").trim();

function validateMessage(message: Message): IppResponse | undefined {
  if (!isSupportedVersion(message.version))
    return statusResponse(statuses.versionNotSupported, "IPP 1 and 2 are spoken here.");
  if (message.requestId <= 0)
    return statusResponse(statuses.badRequest, "The request-id is not between 1 and 2147483647.");
  const [first] = message.groups;
  if (first?.tag !== tags.operation)
    return statusResponse(statuses.badRequest, "The operation attributes do not come first.");
  const [charset, language] = first.attributes;
  if (
    charset?.name !== "attributes-charset" ||
    charset.values.length !== 1 ||
    charset.values[0]?.tag !== tags.charset
  ) {
    return statusResponse(statuses.badRequest, "The first attribute is not attributes-charset.");
  }
  if (
    language?.name !== "attributes-natural-language" ||
    language.values.length !== 1 ||
    language.values[0]?.tag !== tags.naturalLanguage
  ) {
    return statusResponse(statuses.badRequest, "The second attribute is not attributes-natural-language.");
  }
  const charsetName = (textOf(first, "attributes-charset") ?? "").toLowerCase();
  if (charsetName !== "utf-8" && charsetName !== "us-ascii" && !isLegacyCharset(charsetName))
    return statusResponse(statuses.charsetNotSupported, "This charset is not supported. Use utf-8.");
  const jobGroups = groupsOf(message, tags.job);
  if (jobGroups.length > 1)
    return statusResponse(statuses.badRequest, "There are two groups of job attributes.");
  return (
    checkValueLengths([...first.attributes, ...(jobGroups[0]?.attributes ?? [])]) ??
    checkNoDuplicates(jobGroups[0]?.attributes ?? [])
  );
}

/** Maximum bytes of a value, by tag (RFC 8011 §5.1). */
const maxBytesByTag = new Map<number, number>([
  [tags.text, 1023],
  [tags.name, 255],
  [tags.keyword, 255],
  [tags.uri, 1023],
  [tags.uriScheme, 63],
  [tags.charset, 63],
  [tags.naturalLanguage, 63],
  [tags.mimeMediaType, 255],
  [tags.textWithLanguage, 1023],
  [tags.nameWithLanguage, 255],
]);

/**
 * Overlong titles are truncated, not refused: the user did not choose the title of a page they print, and 128
 * Greek letters are already 256 bytes.
 */
const truncatedAttributes: ReadonlySet<string> = new Set(["job-name", "document-name"]);

function checkValueLengths(attributes: readonly Attribute[]): IppResponse | undefined {
  for (const { name, values } of attributes) {
    if (truncatedAttributes.has(name)) continue;
    for (const value of values) {
      const maxBytes = maxBytesByTag.get(value.tag);
      if (maxBytes !== undefined && Buffer.byteLength(plainText(value) ?? "") > maxBytes) {
        return statusResponse(
          statuses.requestValueTooLong,
          `A value of ${stripControlCharacters(name).slice(0, 60)} has more than ${maxBytes} bytes.`,
        );
      }
    }
  }
  return undefined;
}

function checkNoDuplicates(attributes: readonly Attribute[]): IppResponse | undefined {
  const names = new Set(attributes.map((each) => each.name));
  return names.size === attributes.length
    ? undefined
    : statusResponse(statuses.badRequest, "A job attribute is there twice.");
}

type RequestTarget = Pick<Call, "queue" | "proven" | "token" | "tokenHash">;
const serverTarget: IppTarget = { box: true };
const emptyTarget: RequestTarget = { queue: undefined, proven: undefined, token: undefined };

/**
 * Looks up the queue that a request addresses. If the URI is personal (has a user's token in it), also looks
 * up that user. Returns undefined if the queue or the user does not exist, or if the user's account is
 * closed. From outside, only the address by which the request was admitted exists.
 */
function resolveTarget(
  target: IppTarget,
  { address, outside }: Connection,
  context: IppContext,
): RequestTarget | undefined {
  const { service } = context;
  const { token } = target;
  if (outside && token !== outside.token) return undefined;
  const user = token === undefined ? undefined : authenticateToken(token, address, context);
  if (token !== undefined && user === undefined) return undefined;
  const tokenHash = token === undefined ? undefined : service.hashToken(token);
  if (target.job !== undefined) return { queue: undefined, proven: user, token, tokenHash };
  const queue =
    target.queue === undefined
      ? service.query({ name: "default-queue" })
      : service.query({ name: "queue-by-name", typed: target.queue });
  if (outside && queue?.name !== outside.queue) return undefined;
  return queue && { queue, proven: user, token, tokenHash };
}

/** Returns the owner of a personal queue URI's token, or logs the failed attempt. */
export function authenticateToken(
  token: string,
  address: string,
  { service, recordSecurityEvent }: IppContext,
): User | undefined {
  const user = service.userOfToken(token);
  if (user && !user.closed) return user;
  recordSecurityEvent({
    kind: user ? "sign-in-refused" : "wrong-try",
    way: "ipp",
    proof: "link",
    user,
    address,
  });
  return undefined;
}

/** Says whether an attribute is there and all its values have one of the allowed tags. */
export const hasTag = (operation: Group, name: string, ...allowed: readonly number[]): boolean =>
  findAttribute(operation, name)?.values.every((value) => allowed.includes(value.tag)) ?? false;
