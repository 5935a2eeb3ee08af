// Print options on the command line: lists of `name=value`, for a queue's defaults and for prices.
import { type Context, parseAmount, usageError } from "#cli/declare.ts";
import { splitList } from "#cli/input.ts";
import { defined } from "#domain/defined.ts";
import type { QueueDefaultsView } from "../routes/print-options.ts";
import type { QueueView } from "../routes/queues.ts";

export function parsePairs(
  text: string,
  example: string,
): readonly (readonly [name: string, value: string])[] {
  return splitList(text).map((pair) => {
    const [name = "", value = "", ...extra] = pair.split("=").map((part) => part.trim());
    if (name === "" || value === "" || extra.length > 0)
      throw usageError("cli.usage.pair", { text: pair, example });
    return [name, value];
  });
}

/** Parses "color=monochrome, tray=tray-2". The box checks names and values, and lists the valid ones. */
export function parseQueueDefaults(text: string): QueueDefaultsView {
  const { color, sides, ...options } = Object.fromEntries(parsePairs(text, "tray=tray-2"));
  return {
    ...defined({ color, sides }),
    ...(Object.keys(options).length === 0 ? {} : { options }),
  } as QueueDefaultsView;
}

/** Returns one line for each queue that has default options, listing them in command-line syntax. */
export const formatQueueDefaults = ({ say }: Context, queues: readonly QueueView[]): string[] =>
  queues.flatMap(({ name, defaults: { options, ...basic } = {} }) => {
    const pairs = Object.entries({ ...basic, ...options }).map(([option, value]) => `${option}=${value}`);
    return pairs.length === 0 ? [] : [say("cli.queue-defaults", { name, defaults: pairs.join(", ") })];
  });

/** Parses "staple=0.02, fold=0.01". */
export const parseOptionPrices = (text: string, example: string): Record<string, number> =>
  collectPairs(parsePairs(text, example).map(([name, price]) => [name, parseAmount(price)]));

/** Turns pairs into an object. A name that comes twice is refused, because one of its values would be lost. */
export function collectPairs<T>(pairs: readonly (readonly [name: string, value: T])[]): Record<string, T> {
  const repeated = pairs.map(([name]) => name).find((name, place, names) => names.indexOf(name) < place);
  if (repeated !== undefined) throw usageError("cli.usage.price-twice", { name: repeated });
  return Object.fromEntries(pairs);
}
