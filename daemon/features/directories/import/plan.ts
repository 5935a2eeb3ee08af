// Compares a list with the users of this site: new ones, changed ones, and rows that cannot be used. Pure.
import { defined } from "../../../domain/defined.ts";
import { isLogin, loginOf } from "../../../domain/login.ts";
import type { ReleaseMode, User } from "../../../domain/user.ts";
import {
  fieldsOfKind,
  mapFields,
  personFields,
  type PersonProfile,
  textFields,
} from "../../../domain/person-fields.ts";
import { isPin, isSpoiltNumber, isTotal, listedAmount, listedAnswer } from "../../../runtime/sheets/cells.ts";
import type { ImportField, ImportedList } from "./columns.ts";
import type { SheetRow } from "../../../runtime/sheets/sheet.ts";
import {
  type CellProblem,
  cellsFor,
  misplacedCell,
  type RefusedCell,
} from "../../../runtime/sheets/table.ts";

/** Fields of a user in a row; an empty cell changes nothing. */
export interface PersonRow extends PersonProfile {
  readonly row: number;
  readonly login: string;
  readonly name?: string;
  readonly limited?: boolean;
  /** Further logins of the person. */
  readonly logins?: readonly string[];
  readonly release?: ReleaseMode;
  readonly cards: readonly string[];
  readonly code?: string;
  /** First PIN: a user who has one keeps it. */
  readonly pin?: string;
  /** Credit, in ten-thousandths of the currency unit. */
  readonly credit?: number;
}

/** Reasons why a row is refused; each has its sentence. */
export type RowProblem =
  | CellProblem
  | "no-login"
  | "bad-login"
  | "twice"
  | "bad-email"
  | "spoilt-card"
  | "bad-card"
  | "bad-pin"
  | "credit-refused"
  | "card-twice"
  | "card-taken"
  | "code-refused" // not four digits at least, or taken: never says which
  | "too-long"
  | "not-now"; // another person changed them since the list was read

export type RefusedRow = RefusedCell<RowProblem>;

export interface ImportPlan {
  readonly added: readonly PersonRow[];
  readonly changed: readonly { readonly user: User; readonly to: PersonRow }[];
  readonly unchanged: number;
  /** Rows of people who stay as they are. */
  readonly same: readonly PersonRow[];
  /** All of the above who bring a credit. */
  readonly credited: readonly PersonRow[];
  readonly refused: readonly RefusedRow[];
}

/** People as they are now. */
export interface KnownPeople {
  byLogin(login: string): User | undefined;
  /** Owner of a card. */
  byCard(number: string): User["id"] | undefined;
  byCode(code: string): User["id"] | undefined;
}

const longestText = 200;
const longestGroup = 64;

export function planImport(list: ImportedList, people: KnownPeople, currency: string): ImportPlan {
  const added = [] as PersonRow[];
  const changed = [] as { user: User; to: PersonRow }[];
  const refused = [] as RefusedRow[];
  const logins = new Map<string, number>();
  const cards = new Map<string, number>();
  const credited: PersonRow[] = [];
  const same: PersonRow[] = [];
  for (const each of list.rows) {
    const read = refusesRow(list, each) ?? personIn(list, each, currency);
    const problem = "why" in read ? read : (repeated(read, logins, cards) ?? taken(read, people));
    if (problem) {
      refused.push(problem);
      continue;
    }
    const person = read as PersonRow;
    logins.set(person.login, person.row);
    for (const card of person.cards) cards.set(card, person.row);
    if (person.credit) credited.push(person);
    const user = people.byLogin(person.login);
    if (!user) added.push(person);
    else if (isChange(user, person, people)) changed.push({ user, to: person });
    else same.push(person);
  }
  return { added, changed, unchanged: same.length, same, credited, refused };
}

/** Refuses a row of sums, and one whose cells may have slipped. A person called Total or Sum has more than a login and a balance. */
export function refusesRow(list: ImportedList, row: SheetRow): RefusedRow | undefined {
  const hasDetails = (["name", "lastName", "email", "card"] as const).some((field) =>
    cellsFor(list, row, field).some((cell) => !isTotal(cell) && (field === "card" || /^\D/.test(cell))),
  );
  const labels = (["login", "name", "lastName"] as const).flatMap((field) => cellsFor(list, row, field));
  if (!hasDetails && labels.slice(0, 1).some(isTotal)) return { row: row.row, why: "total", what: "" };
  return misplacedCell(list, row, ["credit"]);
}

