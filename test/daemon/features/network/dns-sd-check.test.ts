// Tests the check of the DNS-SD records that advertise the box to other subnets. Uses a real DNS server that
// has all the records, lacks some, or is down.
import assert from "node:assert/strict";
import { test } from "node:test";
import { checkDiscoveryZone, type ExpectedService } from "#features/network/dns-sd-check.ts";
import { formatZoneLines } from "#ipp/server/dns-sd-records.ts";
import { startNameServer } from "#test/fakes/dnsmasq.ts";
import { freePort } from "#test/fakes/free-port.ts";
import { needs } from "#test/setup/tools.ts";

const skip = needs("dnsmasq");
const domain = "school.example";
const service: ExpectedService = { name: "school", type: "ipp", port: 8631, path: "ipp/print/school" };
const school = { ...service, mark: "1", txt: { txtvers: "1", rp: service.path, ty: "Acme 9000" } };

/** Converts the zone file lines that users paste into dnsmasq options, because dnsmasq has no zone files. */
function optionsOf(zone: string): string[] {
  const full = (name: string): string =>
    name === "@" ? domain : name.endsWith(".") ? name.slice(0, -1) : `${name}.${domain}`;
  return zone.split("\n").flatMap((line) => {
    const [, name = "", type, value = ""] = /^(\S+) IN (\S+) (.*)$/.exec(line) ?? [];
    if (type === "PTR") return [`--ptr-record=${full(name)},${full(value)}`];
    if (type === "TXT") return [`--txt-record=${full(name)},${value.slice(1, -1).replaceAll('" "', ",")}`];
    const [, , port, host = ""] = value.split(" ");
    return type === "SRV" ? [`--srv-host=${full(name)},${full(host)},${port}`] : [];
  });
}

const problemsAt = async (server: string, wanted = service) =>
  (await checkDiscoveryZone(domain, [wanted], [server])).map(({ problem }) => problem);

test("the DNS-SD check accepts the suggested records and reports missing or outdated ones", {
  skip,
}, async (t) => {
  const host = "--host-record=box.school.example,192.0.2.7";
  const options = optionsOf(formatZoneLines([school], "box.school.example"));
  const whole = await startNameServer(t, domain, host, ...options);
  assert.deepEqual(await problemsAt(whole), [undefined, undefined]);
  assert.deepEqual(await problemsAt(whole, { ...service, port: 631 }), [undefined, "port"]);
  assert.deepEqual(await problemsAt(whole, { ...service, path: "ipp/print/lycee" }), [undefined, "path"]);
  assert.deepEqual(await problemsAt(whole, { ...service, type: "ipps" }), [undefined, "missing"]);
  assert.deepEqual(await problemsAt(await startNameServer(t, domain, ...options)), [undefined, "host"]);
  assert.deepEqual(await problemsAt(await startNameServer(t, domain, host)), ["browse", "missing"]);
});

test("an unreachable DNS server is not mistaken for one without printer records", async () => {
  assert.deepEqual(await problemsAt(`127.0.0.1:${await freePort()}`), ["silent"]);
});
