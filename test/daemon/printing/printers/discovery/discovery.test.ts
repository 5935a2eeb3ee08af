// Tests discovering CUPS's sample printer through a real Avahi, and probing addresses as people type them.
import assert from "node:assert/strict";
import { once } from "node:events";
import { mkdir, mkdtemp, rm, writeFile } from "node:fs/promises";
import { createServer } from "node:http";
import { createServer as createTcpServer } from "node:net";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { test } from "node:test";
import { createDiscovery } from "#printing/printers/discovery/index.ts";
import { loopbackInterfaces } from "#printing/printers/discovery/interfaces.ts";
import { listCandidateUris } from "#printing/printers/discovery/probe.ts";
import { addressesAround } from "#printing/printers/snmp/network-search.ts";
import { deriveSnmpUser } from "#printing/printers/snmp/user.ts";
import { systemClock } from "#runtime/clock.ts";
import { createLog } from "#runtime/logs/log.ts";
import { systemRandom } from "#runtime/random.ts";
import { startFakePrinter } from "#test/fakes/printer.ts";
import { noIppeveprinter, startIppeveprinter } from "#test/fakes/printers/ippeveprinter.ts";
import { startPjlPrinter } from "#test/fakes/printers/pjl-printer.ts";
import { startSnmpAgent } from "#test/fakes/printers/snmp-agent.ts";
import { usbPlacesIn, writeDeviceId } from "#test/fakes/printers/usb-printer.ts";
import { needs } from "#test/setup/tools.ts";

const parts = (port: number) => ({
  clock: systemClock,
  random: systemRandom,
  access: { community: "public", port },
  log: createLog({ level: "error" }),
  interfaces: loopbackInterfaces,
});
const discoveryBy = (port: number) => createDiscovery(parts(port));
const discovery = discoveryBy(161);

test("a printer advertised by DNS-SD is discovered with its model and a working address", {
  skip: noIppeveprinter(),
}, async (t) => {
  const printer = await startIppeveprinter();
  t.after(printer.close);
  const { port } = new URL(printer.uri.replace("ipp:", "http:"));
  const found = (await discovery.searchNetwork()).find(({ uri }) => uri.includes(`:${port}/`));
  assert.ok(found, "found");
  assert.equal(found.name, `Quoin test ${port}`);
  assert.equal(found.model, "Example Printer");
  const [probed] = (await discovery.at(found.uri)) ?? [];
  assert.equal(probed?.printer?.makeModel, "Example Printer");
});

test("USB printers are discovered alongside network printers", async (t) => {
  const folder = await mkdtemp(join(tmpdir(), "quoin-usb-"));
  t.after(() => rm(folder, { recursive: true }));
  const usb = usbPlacesIn(folder);
  await mkdir(usb.devices);
  await writeFile(join(usb.devices, "lp3"), "");
  await writeDeviceId(usb, "lp3", "MFG:Example;MDL:Desk 2;CMD:PJL,PDF;");
  const found = await createDiscovery({ ...parts(161), usb }).searchNetwork();
  assert.deepEqual(found[0], { name: "Example Desk 2", uri: "usb:/dev/usb/lp3", model: "Example Desk 2" });
});

test("probing a printer address that has no URL path tries the usual IPP paths until one answers", async (t) => {
  const printer = await startFakePrinter();
  t.after(() => printer.close());
  const { host } = new URL(printer.uri.replace("ipp:", "http:"));
  const [probed] = (await discovery.at(` http://${host}/some/page `)) ?? [];
  assert.ok(probed?.printer, JSON.stringify(probed));
  assert.match(probed.uri, new RegExp(`^ipps?://${host}/`));
});

test("probing distinguishes a device that is not a printer from one that does not answer", async (t) => {
  const web = createServer((_request, response) => void response.writeHead(404).end()).listen(0, "127.0.0.1");
  await once(web, "listening");
  const { port } = web.address() as { port: number };
  const probed = (await discovery.at(`127.0.0.1:${port}`)) ?? [];
  assert.ok(probed.length > 2 && probed.every(({ printer }) => printer === undefined));
  assert.ok(probed.some(({ trouble }) => trouble === "printer-not-there"));
  const closed = once(web, "close");
  web.close();
  await closed;
  const silent = (await discovery.at(`127.0.0.1:${port}`)) ?? [];
  assert.deepEqual(new Set(silent.map(({ trouble }) => trouble)), new Set(["printer-unreachable"]));
  assert.equal(silent.length, 2, "other paths of a machine that is off are not tried");
  t.diagnostic(`${probed.length} paths were tried`);
});

test("probing a host finds a PJL printer on port 9100, but a silent one only if its socket:// address was given", async (t) => {
  const talking = await startPjlPrinter({ host: "127.0.91.7", port: 9100 });
  t.after(() => talking.close());
  const [found, ...others] = ((await discovery.at("127.0.91.7")) ?? []).filter(
    ({ printer }) => printer !== undefined,
  );
  assert.deepEqual(found, {
    uri: "socket://127.0.91.7",
    printer: { makeModel: "Example LaserPrinter 400", color: true, duplex: true },
  });
  assert.equal(others.length, 0);
  talking.vanish();
  const mute = await startPjlPrinter({ host: "127.0.91.7", port: 9100, mute: true });
  t.after(() => mute.close());
  const tried = (await discovery.at("127.0.91.7")) ?? [];
  assert.ok(tried.every(({ printer }) => printer === undefined));
  assert.equal(tried.find(({ isSilent }) => isSilent)?.uri, "socket://127.0.91.7");
  assert.ok((await discovery.at("socket://127.0.91.7"))?.[0]?.printer);
});

