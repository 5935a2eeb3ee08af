// Turns a decoded message into a call for an operation: the checks that every operation shares (RFC 8011 §4.1), in the RFC's order.
import { isLegacyCharset } from "../../domain/client-text.ts";
import type { Queue } from "../../domain/printing.ts";
import type { User } from "../../domain/user.ts";
import type { Clock } from "../../runtime/clock.ts";
import { type Language, languageOf } from "../../words/index.ts";
import { type Answer, isVersion, say } from "./answer.ts";
import { find, groupOf, groupsOf, numberOf, plainText, textOf } from "../../ipp-protocol/build.ts";
import { decodeDeclaredCharset } from "../../ipp-protocol/charset.ts";
import { operations, statuses } from "../../ipp-protocol/codes.ts";
import type { UnpackLimits } from "./compression.ts";
import type { PrintService } from "./print-service.ts";
import { type Attribute, type Group, type Message, tags } from "../../ipp-protocol/message.ts";
import type { Notify } from "./notify/notify.ts";
import { type Target, targetOf } from "./target.ts";

/** Sender of a request, as far as the connection tells. */
export interface Connection {
  /** Without port, and without the prefix of an IPv4 address in IPv6. */
  readonly address: string;
  readonly secure: boolean;
  readonly userAgent?: string;
  /** The HTTP path, which may hold a personal queue URI. */
  readonly path: string;
  /** `host:port` as the client wrote it. */
  readonly authority: string;
  /** The user who signed in by HTTP Basic over TLS. */
  readonly signedIn?: User;
}

/** Context that stays the same for every request of a server. */
export interface IppContext extends Omit<Notify, "close"> {
  readonly service: PrintService;
  readonly clock: Clock;
  /** Stable name of this box, for printer-uuid. */
  readonly identity: string;
  /** Quoin's, which is what a queue's firmware is. */
  readonly version: string;
  readonly currency: string;
  readonly unpack: UnpackLimits;
  /** The box's pages, where it serves some. */
  readonly web: () => { readonly scheme: "http" | "https"; readonly port: number } | undefined;
  /** Port of the same queues under the other scheme. */
  readonly sibling: () => { readonly scheme: "ipp" | "ipps"; readonly port: number } | undefined;
}

export interface Call {
  readonly message: Message;
  readonly operation: Group;
  /** The job template attributes, where there are any. */
  readonly template: readonly Attribute[];
  readonly connection: Connection;
  readonly language: Language;
  /** `requesting-user-name`, cleaned; "" when absent. */
  readonly named: string;
  /** The user proven by HTTP Basic over TLS, or by a personal queue URI. */
  readonly proven: User | undefined;
  /** The queue that was addressed; undefined for a job's own URI. */
  readonly queue: Queue | undefined;
  /** Nothing but the box was addressed: `queue` is the default one, and lists may be of all. */
  readonly box: boolean;
  /** Path under which this client reached its queue, kept in the URIs it is told. */
  readonly token: string | undefined;
  readonly jobNumber: number | undefined;
  /** Bytes after the attributes. To be read once. */
  readonly document: AsyncIterable<Uint8Array>;
}

/** Operations without a queue: a print server is asked for its list. */
const ofTheBox: ReadonlySet<number> = new Set([
  operations.cupsGetDefault,
  operations.cupsGetPrinters,
  operations.cupsGetClasses,
]);

/** Tells a call from the answer that refuses it. */
export const isCall = (value: Call | Answer): value is Call => "operation" in value;

/** Checks a request and finds its queue or job: a call for its operation, or the answer that refuses it. */
export function readCall(
  request: Message,
  connection: Connection,
  document: AsyncIterable<Uint8Array>,
  context: IppContext,
): Call | Answer {
  const message = decodeDeclaredCharset(request);
  const wrong = wrongMessage(message);
  if (wrong) return wrong;
  const operation = groupOf(message, tags.operation) as Group;
  const found = ofTheBox.has(message.code) ? noQueue : targetOf(operation, connection.path);
  if (typeof found === "string") return say(statuses.badRequest, found);
  const place = found === noQueue ? nobodys : placeOf(found, context.service);
  if (place === undefined) return say(statuses.notFound, "There is no such queue here.");
  return {
    message,
    operation,
    connection,
    document,
    ...place,
    box: found.box === true,
    template: groupOf(message, tags.job)?.attributes ?? [],
    language: languageOf(textOf(operation, "attributes-natural-language")),
    named: clean(textOf(operation, "requesting-user-name") ?? ""),
    proven: place.proven ?? connection.signedIn,
    jobNumber: found.job ?? numberOf(operation, "job-id"),
  };
}

