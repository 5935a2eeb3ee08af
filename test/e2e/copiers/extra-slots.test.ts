// Tests what leases and toner forecasts add to the console's home page and to a printer's page.
import assert from "node:assert/strict";
import { test } from "node:test";
import { startFakePrinter } from "#test/fakes/printer.ts";
import { startSnmpAgent } from "#test/fakes/printers/snmp-agent.ts";
import { needs } from "#test/setup/tools.ts";
import { say } from "#words/index.ts";
import { furnishBox, hallConfig, removeDirectory, startBoxProcess, until } from "../support/box-process.ts";
import { browserTestMs as timeout } from "../support/browser/browser.ts";
import { openConsole } from "../support/browser/console.ts";

test("the inbox links to a lease that has ended, and a printer's page shows its lease and orders its toner", {
  skip: needs("snmpd", "chromium-headless-shell"),
  timeout,
}, async (t) => {
  const supplies = [{ name: "Yellow", color: "yellow", level: 4 }];
  const agent = await startSnmpAgent({ count: 41_000, serial: "CN4711", supplies });
  const printer = await startFakePrinter();
  const box = await startBoxProcess({ config: `${hallConfig}snmp: { port: ${agent.port} }\n` });
  t.after(async () => {
    await box.stop();
    await Promise.all([agent.close(), printer.close(), removeDirectory(box.data)]);
  });
  await furnishBox(box, printer.uri);
  await box.client.call("PUT /api/v1/leases/{printer}", {
    params: { printer: "hall" },
    body: { starts: "2015-01-01", ends: "2019-12-31" },
  });
  await until(
    "a reading",
    async () => (await box.client.call("GET /api/v1/toner", { query: {} })).supplies[0],
  );

  const { page, picture } = await openConsole(t, box);
  const hrefOf = (name: string) => page.getByRole("link", { name, exact: true }).getAttribute("href");
  assert.equal(await hrefOf(say("fr", "home.lease.fix")), "/admin/leases/hall");
  await picture("slots-home");

  await page.goto(new URL("/admin/printers/hall", box.ready.http).href);
  assert.equal(await hrefOf(say("fr", "lease.open")), "/admin/leases/hall");
  assert.match((await hrefOf(say("fr", "toner.order"))) ?? "", /^mailto:.*CN4711/);
  await picture("slots-printer", true);
});
