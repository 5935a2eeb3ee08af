// A change that nobody watched and that harmed somebody, as it is stored for the console's inbox and for a mail.
import type { ChangedRecord, ChangeLine, Consequences, Harm, HarmFacts } from "../consequences.ts";
import { defined } from "../defined.ts";
import type { UserId } from "../ids.ts";
import { dayMs } from "../time-units.ts";

export interface ChangeCause {
  readonly kind: "directory" | "script" | "day";
  /** The directory or the API key. */
  readonly name?: string;
}

export type StoredHarm = HarmFacts &
  Pick<Harm, "count" | "total" | "leftGroups"> & { readonly people: readonly UserId[] };

/** It holds people by their ids and no typed text, so an erasure has nothing to take out of it. */
export interface NoticedChange {
  readonly id: string;
  readonly at: number;
  readonly causes: readonly ChangeCause[];
  readonly harms: readonly StoredHarm[];
  readonly lines: readonly ChangeLine[];
}

export interface NoticedChangeList {
  /** Oldest first. */
  readonly changes: readonly Pick<NoticedChange, "id" | "at">[];
  /** The time up to which the passing of days has been compared. */
  readonly comparedUntil?: number;
}

/** The inbox shows no more of one kind. */
export const maxNoticedChanges = 25;

/** Two weeks outlast most school holidays. */
export const isNoticeOld = ({ at }: Pick<NoticedChange, "at">, now: number): boolean =>
  now - at >= 14 * dayMs;

const maxHarms = 20;
const maxLines = 20;
/** The characters that all harms, and again all lines, may fill with their lists. A record takes 65,536. */
const roomForLists = 16_000;
const roomForGroups = 300;

function takeFitting<Item>(items: readonly Item[], room: number): Item[] {
  let left = room;
  return items.filter((item) => {
    left -= JSON.stringify(item).length + 1;
    return left >= 0;
  });
}

/** Takes the names of people out, and keeps as many of their ids as fit into a record. */
export function toStoredConsequences(found: Consequences): Pick<NoticedChange, "harms" | "lines"> {
  const [harms, lines] = [found.harms.slice(0, maxHarms), found.lines.slice(0, maxLines)];
  return {
    harms: harms.map((harm) => ({
      ...harm,
      people: takeFitting(
        harm.people.map(({ id }) => id),
        roomForLists / harms.length,
      ),
      leftGroups: takeFitting(harm.leftGroups, roomForGroups),
    })),
    lines: lines.map((line) => ({
      ...line,
      named: takeFitting(
        line.named.map((record) => toStoredRecord(line, record)),
        roomForLists / lines.length,
      ),
    })),
  };
}

/** Of a person's texts, only the names of their units stay. Those of other records may mention somebody. */
function toStoredRecord({ field }: ChangeLine, { name, user, before, after }: ChangedRecord): ChangedRecord {
  const keepsTexts = user !== undefined && field !== "login" && field !== "name";
  const hasText = [before, after].some((value) => typeof value === "string" || typeof value === "object");
  return {
    ...(user ? { name: "", user } : { name }),
    ...(hasText && !keepsTexts ? {} : defined({ before, after })),
  };
}
