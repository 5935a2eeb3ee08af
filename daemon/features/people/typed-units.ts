// Puts a person into the department or site that exists, however an operator has typed its name.
import type { Core } from "#core.ts";
import { defined } from "#domain/defined.ts";
import { UnitSpellings } from "#domain/people/unit-spellings.ts";
import type { User } from "#domain/people/user.ts";

export function withStoredUnitNames<Fields extends Pick<User, "department" | "site">>(
  { accounting }: Pick<Core, "accounting">,
  fields: Fields,
): Fields {
  const toName = (kind: "department" | "site"): string | undefined => {
    const typed = fields[kind];
    if (!typed || accounting.query({ name: "unit", kind, unit: typed })) return typed;
    const spellings = new UnitSpellings();
    for (const { unit } of accounting.query({ name: "units", kind })) spellings.add(unit);
    return spellings.toName(kind, typed);
  };
  return { ...fields, ...defined({ department: toName("department"), site: toName("site") }) };
}
