// Pure helpers that build the attributes of an IPP message and read values from them.
import { decodeClientText } from "#domain/jobs/client-text.ts";
import {
  type Attribute,
  type Group,
  type LocalText,
  type Message,
  type Range,
  type Resolution,
  tags,
  type Value,
} from "./message.ts";

/**
 * The TypeScript type of a value with the IPP tag `T`. Out-of-band tags take no value: use {@link outOfBand}.
 */
type ValueOfTag<T extends number> = T extends 0x21 | 0x23
  ? number
  : T extends 0x22
    ? boolean
    : T extends 0x35 | 0x36
      ? LocalText
      : T extends 0x32
        ? Resolution
        : T extends 0x33
          ? Range
          : T extends 0x34
            ? readonly Attribute[]
            : T extends 0x41 | 0x42 | 0x44 | 0x45 | 0x46 | 0x47 | 0x48 | 0x49
              ? string
              : Uint8Array;

/** Builds an attribute of any tag, with at least one value: `attribute("copies", tags.integer, 2)`. */
export const attribute = <T extends number>(
  name: string,
  tag: T,
  ...values: readonly [ValueOfTag<T>, ...ValueOfTag<T>[]]
): Attribute => ({
  name,
  values: values.map((value) => ({ tag, value }) as Value),
});

/**
 * Builds an attribute from a list of values; undefined when there are none, since an attribute is never
 * empty.
 */
export const setOf = <T extends number>(
  name: string,
  tag: T,
  values: readonly ValueOfTag<T>[],
): Attribute | undefined =>
  values.length === 0 ? undefined : { name, values: values.map((value) => ({ tag, value }) as Value) };

/** An attribute without a value: `no-value`, `unknown`, `unsupported`, `not-settable` or `admin-define`. */
export const outOfBand = (name: string, tag: 0x10 | 0x12 | 0x13 | 0x15 | 0x17): Attribute => ({
  name,
  values: [{ tag, value: new Uint8Array(0) }],
});

/** Builds an attribute of syntax `integer`. */
export const integer = (name: string, ...values: readonly [number, ...number[]]): Attribute =>
  attribute(name, tags.integer, ...values);
/** Builds an attribute of syntax `enum`. */
export const enumeration = (name: string, ...values: readonly [number, ...number[]]): Attribute =>
  attribute(name, tags.enum, ...values);
/** Builds an attribute of syntax `boolean`. */
export const boolean = (name: string, value: boolean): Attribute => attribute(name, tags.boolean, value);
/** Builds an attribute of syntax `keyword`. */
export const keyword = (name: string, ...values: readonly [string, ...string[]]): Attribute =>
  attribute(name, tags.keyword, ...values);
/** Builds an attribute of syntax `text`, without a language. */
export const text = (name: string, value: string): Attribute => attribute(name, tags.text, value);
/** Builds an attribute of syntax `name`, without a language. */
export const nameValue = (name: string, value: string): Attribute => attribute(name, tags.name, value);
/** Builds an attribute of syntax `uri`. */
export const uri = (name: string, ...values: readonly [string, ...string[]]): Attribute =>
  attribute(name, tags.uri, ...values);
/** Builds an attribute of syntax `mimeMediaType`. */
export const mime = (name: string, ...values: readonly [string, ...string[]]): Attribute =>
  attribute(name, tags.mimeMediaType, ...values);
/** Builds an attribute of syntax `rangeOfInteger`; both ends are included. */
export const range = (name: string, from: number, to: number): Attribute =>
  attribute(name, tags.rangeOfInteger, { from, to });
/** Builds an attribute of syntax `collection`; each value is a list of members. */
export const collection = (
  name: string,
  ...values: readonly [readonly Attribute[], ...(readonly Attribute[])[]]
): Attribute => attribute(name, tags.begCollection, ...values);
/** Builds an attribute of syntax `dateTime` (RFC 2579 DateAndTime) in UTC, from ms since 1970. */
export const dateTime = (name: string, at: number): Attribute =>
  attribute(name, tags.dateTime, encodeDateTime(at));

/**
 * Encodes a time as RFC 2579 DateAndTime in UTC. The date is computed with integers, without a Date object
 * (proleptic Gregorian calendar, 400-year eras that start on 1 March).
 */
