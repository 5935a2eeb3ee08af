// Builds the responses of IPP operations, and maps refusals, faults and broken documents to IPP statuses.
import type { Refusal } from "#domain/refusal.ts";
import { attribute, charsetAndLanguage, findAttribute, group, outOfBand } from "#ipp-protocol/build.ts";
import { statuses } from "#ipp-protocol/codes.ts";
import { type Attribute, type Group, type Message, tags } from "#ipp-protocol/message.ts";
import { type Fault, isFault } from "#runtime/faults.ts";
import { type Key, type Language, say, type Values } from "#words/index.ts";
import { refusalSentence } from "#words/problems/refusal-sentence.ts";
import { refusalIppStatus } from "#words/problems/refusals.ts";

/** A sentence for people, in any language; or a plain string, in English, about a request that is malformed. */
type Sentence = string | ((language: Language) => string);

export const translated =
  <K extends Key>(key: K, ...values: Values<K>): Sentence =>
  (language) =>
    say(language, key, ...values);

export interface IppResponse {
  readonly status: number;
  /** The `status-message`. Clients log it, but only some show it to the user. */
  readonly sentence?: Sentence;
  /** Extra attributes for the operation group, after `status-message`. */
  readonly operation?: readonly Attribute[];
  /** Groups that follow the operation group. */
  readonly groups?: readonly Group[];
}

/**
 * Thrown when a document turns out to be invalid while it is being read. The client gets this error's status
 * and message.
 */
export class DocumentError extends Error {
  override readonly name = "DocumentTrouble";
  readonly status: number;

  constructor(status: number, sentence: string, options?: ErrorOptions) {
    super(sentence, options);
    this.status = status;
  }
}

/** A response with a status and a `status-message`. */
export const statusResponse = (status: number, sentence: Sentence): IppResponse => ({ status, sentence });

export const noQueueResponse = statusResponse(statuses.badRequest, "There is no printer-uri.");

/** A successful response with these groups. */
export const okResponse = (...groups: readonly Group[]): IppResponse => ({ status: statuses.ok, groups });

/** An error response that lists the attributes which caused it (RFC 8011 §4.1.7). */
export const unsupportedResponse = (
  status: number,
  attributes: readonly Attribute[],
  sentence: Sentence,
): IppResponse => ({
  status,
  sentence,
  groups: [group(tags.unsupported, attributes)],
});

export const notSettableResponse = (attributes: readonly Attribute[], sentence: Sentence): IppResponse =>
  unsupportedResponse(
    statuses.attributesNotSettable,
    attributes.map(({ name }) => outOfBand(name, tags.notSettable)),
    sentence,
  );

/**
 * An error response that echoes the unsupported operation attribute `name`. If the request lacks that
 * attribute, only the message is sent.
 */
export function unsupportedAttributeResponse(
  status: number,
  operation: Group,
  name: string,
  sentence: Sentence,
): IppResponse {
  const attribute = findAttribute(operation, name);
  return attribute === undefined
    ? statusResponse(status, sentence)
    : unsupportedResponse(status, [attribute], sentence);
}

/** A response with the IPP status of a refusal, and its message in the caller's language. */
export const refusalResponse = (refusal: Refusal, currency: string): IppResponse => ({
  status: refusalIppStatus(refusal.refused),
  sentence: (language) => refusalSentence(language, refusal, currency),
});

const statusOfFault: Readonly<Partial<Record<Fault["code"], number>>> = {
  "disk-full": statuses.temporaryError,
  overloaded: statuses.busy,
  "store-ambiguous": statuses.temporaryError,
  "store-unavailable": statuses.serviceUnavailable,
  timeout: statuses.temporaryError,
};

/**
 * Converts an error thrown by an operation to a response. `known` is false for unexpected errors, which
 * should be logged.
 */
export function toErrorResponse(error: unknown): { readonly answer: IppResponse; readonly known: boolean } {
  if (error instanceof DocumentError)
    return { answer: statusResponse(error.status, error.message), known: true };
  const status = isFault(error) ? statusOfFault[error.code] : undefined;
  if (status !== undefined)
    return {
      answer: statusResponse(status, translated("ipp.busy")),
      known: true,
    };
  return { answer: statusResponse(statuses.internalError, translated("ipp.failed")), known: false };
}

/** Maximum length of `status-message` (RFC 8011 §4.1.6.2). */
const maxStatusMessageBytes = 255;

/**
 * Builds the IPP response message, with the request's id. `status-message` is truncated to its maximum
 * length.
 */
export function buildResponseMessage(
  answer: IppResponse,
  request: { readonly version: readonly [number, number]; readonly requestId: number },
  language: Language,
): Message {
  const operation = [...charsetAndLanguage(typeof answer.sentence === "string" ? "en" : language)];
  const sentence = typeof answer.sentence === "function" ? answer.sentence(language) : answer.sentence;
  if (sentence !== undefined)
    operation.push(attribute("status-message", tags.text, truncateUtf8(sentence, maxStatusMessageBytes)));
  operation.push(...(answer.operation ?? []));
  return {
    version: chooseResponseVersion(request.version),
    code: answer.status,
    requestId: request.requestId,
    groups: [{ tag: tags.operation, attributes: operation }, ...(answer.groups ?? [])],
  };
}

export const announcedVersions: readonly string[] = ["1.1", "2.0", "2.1", "2.2"];
/**
 * Accepts any minor version of IPP 1 and 2, because a minor version only adds things that may be ignored (RFC
 * 8011 §4.1.8).
 */
export const isSupportedVersion = ([major]: readonly [number, number]): boolean => major === 1 || major === 2;
/** Picks the version of the response: the request's, or the nearest one that we support. */
const chooseResponseVersion = ([major, minor]: readonly [number, number]): readonly [number, number] =>
  major >= 2 ? [2, major === 2 ? Math.min(minor, 2) : 2] : [1, major === 1 ? Math.min(minor, 1) : 1];

const utf8 = new TextEncoder();

/** Cuts a text to at most `bytes` of UTF-8, never inside a character. */
export function truncateUtf8(text: string, bytes: number): string {
  if (text.length * 3 <= bytes) return text;
  const { read } = utf8.encodeInto(text, new Uint8Array(bytes));
  return text.slice(0, read);
}
