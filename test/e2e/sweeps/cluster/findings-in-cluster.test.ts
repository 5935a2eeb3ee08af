// Tests with three real voters that findings, the promise that one may fail, and mails follow their failures.
import assert from "node:assert/strict";
import { chmod, readFile } from "node:fs/promises";
import { join } from "node:path";
import { test } from "node:test";
import { gunzipSync } from "node:zlib";
import { formCluster, startBoxes, until } from "#test/e2e/support/boxes.ts";
import { startSmtpServer } from "#test/fakes/mail/smtp-server.ts";
import { needs } from "#test/setup/tools.ts";

test("each box shows the others' findings, and failures are mailed once, with or without a majority", {
  skip: needs("etcd"),
  timeout: 900_000,
}, async () => {
  await using server = await startSmtpServer();
  const mail = `language: en\nmail: { server: 127.0.0.1, port: ${server.port}, encryption: none, sender: box@school.example, anomalies: [office@school.example] }`;
  await using boxes = await startBoxes(3, [mail, mail, mail]);
  await formCluster(boxes, 3);
  const { client, data } = boxes.at(1);
  const waitForFinding = (code: string) =>
    until(
      async () => (await client.call("GET /api/v1/findings", {})).findings.find((each) => each.code === code),
      code,
    );
  const countMails = (subject: RegExp): number =>
    server.mails.filter(({ text }) => subject.test(text)).length;
  await boxes.waitForView(1, ({ mayFail }) => mayFail === 1, "one may fail");

  await chmod(boxes.at(2).data, 0o755);
  assert.match((await waitForFinding("data-open")).sentence, /^\w+ box3/);
  await chmod(boxes.at(2).data, 0o700);

  const bundle = join(data, "help.tar.gz");
  await client.save("GET /api/v1/diagnostics", {}, bundle);
  assert.equal(
    gunzipSync(await readFile(bundle))
      .toString()
      .match(/box-[\w-]+\/log\.ndjson/g)?.length,
    2,
  );

  const etcd = Number(await readFile(join(boxes.at(2).data, "etcd/etcd.pid"), "utf8"));
  process.kill(etcd, "SIGSTOP");
  try {
    await waitForFinding("voters-unlinked");
    assert.equal((await boxes.view(1)).mayFail, 0);
  } finally {
    process.kill(etcd, "SIGCONT");
  }
  await boxes.waitForView(1, ({ mayFail }) => mayFail === 1, "one may fail again");

  await boxes.cutPower(0);
  assert.equal((await waitForFinding("box-silent")).subject, "box1");
  const silence = /^Subject: The box box1 /m;
  await until(async () => countMails(silence) > 0, "a mail about the first box");
  await boxes.cutPower(2);
  const outage = /^Subject: No answer from box1.*box2 has been cut off/m;
  await until(async () => countMails(outage) > 0, "a mail about the lost majority");
  assert.deepEqual([silence, outage, /Solved: The box box1/].map(countMails), [1, 1, 0]);
});

test("of two boxes either one reports the other's death in one mail, and its return in one", {
  skip: needs("etcd"),
  timeout: 900_000,
}, async () => {
  await using server = await startSmtpServer();
  const mail = `language: en\nmail: { server: 127.0.0.1, port: ${server.port}, encryption: none, sender: box@school.example, anomalies: [office@school.example] }`;
  await using boxes = await startBoxes(2, [mail, mail]);
  await formCluster(boxes, 1);
  const listSubjects = (): string[] =>
    server.mails.map(({ text }) => /^Subject: (.*?)(?: since.*|\.)?\r?$/m.exec(text)?.[1] ?? "");
  for (const dead of [1, 0]) {
    const before = server.mails.length;
    await boxes.cutPower(dead);
    await until(async () => server.mails.length > before, "a mail about the dead box");
    await boxes.restart(dead);
    await until(async () => server.mails.length > before + 1, "a mail about its return");
  }
  assert.deepEqual(listSubjects(), [
    "The box box2 doesn't answer",
    "Solved: The box box2 doesn't answer",
    "No answer from box1. box2 has been cut off",
    "Solved: box2 has been cut off",
  ]);
  assert.match(
    server.mails[2]?.text.replace(/=\r?\n/g, "") ?? "",
    /go on without them\. Do that in the console of box2/,
  );
});
