// Walks through a record along its entry in the table of references: lists what it names, or takes a name out.
import type { GroupedPrinter } from "#domain/limits/access-right.ts";
import type { Named } from "#domain/references.ts";
import { foldForSearch } from "#domain/search-text.ts";
import type { Reference } from "./reference.ts";

type Fields = Readonly<Record<string, unknown>>;
type AnyReference = Reference<Fields>;

export interface Mention extends Named {
  readonly reference: AnyReference;
  /** The entry of a list that has the field, such as a rule, or else the record. */
  readonly entry: Fields;
}

/** A thing that is removed. Its `heirs` take its place wherever its name would only be dropped. */
export interface Removed extends Named {
  readonly heirs?: readonly string[];
  /** Set if the operator lets it go although a reference with `toSuccessor` would refuse. */
  readonly isReleased?: boolean;
  /** Takes its place in those references. */
  readonly successor?: GroupedPrinter | undefined;
}

export const refusesRemoval = ({ onRemoval, toSuccessor }: AnyReference, { isReleased }: Removed): boolean =>
  onRemoval === "refuse" && !(toSuccessor && isReleased);

/** A group is one group whatever its capitals and accents. */
export const isSameThing = (a: Named, b: Named): boolean =>
  a.kind === b.kind &&
  (a.kind === "group" ? foldForSearch(a.name) === foldForSearch(b.name) : a.name === b.name);

const isObject = (value: unknown): value is Fields => typeof value === "object" && value !== null;

/** Returns the references that a field's entry consists of, unless it describes further fields. */
const asReferences = (entry: unknown): readonly AnyReference[] | undefined =>
  !isObject(entry)
    ? []
    : Array.isArray(entry)
      ? entry
      : "onRemoval" in entry
        ? [entry as AnyReference]
        : undefined;

/** Lists the references of an entry of the table, however deep. */
export const listReferences = (fields: object): AnyReference[] =>
  Object.values(fields).flatMap((entry) => asReferences(entry) ?? listReferences(entry));

function listNames(parent: Fields, field: string, { only, otherwise }: AnyReference): readonly string[] {
  if (only && !only(parent)) return [];
  const value = parent[field] ?? otherwise?.(parent) ?? [];
  return typeof value === "string"
    ? [value]
    : Array.isArray(value)
      ? value.filter(Boolean)
      : Object.keys(value);
}

/** Lists all that a record names by a `Reference`. */
export function* listMentions(record: object, fields: object, entry = record as Fields): Iterable<Mention> {
  for (const [field, described] of Object.entries(fields)) {
    const references = asReferences(described);
    for (const reference of references ?? [])
      for (const name of listNames(record as Fields, field, reference))
        yield { kind: reference.names, name, reference, entry };
    const value = (record as Fields)[field];
    if (references || !isObject(value)) continue;
    if (!Array.isArray(value)) yield* listMentions(value, described, entry);
    else for (const each of value) yield* listMentions(each, described);
  }
}

/** Whether the record changes when the named thing goes. */
export const isFollowing = ({ onRemoval }: AnyReference): boolean =>
  onRemoval !== "refuse" && onRemoval !== "report" && onRemoval !== "own-command";

/** Whether the name stands in an entry that is switched off, where it has no effect. */
export const isSwitchedOff = ({ reference, entry }: Mention): boolean =>
  "off" in reference && Object.entries(reference.off).every(([field, is]) => entry[field] === is);

/** Returns a record, or an entry of a list, as it is after a removal. Returns undefined if it ends. */
export function withoutRemoved(record: object, fields: object, removed: Removed): object | undefined {
  const unmet: AnyReference[] = [];
  const changed = dropFromFields(record as Fields, fields, removed, unmet);
  if (unmet.some(({ onRemoval }) => onRemoval === "end")) return undefined;
  const off = unmet.map((reference) => (reference.onRemoval === "switch-off" ? reference.off : {}));
  return Object.fromEntries(
    [changed, ...off]
      .flatMap(Object.entries)
      .filter(([field]) => !off.some((each) => field in each && (each as Fields)[field] === undefined)),
  );
}

