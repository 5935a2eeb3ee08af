// What a decision may ask about the things of some sites and departments. `ownership.ts` gives the answers.
import type { QueueName } from "#domain/ids.ts";
import type { Rule } from "#domain/limits/print-rule.ts";
import type { Till } from "#domain/money/till.ts";
import type { Key, RecordOf } from "../storage/keys.ts";

/** Something that is set up under a name. */
export interface NamedThing {
  readonly kind: "queue" | "terminal" | "copier" | "till" | "price" | "group" | "activity";
  readonly name: string;
}

export interface OwnedThings {
  has(thing: NamedThing, records?: { get<K extends Key>(key: K): RecordOf<K> | undefined }): boolean;
  hasRule(rule: Rule): boolean;
  hasPrinterName(name: string): boolean;
  hasJobsOf(queue: QueueName): boolean;
  /** Whether a budget that is not theirs is kept for this group. */
  isPaidByOthers(group: string): boolean;
  hasTill(till: Pick<Till, "box" | "within"> | undefined): boolean;
}
