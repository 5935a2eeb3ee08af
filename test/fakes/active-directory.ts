// Entries as Active Directory has them, for OpenLDAP's server: binary ids, flags of accounts, ticks, and the count of a domain controller.
import { createHash } from "node:crypto";

interface DomainUser {
  /** `sAMAccountName` */
  readonly login: string;
  readonly name: string;
  /** Organisational unit. */
  readonly unit: string;
  readonly department?: string;
  /** Names of the groups that hold them. */
  readonly groups?: readonly string[];
  readonly isDisabled?: true;
  /** `accountExpires`: ticks of 100 ns since 1601. */
  readonly expires?: string;
  /** Count of changes at which they were changed last. */
  readonly changedAt?: number;
  /** Machines are users, too, of another category. */
  readonly isComputer?: true;
}

export interface Domain {
  readonly users: readonly DomainUser[];
  /** Group → groups that hold it. */
  readonly groups: Readonly<Record<string, readonly string[]>>;
}

/** Count of changes of the domain controller. */
export const newestChange = 5_000;
export const controller = "dc1.school.example";

/** Attributes with their own ids and rules of comparison; OpenLDAP's copy of Microsoft's schema compares none of them. */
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

const text = (name: string, value: string | undefined): string =>
  value === undefined ? "" : `${name}:: ${Buffer.from(value).toString("base64")}\n`;

/** Commas within a name belong to it. */
const escaped = (name: string): string => name.replaceAll(",", "\\,");

const normalAccount = 512;
const accountDisabled = 2;

/** Sixteen bytes, the same for a login at each start. */
export const guidOf = (login: string): Buffer => createHash("sha256").update(login).digest().subarray(0, 16);

export function domainLdif(base: string, { users, groups }: Domain): string {
  const dnOfGroup = (name: string): string => `CN=${escaped(name)},OU=Groups,${base}`;
  const heldBy = (names: readonly string[]): string =>
    names.map((name) => text("memberOf", dnOfGroup(name))).join("");
  const units = ["Groups", ...new Set(users.map(({ unit }) => unit))];
  return [
    ...units.map(
      (unit) => `${text("dn", `OU=${unit},${base}`)}objectClass: organizationalUnit\n${text("ou", unit)}`,
    ),
    ...Object.entries(groups).map(
      ([name, holders]) =>
        `${text("dn", dnOfGroup(name))}objectClass: group\n${text("cn", name)}${heldBy(holders)}`,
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
        text("dn", `CN=${escaped(name)},OU=${unit},${base}`),
        "objectClass: user\n",
        text("cn", name),
        text("sn", name),

        text("displayName", name),
        text("sAMAccountName", login),
        text("department", department),
        text("userPassword", `${login} secret`),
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
