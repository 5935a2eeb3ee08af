// Takes erased people out of sites, groups, departments and activities. A unit's identifier cannot change, because
// the ledger's hashes cover it. One that holds an erased name is covered by a title instead.
import type { BoxAccounting } from "#accounting.ts";
import type { ErasedPeople } from "#books/index.ts";
import { defined } from "#domain/defined.ts";
import { type Unit, unitKinds } from "#domain/people/organisational-unit.ts";
import { inTurns } from "#runtime/event-loop.ts";
import { keys } from "#state/storage/keys.ts";

/** Returns how many units were changed. */
export async function eraseFromUnits(
  accounting: Pick<BoxAccounting, "amend" | "addIfAbsent" | "query">,
  erased: ErasedPeople,
  undatedAt: number,
): Promise<number> {
  // A unit that exists only in its members' records needs a record of its own for the title.
  for (const kind of unitKinds)
    for await (const { unit } of inTurns(accounting.query({ name: "units", kind })))
      if (erased.isMentionedIn(unit.name, undatedAt, "label"))
        await accounting.addIfAbsent(keys.unit(kind, unit.name), withoutErased(unit, erased, undatedAt));
  return accounting.amend("/q/unit/", (unit) => withoutErased(unit, erased, undatedAt));
}

/** A unit whose head was erased, and so its budget, is left without one. */
function withoutErased(unit: Unit, erased: ErasedPeople, undatedAt: number): Unit {
  const { manager, ...headless } = unit;
  const wasHead = erased.has(manager, 0);
  const cut = (text: string): string =>
    wasHead ? erased.cutOutOf(text, 0, "own-label") : erased.cutOutOf(text, undatedAt, "label");
  const isNamedAfter = !unit.namesErased && cut(unit.name) !== unit.name;
  const client = unit.client && cut(unit.client);
  if (!wasHead && !isNamedAfter && client === unit.client) return unit;
  return {
    ...(wasHead ? headless : unit),
    ...defined({ title: unit.title && cut(unit.title), client, code: unit.code && cut(unit.code) }),
    ...(isNamedAfter ? { title: cut(unit.title ?? unit.name), namesErased: true } : {}),
    version: (unit.version ?? 0) + 1,
  };
}
