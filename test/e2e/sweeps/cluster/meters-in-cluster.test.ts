// Tests that a cluster records a device's reading once, and that every box has the same row.
import assert from "node:assert/strict";
import { test } from "node:test";
import { furnishBox, type TestBox, until } from "#test/e2e/support/box-process.ts";
import { formCluster, startBoxes } from "#test/e2e/support/boxes.ts";
import { startFakePrinter } from "#test/fakes/printer.ts";
import { startSnmpAgent } from "#test/fakes/printers/snmp-agent.ts";
import { needs } from "#test/setup/tools.ts";

const waitForReading = ({ client }: TestBox, printer: string) =>
  until(
    "a reading",
    async () => {
      const { readings } = await client.call("GET /api/v1/meter-readings", { query: {} });
      return readings.find((reading) => reading.printer === printer);
    },
    200_000,
  );

test("two boxes reading one printer by SNMPv3 store one meter reading a day, even after SIGKILL", {
  skip: needs("etcd", "snmpd"),
}, async (t) => {
  const user = {
    user: "reader",
    authentication: "sha256",
    password: "a long password",
    encryption: "another long one",
  } as const;
  const agent = await startSnmpAgent({ count: 4_210 }, [user]);
  const printer = await startFakePrinter();
  t.after(() => Promise.all([agent.close(), printer.close()]));
  const settings = `snmp: ${JSON.stringify({ port: agent.port })}\n`;
  await using boxes = await startBoxes(2, [settings, settings]);
  await formCluster(boxes, 1);
  await furnishBox(boxes.at(0), printer.uri);
  const setPrinter = (name: string) =>
    boxes.at(0).client.call("PUT /api/v1/printers/{printer}", {
      params: { printer: name },
      body: { uri: printer.uri, snmp: user },
    });
  await setPrinter("hall");
  const reading = await waitForReading(boxes.at(0), "hall");
  assert.equal(reading.total, 4_210);
  await boxes.at(1).kill();
  await boxes.restart(1);
  await setPrinter("later");
  await waitForReading(boxes.at(1), "later");
  assert.deepEqual(await waitForReading(boxes.at(1), "hall"), reading);
  const rows = (await boxes.at(1).rows()).filter(
    (row) => row.kind === "meter" && row.reading.printer === "hall" && row.reading.day === reading.day,
  );
  assert.equal(rows.length, 1);
});
