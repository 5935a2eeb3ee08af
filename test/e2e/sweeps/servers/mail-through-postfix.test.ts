// Sends mail with swaks through Postfix to a box, by SMTP and by way of Dovecot. OpenDKIM signs and checks it.
import assert from "node:assert/strict";
import { execFileSync } from "node:child_process";
import { generateKeyPairSync } from "node:crypto";
import { readFile, writeFile } from "node:fs/promises";
import { join } from "node:path";
import { type TestContext, test } from "node:test";
import { systemClock } from "#runtime/clock.ts";
import { type MailResolver, verifyMailSender } from "#runtime/mail/received/dmarc-check.ts";
import { hallConfig, newDirectory, removeDirectory, until } from "#test/e2e/support/box-process.ts";
import { fetchHeldJobs, startHall } from "#test/e2e/support/hall.ts";
import { freePort } from "#test/fakes/free-port.ts";
import { startDovecot } from "#test/fakes/mail/dovecot.ts";
import { startPostfix } from "#test/fakes/mail/postfix.ts";
import {
  attachedPart,
  forwardedPart,
  mailWith,
  multipart,
  pngStart,
  textPart,
  winmailOf,
} from "#test/fixtures/mails.ts";
import { needsPackages } from "#test/setup/debian.ts";
import { needs } from "#test/setup/tools.ts";

const skip =
  needs("root", "dovecot") || needsPackages(["postfix", "opendkim", "opendkim-tools", "swaks", "tnef"]);
const from = "amelie@school.example";
const address = "documents@school.example";
const name = "mail.school.example";
const { publicKey, privateKey } = generateKeyPairSync("rsa", { modulusLength: 2048 });
const keys: Readonly<Record<string, string>> = {
  "quoin._domainkey.school.example": `v=DKIM1; k=rsa; p=${publicKey.export({ type: "spki", format: "der" }).toString("base64")}`,
};
const page = "One page of text.\n";
const winmail = winmailOf([{ name: "Outlook.txt", content: page }]);

async function newFolder(t: TestContext): Promise<string> {
  const folder = await newDirectory();
  t.after(() => removeDirectory(folder));
  return folder;
}

async function buildSignedMail(t: TestContext): Promise<Buffer> {
  const key = join(await newFolder(t), "key");
  await writeFile(key, privateKey.export({ type: "pkcs1", format: "pem" }));
  const parts = [
    attachedPart("image001.png", "image/png", pngStart(190, 51)),
    attachedPart("winmail.dat", "application/ms-tnef", winmail),
    forwardedPart(mailWith(attachedPart("Forwarded.txt", "text/plain", page))),
  ];
  const input = mailWith(multipart("mixed", textPart, ...parts), {
    fields: ["Date: Mon, 5 Jan 2026 09:00:00 +0000"],
  });
  const signature = execFileSync(
    "/usr/sbin/opendkim-testmsg",
    ["-d", "school.example", "-s", "quoin", "-k", key],
    { input },
  );
  return Buffer.concat([
    Buffer.from(`${/^DKIM-Signature:.*(?:\r?\n\s.*)*/.exec(signature.toString())?.[0]}\r\n`),
    input,
  ]);
}

/** Sends a signed mail through Postfix to a new box, and returns the title and strength of each job. */
async function printThrough(t: TestContext, to: Parameters<typeof startPostfix>[0]["to"], settings: string) {
  await using postfix = await startPostfix({ name, keys, to });
  const config = `${hallConfig}mailToPrint: { address: ${address}, trustedService: ${name}, ${settings} }\n`;
  const { box } = await startHall(t, { box: { config } });
  await box.client.call("PATCH /api/v1/users/{login}", {
    params: { login: "amelie" },
    body: { email: from },
  });
  const server = `127.0.0.1:${postfix.port}`;
  execFileSync(
    "swaks",
    ["--server", server, "--helo", "laptop", "--from", from, "--to", address, "--data", "-"],
    {
      input: await buildSignedMail(t),
    },
  );
  const jobs = await until(
    "both jobs to have a price",
    async () => {
      const held = await fetchHeldJobs(box);
      return held.filter(({ price }) => price !== undefined).length >= 2 ? held : undefined;
    },
    120_000,
  );
  return jobs.map(({ title, strength }) => `${title} ${strength}`).toSorted();
}

const provenJobs = ["Forwarded.txt proven", "Outlook.txt proven"];

test("a mail from Postfix over SMTP is authenticated by OpenDKIM's result", { skip }, async (t) => {
  const port = await freePort();
  assert.deepEqual(
    await printThrough(t, { port }, `listen: "127.0.0.1:${port}", trustedRelays: [127.0.0.1]`),
    provenJobs,
  );
});

test("a mail from Postfix through Dovecot is authenticated by OpenDKIM's result", {
  skip,
}, async (t) => {
  await using mailbox = await startDovecot();
  const { port, user, password, maildir } = mailbox;
  const settings = `server: 127.0.0.1, port: ${port}, encryption: none, user: ${user}, password: ${password}`;
  assert.deepEqual(await printThrough(t, { maildir }, settings), provenJobs);
});

test("the box's own DKIM check accepts a mail signed by OpenDKIM, but not after text is appended to it", {
  skip,
}, async (t) => {
  const resolver: MailResolver = async (record) => {
    const text = keys[record];
    if (text === undefined) throw Object.assign(new Error("no such name"), { code: "ENOTFOUND" });
    return [[text]];
  };
  const verify = (raw: Buffer) =>
    verifyMailSender(raw, { from }, undefined, { resolver, clock: systemClock });
  const signed = await buildSignedMail(t);
  assert.equal(await verify(signed), "proven");
  assert.equal(await verify(Buffer.concat([signed, Buffer.from("more\r\n")])), "named");
});

test("Debian's tnef reads the winmail.dat that the tests build", { skip }, async (t) => {
  const folder = await newFolder(t);
  execFileSync("tnef", ["-C", folder], { input: winmail });
  assert.equal(await readFile(join(folder, "Outlook.txt"), "utf8"), page);
});
