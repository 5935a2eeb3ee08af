// Runs a real OpenLDAP server with a school's users, in three separate directory trees ("realms") with nested
// groups. One account for reading the directory has a limit on search results, and another has none.
import { type ChildProcess, spawn, spawnSync } from "node:child_process";
import { createHash } from "node:crypto";
import { mkdir, mkdtemp, readFile, rm, writeFile } from "node:fs/promises";
import { connect } from "node:net";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { systemClock } from "#runtime/clock.ts";
import { toolPath } from "#test/setup/tools.ts";
import { freePort } from "../free-port.ts";
import { type Domain, domainLdif, domainRoot, domainSchema } from "./active-directory.ts";

export interface DirectoryPerson {
  readonly uid: string;
  readonly name?: string;
  readonly mail?: string;
  /** Organisational unit below `people`. */
  readonly unit?: string;
  readonly cards?: readonly string[];
  /** Expiry time, in the form `yyyyMMddHHmmssZ`. */
  readonly expires?: string;
  readonly affiliation?: string;
  /** Code of the organisational entity that the person belongs to; a key of the realm's `entities`. */
  readonly entity?: string;
}

export interface DirectoryGroup {
  readonly cn: string;
  /** Logins of users, or `group:` followed by the name of a nested group. */
  readonly members: readonly string[];
}

export interface Realm {
  readonly people: readonly DirectoryPerson[];
  readonly groups?: readonly DirectoryGroup[];
  /**
   * Names of the organisational entities that people can belong to, by code. Their LDAP entries are stored
   * next to the users'.
   */
  readonly entities?: Readonly<Record<string, string>>;
  /** Additional entries in Active Directory's format. */
  readonly domain?: Domain;
  /** Further entries, as LDIF. */
  readonly more?: string;
}

export interface Slapd extends AsyncDisposable {
  /** `ldap://127.0.0.1:…` */
  readonly plain: string;
  /** `ldaps://localhost:…`, with a certificate for that name. */
  readonly secure: string;
  /** The server's self-signed certificate. */
  readonly certificate: string;
  /**
   * Restarts the server on the same ports with new contents. Each realm is one directory tree with its people
   * and groups.
   */
  replace(realms: Readonly<Record<string, Realm>>): Promise<void>;
}

export const baseOf = (realm: string): string => `dc=${realm},dc=example`;
/** Base DN of the Active Directory-style entries. */
export const domainOf = (realm: string): string => `ou=domain,${baseOf(realm)}`;
/** DN of the account that can read all entries. */
export const readerOf = (realm: string): string => `cn=reader,${baseOf(realm)}`;
/** DN of an ordinary account, whose searches return at most ten entries. */
export const limitedReaderOf = (realm: string): string => `cn=ordinary,${baseOf(realm)}`;
/** DN of the account that can change all entries. It has the readers' password. */
export const managerOf = (realm: string): string => `cn=manager,${baseOf(realm)}`;
export const readerPassword = "read only";

const schema = `
attributetype ( 1.3.6.1.4.1.5923.1.1.1.5 NAME 'eduPersonPrimaryAffiliation' EQUALITY caseIgnoreMatch SYNTAX 1.3.6.1.4.1.1466.115.121.1.15 SINGLE-VALUE )
attributetype ( 1.3.6.1.4.1.7135.1.2.1.13 NAME 'supannEntiteAffectationPrincipale' EQUALITY caseIgnoreMatch SYNTAX 1.3.6.1.4.1.1466.115.121.1.15 SINGLE-VALUE )
attributetype ( 1.3.6.1.4.1.7135.1.2.1.99 NAME 'supannCMSIdEtiquette' EQUALITY caseIgnoreMatch SYNTAX 1.3.6.1.4.1.1466.115.121.1.15 )
attributetype ( 1.3.6.1.4.1.25178.1.2.17 NAME 'schacExpiryDate' EQUALITY generalizedTimeMatch SYNTAX 1.3.6.1.4.1.1466.115.121.1.24 SINGLE-VALUE )
attributetype ( 1.3.6.1.4.1.7135.1.2.1.10 NAME 'supannCodeEntite' EQUALITY caseIgnoreMatch SYNTAX 1.3.6.1.4.1.1466.115.121.1.15 SINGLE-VALUE )
objectclass ( 1.3.6.1.4.1.7135.1.2.2.2 NAME 'supannEntite' SUP top AUXILIARY MAY ( supannCodeEntite ) )
objectclass ( 1.3.6.1.4.1.7135.1.2.2.1 NAME 'supannPerson' SUP top AUXILIARY MAY ( eduPersonPrimaryAffiliation $ supannEntiteAffectationPrincipale $ supannCMSIdEtiquette $ schacExpiryDate ) )
`;