test("a typed printer address is parsed or reported as invalid", () => {
  const first = (typed: string) => listCandidateUris(typed)?.[0];
  assert.deepEqual(first("192.0.2.7"), ["ipps://192.0.2.7/ipp/print", "ipp://192.0.2.7/ipp/print"]);
  assert.deepEqual(first("2001:db8::7"), ["ipps://[2001:db8::7]/ipp/print", "ipp://[2001:db8::7]/ipp/print"]);
  assert.deepEqual(first("printer.example:6310/x"), [
    "ipps://printer.example:6310/ipp/print",
    "ipp://printer.example:6310/ipp/print",
  ]);
  assert.deepEqual(listCandidateUris("192.0.2.7")?.at(-1), ["socket://192.0.2.7"]);
  assert.deepEqual(listCandidateUris("usb:/dev/usb/lp0"), [["usb:/dev/usb/lp0"]]);
  assert.deepEqual(listCandidateUris("socket://192.0.2.7:9101"), [["socket://192.0.2.7:9101"]]);
  assert.deepEqual(listCandidateUris("lpd://192.0.2.7/hall"), [["lpd://192.0.2.7/hall"]]);
  assert.deepEqual(first("ipp://printer.example/odd/path"), ["ipp://printer.example/odd/path"]);
  assert.deepEqual(first("ipp://printer.example"), [
    "ipps://printer.example/ipp/print",
    "ipp://printer.example/ipp/print",
  ]);
  for (const wrong of [
    "",
    "  ",
    "not a host",
    "user:secret@host",
    "/",
    "ipp://",
    "socket://",
    "host:port:more",
  ])
    assert.equal(listCandidateUris(wrong), undefined, wrong);
});

test("an unadvertised printer is discovered once through SNMP, with a working address", {
  skip: needs("snmpd", "root"),
}, async (t) => {
  const agent = await startSnmpAgent({ place: "Room 12" });
  t.after(() => agent.close());
  const raw = createTcpServer((socket) => void socket.resume().on("error", () => undefined)).listen(
    9100,
    "127.0.0.1",
  );
  await once(raw, "listening");
  const silent = (await discoveryBy(agent.port).searchNetwork()).filter(({ place }) => place === "Room 12");
  assert.deepEqual(silent, [
    {
      name: "Heidelberg Tiegel 400",
      uri: "socket://127.0.0.1",
      model: "Heidelberg Tiegel 400",
      place: "Room 12",
    },
  ]);
  raw.close();
  await once(raw, "close");
  const printer = await startFakePrinter({ port: 631 });
  t.after(() => printer.close());
  const found = (await discoveryBy(agent.port).searchNetwork()).filter(({ place }) => place === "Room 12");
  assert.deepEqual(
    found.map(({ uri, model }) => ({ uri, model })),
    [{ uri: "ipp://127.0.0.1/ipp/print", model: "Quoin Fake Printer" }],
  );
});

test("discovery sends the box's SNMPv3 user only into the configured printer networks", {
  skip: needs("snmpd", "root"),
}, async (t) => {
  const who = {
    user: "quoin",
    authentication: "sha256",
    password: "correct horse",
    encryption: "battery staple",
  } as const;
  const agent = await startSnmpAgent({ place: "Room 13" }, [who]);
  t.after(() => agent.close());
  const raw = createTcpServer((socket) => void socket.resume().on("error", () => undefined)).listen(
    9100,
    "127.0.0.1",
  );
  t.after(() => raw.close());
  await once(raw, "listening");
  const around = async (networks: readonly string[]) => {
    const access = { community: "public", port: agent.port, networks };
    const found = await createDiscovery({
      ...parts(agent.port),
      access,
      user: deriveSnmpUser(who),
    }).searchNetwork();
    return found.filter(({ place }) => place === "Room 13").map(({ uri, model }) => [uri, model]);
  };
  assert.deepEqual(await around(["192.0.2.0/24"]), []);
  assert.deepEqual(await around(["127.0.0.0/8"]), [["socket://127.0.0.1", "Heidelberg Tiegel 400"]]);
});

test("discovery probes every address of a small subnet, and neighbours plus broadcast in a large one", () => {
  assert.deepEqual(addressesAround({ address: "192.0.2.6", netmask: "255.255.255.252" }), [
    "192.0.2.7",
    "192.0.2.5",
  ]);
  const near = addressesAround({ address: "10.2.3.4", netmask: "255.255.0.0" });
  assert.deepEqual(
    [near.length, near[0], near[1], near.at(-1)],
    [256, "10.2.255.255", "10.2.3.0", "10.2.3.255"],
  );
});
