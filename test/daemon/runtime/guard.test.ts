// Tests that printer addresses pointing to the box itself, its etcd or other non-printer services are
// refused, and that real printers are allowed.
import assert from "node:assert/strict";
import { createSocket } from "node:dgram";
import { type AddressInfo, createServer } from "node:net";
import { test } from "node:test";
import { isRefusal } from "#domain/refusal.ts";
import { type DeviceDeps, openPrinter } from "#printing/printers/drivers/registry.ts";
import { SnmpConnection } from "#printing/printers/snmp/connection.ts";
import { systemClock } from "#runtime/clock.ts";
import { isFault } from "#runtime/faults.ts";
import { Guard } from "#runtime/outgoing/address-guard.ts";
import { systemRandom } from "#runtime/random.ts";

const trust = { accept: async () => true, forget: async () => undefined };
const depsWith = (guard: Guard): DeviceDeps => ({ clock: systemClock, trust, guard });

test("printer addresses that point at a box, etcd, cloud metadata or other services' ports are refused", () => {
  const guard = new Guard(() => [
    { host: "10.0.0.2", port: 7443 },
    { host: "box3.example", port: 7443 },
  ]);
  guard.addOwnPorts([8631, 8080, 2379, 9100, undefined]);
  const why = (uri: string): unknown => {
    const opened = openPrinter(uri, depsWith(guard));
    return isRefusal(opened) ? opened.with?.["detail"] : undefined;
  };
  const own = [
    "ipp://localhost:8631/ipp/print",
    "socket://127.0.0.1:2379",
    "socket://[::1]",
    "ipps://[::ffff:127.0.0.1]:8080/",
    "lpd://0.0.0.0:8080/q",
  ];
  for (const uri of [
    ...own,
    "ipp://10.0.0.2:8631/ipp/print",
    "socket://10.0.0.2:7443",
    "socket://Box3.example:7443",
  ])
    assert.equal(why(uri), "own-address", uri);
  for (const uri of [
    "ipp://169.254.169.254:80/latest",
    "socket://mail.example:25",
    "lpd://10.0.0.9:22/q",
    "socket://239.1.1.1",
  ])
    assert.equal(why(uri), "no-printer", uri);
  for (const uri of [
    "socket://db.example:6379",
    "socket://10.0.0.9:80",
    "socket://127.0.0.1:5432",
    "lpd://10.0.0.9:11211/q",
  ])
    assert.equal(why(uri), "other-port", uri);
  const real = [
    "socket://10.0.0.9:9102",
    "socket://10.0.0.9:5503",
    "ipp://localhost/printers/hall",
    "ipp://127.0.0.1:60000/ipp/print",
    "socket://10.0.0.9",
    "ipp://169.254.7.7/ipp/print",
  ];
  for (const uri of [...real, "ipps://printer.example:443/ipp", "lpd://10.0.0.2/q"])
    assert.equal(why(uri), undefined, uri);
});

test("a host name that resolves to the box itself is refused at connection time, for every protocol", async (t) => {
  let connections = 0;
  const server = createServer((socket) => {
    connections += 1;
    socket.destroy();
  });
  await new Promise<void>((resolve) => server.listen(0, "127.0.0.1", resolve));
  t.after(() => server.close());
  const { port } = server.address() as AddressInfo;
  const guard = new Guard(() => [], [port]);
  const reached = async (uri: string): Promise<unknown> => {
    const device = openPrinter(uri, depsWith(guard));
    assert.ok(!isRefusal(device), "nothing is known of a name before it is looked up");
    return device
      .status(AbortSignal.timeout(10_000))
      .catch((error: unknown) => isFault(error) && error.trouble);
  };
  // "127.1" acts like a host name that every resolver turns into 127.0.0.1.
  const uris = [
    `ipp://127.1:${port}/`,
    `ipps://127.1:${port}/`,
    `socket://127.1:${port}`,
    `lpd://127.1:${port}/q`,
  ];
  for (const uri of uris) assert.notEqual(await reached(uri), "printer-forbidden", uri);
  assert.ok(connections >= uris.length);
  connections = 0;
  guard.addOwnPorts([port]);
  for (const uri of uris) assert.equal(await reached(uri), "printer-forbidden", uri);
  assert.equal(connections, 0);
});

test("SNMP requests to forbidden addresses are refused", async (t) => {
  const agent = createSocket("udp4");
  let questions = 0;
  agent.on("message", () => questions++);
  await new Promise<void>((resolve) => agent.bind(0, "127.0.0.1", resolve));
  t.after(() => agent.close());
  const { port } = agent.address();
  const guard = new Guard();
  const ask = (): Promise<unknown> =>
    SnmpConnection.withConnection(
      "127.1",
      { clock: systemClock, random: systemRandom, access: { community: "public", port }, guard },
      AbortSignal.timeout(10_000),
      (line) => line.values(["1.3.6.1.2.1.1.1.0"]),
    );
  await assert.rejects(ask(), (error) => isFault(error) && error.trouble === "printer-unreachable");
  assert.ok(questions > 0);
  questions = 0;
  guard.addOwnPorts([port]);
  await assert.rejects(ask(), (error) => isFault(error) && error.trouble === "printer-forbidden");
  assert.equal(questions, 0);
});
