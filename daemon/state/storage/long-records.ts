// Stores a setting that can outgrow one record, such as a queue that lists every printer. Its JSON text is cut
// into parts, each under a key of its own. The setting's usual key holds the number of parts. Every change
// rewrites that key, so a transaction needs only that key as its condition.
import { keys } from "./keys.ts";

type ReadText = (key: string) => { readonly value: string } | undefined;
type TextWrite = [key: string, value: string | undefined];

const longKinds =
  /^\/q\/(?:(?:queue|price|settings)\/|(?:scanning|api-keys|webhooks|report-mails|large-acts)$)/;
const partLength = 16_000;

/** Whether the record under this key may be stored in parts. */
export const mayBeLong = (key: string): boolean => longKinds.test(key);

/** Returns the key of the long record that a part belongs to, or undefined if `key` names no part. */
export const findOwnerOfPart = (key: string): string | undefined =>
  /^\/q\/page\/part(\/.+)\/\d+$/.exec(key)?.[1];

const countParts = (stored: string | undefined): number =>
  Number(stored?.match(/^\{"parts":(\d+)\}$/)?.[1] ?? 0);

/** Whether `stored` is only the number of a record's parts. */
const isInParts = (key: string, stored: string): boolean =>
  stored.length < 20 && mayBeLong(key) && countParts(stored) > 0;

/** Parses what the store holds under a key, with its parts if it has any. */
export function parseStored(key: string, stored: string, read: ReadText): unknown {
  if (!isInParts(key, stored)) return JSON.parse(stored);
  const parts = countParts(stored);
  const texts = Array.from({ length: parts }, (_, n) => JSON.parse(read(keys.part(key, n))?.value ?? '""'));
  return JSON.parse(texts.join(""));
}

/**
 * Parses a value that was read a while ago. Its parts may have changed since, so a record in parts is read
 * anew, and is undefined if it is gone.
 */
export function parseEarlier(key: string, stored: string, read: ReadText): unknown {
  const current = isInParts(key, stored) ? read(key)?.value : stored;
  return current === undefined ? undefined : parseStored(key, current, read);
}

/** Lists the writes that replace what is `stored` under a key with `text`, or delete it. */
export function listTextWrites(
  key: string,
  text: string | undefined,
  stored: string | undefined,
): TextWrite[] {
  if (!mayBeLong(key)) return [[key, text]];
  const parts = text && text.length > partLength ? Math.ceil(text.length / partLength) : 0;
  return [
    [key, parts > 0 ? JSON.stringify({ parts }) : text],
    ...Array.from(
      { length: Math.max(parts, countParts(stored)) },
      (_, n): TextWrite => [
        keys.part(key, n),
        n < parts ? JSON.stringify(text?.slice(n * partLength, (n + 1) * partLength)) : undefined,
      ],
    ),
  ];
}