/** Returns a record in which `heir` stands for a thing, in the references that `passes`. They hold no map. */
export function withHeir(
  record: object,
  fields: object,
  named: Named,
  heir: string,
  passes: (reference: AnyReference) => boolean = () => true,
): object {
  const changed = { ...record } as Record<string, unknown>;
  for (const [field, described] of Object.entries(fields)) {
    const value = changed[field];
    const references = asReferences(described);
    const passOn = (inner: object): object => withHeir(inner, described, named, heir, passes);
    if (!references && isObject(value))
      changed[field] = Array.isArray(value) ? value.map(passOn) : passOn(value);
    for (const reference of references?.filter(passes) ?? []) {
      const isNamed = (name: string): boolean => isSameThing({ kind: reference.names, name }, named);
      if (listNames(record as Fields, field, reference).some(isNamed))
        changed[field] = Array.isArray(value) ? dropName(value, isNamed, [heir]) : heir;
    }
  }
  return changed;
}

/** Adds to `unmet` the references for which dropping the name is not enough. */
function dropFromFields(parent: Fields, fields: object, removed: Removed, unmet: AnyReference[]): Fields {
  const changed = { ...parent };
  for (const [field, described] of Object.entries(fields)) {
    const value = parent[field];
    const references = asReferences(described);
    if (!references && isObject(value))
      changed[field] = Array.isArray(value)
        ? value.flatMap((each) => withoutRemoved(each, described, removed) ?? [])
        : dropFromFields(value, described, removed, unmet);
    for (const reference of references ?? []) {
      const isRemoved = (name: string): boolean => isSameThing({ kind: reference.names, name }, removed);
      const yields = reference.onRemoval === "refuse" && !refusesRemoval(reference, removed);
      if (!isFollowing(reference) && !yields) continue;
      if (!listNames(parent, field, reference).some(isRemoved)) continue;
      const successor = reference.toSuccessor && removed.successor;
      const passed = successor ? addSuccessor(parent, field, isRemoved, successor, reference) : value;
      const rest =
        successor && typeof value === "string"
          ? successor.name
          : dropName(passed, isRemoved, removed.heirs ?? []);
      const isDropped =
        reference.onRemoval === "drop" ||
        yields ||
        (reference.onRemoval === "switch-off" && [rest ?? []].flat().length > 0);
      if (!isDropped) unmet.push(reference);
      else if (rest === undefined) delete changed[field];
      else changed[field] = rest;
    }
  }
  return changed;
}

/** Puts the successor beside the removed name in a list or a map, unless it is there already. */
function addSuccessor(
  parent: Fields,
  field: string,
  isRemoved: (name: string) => boolean,
  successor: GroupedPrinter,
  { toSuccessor }: AnyReference,
): unknown {
  const value = parent[field];
  if (Array.isArray(value))
    return value.includes(successor.name)
      ? value
      : value.flatMap((name) => (isRemoved(name) ? [name, successor.name] : name));
  if (!isObject(value)) return value;
  const [, entry] = Object.entries(value).find(([name]) => isRemoved(name)) ?? [];
  const inherited = toSuccessor === true ? entry : toSuccessor?.(entry as object, parent, successor);
  return inherited === undefined ? value : { [successor.name]: inherited, ...value };
}

function dropName(value: unknown, isRemoved: (name: string) => boolean, heirs: readonly string[]): unknown {
  const replace = (name: string): readonly string[] => (isRemoved(name) ? heirs : [name]);
  if (Array.isArray(value)) return [...new Set(value.flatMap(replace))];
  if (!isObject(value)) return undefined;
  // What an heir takes over replaces what it had.
  const entries = Object.entries(value).toSorted(([a], [b]) => Number(isRemoved(a)) - Number(isRemoved(b)));
  return Object.fromEntries(entries.flatMap(([name, entry]) => replace(name).map((each) => [each, entry])));
}
