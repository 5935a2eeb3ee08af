// People as a source has them, checked field by field: what cannot be used is left out and listed, and the person is taken all the same. Pure.
import { isLogin, loginOf } from "../../../domain/login.ts";
import type { Money } from "../../../domain/money.ts";
import type { SyncedFields } from "../../../domain/source.ts";
import { personFields, textFields } from "../../../domain/person-fields.ts";
import { isPin, isSpoiltNumber } from "../../../runtime/sheets/cells.ts";
import type { RowProblem } from "../import/plan.ts";

/** Person as a reader found them, before any check. */
export interface FoundPerson {
  /** Row of a list, or the login in a directory: the place that people look at. */
  readonly row: string;
  readonly id: string;
  readonly login: string;
  readonly fields: SyncedFields;
  /** Absent: the source gives no cards. */
  readonly cards?: readonly string[];
  readonly code?: string;
  /** First PIN, and credit from before: each is given once. */
  readonly pin?: string;
  readonly credit?: Money;
  /** Known there, and switched off. */
  readonly disabled: boolean;
}

export interface PersonProblem {
  readonly row: string;
  readonly why: RowProblem;
  readonly what: string;
}

export interface CheckedPerson {
  /** Absent: without a login or an id a person cannot be told from others. */
  readonly person?: FoundPerson;
  readonly problems: readonly PersonProblem[];
}

const longestText = 200;
const longestGroup = 64;
const mostGroups = 50;
const shownOf = (text: string): string => (text.length > 40 ? `${text.slice(0, 40)}…` : text);

/** The limit of every text from a source, or the field's own where that is lower. */
function maxLengthOf(field: string): number {
  const name = textFields.find((each) => each === field);
  return name ? Math.min(longestText, personFields[name].maxLength) : longestText;
}

/** One line without control characters: names are shown on terminals and printed on slips. */
const clean = (text: string): string => text.replaceAll(/[\p{Cc}\p{Zl}\p{Zp}]+/gu, " ").trim();

/** Groups are typed with commas between, and their prices with an equals sign. */
const groupName = (name: string): string => clean(name).replaceAll(/\s*[,=]\s*/g, " ");

export function checkPerson(found: FoundPerson): CheckedPerson {
  const problems: PersonProblem[] = [];
  const tell = (why: RowProblem, what: string): void =>
    void problems.push({ row: found.row, why, what: shownOf(what) });
  const login = loginOf(found.login);
  if (login === "" || found.id === "") tell("no-login", "");
  else if (!isLogin(login)) tell("bad-login", login);
  if (problems.length > 0) return { problems };
  const { email, groups, activities, ...rest } = found.fields;
  const fields: Record<string, unknown> = {};
  for (const [field, value] of Object.entries(rest)) {
    const text = typeof value === "string" ? clean(value) : value;
    if (typeof text === "string" && text.length > maxLengthOf(field)) tell("too-long", text);
    else fields[field] = text;
  }
  if (email !== undefined && email !== "" && !(email.length <= 254 && /^[^\s@]+@[^\s@]+$/.test(email)))
    tell("bad-email", email);
  else if (email !== undefined) fields["email"] = email;
  for (const [field, names] of Object.entries({ groups, activities })) {
    if (names === undefined) continue;
    const usable = [...new Set(names.map(groupName))].filter((name) => name !== "").sort();
    const long = usable.find((name) => name.length > longestGroup);
    if (long !== undefined) tell("too-long", long);
    fields[field] = usable.filter((name) => name.length <= longestGroup).slice(0, mostGroups);
  }
  const cards = found.cards && checkCards(found.cards, tell);
  const { pin, ...known } = found;
  if (pin !== undefined && !isPin(pin)) tell("bad-pin", "");
  const opening = pin !== undefined && isPin(pin) ? { pin } : {};
  const person = { ...known, ...opening, login, fields: fields as SyncedFields };
  return { person: cards ? { ...person, cards } : person, problems };
}

function checkCards(
  typed: readonly string[],
  tell: (why: RowProblem, what: string) => void,
): readonly string[] {
  return typed.flatMap((text) => {
    // `{MIFARE}04A1B2C3`: supann names the technology before the number.
    const card = text.replace(/^\{[^}]*\}/, "").replace(/\s+/g, "");
    if (card === "") return [];
    const problem = isSpoiltNumber(card)
      ? "spoilt-card"
      : /^[\x21-\x7e]{4,64}$/.test(card)
        ? undefined
        : "bad-card";
    if (problem) tell(problem, card);
    return problem ? [] : [card];
  });
}
