// Tests the box's DNS-SD announcements on a private network. Another computer runs Avahi, as a Linux desktop
// does, and must list the box by name until the box stops.

import assert from "node:assert/strict";
import { cp } from "node:fs/promises";
import { test } from "node:test";
import { startNeighbour } from "#test/fakes/neighbour.ts";
import { untilEqual } from "#test/runner/deadline.ts";
import { needs } from "#test/setup/tools.ts";
import {
  type BoxProcess,
  type BoxProcessOptions,
  furnishBox,
  removeDirectory,
  startBoxProcess,
  until,
} from "../support/box-process.ts";

const skip = needs("root", "avahi-browse", "avahi-daemon", "dbus-daemon", "ip", "unshare");

test("another computer resolves quoin-XXXX.local and discovers the console until the box stops", {
  skip,
  timeout: 120_000,
}, async (t) => {
  const { under, address, runAvahi: ask } = await startNeighbour(t);
  const args = ["--http", "0.0.0.0:18081", "--https", "0.0.0.0:18444", "--ipp", "0.0.0.0:0"];
  const box = await startBoxProcess({ under, args });
  t.after(async () => {
    await box.kill();
    await removeDirectory(box.data);
  });
  await furnishBox(box, "ipp://192.0.2.99/ipp/print");
  const { local = "" } = await box.client.call("GET /api/v1/certificate", {});
  assert.match(local, /^quoin-[0-9a-f]{4}\.local$/);
  assert.match(box.log(), new RegExp(`https://${local}:18444/admin`), "said at the console");
  const browse = (): Promise<string> => ask("avahi-browse", "-rptk", "_https._tcp");
  const seen = await until("the service", async () => {
    const reported = await browse();
    return reported.split("\n").find((line) => line.startsWith("=") && line.includes(local));
  });
  const [, , , name = "", type, , host, at, port, txt] = seen.split(";");
  assert.match(name.replace("\\032", " "), new RegExp(`^Quoin ${local.slice(6, 10).toUpperCase()}$`));
  assert.deepEqual([type, host, at, port, txt], ["_https._tcp", local, address, "18444", '"path=/admin"']);
  assert.match(await ask("avahi-resolve", "-4n", local), new RegExp(`${local}\\s+${address}`));
  const ipps = new URL((box.ready.ipps ?? "").replace("ipps", "https"));
  const printers = await until("its queue among AirPrint's printers", async () => {
    const reported = await ask("avahi-browse", "-rptk", "_universal._sub._ipps._tcp");
    return reported.split("\n").find((line) => line.startsWith("=") && line.includes("rp=ipp/print/school"));
  });
  assert.deepEqual(printers.split(";").slice(3, 5).concat(printers.split(";").slice(7, 9)), [
    "school",
    "_ipps._tcp",
    address,
    ipps.port,
  ]);
  const isPlainAnnounced = async () => (await ask("avahi-browse", "-rptk", "_ipp._tcp")).includes("school");
  assert.equal(await isPlainAnnounced(), false);
  await box.quoin("plain-printing", "allow", "192.0.2.78");
  await until("the plain service", async () => (await isPlainAnnounced()) || undefined);
  await box.quoin("plain-printing", "remove", "192.0.2.78");
  await until("the end of the plain service", async () => ((await isPlainAnnounced()) ? undefined : true));
  await box.client.call("DELETE /api/v1/queues/{queue}", { params: { queue: "school" } });
  await until("it is gone from the list", async () =>
    (await ask("avahi-browse", "-rptk", "_universal._sub._ipps._tcp")).includes("school") ? undefined : true,
  );
  await box.stop();
  await until("the goodbye", async () => ((await browse()).includes(local) ? undefined : true));
});

test("if two boxes want the same mDNS name, the first keeps it and the second picks another", {
  skip,
  timeout: 120_000,
}, async (t) => {
  const { under, address, beside, runAvahi: ask } = await startNeighbour(t);
  const args = ["--http", "0.0.0.0:18081", "--https", "0.0.0.0:18444"];
  const boxes: BoxProcess[] = [];
  const start = async (options: BoxProcessOptions): Promise<BoxProcess> => {
    const box = await startBoxProcess({ ...options, args });
    boxes.push(box);
    return box;
  };
  t.after(async () => {
    for (const box of boxes) await box.kill();
    for (const data of new Set(boxes.map((box) => box.data))) await removeDirectory(data);
  });
  // The announced name derives from the box's id, so a copy of its data directory gives a second box with the
  // same name.
  const model = await start({ under });
  await model.stop();
  const copy = `${model.data}-copy`;
  await cp(model.data, copy, { recursive: true });
  const first = await start({ under, data: model.data });
  const { local = "" } = await first.client.call("GET /api/v1/certificate", {});
  const leadsTo = (name: string, to: string): Promise<true> =>
    until(`${name} at ${to}`, async () =>
      (await ask("avahi-resolve", "-4n", name)).includes(to) ? true : undefined,
    );
  await leadsTo(local, address);
  const second = await start({ under: beside, data: copy });
  const other = local.replace(".local", "-2.local");
  await untilEqual(
    "a name of its own",
    async () => {
      const reported = await second.client.call("GET /api/v1/certificate", {});
      return reported.local;
    },
    other,
  );
  // Check the second box's log instead of asking Avahi. Avahi runs on the same machine as that box, and so
  // does not receive its announcements.
  await until("its announcement", async () => (second.log().includes(other) ? true : undefined));
  await leadsTo(local, address);
  assert.equal(
    (await first.client.call("GET /api/v1/certificate", {})).local,
    local,
    "who was first keeps its name",
  );
});
