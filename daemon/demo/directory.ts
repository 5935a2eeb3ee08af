// The school's directory, with its teachers: OpenLDAP's own server, where this machine has one.
import { type ChildProcess, execFile, spawn } from "node:child_process";
import { access, mkdir, writeFile } from "node:fs/promises";
import { createServer } from "node:net";
import { join } from "node:path";
import { promisify } from "node:util";
import { systemClock } from "../runtime/clock.ts";
import type { DemoBox } from "./box.ts";
import { groupOf, members } from "./school.ts";

const base = "dc=lycee,dc=example";
const reader = `cn=reader,${base}`;
/** Debian's places. */
const programs = "/usr/sbin";
const schemas = "/etc/ldap/schema";
const modules = "/usr/lib/ldap";
const patienceMs = 10_000;
const lookEveryMs = 50;

/** The administrator's account is the box's own: a directory that had the same login would be another person's. */
const staff = members.filter(({ role }) => role === "teacher");
const dnOf = (login: string): string => `uid=${login},${base}`;

const encoded = (name: string, value: string): string => `${name}:: ${Buffer.from(value).toString("base64")}`;

const entriesWith = (password: string): string =>
  [
    [`dn: ${base}`, "objectClass: dcObject", "objectClass: organization", "dc: lycee", "o: lycee"],
    [
      `dn: ${reader}`,
      "objectClass: organizationalRole",
      "objectClass: simpleSecurityObject",
      "cn: reader",
      encoded("userPassword", password),
    ],
    ...staff.map(({ login, name, department }) => [
      `dn: ${dnOf(login)}`,
      "objectClass: inetOrgPerson",
      `uid: ${login}`,
      encoded("userPassword", password),
      encoded("cn", name),
      encoded("sn", name),
      encoded("departmentNumber", department),
      `mail: ${login}@lycee.example`,
    ]),
    [
      `dn: cn=${groupOf.teacher},${base}`,
      "objectClass: groupOfNames",
      `cn: ${groupOf.teacher}`,
      ...staff.map(({ login }) => `member: ${dnOf(login)}`),
    ],
  ]
    .map((lines) => `${lines.join("\n")}\n`)
    .join("\n");

const settingsOf = (folder: string): string =>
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

const freePort = (): Promise<number> =>
  new Promise((resolve, reject) => {
    const server = createServer().once("error", reject);
    server.listen(0, "127.0.0.1", () => {
      const { port } = server.address() as { port: number };
      server.close(() => resolve(port));
    });
  });

/** A directory server of this machine alone. */
export class DemoDirectory {
  #server: ChildProcess | undefined;

  /** Connects the box to it, and has it read. false: no directory server can run here. */
  async startAndImport(box: DemoBox, password: string): Promise<boolean> {
    const folder = join(box.data, "directory");
    const port = await freePort();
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
    const source = "/api/v1/sources/personnel";
    await box.callApi("PUT", source, { title: "Annuaire du lycée", directory, password });
    await box.callApi("POST", `${source}/runs`, {});
    return true;
  }

  stop(): void {
    this.#server?.kill("SIGTERM");
  }

  async #start(folder: string, port: number, password: string): Promise<void> {
    const slapd = join(programs, "slapd");
    await access(slapd);
    await mkdir(join(folder, "entries"), { recursive: true });
    const settings = join(folder, "slapd.conf");
    const entries = join(folder, "school.ldif");
    await writeFile(settings, settingsOf(folder));
    await writeFile(entries, entriesWith(password), { mode: 0o600 });
    await promisify(execFile)(join(programs, "slapadd"), ["-q", "-f", settings, "-l", entries]);
    const server = spawn(slapd, ["-f", settings, "-h", `ldap://127.0.0.1:${port}/`, "-d", "0"], {
      stdio: "ignore",
    });
    this.#server = server;
    // The server writes this file once it listens.
    for (let waited = 0; ; waited += lookEveryMs) {
      if (await isThere(join(folder, "pid"))) return;
      if (waited > patienceMs || server.exitCode !== null) throw new Error("slapd does not start");
      await systemClock.sleep(lookEveryMs);
    }
  }
}

const isThere = (file: string): Promise<boolean> =>
  access(file).then(
    () => true,
    () => false,
  );
