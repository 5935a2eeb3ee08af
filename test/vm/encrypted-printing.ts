// Checks that the image prints over TLS as it is shipped, with CUPS's own clients.
import assert from "node:assert/strict";
import { execFile } from "node:child_process";
import { once } from "node:events";
import { join } from "node:path";
import { connect } from "node:tls";
import { promisify } from "node:util";
import { generateFixtures } from "#test/fixtures/make.ts";
import { scaleDeadline } from "./guest.ts";
import type { Site } from "./site.ts";

const run = promisify(execFile);
const limits = { timeout: scaleDeadline(300_000), killSignal: "SIGKILL" } as const;

/** Returns the security of the address that ipptool reached, as the box reports it. */
async function askSecurity(...args: string[]): Promise<string | undefined> {
  const { stdout } = await run("ipptool", ["-tv", ...args, "get-printer-attributes.test"], limits);
  return /uri-security-supported \(.*\) = (\w+)/.exec(stdout)?.[1];
}

/**
 * Sends a document with the program that CUPS prints with. Over TLS, ipptool gives up after 10 seconds, which
 * an emulated box can need for its first job: `_httpTLSStart` sets that limit for the handshake, and cannot
 * take it back where none was set before.
 */
async function sendWithCups(uri: string, document: string): Promise<void> {
  const env = { DEVICE_URI: `${uri}?waitjob=false&waitprinter=false`, CONTENT_TYPE: "application/pdf" };
  const job = ["1", "amelie", "Encryption", "1", "", document];
  await run("/usr/lib/cups/backend/ipp", job, { ...limits, env });
}

/** Completes a handshake on the IPP port as a device that trusts only the box's authority. */
async function verifyCertificate({ ports }: Site): Promise<void> {
  const ca = await (await fetch(`http://127.0.0.1:${ports.http}/trust/quoin.pem`)).text();
  const socket = connect({ host: "127.0.0.1", port: ports.ipp, ca, servername: "quoin.local" });
  await once(socket, "secureConnect");
  socket.resume().end();
}

/** Sends a document by `ipps://` and by `ipp://`, and checks that both are encrypted and that plain pages redirect. */
export async function printEncrypted(site: Site): Promise<void> {
  const { box, ports, say } = site;
  const queue = `127.0.0.1:${ports.ipp}/ipp/print/school`;
  assert.equal(await askSecurity("-T", "120", `ipp://${queue}`), "tls");
  assert.equal(await askSecurity(`ipps://${queue}`), "tls");
  assert.equal(await askSecurity("-E", "-T", "120", `ipp://${queue}`), "tls");
  await verifyCertificate(site);
  const plainPage = await fetch(`http://127.0.0.1:${ports.http}/admin`, { redirect: "manual" });
  assert.equal(plainPage.headers.get("location"), "https://127.0.0.1/admin");

  const countPlainSenders = async (): Promise<number> =>
    (await box.sendRequest<{ senders: unknown[] }>("GET /api/v1/plain-printing")).senders.length;
  const document = join(await generateFixtures(["document-a4.pdf"]), "document-a4.pdf");
  const before = await countPlainSenders();
  await sendWithCups(`ipps://${queue}`, document);
  assert.equal(await countPlainSenders(), before);
  await sendWithCups(`ipp://${queue}`, document);
  assert.equal(await countPlainSenders(), before);

  const held = await box.sendRequest<{ jobs: { id: string; title: string }[] }>("GET /api/v1/jobs?held=true");
  const jobs = held.jobs.filter(({ title }) => title.endsWith("Encryption"));
  assert.equal(jobs.length, 2);
  for (const { id } of jobs) await box.sendRequest(`DELETE /api/v1/jobs/${id}`);
  say("the IPP port takes a document over TLS, with a certificate that the box's authority proves");
}
