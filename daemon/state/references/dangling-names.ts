// Finds the names in stored records that stand for nothing: those that an earlier release left behind, that were set
// during a removal, or that are of people who have left.
import type { LongWork } from "#domain/long-work.ts";
import type { DanglingName } from "#domain/references.ts";
import { foldForSearch } from "#domain/search-text.ts";
import { defaultPrice } from "../decide/jobs/price-profiles.ts";
import type { StateReader } from "../storage/reader.ts";
import { isMissing } from "./existence.ts";
import { isFollowing, isSwitchedOff, listMentions, type Mention } from "./names-in-record.ts";
import { holders, listRecordsOf } from "./naming-records.ts";

const recordsPerStep = 200;

export function* listDanglingNames(state: StateReader): LongWork<DanglingName[]> {
  const found: DanglingName[] = [];
  let read = 0;
  for (const holder of holders) {
    if (holder.namedKinds.size === 0) continue;
    for (const record of listRecordsOf(state, holder)) {
      for (const mention of listMentions(record, holder.fields)) {
        if (!dangles(state, mention)) continue;
        const { kind, name, reference, entry } = mention;
        const own = entry === record ? holder.nameOf?.(record) : (entry["name"] ?? entry["id"]);
        const title = String((holder.nameOf && entry["title"]) || own || "");
        found.push({ kind, name, thing: holder.thing ?? "", title, isNeeded: !isFollowing(reference) });
      }
      if (++read % recordsPerStep === 0) yield;
    }
  }
  return found;
}

function dangles(state: StateReader, mention: Mention): boolean {
  const { kind, name, reference } = mention;
  // A site begins without prices, and one that charges nothing needs none.
  if (kind === "price" && name === defaultPrice) return false;
  if (reference.onRemoval === "own-command") return false;
  if (isSwitchedOff(mention) || !isMissing(state, mention)) return false;
  if (reference.onRemoval !== "switch-off" || (kind !== "machine" && kind !== "queue")) return true;
  // A rule's condition ignores capitals.
  const things =
    kind === "queue" ? state.scan("/q/queue/") : [...state.scan("/q/printer/"), ...state.scan("/q/copier/")];
  return ![...things].some((each) => each.name !== name && foldForSearch(each.name) === foldForSearch(name));
}
