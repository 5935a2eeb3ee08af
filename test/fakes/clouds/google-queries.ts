// Reads the parameters `query` and `fields` of Google's Directory API.
// Sources: Google's guide "Search for users", and the discovery document of admin directory_v1 as the package
// @googleapis/admin carries it.
import { isSameText, type Json } from "./exchange.ts";
import type { WorkspaceUser } from "./workspace-directory.ts";

type UserTest = (user: WorkspaceUser) => boolean;

const valuesOf = (entries: readonly Json[] | undefined, key: string): unknown[] =>
  (entries ?? []).flatMap((entry) => entry[key] ?? []);

const textFields: Readonly<Record<string, (user: WorkspaceUser) => readonly unknown[]>> = {
  "": (user) => [user.name.givenName, user.name.familyName, user.primaryEmail],
  name: ({ name }) => [`${name.givenName} ${name.familyName}`],
  email: (user) => [user.primaryEmail, ...(user.aliases ?? [])],
  givenName: ({ name }) => [name.givenName],
  familyName: ({ name }) => [name.familyName],
  externalId: (user) => valuesOf(user.externalIds, "value"),
  orgName: (user) => valuesOf(user.organizations, "name"),
  orgTitle: (user) => valuesOf(user.organizations, "title"),
  orgDepartment: (user) => valuesOf(user.organizations, "department"),
  orgCostCenter: (user) => valuesOf(user.organizations, "costCenter"),
};

const flagFields: Readonly<Record<string, keyof WorkspaceUser>> = {
  isAdmin: "isAdmin",
  isDelegatedAdmin: "isDelegatedAdmin",
  isSuspended: "suspended",
  isArchived: "archived",
};

/** Returns the test that a query stands for, or undefined if the query is not understood. */
export function readUserQuery(query: string): UserTest | undefined {
  const tests: UserTest[] = [];
  for (let rest = query.trim(); rest !== "";) {
    const match = /^(?:([\w.]+)([=:]))?(?:'((?:[^'\\]|\\.)*)'|([^\s'=:]+))(?: +|$)/.exec(rest);
    if (!match) return undefined;
    const [clause, field = "", operator = ":", quoted, bare] = match;
    const test = readClause(field, operator, bare ?? quoted!.replace(/\\(.)/g, "$1"));
    if (!test) return undefined;
    tests.push(test);
    rest = rest.slice(clause.length);
  }
  return (user) => tests.every((test) => test(user));
}

function readClause(field: string, operator: string, value: string): UserTest | undefined {
  const [flag, texts] = [flagFields[field], textFields[field]];
  if (flag && operator === "=" && /^(true|false)$/.test(value)) return (user) => String(user[flag]) === value;
  const wanted = value.toLowerCase();
  // A unit includes the units below it.
  if (field === "orgUnitPath" && operator === "=" && value.startsWith("/"))
    return (user) => `${user.orgUnitPath.toLowerCase()}/`.startsWith(wanted.replace(/\/?$/, "/"));
  if (!texts) return undefined;
  const asWords = (text: string): string => ` ${text.replace(/[^\p{L}\p{N}]+/gu, " ")} `;
  const matches = (text: string): boolean => {
    if (operator === "=") return isSameText(text, value);
    return wanted.endsWith("*")
      ? text.startsWith(wanted.slice(0, -1))
      : asWords(text).includes(asWords(wanted));
  };
  return (user) => texts(user).some((text) => matches(String(text).toLowerCase()));
}

const userFields = `addresses agreedToTerms aliases archivalTime archived changePasswordAtNextLogin creationTime
  customerId customSchemas deletionTime emails etag externalIds gender id ims includeInGlobalAddressList
  ipWhitelisted isAdmin isDelegatedAdmin isEnforcedIn2Sv isEnrolledIn2Sv isGuestUser isMailboxSetup keywords kind
  languages lastLoginTime locations name nonEditableAliases notes organizations orgUnitPath phones posixAccounts
  primaryEmail recoveryEmail recoveryPhone relations sshPublicKeys suspended suspensionReason suspensionTime
  thumbnailPhotoEtag thumbnailPhotoUrl websites`;
const groupFields =
  "adminCreated aliases description directMembersCount email etag id kind name nonEditableAliases";
const memberFields = "delivery_settings email etag id kind role status type";
const knownFields = { users: userFields, groups: groupFields, members: memberFields };

export type ListName = keyof typeof knownFields;

/** Turns `a,b(c,d/e)` into the paths a, b/c and b/d/e. Returns undefined if one is not in the list's schema. */
export function readFields(fields: string, list: ListName): string[][] | undefined {
  const paths: string[][] = [];
  const open: string[][] = [];
  for (const [, name = "", sign] of fields.replaceAll(" ", "").matchAll(/([^,()]*)([,()]|$)/g)) {
    if (sign === "(") open.push(name.split("/"));
    else if (name !== "") paths.push([...open.flat(), ...name.split("/")]);
    if (sign === ")" && !open.pop()) return undefined;
  }
  const known = ["*", ...knownFields[list].split(/\s+/)];
  const isKnown = ([first = "", second = "*"]: string[]): boolean =>
    first === list ? known.includes(second) : ["*", "kind", "etag", "nextPageToken"].includes(first);
  return open.length === 0 && paths.every(isKnown) ? paths : undefined;
}

export function pickFields(value: unknown, paths: readonly (readonly string[])[]): unknown {
  if (paths.some((path) => path.length === 0) || typeof value !== "object" || value === null) return value;
  if (Array.isArray(value)) return value.map((item) => pickFields(item, paths));
  const picked = Object.entries(value).flatMap(([key, inner]) => {
    const below = paths.filter(([first]) => first === key || first === "*").map((path) => path.slice(1));
    return below.length > 0 ? [[key, pickFields(inner, below)]] : [];
  });
  return Object.fromEntries(picked);
}
