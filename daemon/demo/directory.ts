// Runs an OpenLDAP server with the demo school's teachers, if OpenLDAP is installed.
import { type ChildProcess, execFile, spawn } from "node:child_process";
import { access, mkdir, writeFile } from "node:fs/promises";
import { createServer } from "node:net";
import { join } from "node:path";
import { promisify } from "node:util";
import { systemClock } from "#runtime/clock.ts";
import type { DemoBox } from "./box.ts";
import { groupByRole } from "./school.ts";
import { wholeSchoolMembers } from "./whole-school.ts";

const base = "dc=lycee,dc=example";
const reader = `cn=reader,${base}`;
/** Where Debian installs OpenLDAP. */
const systemPath = "/usr/sbin";
const schemas = "/etc/ldap/schema";
const modules = "/usr/lib/ldap";
const drainTimeoutMs = 10_000;
const pollIntervalMs = 50;

/**
 * The demo's LDAP directory holds only the teachers. The administrator is left out because they are a local
 * user of the box, and a directory entry with the same login would count as a different person.
 */
const staff = wholeSchoolMembers.filter(({ role }) => role === "teacher");
const dnOf = (login: string): string => `uid=${login},${base}`;

const base64Attribute = (name: string, value: string): string =>
  `${name}:: ${Buffer.from(value).toString("base64")}`;

const buildLdif = (password: string): string =>
  [
    [`dn: ${base}`, "objectClass: dcObject", "objectClass: organization", "dc: lycee", "o: lycee"],
    [
      `dn: ${reader}`,
      "objectClass: organizationalRole",
      "objectClass: simpleSecurityObject",
      "cn: reader",
      base64Attribute("userPassword", password),
    ],
    ...staff.map(({ login, name, department }) => [
      `dn: ${dnOf(login)}`,
      "objectClass: inetOrgPerson",
      `uid: ${login}`,
      base64Attribute("userPassword", password),
      base64Attribute("cn", name),
      base64Attribute("sn", name),
      base64Attribute("departmentNumber", department),
      `mail: ${login}@lycee.example`,
    ]),
    [
      `dn: cn=${groupByRole.teacher},${base}`,
      "objectClass: groupOfNames",
      `cn: ${groupByRole.teacher}`,
      ...staff.map(({ login }) => `member: ${dnOf(login)}`),
    ],
  ]
    .map((lines) => `${lines.join("\n")}\n`)
    .join("\n");

const buildSlapdConfig = (folder: string): string =>
  [
    ...["core", "cosine", "inetorgperson"].map((name) => `include ${schemas}/${name}.schema`),
    `modulepath ${modules}`,
    "moduleload back_mdb",
    `pidfile ${folder}/pid`,
    "database mdb",
    `suffix "${base}"`,
    `directory ${folder}/entries`,
    "maxsize 16777216",
    "access to attrs=userPassword by anonymous auth by * none",
    `access to * by dn.exact="${reader}" read by * none`,
    "",
  ].join("\n");

export const findFreePort = (): Promise<number> =>
  new Promise((resolve, reject) => {
    const server = createServer().once("error", reject);
    server.listen(0, "127.0.0.1", () => {
      const { port } = server.address() as { port: number };
      server.close(() => resolve(port));
    });
  });

/** An LDAP server that listens on localhost only. */
export class DemoDirectory {
  #server: ChildProcess | undefined;

  /**
   * Starts the demo's LDAP server, adds it to the box as a source of users, and imports those users. Returns
   * false if the server cannot run on this machine.
   */
  async startAndImport(box: DemoBox, password: string): Promise<boolean> {
    const folder = join(box.data, "directory");
    const port = await findFreePort();
    try {
      await this.#start(folder, port, password);
    } catch {
      this.stop();
      return false;
    }
    const directory = {
      address: `ldap://127.0.0.1:${port}`,
      startTls: false,
      base,
      account: reader,
      preset: "openldap",
    };
    await box.call("PUT /sources/personnel", { title: "Annuaire du lycée", directory, password });
    await box.call("POST /sources/personnel/runs", {});
    return true;
  }

  stop(): void {
    this.#server?.kill("SIGTERM");
  }

  async #start(folder: string, port: number, password: string): Promise<void> {
    const slapd = join(systemPath, "slapd");
    await access(slapd);
    await mkdir(join(folder, "entries"), { recursive: true });
    const settings = join(folder, "slapd.conf");
    const entries = join(folder, "school.ldif");
    await writeFile(settings, buildSlapdConfig(folder));
    await writeFile(entries, buildLdif(password), { mode: 0o600 });
    await promisify(execFile)(join(systemPath, "slapadd"), ["-q", "-f", settings, "-l", entries]);
    const server = spawn(slapd, ["-f", settings, "-h", `ldap://127.0.0.1:${port}/`, "-d", "0"], {
      stdio: "ignore",
    });
    this.#server = server;
    // Wait for the LDAP server's pid file, which it writes once it listens.
    for (let waited = 0; ; waited += pollIntervalMs) {
      if (await fileExists(join(folder, "pid"))) return;
      if (waited > drainTimeoutMs || server.exitCode !== null) throw new Error("slapd does not start");
      await systemClock.sleep(pollIntervalMs);
    }
  }
}

const fileExists = (file: string): Promise<boolean> =>
  access(file).then(
    () => true,
    () => false,
  );
