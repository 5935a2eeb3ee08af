// Gives a real box the settings of a university through its API, and reads them back after a restart.
import assert from "node:assert/strict";
import { test } from "node:test";
import { maxTerminalsOfBox } from "#config/devices.ts";
import { buildCalibrationPdf } from "#printing/printers/calibration.ts";
import { printJob, removeDirectory, startBoxProcess, type TestBox } from "../support/box-process.ts";
import {
  restartBoxProcess,
  startHallInOwnProcess,
  waitForEndedJobs,
  waitForPricedJobs,
} from "../support/hall.ts";

const listNames = (stem: string, length: number): string[] =>
  Array.from({ length }, (_, n) => `${stem}-${n}`);
const groups = listNames("group", 1_000);
const printers = listNames("printer-in-building", 500);
const activities = listNames("activity", 5_000);

async function callForEach(
  names: readonly string[],
  call: (name: string) => Promise<unknown>,
): Promise<void> {
  for (let from = 0; from < names.length; from += 25)
    await Promise.all(names.slice(from, from + 25).map(call));
}

async function furnish({ client }: TestBox, uri: string): Promise<void> {
  await callForEach(printers, (printer) =>
    client.call("PUT /api/v1/printers/{printer}", { params: { printer }, body: { uri } }),
  );
  await callForEach(groups, (name) =>
    client.call("PUT /api/v1/quotas/{kind}/{name}", {
      params: { kind: "group", name },
      body: { pages: 100 },
    }),
  );
  for (const group of groups.slice(0, 200))
    await client.call("PUT /api/v1/rights/{group}", {
      params: { group },
      body: { printers, ticks: { print: group === "group-199" } },
    });
  const rules = groups.slice(0, 200).map((id) => ({
    id,
    when: { groups: groups.slice(500, 550) },
    action: { do: "two-sided" as const },
  }));
  await client.call("PUT /api/v1/rules", { body: { rules } });
  await callForEach(activities, async (name) => {
    await client.call("PUT /api/v1/activities/{name}", { params: { name }, body: {} });
    const params = { kind: "activity", name } as const;
    await client.call("PATCH /api/v1/budgets/{kind}/{name}", { params, body: { code: name } });
  });
  const [queue] = (await client.call("GET /api/v1/queues", {})).queues;
  await client.call("PUT /api/v1/queues/{queue}", {
    params: { queue: queue?.name ?? "" },
    body: { mode: "pull", printers: ["hall", ...printers] },
  });
}

test("with 100,000 printer permissions and 200 rules, a box loses none in a crash and still prints a job", {
  timeout: 900_000,
}, async (t) => {
  const hall = await startHallInOwnProcess(t, { printer: { pageMs: 0 } });
  await furnish(hall.box, hall.printer.uri);
  const { closable: month = "" } = await hall.box.client.call("GET /api/v1/budget-statements", {});
  await hall.box.client.call("PUT /api/v1/closed-months/{month}", { params: { month } });

  await hall.box.kill();
  const box = await restartBoxProcess(t, hall.box.data);
  const { client } = box;
  assert.equal((await client.call("GET /api/v1/quotas", {})).quotas.length, groups.length);
  const { rights } = await client.call("GET /api/v1/rights", {});
  assert.equal(rights.flatMap((row) => Object.keys(row.printers)).length, 100_000);
  assert.equal((await client.call("GET /api/v1/rules", {})).now.rules.length, 200);
  const { statements } = await client.call("GET /api/v1/budget-statements", {});
  assert.deepEqual(statements.map(({ code }) => code).sort(), activities.toSorted());

  await client.call("PATCH /api/v1/users/{login}", { params: { login: "amelie" }, body: { groups } });
  await printJob(box.ready.ipp, buildCalibrationPdf(), "amelie");
  const [{ id = "" } = {}] = await waitForPricedJobs(box, 1);
  await box.quoin("job", "release", id, "--printer", printers.at(-1) ?? "");
  assert.partialDeepStrictEqual(await waitForEndedJobs(box), [{ printer: printers.at(-1) }]);
});

test("a box accepts its maximum number of terminals, and clearly refuses more or oversized ones", {
  timeout: 600_000,
}, async (t) => {
  const first = await startBoxProcess({ config: "version: 1\n" });
  t.after(() => first.kill());
  const setTerminals = (count: number, beside: number) => {
    const terminals = listNames("building-a-floor", count).map((name) => ({
      name,
      printers: printers.slice(0, beside),
      devices: [{ driver: "serial-line", port: `/dev/serial/by-id/usb-reader-${name}` }],
    }));
    const values = { terminals: JSON.stringify(terminals) };
    return first.client.call("PATCH /api/v1/settings", { body: { values } });
  };
  await setTerminals(maxTerminalsOfBox, 2);
  await assert.rejects(setTerminals(maxTerminalsOfBox + 1, 2), /terminals/i);
  await assert.rejects(setTerminals(maxTerminalsOfBox, 16), /isn't valid/);
  await first.stop();
  const box = await startBoxProcess({ config: "version: 1\n", data: first.data });
  t.after(async () => {
    await box.kill();
    await removeDirectory(box.data);
  });
  const settings = JSON.stringify(await box.client.call("GET /api/v1/settings", {}));
  assert.equal(new Set(settings.match(/usb-reader-building-a-floor-\d+/g)).size, maxTerminalsOfBox);
});

test("the CLI lists all 1,100 members of a group, and the pay-out list finds the one with credit among 1,101 former users", {
  timeout: 600_000,
}, async (t) => {
  const { box } = await startHallInOwnProcess(t);
  const logins = listNames("a-pupil", 1_100);
  await callForEach(logins, (login) =>
    box.client.call("POST /api/v1/users", { body: { login, name: login, groups: ["pupils"] } }),
  );
  const { users } = await box.quoin("group", "show", "pupils");
  assert.equal((users as unknown[]).length, logins.length);
  await callForEach([...logins, "amelie"], (login) =>
    box.client.call("DELETE /api/v1/users/{login}", { params: { login } }),
  );
  assert.partialDeepStrictEqual(await box.client.call("GET /api/v1/pay-outs", {}), {
    people: [{ login: "amelie", amount: 50_000 }],
    total: 50_000,
  });
});
