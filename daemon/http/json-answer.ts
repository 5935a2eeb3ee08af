// Checks a handler's answer against its route's schema and writes it as JSON. Long lists are done item by
// item, so that other work has its turns however large the answer is.
import { z } from "zod";
import type { LongWork } from "#domain/long-work.ts";
import { encodeInSteps } from "#runtime/formats/long-json.ts";

/** A list of up to this many items is checked together with the rest of its answer. */
const maxShortList = 8;

/**
 * Returns the JSON of what the schema keeps of `answer`, in chunks. Throws if the answer does not fit the
 * schema.
 */
export const encodeAnswer = (schema: z.ZodType, answer: unknown): LongWork<Buffer[]> =>
  encodeInSteps(writeValue(schema, answer));

function* writeValue(schema: z.ZodType, value: unknown): Generator<string> {
  const lists = findLongLists(schema, value);
  if (lists.size === 0) {
    yield JSON.stringify(schema.parse(value));
    return;
  }
  const emptied = Object.fromEntries(lists.keys().map((field) => [field, []]));
  const rest = schema.parse({ ...(value as object), ...emptied }) as object;
  let separator = "{";
  for (const [field, short] of Object.entries(rest)) {
    if (short === undefined) continue;
    const list = lists.get(field);
    yield `${separator}${JSON.stringify(field)}:${list ? "[" : JSON.stringify(short)}`;
    separator = ",";
    if (!list) continue;
    for (const [n, item] of list.items.entries())
      yield `${n === 0 ? "" : ","}${JSON.stringify(list.element.parse(item)) ?? "null"}`;
    yield "]";
  }
  yield "}";
}

interface LongList {
  readonly element: z.ZodType;
  readonly items: readonly unknown[];
}

/**
 * Finds the fields of an object that are long lists. Finds none if the object's schema has its own checks,
 * because those need the whole value.
 */
function findLongLists(schema: z.ZodType, value: unknown): ReadonlyMap<string, LongList> {
  const lists = new Map<string, LongList>();
  if (!(schema instanceof z.ZodObject) || schema.def.checks?.length) return lists;
  for (const [field, items] of Object.entries(value ?? {})) {
    if (!Array.isArray(items) || items.length <= maxShortList) continue;
    const list = unwrap(schema.shape[field]);
    if (list instanceof z.ZodArray && !list.def.checks?.length)
      lists.set(field, { element: list.element as z.ZodType, items });
  }
  return lists;
}

const unwrap = (schema: unknown): unknown =>
  schema instanceof z.ZodOptional || schema instanceof z.ZodExactOptional || schema instanceof z.ZodReadonly
    ? unwrap(schema.unwrap())
    : schema;