function personIn(list: ImportedList, each: SheetRow, currency: string): PersonRow | RefusedRow {
  const { row, cells } = each;
  const all = (field: ImportField): readonly string[] => cellsFor(list, each, field);
  const one = (field: ImportField): string | undefined => all(field)[0];
  const wrong = (why: RowProblem, what = ""): RefusedRow => ({ row, why, what });
  const login = loginOf(one("login") ?? "");
  if (login === "") return wrong("no-login");
  if (!isLogin(login)) return wrong("bad-login", login);
  const texts = mapFields(textFields, one);
  const long = cells.find((cell) => cell.length > longestText) ?? findTooLong(texts);
  if (long !== undefined) return wrong("too-long", `${long.slice(0, 40)}…`);
  const { email } = texts;
  if (email !== undefined && !/^[^\s@]+@[^\s@]+$/.test(email)) return wrong("bad-email", email);
  const cards = all("card").map((card) => card.replace(/\s+/g, ""));
  const spoilt = cards.find(isSpoiltNumber);
  if (spoilt !== undefined) return wrong("spoilt-card", spoilt);
  const badCard = cards.find((card) => !/^[\x21-\x7e]{4,64}$/.test(card));
  if (badCard !== undefined) return wrong("bad-card", badCard);
  const code = one("code")?.replace(/\s+/g, "");
  if (code !== undefined && !/^\d{4,16}$/.test(code)) return wrong("code-refused", code);
  const pin = one("pin")?.replace(/\s+/g, "");
  if (pin !== undefined && !isPin(pin)) return wrong("bad-pin");
  const typedCredit = one("credit");
  const credit = typedCredit === undefined ? undefined : listedAmount(typedCredit, currency);
  if (typedCredit !== undefined && credit === undefined) return wrong("bad-credit", typedCredit);
  const name =
    one("name") ?? [one("firstName"), one("lastName")].filter((part) => part !== undefined).join(" ");
  const several = (field: ImportField): readonly string[] =>
    all(field)
      .flatMap((cell) => cell.split(/[,;|]/).map((each) => each.trim().slice(0, longestGroup)))
      .filter((each) => each !== "" && !each.includes("="));
  const groups = several("groups");
  const activities = several("activities");
  const logins = several("logins")
    .map(loginOf)
    .filter((each) => each !== login);
  const badLogin = logins.find((each) => !isLogin(each));
  if (badLogin !== undefined) return wrong("bad-login", badLogin);
  const limited = one("limited");
  const asksActivity = one("asksActivity");
  const release = one("release");
  const badAnswer = [limited, asksActivity].find(
    (cell) => cell !== undefined && listedAnswer(cell) === undefined,
  );
  if (badAnswer !== undefined) return wrong("bad-answer", badAnswer);
  return {
    row,
    login,
    cards,
    ...(name === "" ? {} : { name }),
    ...defined(texts),
    ...(groups.length === 0 ? {} : { groups }),
    ...(activities.length === 0 ? {} : { activities }),
    ...(limited === undefined ? {} : { limited: listedAnswer(limited) === true }),
    ...(logins.length === 0 ? {} : { logins }),
    ...(asksActivity === undefined ? {} : { asksActivity: listedAnswer(asksActivity) === true }),
    ...(release === undefined ? {} : { release: releaseOf(release) }),
    ...defined({ code, pin, credit }),
  };
}

/** Finds a text that is longer than its field allows. */
function findTooLong(
  texts: Readonly<Record<(typeof textFields)[number], string | undefined>>,
): string | undefined {
  const field = textFields.find((name) => (texts[name]?.length ?? 0) > personFields[name].maxLength);
  return field && texts[field];
}

const releaseOf = (cell: string): ReleaseMode =>
  /^man/i.test(cell) ? "manual" : /^auto/i.test(cell) ? "automatic" : "default";

function repeated(
  { row, login, cards }: PersonRow,
  logins: ReadonlyMap<string, number>,
  seen: ReadonlyMap<string, number>,
) {
  const before = logins.get(login);
  if (before !== undefined) return { row, why: "twice", what: String(before) } as const;
  const card = cards.find((each) => seen.has(each));
  return card === undefined ? undefined : ({ row, why: "card-twice", what: String(seen.get(card)) } as const);
}

function taken({ row, login, cards, code }: PersonRow, people: KnownPeople): RefusedRow | undefined {
  const own = people.byLogin(login)?.id;
  const isOthers = (holder: User["id"] | undefined): boolean => holder !== undefined && holder !== own;
  const card = cards.find((each) => isOthers(people.byCard(each)));
  if (card !== undefined) return { row, why: "card-taken", what: card };
  return code !== undefined && isOthers(people.byCode(code))
    ? { row, why: "code-refused", what: code }
    : undefined;
}

function isChange(user: User, to: PersonRow, people: KnownPeople): boolean {
  const differs = (["name", "limited", "release", ...textFields] as const).some(
    (key) => to[key] !== undefined && to[key] !== user[key],
  );
  const groups = ([...fieldsOfKind("units"), "logins"] as const).some(
    (key) => to[key] !== undefined && to[key].join() !== (user[key] ?? []).join(),
  );
  const ways =
    to.cards.some((card) => people.byCard(card) !== user.id) ||
    (to.code !== undefined && people.byCode(to.code) !== user.id);
  const isFirstPin = to.pin !== undefined && user.pin === undefined;
  const asks = fieldsOfKind("switch").some(
    (key) => to[key] !== undefined && to[key] !== (user[key] ?? false),
  );
  return differs || groups || ways || asks || isFirstPin;
}
