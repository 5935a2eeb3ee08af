// Runs Pebble, Let's Encrypt's test ACME server, with a DNS server that resolves every name to this machine.
// Debian package: pebble.
import { type ChildProcess, execFile, spawn } from "node:child_process";
import { once } from "node:events";
import { mkdtemp, readFile, rm, writeFile } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import type { TestContext } from "node:test";
import { promisify } from "node:util";
import { freePort } from "./free-port.ts";

export interface Pebble {
  readonly directory: string;
  /** PEM certificate of the CA that signed the ACME server's own certificate. */
  readonly root: string;
  /** Key id for the external account binding that the server requires. */
  readonly keyId: string;
  readonly hmac: string;
  close(): Promise<void>;
}

const keyId = "school-1";
const hmac = "zWNDZM6eQGHWpSRTPal5eIUYFTu7EajVIoguysqZ9wG44nMEtx3MUAsUDkMTQ12W";

/** Starts Pebble. It validates HTTP challenges on `httpPort` instead of port 80. */
export async function startPebble(
  t: TestContext,
  { httpPort, validDays = 60 }: { httpPort: number; validDays?: number },
): Promise<Pebble> {
  const directory = await mkdtemp(join(tmpdir(), "quoin-pebble-"));
  const file = (name: string): string => join(directory, name);
  const port = await freePort();
  const management = await freePort();
  const dns = await freePort();
  const dnsManagement = await freePort();
  const subject = [
    "-subj",
    "/CN=localhost",
    "-addext",
    "subjectAltName=DNS:localhost,DNS:acme.example",
    "-addext",
    "basicConstraints=critical,CA:true",
  ];
  const elliptic = ["-newkey", "ec", "-pkeyopt", "ec_paramgen_curve:P-256", "-nodes", "-days", "10"];
  await promisify(execFile)("openssl", [
    "req",
    "-x509",
    ...elliptic,
    "-keyout",
    file("key.pem"),
    "-out",
    file("cert.pem"),
    ...subject,
  ]);
  const settings = {
    listenAddress: `127.0.0.1:${port}`,
    managementListenAddress: `127.0.0.1:${management}`,
    certificate: file("cert.pem"),
    privateKey: file("key.pem"),
    httpPort,
    tlsPort: 1,
    externalAccountBindingRequired: true,
    externalAccountMACKeys: { [keyId]: hmac },
    certificateValidityPeriod: validDays * 24 * 60 * 60,
  };
  await writeFile(file("config.json"), JSON.stringify({ pebble: settings }));
  const children: ChildProcess[] = [];
  const close = async (): Promise<void> => {
    for (const child of children.splice(0)) {
      child.kill("SIGKILL");
      if (child.exitCode === null && child.signalCode === null) await once(child, "exit");
    }
  };
  t.after(async () => {
    await close();
    await rm(directory, { recursive: true, force: true });
  });
  const challenges = [
    "-http01",
    "",
    "-https01",
    "",
    "-tlsalpn01",
    "",
    "-defaultIPv6",
    "",
    "-defaultIPv4",
    "127.0.0.1",
  ];
  await startAndWait(children, "pebble-challtestsrv", [
    ...challenges,
    "-dns01",
    `127.0.0.1:${dns}`,
    "-management",
    `127.0.0.1:${dnsManagement}`,
  ]);
  await startAndWait(children, "pebble", ["-config", file("config.json"), "-dnsserver", `127.0.0.1:${dns}`]);
  return {
    directory: `https://localhost:${port}/dir`,
    root: await readFile(file("cert.pem"), "utf8"),
    keyId,
    hmac,
    close,
  };
}

/** Starts a program and waits until it logs that it is listening. */
async function startAndWait(
  children: ChildProcess[],
  program: string,
  args: readonly string[],
): Promise<void> {
  const child = spawn(program, args, {
    stdio: ["ignore", "pipe", "pipe"],
    env: { ...process.env, PEBBLE_VA_NOSLEEP: "1" },
  });
  children.push(child);
  let output = "";
  await new Promise<void>((resolve, reject) => {
    const onOutput = (chunk: Buffer): void => {
      output += String(chunk);
      if (/Starting management server|ACME directory available/i.test(output)) resolve();
    };
    child.stdout.on("data", onOutput);
    child.stderr.on("data", onOutput);
    child.once("error", reject);
    child.once("exit", (code) => reject(new Error(`${program} ended with ${code}: ${output}`)));
  });
}
