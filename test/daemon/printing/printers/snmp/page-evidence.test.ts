// Tests the life count as evidence for a job whose driver has no number. The agent is Debian's snmpd; driver and paper are simulated.
import assert from "node:assert/strict";
import { type TestContext, test } from "node:test";
import type { Evidence } from "../../../../../daemon/domain/evidence.ts";
import type { PrinterDevice } from "../../../../../daemon/printing/printers/drivers/contract.ts";
import { besideSnmp } from "../../../../../daemon/printing/printers/snmp/companion.ts";
import { systemRandom } from "../../../../../daemon/runtime/random.ts";
import { type PlayedPrinter, startSnmpAgent } from "../../../../fakes/snmp-agent.ts";
import { needs } from "../../../../setup/tools.ts";
import { fast, follow, orderOf } from "../drivers/setting.ts";

const skip = needs("snmpd");
const silent: Evidence = { source: "quote", final: "completed", sent: true };

/** A printer whose driver hears nothing; what its count shows after each job is the test's to say. */
async function printerOf(t: TestContext, first: PlayedPrinter = {}) {
  const agent = await startSnmpAgent({ count: 1000, ...first });
  t.after(() => agent.close());
  const clock = fast(10);
  let told = silent;
  let came: () => Promise<void> = async () => undefined;
  const driver: Partial<PrinterDevice> = {
    status: async () => ({ state: "idle", reasons: [] }),
    async print(_, { started }) {
      await started("");
      await came();
      return told;
    },
  };
  // Its limits on the wire are the wall's: only the patience with paper is ten times as quick.
  const deps = { clock: { ...clock, timeout: fast(1).timeout, after: fast(1).after }, random: systemRandom };
  const device = besideSnmp(
    driver as PrinterDevice,
    { host: "127.0.0.1", tellsState: false },
    { ...deps, access: { community: "public", port: agent.port } },
  );
  const look = () => device.status(AbortSignal.timeout(10_000));
  const print = (pages: number, count: number, evidence = silent, ticket = {}): Promise<Evidence> => {
    told = evidence;
    came = () => agent.play({ ...first, count });
    return device.print(orderOf(pages, { ticket }), follow());
  };
  await look();
  return { agent, look, print, play: (count: number) => agent.play({ ...first, count }) };
}

test("all pages that the count shows are proven, and a jam leaves those that came out", {
  skip,
}, async (t) => {
  const { print } = await printerOf(t);
  assert.deepEqual(await print(10, 1010), { ...silent, source: "snmp", impressions: 10 });
  assert.deepEqual(await print(10, 1014, { ...silent, final: "aborted" }), {
    ...silent,
    final: "aborted",
    source: "snmp",
    impressions: 4,
  });
});

test("a count of sheets is told as sheets", { skip }, async (t) => {
  const { print } = await printerOf(t, { unit: 8 });
  const ticket = { sides: "two-sided-long-edge", copies: 2 } as const;
  assert.deepEqual(await print(6, 1004, silent, ticket), { ...silent, source: "snmp", sheets: 4 });
});

test("a driver that counts is believed, and the agent is not waited for", { skip }, async (t) => {
  const { print } = await printerOf(t);
  const counted: Evidence = { source: "ipp", final: "completed", sent: true, impressions: 3 };
  assert.deepEqual(await print(3, 1007, counted), counted);
});

test("a count that stands still, jumps back or shows too much is no evidence", { skip }, async (t) => {
  const { print } = await printerOf(t);
  assert.deepEqual(await print(2, 1000), silent, "stands still");
  assert.deepEqual(await print(2, 1002), silent, "and is not waited for as long as it does");
  assert.deepEqual(await print(2, 5), silent, "jumped back");
  assert.deepEqual(await print(2, 25), silent, "somebody copied meanwhile");
});

test("where others print, too, no count proves a job of ours", { skip }, async (t) => {
  const { look, play, print } = await printerOf(t);
  await play(1020);
  await look();
  assert.deepEqual(await print(2, 1022), silent);
});
