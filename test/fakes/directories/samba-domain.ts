// Runs a real Active Directory of Samba that serves LDAP alone. Samba insists on its usual ports, so it runs in a
// network namespace of its own, and is reached through forwarders on free ports.
import { execFile, spawn } from "node:child_process";
import { once } from "node:events";
import { mkdir, mkdtemp, rm, writeFile } from "node:fs/promises";
import { type AddressInfo, connect, createServer } from "node:net";
import { tmpdir } from "node:os";
import { join } from "node:path";
import type { TestContext } from "node:test";
import { promisify } from "node:util";
import { Client } from "ldapts";
import { until } from "#test/e2e/support/box-process.ts";
import { needsPackages } from "#test/setup/debian.ts";
import { createSelfSigned } from "../clouds/self-signed.ts";

export const domainBase = "DC=school,DC=example";
export const domainPassword = "Sweep-w0rd-1234";

export interface Door {
  /** `ldaps://localhost:…` */
  readonly address: string;
  close(): void;
}

export interface SambaDomain {
  /** The controller's self-signed certificate. */
  readonly certificate: string;
  /** A connection of the domain's administrator. */
  readonly client: Client;
  openDoor(): Promise<Door>;
}

/** Installs Samba's domain controller where it can, and returns a reason to skip if it is still missing. */
export const needsSambaDomain = (): string | false =>
  needsPackages(["samba", "samba-ad-provision", "samba-dsdb-modules", "samba-vfs-modules"]);

const places = {
  "private dir": "private",
  "state directory": "state",
  "cache directory": "cache",
  "lock directory": "lock",
  "pid directory": "run",
  "ncalrpc dir": "rpc",
  "binddns dir": "dns",
};

const settingsOf = (folder: string): string => `[global]
${Object.entries(places)
  .map(([name, place]) => `${name} = ${folder}/${place}`)
  .join("\n")}
log file = ${folder}/log
realm = SCHOOL.EXAMPLE
workgroup = SCHOOL
netbios name = DC1
server role = active directory domain controller
server services = ldap
tls keyfile = ${folder}/server.key
tls certfile = ${folder}/server.pem
tls cafile =
interfaces = 127.0.0.1
bind interfaces only = yes
vfs objects = dfs_samba4 acl_xattr xattr_tdb
xattr_tdb:file = ${folder}/xattr.tdb
[sysvol]
path = ${folder}/state/sysvol
[netlogon]
path = ${folder}/state/sysvol/school.example/scripts
`;

const script = `ip link set lo up
socat UNIX-LISTEN:ldaps,fork TCP:127.0.0.1:636 2>/dev/null &
exec samba -F --no-process-group -M single -s "$PWD/smb.conf"`;

export async function startSambaDomain(t: TestContext): Promise<SambaDomain> {
  const folder = await mkdtemp(join(tmpdir(), "quoin-domain-"));
  const { key, cert: certificate } = createSelfSigned("rsa", ["localhost"]);
  for (const place of Object.values(places)) await mkdir(join(folder, place));
  await writeFile(join(folder, "server.key"), key, { mode: 0o600 });
  await writeFile(join(folder, "server.pem"), certificate);
  await writeFile(join(folder, "smb.conf"), settingsOf(folder));
  await promisify(execFile)("unshare", [
    ...[
      "--net",
      "samba-tool",
      "domain",
      "provision",
      "-s",
      join(folder, "smb.conf"),
      "--realm=SCHOOL.EXAMPLE",
    ],
    ...[
      "--domain=SCHOOL",
      "--host-name=dc1",
      "--host-ip=127.0.0.1",
      "--server-role=dc",
      "--dns-backend=NONE",
    ],
    `--adminpass=${domainPassword}`,
  ]);
  const samba = spawn("unshare", ["--net", "--pid", "--fork", "--kill-child", "sh", "-c", script], {
    cwd: folder,
    stdio: "ignore",
  });
  t.after(async () => {
    samba.kill("SIGKILL");
    await rm(folder, { recursive: true, force: true, maxRetries: 5 });
  });
  const openDoor = async (): Promise<Door> => {
    const server = createServer((outer) => {
      const inner = connect(join(folder, "ldaps")).on("error", () => outer.destroy());
      outer
        .on("error", () => inner.destroy())
        .pipe(inner)
        .pipe(outer);
    });
    await once(server.listen(0, "127.0.0.1"), "listening");
    const close = (): void => void server.close();
    t.after(close);
    return { address: `ldaps://localhost:${(server.address() as AddressInfo).port}`, close };
  };
  const { address: url } = await openDoor();
  const client = await until("the domain controller", () => {
    const tried = new Client({ url, tlsOptions: { ca: certificate } });
    return tried.bind("Administrator@school.example", domainPassword).then(
      () => tried,
      () => undefined,
    );
  });
  return { certificate, client, openDoor };
}