function encodeDateTime(at: number): Uint8Array {
  const seconds = Math.floor(at / 1000);
  const days = Math.floor(seconds / 86_400) + 719_468;
  const era = Math.floor(days / 146_097);
  const dayOfEra = days - era * 146_097;
  const yearOfEra = Math.floor(
    (dayOfEra -
      Math.floor(dayOfEra / 1460) +
      Math.floor(dayOfEra / 36_524) -
      Math.floor(dayOfEra / 146_096)) /
      365,
  );
  const dayOfYear = dayOfEra - (365 * yearOfEra + Math.floor(yearOfEra / 4) - Math.floor(yearOfEra / 100));
  const shifted = Math.floor((5 * dayOfYear + 2) / 153);
  const day = dayOfYear - Math.floor((153 * shifted + 2) / 5) + 1;
  const month = shifted < 10 ? shifted + 3 : shifted - 9;
  const year = yearOfEra + era * 400 + (month <= 2 ? 1 : 0);
  const secondOfDay = seconds - Math.floor(seconds / 86_400) * 86_400;
  return Uint8Array.of(
    year >> 8,
    year & 0xff,
    month,
    day,
    Math.floor(secondOfDay / 3600),
    Math.floor(secondOfDay / 60) % 60,
    secondOfDay % 60,
    0,
    0x2b,
    0,
    0,
  );
}

/** Builds the charset and language attributes that start every request and response (RFC 8011 §4.1.4). */
export const charsetAndLanguage = (language: string): readonly Attribute[] => [
  attribute("attributes-charset", tags.charset, "utf-8"),
  attribute("attributes-natural-language", tags.naturalLanguage, language),
];

/** Builds a group of attributes; undefined ones are left out. */
export const group = (tag: number, attributes: readonly (Attribute | undefined)[]): Group => ({
  tag,
  attributes: attributes.filter((each) => each !== undefined),
});

/** The first group of a message with this tag. */
export const groupOf = (message: Message, tag: number): Group | undefined =>
  message.groups.find((each) => each.tag === tag);
/** All groups of a message with this tag, in their order. */
export const groupsOf = (message: Message, tag: number): readonly Group[] =>
  message.groups.filter((each) => each.tag === tag);

type Attributes = Group | readonly Attribute[] | undefined;
const toAttributeList = (from: Attributes): readonly Attribute[] =>
  from === undefined ? [] : "attributes" in from ? from.attributes : from;

/** The attribute of that name, from a group or from a collection's members. */
export const findAttribute = (from: Attributes, name: string): Attribute | undefined =>
  toAttributeList(from).find((each) => each.name === name);
/** The first value of the attribute with this name, with its tag. */
export const firstValueOf = (from: Attributes, name: string): Value | undefined =>
  findAttribute(from, name)?.values[0];

/** All text values of the attribute with this name, as plain strings; other values are skipped. */
export const textsOf = (from: Attributes, name: string): readonly string[] =>
  (findAttribute(from, name)?.values ?? [])
    .map((value) => plainText(value))
    .filter((each) => each !== undefined);
/** The first text of the attribute with this name. */
export const textOf = (from: Attributes, name: string): string | undefined => textsOf(from, name)[0];

/** The integers and enums among the values of the attribute with this name. */
export const numbersOf = (from: Attributes, name: string): readonly number[] =>
  (findAttribute(from, name)?.values ?? [])
    .map((each) => each.value)
    .filter((each) => typeof each === "number");
/** The first number of the attribute with this name. */
export const numberOf = (from: Attributes, name: string): number | undefined => numbersOf(from, name)[0];

/** The first value of the attribute with this name; undefined if it is not a boolean. */
export const booleanOf = (from: Attributes, name: string): boolean | undefined => {
  const value = firstValueOf(from, name)?.value;
  return typeof value === "boolean" ? value : undefined;
};
/** The ranges among the values of the attribute with this name. */
export const rangesOf = (from: Attributes, name: string): readonly Range[] =>
  (findAttribute(from, name)?.values ?? [])
    .filter((each) => each.tag === tags.rangeOfInteger)
    .map((each) => each.value as Range);
/** The collections among the values of the attribute with this name, each as its members. */
export const collectionsOf = (from: Attributes, name: string): readonly (readonly Attribute[])[] =>
  (findAttribute(from, name)?.values ?? [])
    .filter((each) => each.tag === tags.begCollection)
    .map((each) => each.value as readonly Attribute[]);

const textTags: ReadonlySet<number> = new Set([
  tags.text,
  tags.name,
  tags.keyword,
  tags.uri,
  tags.uriScheme,
  tags.charset,
  tags.naturalLanguage,
  tags.mimeMediaType,
  tags.textWithLanguage,
  tags.nameWithLanguage,
]);

/**
 * Returns the text of a value without its language, or undefined if the value is not text. `charset` is used
 * to decode bytes that are not UTF-8.
 */
export function plainText({ tag, value }: Value, charset?: string): string | undefined {
  if (typeof value === "string") return value;
  if (!textTags.has(tag)) return undefined;
  if (!(value instanceof Uint8Array)) return (value as LocalText).text;
  const hasLanguage = tag === tags.textWithLanguage || tag === tags.nameWithLanguage;
  // The language and the text are each preceded by a two-byte length (RFC 8010 §3.9).
  const start = hasLanguage ? 4 + (value[0] ?? 0) * 256 + (value[1] ?? 0) : 0;
  return decodeClientText(value.subarray(start), charset);
}
