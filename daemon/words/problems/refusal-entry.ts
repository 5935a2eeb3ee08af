// What the table of refusals says of one code: its IPP status, its HTTP status and its messages.
import type { Money } from "#domain/money/money.ts";
import type { AnyFacts, FactName, RefusalCode } from "#domain/refusal.ts";
import type { Flag, RefusalFacts } from "#domain/refusal-facts.ts";
import type { Key } from "../en.ts";

/**
 * The facts from which a message is chosen. `isEmpty` is added for a budget that has nothing left, and `barsPrinting`
 * for the right without which nothing prints.
 */
export type SentenceFacts = AnyFacts & { readonly isEmpty?: Flag; readonly barsPrinting?: Flag };

export interface RefusalEntry {
  /**
   * The status's name in the IANA registry of IPP status codes (RFC 8011 appendix B, PWG 5100.16, PWG
   * 5100.18).
   */
  readonly ipp: IppStatus;
  /**
   * The job-state-reasons keyword for a job that waits because of this refusal, if IANA has a fitting one.
   */
  readonly reason?: string;
  readonly http: number;
  /**
   * The possible messages for a refusal, most detailed first. `needs` lists the placeholders that a message
   * contains. The first message for which the refusal has all those values is used. The last message needs no
   * values.
   */
  readonly sentences: readonly { readonly needs: readonly (keyof SentenceFacts)[]; readonly key: Key }[];
}

export const ippStatuses = {
  "client-error-bad-request": 0x0400,
  "client-error-not-authenticated": 0x0402,
  "client-error-not-authorized": 0x0403,
  "client-error-not-possible": 0x0404,
  "client-error-not-found": 0x0406,
  "client-error-request-entity-too-large": 0x0408,
  "client-error-document-format-not-supported": 0x040a,
  "client-error-document-format-error": 0x0411,
  "client-error-document-access-error": 0x0412,
  "client-error-document-password-error": 0x0418,
  "client-error-document-unprintable-error": 0x041b,
  "client-error-account-info-needed": 0x041c,
  "client-error-account-closed": 0x041d,
  "client-error-account-limit-reached": 0x041e,
  "client-error-account-authorization-failed": 0x041f,
  "server-error-internal-error": 0x0500,
  "server-error-service-unavailable": 0x0502,
  "server-error-device-error": 0x0504,
  "server-error-temporary-error": 0x0505,
  "server-error-not-accepting-jobs": 0x0506,
  "server-error-busy": 0x0507,
  "server-error-too-many-jobs": 0x050b,
} as const;

export type IppStatus = keyof typeof ippStatuses;

/** A refusal as the table states it. */
interface RefusalRule<Fact> extends Omit<RefusalEntry, "sentences"> {
  /**
   * Additional messages for the refusal, most detailed first. Each property name is the suffix of a message's
   * translation key. Its value lists the facts that the message needs.
   */
  readonly more?: Readonly<Record<string, readonly Fact[]>>;
}

/** The facts that a message may need. A name that is shown as money must be money for this code too. */
type Showable<Facts> =
  | "isEmpty"
  | "barsPrinting"
  | {
      [Name in keyof Facts]-?: Name extends FactName<Money>
        ? Facts[Name] extends Money | undefined
          ? Name
          : never
        : Name;
    }[keyof Facts];

export type RefusalRules = { readonly [Code in RefusalCode]: RefusalRule<Showable<RefusalFacts[Code]>> };

/** Completes each rule with the keys of its messages, which follow from its code. */
export function defineRefusals(rules: RefusalRules): Record<RefusalCode, RefusalEntry> {
  const codes = Object.keys(rules) as RefusalCode[];
  const entries = codes.map((code) => [code, toEntry(code, rules[code])]);
  return Object.fromEntries(entries);
}

function toEntry(
  code: RefusalCode,
  { more = {}, ...statuses }: RefusalRule<keyof SentenceFacts>,
): RefusalEntry {
  const detailed = Object.entries(more).map(([suffix, needs]) => ({
    needs,
    key: `refused.${code}.${suffix}` as Key,
  }));
  return { ...statuses, sentences: [...detailed, { needs: [], key: `refused.${code}` }] };
}
