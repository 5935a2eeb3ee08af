// Validates the users read from a source, field by field. An unusable field is dropped and reported, but the
// user is still imported. Pure.

import type { Money } from "#domain/money/money.ts";
import { fitOwnGroups } from "#domain/people/group-nesting.ts";
import { isLogin, normalizeLogin } from "#domain/people/login.ts";
import { personFields, textFields } from "#domain/people/person-fields.ts";
import type { SyncedFields } from "#domain/people/user-source.ts";
import type { AccountRemark, RowProblem } from "#features/lists/index.ts";
import { isPin, unwrapCode } from "#runtime/sheets/cells.ts";
import { findDamage } from "#runtime/sheets/damage.ts";
import { truncateCell } from "#runtime/sheets/table.ts";

/** A user as read from a source, before validation. */
export interface FoundPerson {
  /** Where an administrator finds this user: the row number in a list, or the login in a directory. */
  readonly row: string;
  readonly id: string;
  readonly login: string;
  readonly fields: SyncedFields;
  /** The user's cards. Absent if the source does not provide cards. */
  readonly cards?: readonly string[];
  /** Further names and addresses by which the user signs in or writes, the most important first. */
  readonly aliases?: readonly string[];
  readonly code?: string;
  /** An initial PIN and an opening credit. Each is applied only once. */
  readonly pin?: string;
  readonly credit?: Money;
  /** An end of the account that is not understood. The user keeps the end that they have. */
  readonly unreadEnd?: string;
  /** True if the account is disabled in the source. */
  readonly disabled: boolean;
  /** True beside `disabled` if the source reports that the entry was deleted. */
  readonly isDeleted?: boolean;
}

export interface PersonProblem {
  readonly row: string;
  readonly why: RowProblem | AccountRemark["why"];
  readonly what: string;
}

export interface CheckedPerson {
  /** The validated user. Absent if they have no usable login or id. */
  readonly person?: FoundPerson;
  readonly problems: readonly PersonProblem[];
  /** The ids of people who have not left, even if no usable row is theirs. */
  readonly staying?: readonly string[];
  /** What a skipped row would give, since a later run may apply it. */
  readonly waiting?: SyncedFields;
}

const maxTextLength = 200;
const maxGroupNameLength = 64;
const maxActivities = 50;
export const maxAliases = 50;

/** The maximum length of any text from a source. A field's own limit applies if it is lower. */
function maxLengthOf(field: string): number {
  const name = textFields.find((each) => each === field);
  return name ? Math.min(maxTextLength, personFields[name].maxLength) : maxTextLength;
}

/**
 * Reduces a text to one line without control characters, since names appear on terminals and printed slips.
 */
const toSingleLine = (text: string): string => text.replaceAll(/[\p{Cc}\p{Zl}\p{Zp}]+/gu, " ").trim();

/**
 * Removes commas and equals signs from a group name. Those characters are separators in lists of groups and
 * in lists of group prices.
 */
export const groupName = (name: string): string =>
  toSingleLine(name).replaceAll(/(?:(?<!\s)\s+)?[,=]\s*/g, " ");

export function checkPerson(
  found: FoundPerson,
  isValidLogin: (login: string) => boolean = isLogin,
): CheckedPerson {
  const problems: PersonProblem[] = [];
  const report = (reason: RowProblem, detail: string): void =>
    void problems.push({ row: found.row, why: reason, what: truncateCell(detail) });
  const login = normalizeLogin(found.login);
  if (login === "" || found.id === "") report("no-login", "");
  else if (!isValidLogin(login)) report("bad-login", login);
  if (problems.length > 0) return { problems };
  if (found.unreadEnd !== undefined) report("bad-end", found.unreadEnd);
  const { email, groups, activities, ...rest } = found.fields;
  const fields: Record<string, unknown> = {};
  for (const [field, value] of Object.entries(rest)) {
    const text = typeof value === "string" ? toSingleLine(value) : value;
    if (typeof text === "string" && text.length > maxLengthOf(field)) report("too-long", text);
    else fields[field] = text;
  }
  if (email !== undefined && email !== "" && !(email.length <= 254 && /^[^\s@]+@[^\s@]+$/.test(email)))
    report("bad-email", email);
  else if (email !== undefined) fields["email"] = email;
  for (const [field, names] of Object.entries({ groups, activities })) {
    if (names === undefined) continue;
    const usable = [...new Set(names.map(groupName))].filter((name) => name !== "").sort();
    const long = usable.find((name) => name.length > maxGroupNameLength);
    if (long !== undefined) report("too-long", long);
    const short = usable.filter((name) => name.length <= maxGroupNameLength);
    const kept = field === "groups" ? fitOwnGroups(short) : short.slice(0, maxActivities);
    if (kept.length < short.length) report("too-long", short.slice(kept.length).join(", "));
    fields[field] = kept;
  }
  const cards = found.cards && checkCards(found.cards, report);
  const { pin, ...withoutPin } = found;
  if (pin !== undefined && !isPin(pin)) report("bad-pin", "");
  const opening = pin !== undefined && isPin(pin) ? { pin } : {};
  const aliases = found.aliases && {
    aliases: checkAliases(found.aliases, found.disabled ? () => {} : report),
  };
  const person = { ...withoutPin, ...opening, ...aliases, login, fields: fields as SyncedFields };
  return { person: cards ? { ...person, cards } : person, problems };
}

/** Microsoft's name for a guest, and a Windows name, which is found by its login anyway. Nobody misses them. */
const isMadeUpName = (name: string): boolean => name.includes("#ext#") || name.includes("\\");

/** An alias is looked up like a login, so it must have the form of one. */
function checkAliases(
  given: readonly string[],
  report: (reason: RowProblem, detail: string) => void,
): readonly string[] {
  const aliases: string[] = [];
  for (const name of new Set(given.map(normalizeLogin))) {
    if (isLogin(name) && aliases.length < maxAliases) aliases.push(name);
    else if (name !== "" && !isMadeUpName(name)) report("bad-alias", name);
  }
  return aliases;
}

function checkCards(
  typed: readonly string[],
  report: (reason: RowProblem, detail: string) => void,
): readonly string[] {
  return typed.flatMap((text) => {
    // Strip the technology prefix that SUPANN puts before the number, as in `{MIFARE}04A1B2C3`.
    const card = unwrapCode(text)
      .replace(/^\{[^}]*\}/, "")
      .replace(/\s+/g, "");
    if (card === "") return [];
    // A directory may have been filled from a spreadsheet.
    const isShortened = findDamage(card, "code") === "shortened";
    const problem = isShortened ? "shortened" : /^[\x21-\x7e]{4,64}$/.test(card) ? undefined : "bad-card";
    if (problem) report(problem, card);
    return problem ? [] : [card];
  });
}