/** Derives a stable UUID from the DN. */
const uuidOf = (dn: string): string =>
  createHash("sha256")
    .update(dn)
    .digest("hex")
    .replace(/^(.{8})(.{4}).(.{3}).(.{3})(.{12}).*$/, "$1-$2-4$3-a$4-$5");

const line = (name: string, value: string | undefined): string =>
  value === undefined ? "" : `${name}:: ${Buffer.from(value).toString("base64")}\n`;

function ldifOf(
  realm: string,
  { people, groups = [], entities = {}, domain, more: moreEntries }: Realm,
): string {
  const base = baseOf(realm);
  const dnOf = ({ uid, unit = "students" }: DirectoryPerson): string =>
    `uid=${uid},ou=${unit},ou=people,${base}`;
  const dns = new Map(people.map((person) => [person.uid, dnOf(person)]));
  const entry = (dn: string, lines: string): string =>
    `${line("dn", dn)}entryUUID: ${uuidOf(dn)}\n${lines}\n`;
  const account = (cn: string): string =>
    entry(
      `cn=${cn},${base}`,
      `objectClass: organizationalRole\nobjectClass: simpleSecurityObject\ncn: ${cn}\nuserPassword: ${readerPassword}\n`,
    );
  const unit = (ou: string, above: string): string =>
    entry(`ou=${ou},${above}`, `objectClass: organizationalUnit\n${line("ou", ou)}`);
  return [
    entry(base, `objectClass: dcObject\nobjectClass: organization\ndc: ${realm}\no: ${realm}\n`),
    account("reader"),
    account("ordinary"),
    ...["people", "groups", "structures", "domain"].map((ou) => unit(ou, base)),
    ...Object.entries(entities).map(([code, name]) =>
      entry(
        `ou=${code},ou=structures,${base}`,
        `objectClass: organizationalUnit\nobjectClass: supannEntite\n${line("ou", code)}${line("supannCodeEntite", code)}${line("description", name)}`,
      ),
    ),
    ...[...new Set(people.map(({ unit: ou = "students" }) => ou))].map((ou) => unit(ou, `ou=people,${base}`)),
    ...people.map((person) => {
      const { uid, name = uid, mail, unit: ou, cards = [], expires, affiliation, entity } = person;
      const classes = "objectClass: inetOrgPerson\nobjectClass: supannPerson\n";
      const facts = [
        line("uid", uid),
        line("cn", name),
        line("sn", name),
        line("displayName", name),
        line("userPassword", `${uid} secret`),
      ];
      const more = [line("mail", mail), line("departmentNumber", ou), line("schacExpiryDate", expires)];
      const belongs = [
        line("eduPersonPrimaryAffiliation", affiliation),
        line("supannEntiteAffectationPrincipale", entity),
      ];
      const kinds = [...belongs, ...cards.map((card) => line("supannCMSIdEtiquette", card))];
      return entry(dnOf(person), `${classes}${[...facts, ...more, ...kinds].join("")}`);
    }),
    ...groups.map(({ cn, members }) => {
      const dnOfMember = (member: string): string =>
        member.startsWith("group:")
          ? `cn=${member.slice(6)},ou=groups,${base}`
          : (dns.get(member) ?? `uid=${member},${base}`);
      const listed = members.map((member) => line("member", dnOfMember(member))).join("");
      return entry(`cn=${cn},ou=groups,${base}`, `objectClass: groupOfNames\n${line("cn", cn)}${listed}`);
    }),
    ...(domain ? [domainLdif(domainOf(realm), domain)] : []),
    moreEntries ?? "",
  ].join("\n");
}

export interface SlapdOptions {
  /** Without a certificate, the server refuses StartTLS. */
  readonly lacksCertificate?: true;
  /** The only client certificate (PEM) that gets in. Its owner, `cn=reader`, reads the first realm. */
  readonly clientCertificate?: string;
  /** Whether the password policy `cn=policy` of each realm applies. */
  readonly hasPasswordPolicy?: true;
}

