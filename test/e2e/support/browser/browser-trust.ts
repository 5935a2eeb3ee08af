// Installs a certificate authority where Chromium looks for those that its user trusts.
import { execFile } from "node:child_process";
import { mkdir } from "node:fs/promises";
import { join } from "node:path";
import { promisify } from "node:util";

const run = promisify(execFile);

/** Makes a browser with this home directory trust the authority in a PEM file. Needs `certutil`. */
export async function installAuthority(home: string, pemFile: string): Promise<void> {
  const store = join(home, ".pki/nssdb");
  await mkdir(store, { recursive: true });
  await run("certutil", ["-N", "-d", `sql:${store}`, "--empty-password"]);
  await run("certutil", ["-A", "-d", `sql:${store}`, "-n", "Quoin", "-t", "C,,", "-i", pemFile]);
}
