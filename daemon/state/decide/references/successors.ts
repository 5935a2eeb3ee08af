// Decides the command that puts a successor in the place of a thing, before that thing is removed.
import { subtractGroups } from "#domain/people/group-nesting.ts";
import type { Unit, UnitKind } from "#domain/people/organisational-unit.ts";
import type { Named } from "#domain/references.ts";
import { badInput, notFound, type Refusal } from "#domain/refusal.ts";
import { isMissing } from "#state/references/existence.ts";
import { isSameThing, withHeir } from "#state/references/names-in-record.ts";
import { holders, isPrefix } from "#state/references/naming-records.ts";
import { type Key, keys } from "#state/storage/keys.ts";
import type { View } from "#state/storage/transaction-view.ts";
import { type CommandOf, type CommandTable, usualRules } from "../command-table.ts";
import { appendAuditRow } from "../reports/audit.ts";
import { listNamingRecords } from "./apply-references.ts";
import { storeFollower } from "./store-follower.ts";

/** A printer's successor is named in its removal, and a queue's documents are moved like any others. */
export interface Replaced extends Named {
  readonly kind: "price" | "terminal" | UnitKind;
}

export interface SuccessorCommands {
  /** Changes some of the references that have `toSuccessor`. It is sent again until `passed` is 0. */
  "pass-to-successor": { input: { named: Replaced; successor: string }; answer: { passed: number } };
}

export const successorCommands: CommandTable<SuccessorCommands> = {
  "pass-to-successor": { decide: passToSuccessor, ...usualRules.operator("settings.change"), isNew: true },
};

/** An undo keeps a command's records twice in one value, and a printer's record is long. */
const maxRecords = 5;

function passToSuccessor(command: CommandOf<SuccessorCommands>, view: View): { passed: number } | Refusal {
  const { named, successor } = command;
  const next = { kind: named.kind, name: successor };
  if (isSameThing(named, next)) return badInput("successor", "itself");
  if (isMissing(view, next)) return notFound(named.kind, successor);
  let passed = 0;
  for (const holder of holders) {
    const { place, fields, act, nameOf } = holder;
    for (const [id, before] of listNamingRecords(view, holder, named)) {
      if (passed === maxRecords) break;
      const changed = withHeir(before, fields, named, successor, ({ toSuccessor }) => toSuccessor === true);
      if (JSON.stringify(changed) === JSON.stringify(before)) continue;
      // The search made the record no condition of the transaction.
      if (isPrefix(place)) view.get(id as Key);
      const after = place === "/q/unit/" ? withoutItself(changed as Unit) : changed;
      const refused = storeFollower(view, place, { id, before, after });
      if (refused) return refused;
      if (act) appendAuditRow(view, command, act, nameOf?.(before) ?? "");
      passed += 1;
    }
  }
  if (passed > 0) view.addToCount(keys.config, 1);
  return { passed };
}

/** The successor may be one of the groups that are in the removed one. */
function withoutItself({ parents = [], ...group }: Unit): Unit {
  const others = subtractGroups(parents, [group.name]);
  return others.length > 0 ? { ...group, parents: others } : group;
}
