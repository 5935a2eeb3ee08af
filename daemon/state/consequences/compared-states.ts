// Two whole states to compare: today's, and one in which some records differ.
import type { Key, Prefix, RecordOf, Records } from "../storage/keys.ts";
import type { OtherRecords, StateReader } from "../storage/reader.ts";

/** Records as they were, by their keys. Undefined for one that did not exist. */
export interface EarlierRecords {
  keys(): Iterable<string>;
  get(key: string): unknown;
}

export interface ComparedStates {
  readonly before: StateReader;
  readonly after: StateReader;
  /** The keys whose records may differ. */
  readonly changed: ReadonlySet<string>;
  /** Set if `after` is today's state. Otherwise `before` is. */
  readonly isPast?: true;
}

/** Both states are read at today's box, so the indexes of people and jobs are today's in both. */
function withRecords(state: StateReader, { keys, get }: OtherRecords, at = state.at): StateReader {
  const lists = new Map<string, readonly unknown[]>();
  const read = <K extends Key>(key: K) => (keys.has(key) ? get(key) : state.get(key)) as RecordOf<K>;
  const merge = (prefix: Prefix): readonly unknown[] => {
    // A scan gives no keys, so the records to replace are known by their text.
    const replaced = new Map<string, unknown>();
    const added: unknown[] = [];
    for (const key of keys.values().filter((each) => each.startsWith(prefix))) {
      const stored = state.get(key as Key);
      if (stored === undefined) added.push(get(key));
      else replaced.set(JSON.stringify(stored), get(key));
    }
    const kept = Array.from(state.scan(prefix), (record) => {
      const text = replaced.size > 0 ? JSON.stringify(record) : "";
      return replaced.has(text) ? replaced.get(text) : record;
    });
    return [...kept, ...added].filter((record) => record !== undefined);
  };
  const scan: StateReader["scan"] = (prefix, options) => {
    if (options) return state.scan(prefix, options);
    if (!lists.has(prefix)) lists.set(prefix, merge(prefix));
    return lists.get(prefix) as readonly Records[typeof prefix][];
  };
  return Object.create(state, {
    get: { value: read },
    scan: { value: scan },
    at: { value: at },
    today: { value: state.today + at - state.at },
  });
}

/** Compares today's state with what was rehearsed on it. Outside a rehearsal, nothing differs. */
export function compareWithRehearsed(state: StateReader): ComparedStates {
  const { today = state, written = toOtherRecords(new Map()) } = state.rehearsal ?? {};
  return { before: today, after: withRecords(today, written), changed: written.keys };
}

/** Compares today's state with the one that had these records, at that time. */
export function compareWithEarlier(
  state: StateReader,
  earlier: EarlierRecords = new Map(),
  at?: number,
): ComparedStates {
  const records = toOtherRecords(earlier);
  return { before: withRecords(state, records, at), after: state, changed: records.keys, isPast: true };
}

const toOtherRecords = (records: EarlierRecords): OtherRecords => ({
  keys: new Set(records.keys()),
  get: (key) => records.get(key),
});
