// Reads what a sign-in service says about a person: attributes by their usual names, groups and department.

import type { IdentityProvider } from "#domain/access/identity-provider.ts";
import { defined } from "#domain/defined.ts";
import { foldForSearch } from "#domain/search-text.ts";
import type { ProviderMemberships } from "#state/people/service-groups.ts";
import type { PersonFacts } from "./protocol.ts";

const namesByOid: ReadonlyMap<string, string> = new Map([
  ["0.9.2342.19200300.100.1.1", "uid"],
  ["0.9.2342.19200300.100.1.3", "mail"],
  ["1.3.6.1.4.1.5923.1.1.1.1", "eduPersonAffiliation"],
  ["1.3.6.1.4.1.5923.1.1.1.5", "eduPersonPrimaryAffiliation"],
  ["1.3.6.1.4.1.5923.1.1.1.6", "eduPersonPrincipalName"],
  ["1.3.6.1.4.1.5923.1.1.1.7", "eduPersonEntitlement"],
  ["1.3.6.1.4.1.5923.1.1.1.9", "eduPersonScopedAffiliation"],
  ["1.3.6.1.4.1.5923.1.5.1.1", "isMemberOf"],
  ["1.3.6.1.4.1.25178.1.2.9", "schacHomeOrganization"],
  ["2.16.840.1.113730.3.1.2", "departmentNumber"],
  ["2.16.840.1.113730.3.1.241", "displayName"],
  ["2.5.4.3", "cn"],
  ["2.5.4.4", "sn"],
  ["2.5.4.11", "ou"],
  ["2.5.4.42", "givenName"],
]);

/** Returns the usual name of a SAML attribute that is sent under its OID. Other names stay. */
export const toUsualName = (name: string): string => namesByOid.get(name.replace(/^urn:oid:/, "")) ?? name;

/** Returns the values of an attribute, which the settings may name by its OID. */
export function valuesOf(facts: PersonFacts, attribute: string): readonly string[] {
  const name = [attribute, toUsualName(attribute)].find((each) => Object.hasOwn(facts, each));
  return name === undefined ? [] : (facts[name] ?? []);
}

const maxGroupLength = 64;
const maxDepartmentLength = 200;

/** A directory's `cn=staff,ou=groups,…` and Keycloak's `/staff` both name "staff". */
function toUnitName(value: string): string {
  const first = /^(?:cn|ou)=((?:\\.|[^,\\]){1,400})(?:,|$)/i.exec(value)?.[1];
  return (first?.replaceAll(/\\(.)/g, "$1") ?? value.replace(/^\//, "")).trim();
}

/** Whether Microsoft left the groups out, as it does for a person who has more than 150 or 200. */
export const hasTooManyGroups = (facts: PersonFacts): boolean =>
  ["hasgroups", "http://schemas.microsoft.com/claims/groups.link"].some((name) => name in facts);

/** Reads a person's groups and department. `unusable` are the values that cannot be such a name. */
export function readMemberships(
  { groupsAttribute, departmentAttribute }: IdentityProvider,
  facts: PersonFacts,
): { readonly brought: ProviderMemberships; readonly unusable: readonly string[] } {
  const namesIn = (attribute: string | undefined): string[] =>
    attribute === undefined ? [] : valuesOf(facts, attribute).map(toUnitName).filter(Boolean);
  const isGroupName = (name: string): boolean => name.length <= maxGroupLength && !/[,=\p{Cc}]/u.test(name);
  const isDepartmentName = (name: string): boolean =>
    name.length <= maxDepartmentLength && !/\p{Cc}/u.test(name);
  const named = namesIn(groupsAttribute);
  const distinct = new Map(named.filter(isGroupName).map((name) => [foldForSearch(name), name]));
  const departments = namesIn(departmentAttribute).slice(0, 1);
  // A service sends no attribute for a person who is in no group.
  const knowsGroups = groupsAttribute !== undefined && (named.length > 0 || !hasTooManyGroups(facts));
  return {
    brought: defined({
      groups: knowsGroups ? [...distinct.values()].sort() : undefined,
      department: departments.find(isDepartmentName),
    }),
    unusable: [
      ...named.filter((name) => !isGroupName(name)),
      ...departments.filter((name) => !isDepartmentName(name)),
    ],
  };
}

/** AD FS's claim in SAML and in OpenID Connect, and the directories' attributes passed on under their own names. */
const windowsClaimPattern = /(^|\/)(win(dows)?|(onpremises)?sam)accountname$/i;

/** Reads what Windows calls a person. A name with its domain comes first. */
export function readWindowsName(facts: PersonFacts): string | undefined {
  const names = Object.entries(facts)
    .flatMap(([claim, values]) => (windowsClaimPattern.test(claim) ? values : []))
    .filter((name) => /^[^,;\p{Cc}]{1,100}$/u.test(name));
  return names.find((name) => name.includes("\\")) ?? names[0];
}
