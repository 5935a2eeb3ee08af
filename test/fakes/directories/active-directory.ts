// Builds Active Directory-style entries for an OpenLDAP server: binary ids, account flags, timestamps in
// ticks, and a domain controller's update sequence number (USN).
import { createHash } from "node:crypto";

interface DomainUser {
  /** The login name, which Active Directory stores as `sAMAccountName`. */
  readonly login: string;
  readonly name: string;
  /** Organisational unit. */
  readonly unit: string;
  readonly department?: string;
  /** Names of the groups that the user belongs to. */
  readonly groups?: readonly string[];
  readonly isDisabled?: true;
  /** `accountExpires`: ticks of 100 ns since 1601. */
  readonly expires?: string;
  /** Active Directory's update sequence number (USN) of the user's last change. */
  readonly changedAt?: number;
  /** The entry is a computer, which Active Directory stores as a user of another category. */
  readonly isComputer?: true;
}

export interface Domain {
  readonly users: readonly DomainUser[];
  /** Maps each group to its parent groups. */
  readonly groups: Readonly<Record<string, readonly string[]>>;
}

/** The highest update sequence number (USN) that the domain controller reports. */
export const newestChange = 5_000;
export const controller = "dc1.school.example";

/**
 * An LDAP schema that defines the Active Directory attributes together with their matching rules. OpenLDAP's
 * own copy of Microsoft's schema lacks the matching rules.
 */
export const domainSchema = `
attributetype ( 1.2.840.113556.1.4.221 NAME 'sAMAccountName' EQUALITY caseIgnoreMatch SYNTAX 1.3.6.1.4.1.1466.115.121.1.15 SINGLE-VALUE )
attributetype ( 1.2.840.113556.1.4.8 NAME 'userAccountControl' EQUALITY integerMatch SYNTAX 1.3.6.1.4.1.1466.115.121.1.27 SINGLE-VALUE )
attributetype ( 1.2.840.113556.1.4.159 NAME 'accountExpires' EQUALITY integerMatch SYNTAX 1.3.6.1.4.1.1466.115.121.1.27 SINGLE-VALUE )
attributetype ( 1.2.840.113556.1.4.2 NAME 'objectGUID' EQUALITY octetStringMatch SYNTAX 1.3.6.1.4.1.1466.115.121.1.40 SINGLE-VALUE )
attributetype ( 1.2.840.113556.1.4.782 NAME 'objectCategory' EQUALITY caseIgnoreMatch SYNTAX 1.3.6.1.4.1.1466.115.121.1.15 SINGLE-VALUE )
attributetype ( 1.2.840.113556.1.2.102 NAME 'memberOf' EQUALITY distinguishedNameMatch SYNTAX 1.3.6.1.4.1.1466.115.121.1.12 )
attributetype ( 1.2.840.113556.1.2.141 NAME 'department' EQUALITY caseIgnoreMatch SYNTAX 1.3.6.1.4.1.1466.115.121.1.15 SINGLE-VALUE )
attributetype ( 1.2.840.113556.1.2.120 NAME 'uSNChanged' EQUALITY integerMatch ORDERING integerOrderingMatch SYNTAX 1.3.6.1.4.1.1466.115.121.1.27 SINGLE-VALUE )
attributetype ( 1.2.840.113556.1.4.1341 NAME 'highestCommittedUSN' SYNTAX 1.3.6.1.4.1.1466.115.121.1.27 SINGLE-VALUE )
attributetype ( 1.2.840.113556.1.4.619 NAME 'dnsHostName' SYNTAX 1.3.6.1.4.1.1466.115.121.1.15 SINGLE-VALUE )
objectclass ( 1.2.840.113556.1.5.9 NAME 'user' SUP organizationalPerson STRUCTURAL MAY ( sAMAccountName $ userAccountControl $ accountExpires $ objectGUID $ objectCategory $ memberOf $ department $ uSNChanged $ displayName $ mail ) )
objectclass ( 1.2.840.113556.1.5.8 NAME 'group' SUP top STRUCTURAL MUST cn MAY memberOf )
`;

export const domainRoot = `dn:\ndnsHostName: ${controller}\nhighestCommittedUSN: ${newestChange}\n`;

const ldifLine = (name: string, value: string | undefined): string =>
  value === undefined ? "" : `${name}:: ${Buffer.from(value).toString("base64")}\n`;

/** Escapes commas, which would otherwise separate the parts of a DN. */
const escapeDnValue = (name: string): string => name.replaceAll(",", "\\,");

const normalAccount = 512;
const accountDisabled = 2;

/** Derives a stable 16-byte GUID from the login. */
export const guidOf = (login: string): Buffer => createHash("sha256").update(login).digest().subarray(0, 16);

export function domainLdif(base: string, { users, groups }: Domain): string {
  const dnOfGroup = (name: string): string => `CN=${escapeDnValue(name)},OU=Groups,${base}`;
  const heldBy = (names: readonly string[]): string =>
    names.map((name) => ldifLine("memberOf", dnOfGroup(name))).join("");
  const units = ["Groups", ...new Set(users.map(({ unit }) => unit))];
  return [
    ...units.map(
      (unit) =>
        `${ldifLine("dn", `OU=${unit},${base}`)}objectClass: organizationalUnit\n${ldifLine("ou", unit)}`,
    ),
    ...Object.entries(groups).map(
      ([name, holders]) =>
        `${ldifLine("dn", dnOfGroup(name))}objectClass: group\n${ldifLine("cn", name)}${heldBy(holders)}`,
    ),
    ...users.map((user) => {
      const {
        login,
        name,
        unit,
        department,
        isDisabled,
        isComputer,
        expires = "9223372036854775807",
        changedAt = 1,
      } = user;
      const facts = [
        ldifLine("dn", `CN=${escapeDnValue(name)},OU=${unit},${base}`),
        "objectClass: user\n",
        ldifLine("cn", name),
        ldifLine("sn", name),

        ldifLine("displayName", name),
        ldifLine("sAMAccountName", login),
        ldifLine("department", department),
        ldifLine("userPassword", `${login} secret`),
        `objectGUID:: ${guidOf(login).toString("base64")}\n`,
        `objectCategory: ${isComputer ? "computer" : "person"}\n`,
        `userAccountControl: ${normalAccount + (isDisabled ? accountDisabled : 0)}\n`,
        `accountExpires: ${expires}\nuSNChanged: ${changedAt}\n`,
        heldBy(user.groups ?? []),
      ];
      return facts.join("");
    }),
  ].join("\n");
}
