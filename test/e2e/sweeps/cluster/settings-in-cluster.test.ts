// Tests shared settings with real boxes: a join, another box's settings, a restart in turn, a restore and a cut.

import assert from "node:assert/strict";
import { join } from "node:path";
import { test } from "node:test";
import { readOwnSettings } from "#settings/settings-file.ts";
import { runQuoin } from "#test/daemon/cli/quoin.ts";
import { startBoxProcess } from "#test/e2e/support/box-process.ts";
import { formCluster, startBoxes, until } from "#test/e2e/support/boxes.ts";
import { listFilesWith } from "#test/e2e/support/file-search.ts";
import { untilEqualInCluster } from "#test/runner/deadline.ts";
import { needs } from "#test/setup/tools.ts";

test("boxes share their settings, survive a bad one, and get them back from a backup", {
  skip: needs("etcd"),
  timeout: 480_000,
}, async () => {
  await using boxes = await startBoxes(2, ["paper: { source: Filed }"]);
  const [voter, observer] = [boxes.at(0), boxes.at(1)];
  const read = async (name: string, { client } = observer) =>
    (await client.call("GET /api/v1/settings", {})).settings.find((each) => each.name === name);
  await voter.quoin(
    "settings",
    "set",
    "timeZone=Pacific/Noumea",
    "mail.password=sending-secret",
    "mailToPrint.password=reading-secret",
  );
  await formCluster(boxes, 1);
  assert.equal((await observer.client.call("GET /api/v1/place")).zone, "Pacific/Noumea");
  assert.deepEqual((await readOwnSettings(observer.data)).text?.match(/\w+-secret/g), ["sending-secret"]);
  for (const { data } of [voter, observer])
    assert.deepEqual(listFilesWith(data, ["sending-secret", "reading-secret"]), []);

  await voter.client.call("PUT /api/v1/place", {
    body: { language: "fr", currency: "EUR", zone: "Asia/Tokyo" },
  });
  await untilEqualInCluster(
    "the observer to follow",
    async () => (await observer.client.call("GET /api/v1/place")).zone,
    "Asia/Tokyo",
  );

  const isRefused = async () =>
    (await voter.client.call("GET /api/v1/findings")).findings.some(
      ({ code }) => code === "settings-refused",
    );
  await voter.quoin("settings", "set", `listen.lpd=${new URL(voter.ready.http).host}`, "--of", "box2");
  await until(isRefused, "the observer to give up the port that is taken");
  await voter.quoin("settings", "reset", "listen.lpd", "--of", "box2");
  await until(async () => !(await isRefused()), "the finding to end");

  await observer.quoin("settings", "set", "scans.keepDays=3");
  const own = await read("scans.keepDays");
  assert.deepEqual([own?.value, own?.override], ["3", "in-force"]);
  assert.equal((await read("scans.keepDays", voter))?.source, "default");

  const file = join(voter.data, "site.backup");
  await voter.quoin("backup", file);
  await boxes.cutPower(0);
  await boxes.waitForView(1, ({ linked }) => !linked, "it is cut off");
  await observer.quoin("settings", "set", "log.level=debug", "paper.sheetsPerTree=9000");
  await observer.stop();
  const restarted = await boxes.restart(1);
  assert.equal((await read("paper.source", restarted))?.value, "Filed");
  assert.equal((await read("log.level", restarted))?.value, "debug");
  const { client } = await boxes.restart(0);
  await untilEqualInCluster(
    "the voter to list both differences",
    async () => {
      const { differences } = await client.call("GET /api/v1/settings", {});
      return differences.map(({ setting }) => setting).join();
    },
    "scans.keepDays,paper.sheetsPerTree",
  );

  const data = join(voter.data, "spare");
  assert.equal((await runQuoin(["restore", file, "--data", data, "--json"])).code, 0);
  const spare = await startBoxProcess({ data });
  try {
    assert.deepEqual(
      [(await read("paper.source", spare))?.value, (await read("timeZone", spare))?.value],
      ["Filed", "Asia/Tokyo"],
    );
    assert.match((await readOwnSettings(data)).text ?? "", /reading-secret/);
  } finally {
    await spare.stop();
  }
});