const settingsOf = (directory: string, realms: readonly string[], options: SlapdOptions): string =>
  [
    ...["core", "cosine", "nis", "inetorgperson"].map((name) => `include /etc/ldap/schema/${name}.schema`),
    `include ${directory}/school.schema`,
    `rootDSE ${directory}/root.ldif`,
    "modulepath /usr/lib/ldap",
    "moduleload back_mdb",
    ...(options.lacksCertificate
      ? []
      : [`TLSCertificateFile ${directory}/server.pem`, `TLSCertificateKeyFile ${directory}/server.key`]),
    ...(options.hasPasswordPolicy ? ["moduleload ppolicy"] : []),
    ...(options.clientCertificate
      ? [
          `TLSCACertificateFile ${directory}/client.pem`,
          "TLSVerifyClient demand",
          `authz-regexp "^cn=reader$" "${readerOf(realms[0] ?? "")}"`,
        ]
      : []),
    `pidfile ${directory}/pid`,
    ...realms.flatMap((realm) => [
      "database mdb",
      `suffix "${baseOf(realm)}"`,
      `directory ${directory}/${realm}`,
      `rootdn "${managerOf(realm)}"`,
      `rootpw "${readerPassword}"`,
      "maxsize 268435456",
      "dbnosync",
      "index objectClass,uid,entryUUID,member,modifyTimestamp eq",
      // The size limit also applies to paged searches.
      `limits dn.exact="${readerOf(realm)}" size=unlimited`,
      `limits dn.exact="${limitedReaderOf(realm)}" size=10`,
      `access to attrs=userPassword by anonymous auth by * none`,
      `access to * by dn.exact="${readerOf(realm)}" read by dn.exact="${limitedReaderOf(realm)}" read by users read by * none`,
      ...(options.hasPasswordPolicy
        ? ["overlay ppolicy", `ppolicy_default "cn=policy,${baseOf(realm)}"`, "ppolicy_use_lockout"]
        : []),
    ]),
  ].join("\n");

const run = (program: string, ...args: string[]): void => {
  const { status, stderr } = spawnSync(toolPath(program) ?? program, args, { encoding: "utf8" });
  if (status !== 0) throw new Error(`${program}: ${stderr}`);
};

const isListening = (port: number): Promise<boolean> =>
  new Promise((resolve) => {
    const socket = connect(port, "127.0.0.1");
    const end = (found: boolean): void => {
      socket.destroy();
      resolve(found);
    };
    socket.once("connect", () => end(true)).once("error", () => end(false));
  });

const maxWaitMs = 60_000;
const pollMs = 20;

export async function startSlapd(
  realms: Readonly<Record<string, Realm>>,
  options: SlapdOptions = {},
): Promise<Slapd> {
  const directory = await mkdtemp(join(tmpdir(), "quoin-slapd-"));
  const port = await freePort();
  const securePort = await freePort();
  await writeFile(join(directory, "school.schema"), `${schema}${domainSchema}`);
  await writeFile(join(directory, "root.ldif"), domainRoot);
  await writeFile(join(directory, "client.pem"), options.clientCertificate ?? "");
  const key = join(directory, "server.key");
  const certificate = join(directory, "server.pem");
  const name = ["-subj", "/CN=localhost", "-addext", "subjectAltName=DNS:localhost"];
  run(
    "openssl",
    "req",
    "-x509",
    "-newkey",
    "rsa:2048",
    "-nodes",
    "-days",
    "3650",
    ...name,
    "-keyout",
    key,
    "-out",
    certificate,
  );
  let server: ChildProcess | undefined;
  const stop = async (): Promise<void> => {
    if (!server) return;
    const ended = new Promise((resolve) => server?.once("exit", resolve));
    server.kill();
    await ended;
    server = undefined;
  };
  const replace = async (given: Readonly<Record<string, Realm>>): Promise<void> => {
    await stop();
    const settings = join(directory, "slapd.conf");
    await writeFile(settings, `${settingsOf(directory, Object.keys(given), options)}\n`);
    for (const realm of Object.keys(given)) {
      await rm(join(directory, realm), { recursive: true, force: true });
      await mkdir(join(directory, realm));
    }
    for (const [realm, what] of Object.entries(given)) {
      await writeFile(join(directory, `${realm}.ldif`), ldifOf(realm, what));
      run("slapadd", "-q", "-f", settings, "-b", baseOf(realm), "-l", join(directory, `${realm}.ldif`));
    }
    const places = `ldap://127.0.0.1:${port}/ ldaps://127.0.0.1:${securePort}/`;
    server = spawn(toolPath("slapd") ?? "slapd", ["-f", settings, "-h", places, "-d", "0"], {
      stdio: "ignore",
    });
    for (let waited = 0; !(await isListening(securePort)); waited += pollMs) {
      if (waited > maxWaitMs || server.exitCode !== null) throw new Error("slapd does not start");
      await systemClock.sleep(pollMs);
    }
  };
  await replace(realms);
  return {
    plain: `ldap://127.0.0.1:${port}`,
    secure: `ldaps://localhost:${securePort}`,
    certificate: await readFile(certificate, "utf8"),
    replace,
    async [Symbol.asyncDispose]() {
      await stop();
      await rm(directory, { recursive: true, force: true });
    },
  };
}
