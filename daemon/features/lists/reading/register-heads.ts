// The headers of school registers such as SIMS, Arbor, PowerSchool and Moodle, also beside logins. The sources are named in
// `test/daemon/features/lists/register-heads.test.ts`. Pure.
import { findFieldOf, normalizeHeader } from "#runtime/sheets/cells.ts";
import type { ColumnFields, ImportField } from "./import-fields.ts";

const headsByField = {
  firstName: "forename legalforename preferredforename legalfirstname prenom1",
  lastName: "legalsurname preferredsurname legallastname",
  name: "lastfirst",
  department:
    "form formgroup reg reggroup registrationgroup tutorgroup registrationformsthisacademicyear homeroom",
  groups: "group# cohort#",
  card: "cardno",
  id: "adno admno admissionno admissionnumber admissionsnumber arborstudentid managementsystemid upn",
};

/** In `headsByField`, `#` stands for any number. */
export function findRegisterField(head: string): ImportField | undefined {
  const name = normalizeHeader(head);
  return findFieldOf(headsByField, name) ?? findFieldOf(headsByField, name.replace(/\d+$/, "#"));
}

const nameFields: ReadonlySet<ImportField> = new Set(["firstName", "lastName", "name"] as const);

/**
 * Gives a register's columns the fields that no other column has, so "Reg" does not compete with "Class". A source or a script
 * has no reader who would see a column start to count, so it gets only the names this way.
 */
export function addRegisterFields(
  head: readonly string[],
  found: ColumnFields,
  onlyNames: boolean,
): ColumnFields {
  const names = head.map(normalizeHeader);
  const isSurname = (i: number): boolean =>
    names[i] !== "name" && (found[i] ?? findRegisterField(head[i] ?? "")) === "lastName";
  const hasSurname = names.some((_, i) => isSurname(i));
  // Beside a surname, "Name" is the whole name.
  const fields = found.map((field, i) => (field && hasSurname && names[i] === "name" ? "name" : field));
  for (const [i, cell] of head.entries()) {
    const field = findRegisterField(cell);
    if (!field || fields[i] || (onlyNames && !nameFields.has(field))) continue;
    // A person has several groups, each in a numbered column.
    if ((field === "groups" ? found : fields).includes(field)) continue;
    const isNeedless = field === "firstName" ? !hasSurname : field === "name" && hasSurname;
    if (!isNeedless) fields[i] = field;
  }
  return fields;
}
