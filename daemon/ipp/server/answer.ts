// Answers of operations, and the IPP status of each refusal, fault or broken document.
import type { Refusal } from "../../domain/refusal.ts";
import { type Fault, isFault } from "../../runtime/faults.ts";
import type { Language } from "../../words/index.ts";
import { ippStatus, sentence } from "../../words/refusals.ts";
import { attribute, find, group, languageOf } from "../../ipp-protocol/build.ts";
import { statuses } from "../../ipp-protocol/codes.ts";
import { type Attribute, type Group, type Message, tags } from "../../ipp-protocol/message.ts";

export interface Answer {
  readonly status: number;
  /** Sentence for the client's log; users see it only where their system shows it. */
  readonly sentence?: string;
  /** Language of the sentence; English where it is not given. */
  readonly language?: Language;
  /** Beside the sentence, in the operation group. */
  readonly operation?: readonly Attribute[];
  /** After the operation group. */
  readonly groups?: readonly Group[];
}

/** The document broke while it was read; passes through its readers, and is answered as said here. */
export class DocumentTrouble extends Error {
  override readonly name = "DocumentTrouble";
  readonly status: number;

  constructor(status: number, sentence: string, options?: ErrorOptions) {
    super(sentence, options);
    this.status = status;
  }
}

/** An answer with a status and a sentence in English for `status-message`. */
export const say = (status: number, sentence: string): Answer => ({ status, sentence });

/** A successful answer with these groups. */
export const ok = (...groups: readonly Group[]): Answer => ({ status: statuses.ok, groups });

/** An answer that refuses, naming the attributes that were the reason (RFC 8011 §4.1.7). */
export const unsupported = (status: number, attributes: readonly Attribute[], sentence: string): Answer => ({
  status,
  sentence,
  groups: [group(tags.unsupported, attributes)],
});

/** An answer that refuses one operation attribute, named as the client wrote it; absent, it is only the sentence. */
export function unsupportedOf(status: number, operation: Group, name: string, sentence: string): Answer {
  const attribute = find(operation, name);
  return attribute === undefined ? say(status, sentence) : unsupported(status, [attribute], sentence);
}

/** An answer with the IPP status of a refusal, and its sentence in the caller's language. */
export const refused = (refusal: Refusal, language: Language, currency: string): Answer => ({
  status: ippStatus(refusal.refused),
  sentence: sentence(language, refusal, currency),
  language,
});

const statusOfFault: Readonly<Partial<Record<Fault["code"], number>>> = {
  "disk-full": statuses.temporaryError,
  overloaded: statuses.busy,
  "store-ambiguous": statuses.temporaryError,
  "store-unavailable": statuses.serviceUnavailable,
  timeout: statuses.temporaryError,
};

/** Answer to an error that an operation threw. `known` is false for errors that belong in the log. */
export function failed(error: unknown): { readonly answer: Answer; readonly known: boolean } {
  if (error instanceof DocumentTrouble) return { answer: say(error.status, error.message), known: true };
  const status = isFault(error) ? statusOfFault[error.code] : undefined;
  if (status !== undefined)
    return { answer: say(status, "The box cannot take this now. Nothing was lost; try again."), known: true };
  return { answer: say(statuses.internalError, "The box made a mistake."), known: false };
}

/** RFC 8011 §4.1.6.2: at most 255 bytes. */
const sentenceBytes = 255;

/** Builds the message for an answer, with the request's id; a sentence is cut to the length that `status-message` allows. */
export function answerMessage(
  answer: Answer,
  request: { readonly version: readonly [number, number]; readonly requestId: number },
  wanted: Language,
): Message {
  const operation = [...languageOf(answer.sentence === undefined ? wanted : (answer.language ?? "en"))];
  if (answer.sentence !== undefined)
    operation.push(attribute("status-message", tags.text, shorten(answer.sentence, sentenceBytes)));
  operation.push(...(answer.operation ?? []));
  return {
    version: answeredVersion(request.version),
    code: answer.status,
    requestId: request.requestId,
    groups: [{ tag: tags.operation, attributes: operation }, ...(answer.groups ?? [])],
  };
}

export const announcedVersions: readonly string[] = ["1.1", "2.0", "2.1", "2.2"];
/** Accepts any minor version of a known major one: it only adds what may be ignored (RFC 8011 §4.1.8). */
export const isVersion = ([major]: readonly [number, number]): boolean => major === 1 || major === 2;
/** A version we do not speak is answered in the nearest. */
const answeredVersion = ([major, minor]: readonly [number, number]): readonly [number, number] =>
  major >= 2 ? [2, major === 2 ? Math.min(minor, 2) : 2] : [1, major === 1 ? Math.min(minor, 1) : 1];

const utf8 = new TextEncoder();

/** Cuts a text to at most `bytes` of UTF-8, never inside a character. */
export function shorten(text: string, bytes: number): string {
  if (text.length * 3 <= bytes) return text;
  const { read } = utf8.encodeInto(text, new Uint8Array(bytes));
  return text.slice(0, read);
}
