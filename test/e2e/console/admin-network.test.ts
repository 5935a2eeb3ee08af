// Tests an appliance's network form in a real browser. The box writes to a test folder, so the real network
// does not change.
import assert from "node:assert/strict";
import { createSocket } from "node:dgram";
import { once } from "node:events";
import { mkdtemp } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { test } from "node:test";
import { needs } from "#test/setup/tools.ts";
import { removeDirectory, until } from "../support/box-process.ts";
import { browserTestMs as timeout } from "../support/browser/browser.ts";
import { openConsole } from "../support/browser/console.ts";
import { startHall } from "../support/hall.ts";

const skip = needs("chromium-headless-shell");

test("the network form keeps a static address, asks to confirm a VLAN change and tests a syslog server", {
  skip,
  timeout,
}, async (t) => {
  const directory = await mkdtemp(join(tmpdir(), "quoin-network-"));
  t.after(() => removeDirectory(directory));
  const { box } = await startHall(t, {
    box: { config: `network:\n  directory: ${JSON.stringify(directory)}\n` },
  });
  const shown = () => box.client.call("GET /api/v1/network", {});
  const fixed = { address: "192.0.2.20", prefix: 25, gateway: "192.0.2.1" };
  const nameServers = ["192.0.2.53"];
  await box.client.call("PUT /api/v1/network", {
    body: { fixed: { ...fixed, vlan: 20 }, nameServers, timeServers: [] },
  });
  await box.client.call("POST /api/v1/network/confirmation", {
    body: { token: (await shown()).unconfirmed ?? "" },
  });

  const syslog = createSocket("udp4").bind(0, "127.0.0.1");
  t.after(() => syslog.close());
  await once(syslog, "listening");
  const lines: string[] = [];
  syslog.on("message", (line) => lines.push(String(line)));
  const logged = (pattern: RegExp) =>
    until(`a line with ${pattern}`, async () => lines.find((line) => pattern.test(line)));
  await box.client.call("PATCH /api/v1/settings", {
    body: { values: { "log.syslog": `127.0.0.1:${syslog.address().port}` } },
  });
  await assert.rejects(box.client.call("POST /api/v1/update", { document: Buffer.from("none") }));
  await logged(/^<28>1 .*an update was refused/);

  const { page, picture, assertAccessible: accessible } = await openConsole(t, box, {}, "/admin/network");
  await page.getByRole("button", { name: /Essayer.*Serveur syslog/ }).click();
  await page.getByText(/Ligne d'essai envoyée/).scrollIntoViewIfNeeded();
  await logged(/test from the console/);
  await picture("admin-network-syslog");
  const apply = page.getByRole("button", { name: "Appliquer" });
  await page.getByLabel("Serveurs de temps (NTP)").fill("ntp.school.example");
  const searchDomains = ["school.local", "town.local"];
  await page.getByLabel("Domaines de recherche").fill(searchDomains.join(" "));
  await apply.click();
  await page.getByText("Appliqué.").waitFor();
  const timeServers = ["ntp.school.example"];
  assert.deepEqual((await shown()).plan, { fixed, vlan: 20, nameServers, searchDomains, timeServers });

  await page.getByText("Automatique", { exact: true }).click();
  await page.getByLabel("VLAN").fill("30");
  await apply.click();
  await page.getByText(/dans les 5 minutes/).waitFor();
  await picture("admin-network-moved");
  await page.reload();
  await page.getByText("La nouvelle adresse reste à confirmer").waitFor();
  await accessible();
  await page.setViewportSize({ width: 390, height: 844 });
  await page.getByLabel("Proxy", { exact: true }).first().scrollIntoViewIfNeeded();
  await picture("admin-phone-network-unconfirmed");
  await page.getByRole("link", { name: "Garder cette adresse" }).click();
  await page.getByText("La nouvelle adresse est confirmée.").waitFor();
  const { plan, unconfirmed } = await shown();
  assert.deepEqual([plan, unconfirmed], [{ vlan: 30, nameServers, searchDomains, timeServers }, undefined]);
});