/** Replaces control characters by spaces: they would reach terminals' displays and logs. */
export const clean = (text: string): string => text.replace(/\p{Cc}+/gu, " ").trim();

function wrongMessage(message: Message): Answer | undefined {
  if (!isVersion(message.version)) return say(statuses.versionNotSupported, "IPP 1 and 2 are spoken here.");
  if (message.requestId <= 0)
    return say(statuses.badRequest, "The request-id is not between 1 and 2147483647.");
  const [first] = message.groups;
  if (first?.tag !== tags.operation)
    return say(statuses.badRequest, "The operation attributes do not come first.");
  const [charset, language] = first.attributes;
  if (
    charset?.name !== "attributes-charset" ||
    charset.values.length !== 1 ||
    charset.values[0]?.tag !== tags.charset
  ) {
    return say(statuses.badRequest, "The first attribute is not attributes-charset.");
  }
  if (
    language?.name !== "attributes-natural-language" ||
    language.values.length !== 1 ||
    language.values[0]?.tag !== tags.naturalLanguage
  ) {
    return say(statuses.badRequest, "The second attribute is not attributes-natural-language.");
  }
  const spoken = (textOf(first, "attributes-charset") ?? "").toLowerCase();
  if (spoken !== "utf-8" && spoken !== "us-ascii" && !isLegacyCharset(spoken))
    return say(statuses.charsetNotSupported, "This charset is not supported. Use utf-8.");
  const jobGroups = groupsOf(message, tags.job);
  if (jobGroups.length > 1) return say(statuses.badRequest, "There are two groups of job attributes.");
  return (
    tooLong([...first.attributes, ...(jobGroups[0]?.attributes ?? [])]) ??
    twice(jobGroups[0]?.attributes ?? [])
  );
}

/** Bytes a value of a tag may have (RFC 8011 §5.1). */
const mostBytes = new Map<number, number>([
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

/** A title is cut, not refused: who prints a page with a long one did not write it, and 128 Greek letters are 256 bytes. */
const cut: ReadonlySet<string> = new Set(["job-name", "document-name"]);

function tooLong(attributes: readonly Attribute[]): Answer | undefined {
  for (const { name, values } of attributes) {
    if (cut.has(name)) continue;
    for (const value of values) {
      const most = mostBytes.get(value.tag);
      if (most !== undefined && Buffer.byteLength(plainText(value) ?? "") > most) {
        return say(
          statuses.requestValueTooLong,
          `A value of ${clean(name).slice(0, 60)} has more than ${most} bytes.`,
        );
      }
    }
  }
  return undefined;
}

function twice(attributes: readonly Attribute[]): Answer | undefined {
  const names = new Set(attributes.map((each) => each.name));
  return names.size === attributes.length
    ? undefined
    : say(statuses.badRequest, "A job attribute is there twice.");
}

type RequestTarget = Pick<Call, "queue" | "proven" | "token">;
const noQueue: Target = { box: true };
const nobodys: RequestTarget = { queue: undefined, proven: undefined, token: undefined };

/** The queue, and the person whose personal URI it is; undefined when there is no such queue or no such person. */
function placeOf(target: Target, service: PrintService): RequestTarget | undefined {
  const user = target.token === undefined ? undefined : service.userOfToken(target.token);
  if (target.token !== undefined && (user === undefined || user.closed)) return undefined;
  const person = { proven: user, token: target.token };
  if (target.job !== undefined) return { queue: undefined, ...person };
  const queue =
    target.queue === undefined
      ? service.query({ name: "default-queue" })
      : service.query({ name: "queue-by-name", typed: target.queue });
  return queue && { queue, ...person };
}

/** Says whether an attribute is there and all its values have one of the allowed tags. */
export const hasTag = (operation: Group, name: string, ...allowed: readonly number[]): boolean =>
  find(operation, name)?.values.every((value) => allowed.includes(value.tag)) ?? false;
