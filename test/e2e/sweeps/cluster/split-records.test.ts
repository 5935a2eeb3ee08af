// Tests that what a real box stores in tables and in parts is erased, backed up and restored like any record.
import assert from "node:assert/strict";
import { join } from "node:path";
import { test } from "node:test";
import { runQuoin } from "#test/daemon/cli/quoin.ts";
import {
  type BoxProcess,
  newDirectory,
  removeDirectory,
  type TestBox,
  until,
} from "#test/e2e/support/box-process.ts";
import { readIfThere } from "#test/e2e/support/data-folder.ts";
import { restartBoxProcess, startHallInOwnProcess } from "#test/e2e/support/hall.ts";

const person = { login: "zoe.quartz", name: "Zoé Quartzite", email: "quartz@school.example" };
const listNames = (stem: string, length: number): string[] =>
  Array.from({ length }, (_, n) => `${stem}-${n}`);
const groups = listNames("group", 200);
const printers = listNames("printer-in-the-second-building-on-the-third-floor", 350);

async function furnish({ client }: TestBox, uri: string): Promise<void> {
  await client.call("POST /api/v1/users", { body: person });
  for (const printer of printers)
    await client.call("PUT /api/v1/printers/{printer}", { params: { printer }, body: { uri } });
  await client.call("PUT /api/v1/queues/{queue}", {
    params: { queue: "campus" },
    body: { mode: "pull", printers, title: `Asked for by ${person.name}` },
  });
  for (const name of groups)
    await client.call("PUT /api/v1/quotas/{kind}/{name}", {
      params: { kind: "group", name },
      body: { pages: 100 },
    });
  for (const group of groups.slice(0, 5))
    await client.call("PUT /api/v1/rights/{group}", {
      params: { group },
      body: { printers, ticks: { print: true } },
    });
  const rules = groups.map((id) => ({
    id,
    when: { logins: ["amelie", person.login], groups: groups.slice(0, 20) },
    action: { do: "two-sided" as const },
  }));
  await client.call("PUT /api/v1/rules", { body: { rules } });
  const to = [person.email, ...listNames("head", 49).map((name) => `${name}@school.example`)];
  for (let n = 0; n < 30; n++)
    await client.call("POST /api/v1/report-mails", {
      body: { report: "departments", span: "month", as: "csv", to },
    });
}

const readSettings = async ({ client }: TestBox) => ({
  queues: (await client.call("GET /api/v1/queues", {})).queues.map(({ title, printers }) => ({
    title,
    printers,
  })),
  quotas: (await client.call("GET /api/v1/quotas", {})).quotas,
  rights: (await client.call("GET /api/v1/rights", {})).rights,
  rules: (await client.call("GET /api/v1/rules", {})).now.rules,
  mails: (await client.call("GET /api/v1/report-mails", {})).mails,
});

const readStore = ({ data }: TestBox): string => readIfThere(join(data, "store/store.lmdb"));

async function restore(box: BoxProcess, file: string): Promise<void> {
  await box.stop();
  const { code, stderr } = await runQuoin(["restore", file, "--data", box.data]);
  assert.equal(code, 0, stderr);
}

test("queues, quotas and rules too large for one database key are restored intact from a backup", {
  timeout: 600_000,
}, async (t) => {
  const hall = await startHallInOwnProcess(t);
  await furnish(hall.box, hall.printer.uri);
  for (const key of [
    "/q/page/part/q/queue/campus/1",
    "/q/page/part/q/report-mails/2",
    "/q/page/group-quotas/9",
  ])
    assert.ok(readStore(hall.box).includes(key), key);
  const furnished = await readSettings(hall.box);
  const directory = await newDirectory();
  t.after(() => removeDirectory(directory));
  const file = join(directory, "monday.backup");
  await hall.box.quoin("backup", file);

  await hall.box.client.call("PUT /api/v1/queues/{queue}", {
    params: { queue: "campus" },
    body: { mode: "pull", printers: ["hall"] },
  });
  await hall.box.client.call("PUT /api/v1/rules", { body: { rules: [] } });
  await restore(hall.box, file);
  const restored = await restartBoxProcess(t, hall.box.data);
  assert.deepEqual(await readSettings(restored), furnished);

  await restored.client.call("DELETE /api/v1/users/{login}/data", { params: { login: person.login } });
  const waitUntilErased = async (box: TestBox) => {
    await until("the store to lose her", async () => !/quartz/i.test(readStore(box)) || undefined);
    return readSettings(box);
  };
  const erased = await waitUntilErased(restored);
  assert.doesNotMatch(JSON.stringify(erased), /quartz/i);
  assert.deepEqual(
    [erased.queues.map(({ printers }) => printers), erased.quotas, erased.rights],
    [furnished.queues.map(({ printers }) => printers), furnished.quotas, furnished.rights],
  );
  assert.deepEqual(
    erased.rules,
    furnished.rules.map((rule) => ({ ...rule, when: { ...rule.when, logins: ["amelie"] } })),
  );
  assert.deepEqual(
    erased.mails,
    furnished.mails.map((mail) => ({ ...mail, to: mail.to.slice(1) })),
  );

  // The backup is older than the erasure, which the box therefore repeats.
  await restore(restored, file);
  assert.deepEqual(await waitUntilErased(await restartBoxProcess(t, hall.box.data)), erased);
});
