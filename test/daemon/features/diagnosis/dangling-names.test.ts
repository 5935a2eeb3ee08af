// Tests the tasks about names that stand for nothing, as earlier releases left them behind.
import assert from "node:assert/strict";
import { test } from "node:test";
import type { CopierName, PriceName, PrinterName, QueueName } from "#domain/ids.ts";
import { money } from "#domain/money/money.ts";
import { keys } from "#state/storage/keys.ts";
import { requestApi, startTestApi } from "#test/daemon/http/api-fixture.ts";
import { amelie, operator as by, createSchool, hall } from "#test/daemon/state/school.ts";

const startSchool = () => startTestApi(({ world }) => void createSchool(money(0), "pull", true, world));

test("what an earlier release left dangling is a task, and an administrator clears what is not needed", async () => {
  await using it = await startSchool();
  const { world } = it.box;
  const [attic, price] = ["attic" as PrinterName, "copies" as PriceName];
  world.must({ name: "set-price", by, profile: { name: price, mono: money(1), color: money(1) } });
  world.must({
    name: "set-copier",
    by,
    copier: { name: "library" as CopierName, address: "192.0.2.30", price },
  });
  world.must({ name: "set-right", by, group: "pupils", printer: attic, ticks: { print: false } });
  const rule = { id: "r", title: "Long jobs", when: {}, action: { do: "redirect", printer: attic } } as const;
  world.must({ name: "set-rules", by, rules: [rule], zone: "UTC" });
  world.records.delete(keys.price(price));
  const listTasks = async (): Promise<string[]> =>
    (await requestApi(it.socket, "GET", "/api/v1/findings")).json.findings.flatMap(
      ({ code, sentence }: { code: string; sentence: string }) =>
        code.startsWith("name-") ? [sentence] : [],
    );
  const needed = "Removed, but still needed: price list “copies” (copier “library”).";
  assert.deepEqual(await listTasks(), [
    needed,
    "Removed, but still named: printer “attic” (rule “Long jobs”, rights “pupils”).",
  ]);
  assert.deepEqual((await requestApi(it.socket, "DELETE", "/api/v1/dangling-names")).json, { dropped: 2 });
  assert.deepEqual(await listTasks(), [needed]);
});

test("a queue is removed with all its personal addresses, also with more than one transaction takes", async () => {
  await using it = await startSchool();
  const { world } = it.box;
  const queue = "old" as QueueName;
  world.must({
    name: "set-queue",
    by,
    makeDefault: false,
    queue: { name: queue, mode: "pull", printers: [hall] },
  });
  for (let n = 0; n < 900; n++)
    world.must({ name: "add-queue-token", by, user: amelie, hash: `t${n}`, queue });
  assert.equal((await requestApi(it.socket, "DELETE", "/api/v1/queues/old")).status, 200);
  assert.deepEqual([...world.scan("/q/token/")], []);
});
