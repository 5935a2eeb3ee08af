// The entries that a copier can read. Pure.

import type { User } from "#domain/people/user.ts";
import { panelBase } from "#domain/printers/copier-panel.ts";
import { type Entry, oids, type SearchRequest } from "./messages.ts";
import { personNameOf } from "./names.ts";

/** All that a copier learns about somebody. */
export interface PanelPerson extends Pick<User, "login" | "name" | "email"> {
  /** Names the entry of somebody who shares their login: the copier binds with that name next. */
  readonly loginWithDomain?: string;
}

/** Canon's copiers read their base from here when none is typed. */
export const rootEntry: Entry = {
  name: "",
  attributes: {
    objectClass: ["top"],
    namingContexts: [panelBase],
    defaultNamingContext: [panelBase],
    supportedLDAPVersion: ["2", "3"],
    supportedExtension: [oids.startTls, oids.whoAmI],
  },
};

export const buildBaseEntry = (name: string): Entry => ({
  name,
  attributes: { objectClass: ["top", name === panelBase ? "domain" : "organizationalUnit"] },
});

/** The entry fits the filters that copiers have for OpenLDAP and those for Active Directory. */
export const buildPersonEntry = ({ login, loginWithDomain, name, email }: PanelPerson): Entry => ({
  name: personNameOf(loginWithDomain ?? login),
  attributes: {
    objectClass: ["top", "person", "organizationalPerson", "inetOrgPerson", "user"],
    uid: [login],
    sAMAccountName: [login],
    cn: [name],
    displayName: [name],
    ...(email ? { mail: [email] } : {}),
  },
});

/** Leaves only the attributes that a search asks for. */
export function selectAttributes(entry: Entry, { attributes: asked, typesOnly }: SearchRequest): Entry {
  const wantsAll = asked.length === 0 || asked.includes("*") || (entry === rootEntry && asked.includes("+"));
  const selected = Object.entries({ ...entry.attributes, distinguishedName: [entry.name] })
    .filter(([type]) => asked.includes(type.toLowerCase()) || (wantsAll && type in entry.attributes))
    .map(([type, values]) => [type, typesOnly ? [] : values]);
  return { name: entry.name, attributes: Object.fromEntries(selected) };
}
