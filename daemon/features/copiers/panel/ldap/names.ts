// Reads and writes the names by which copiers bind and search (RFC 4514). Pure.
import { panelBase } from "#domain/printers/copier-panel.ts";

/** The attributes under which copiers look for what somebody typed as their login. */
export const loginAttributes: readonly string[] = [
  "uid",
  "userid",
  "cn",
  "samaccountname",
  "userprincipalname",
  "mail",
];

const peopleBase = `ou=people,${panelBase}`;

export type LdapName =
  | { readonly kind: "root" | "foreign" }
  | { readonly kind: "base"; readonly name: string }
  | { readonly kind: "copier"; readonly copier: string }
  | { readonly kind: "person"; readonly login: string };

export const personNameOf = (login: string): string =>
  `uid=${login.replaceAll(/^#|[\\,+"<>;=]/g, "\\$&")},${peopleBase}`;

const unescapeValue = (value: string): string =>
  value.replaceAll(
    /((?:\\[0-9a-f]{2})+)|\\([ \\,+"<>;=#])/gi,
    (_, pairs: string | undefined, sign: string) =>
      pairs === undefined
        ? sign
        : new TextDecoder().decode(
            Uint8Array.from(pairs.slice(1).split("\\"), (pair) => Number.parseInt(pair, 16)),
          ),
  );

/** Removes the capitals and spaces with which people type a base: "OU=People, DC=quoin". */
const normalize = (name: string): string => name.toLowerCase().replaceAll(" ", "");
const isBase = (name: string): boolean => name === panelBase || name === peopleBase;

/**
 * Besides distinguished names, this reads what a panel passes on as it was typed: `amelie`, `SCHOOL\amelie` and
 * `amelie@school.example`, each also with the base appended. No login or copier has a comma in its name.
 */
export function parseName(text: string): LdapName {
  const whole = normalize(text);
  if (whole === "") return { kind: "root" };
  if (isBase(whole)) return { kind: "base", name: whole };
  const [first = "", ...others] = text.split(",");
  const parent = normalize(others.join(","));
  const sign = first.indexOf("=");
  const value = sign < 0 ? first.trim() : unescapeValue(first.slice(sign + 1).trim());
  if (sign >= 0 && !loginAttributes.includes(normalize(first.slice(0, sign)))) return { kind: "foreign" };
  if (parent.startsWith(`ou=copiers,${panelBase}`)) return { kind: "copier", copier: value.toLowerCase() };
  return parent === "" || isBase(parent) ? { kind: "person", login: value } : { kind: "foreign" };
}
