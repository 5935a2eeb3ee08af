// Runs the scripts for Intune and Group Policy in PowerShell, against real boxes.
import assert from "node:assert/strict";
import { once } from "node:events";
import { mkdir, readFile, writeFile } from "node:fs/promises";
import { createServer as createWebServer } from "node:http";
import { type AddressInfo, connect, createServer, type Server } from "node:net";
import { join } from "node:path";
import { type TestContext, test } from "node:test";
import { createSchoolCa } from "#test/daemon/features/network/certificates/openssl.ts";
import { hallConfig, type TestBox } from "#test/e2e/support/box-process.ts";
import { shareHall, startHall } from "#test/e2e/support/hall.ts";
import { createWindowsComputer } from "#test/e2e/support/windows-computer.ts";
import { needs, toolPath } from "#test/setup/tools.ts";

const skip =
  toolPath("pwsh") === undefined && "needs pwsh on the PATH: Microsoft's PowerShell, also in conda-forge";
const withTls = { box: { config: `${hallConfig}listen: { ipps: "127.0.0.1:0" }\n` } };
const hall = shareHall(withTls);
const otherHall = shareHall(withTls);

async function listen(t: TestContext, server: Server): Promise<number> {
  await once(server.listen(0, "127.0.0.1"), "listening");
  t.after(() => void server.close());
  return (server.address() as AddressInfo).port;
}

const portOf = ({ ready }: TestBox): number => Number(new URL(ready.ipps ?? ready.ipp).port);

/** Opens an address that leads to a box, to another server, or nowhere: the computer is at the site or at home. */
async function openAddress(t: TestContext, first?: number) {
  let target = first;
  const server = createServer((socket) => {
    if (target === undefined) return void socket.destroy();
    const onward = connect(target, "127.0.0.1").on("error", () => socket.destroy());
    socket.on("error", () => onward.destroy());
    socket.pipe(onward).pipe(socket);
  });
  const port = await listen(t, server);
  return {
    leadTo(next: number | undefined): void {
      target = next;
    },
    /** Saves a queue's scripts with `quoin`, and points them at this address. */
    async saveScripts(box: TestBox, queue: string, host = "127.0.0.1") {
      const folder = join(box.data, "scripts");
      await box.quoin("queue", "scripts", queue, folder, "--host", host);
      const read = async (name: string): Promise<string> =>
        (await readFile(join(folder, `${name}.ps1`), "utf8")).replaceAll(`:${portOf(box)}`, `:${port}`);
      const origin = `https://${host}:${port}`;
      const [detect, install, remove] = [await read("detect"), await read("install"), await read("remove")];
      return { detect, install, remove, origin, url: `${origin}/ipp/print/${queue}` };
    },
  };
}

async function saveQueue(box: TestBox, queue: string, title: string): Promise<void> {
  await box.client.call("PUT /api/v1/queues/{queue}", {
    params: { queue },
    body: { mode: "pull", printers: ["hall"], title },
  });
}

/** Adds a queue to the shared box, and returns its scripts and a new computer at the site. */
async function setUp(t: TestContext, queue: string, title: string) {
  const { box } = await hall();
  await saveQueue(box, queue, title);
  const address = await openAddress(t, portOf(box));
  return { box, address, laptop: await createWindowsComputer(t), ...(await address.saveScripts(box, queue)) };
}

test("a laptop gets the printer when it comes to the site, and keeps it when it leaves", {
  skip,
}, async (t) => {
  const { box, address, laptop, detect, install, remove, url } = await setUp(t, "art", "Art room");
  address.leadTo(undefined);
  assert.match(await laptop.run(detect, 1), /^To be installed/);
  assert.match(await laptop.run(install, 1), /^“art” can't be reached/);
  const { box: stranger } = await otherHall();
  await saveQueue(stranger, "art", "A stranger's");
  address.leadTo(portOf(stranger));
  assert.match(await laptop.run(install, 1), /SSL/);
  assert.deepEqual([laptop.list(), laptop.state.roots.length], [[], 1]);

  address.leadTo(portOf(box));
  await laptop.run(install, 0);
  assert.equal(await laptop.run(detect, 0), "Installed: Art room");
  await laptop.run(install, 0);
  address.leadTo(portOf(stranger));
  assert.match(await laptop.run(detect, 0), /^Installed, but not reached/);
  await laptop.run(install, 0);
  assert.deepEqual([laptop.list(), laptop.state.added], [[`Art room at ${url}`], 1]);

  await laptop.run(remove, 0);
  assert.deepEqual([laptop.list(), laptop.state.roots], [[], []]);
});

test("without TLS, a captive portal or a removed queue gives no printer", { skip }, async (t) => {
  const { box, address, laptop, install } = await setUp(t, "plain", "Plain");
  const plainInstall = install.replaceAll("https://", "http://");
  const portal = createWebServer((_, response) => response.end("<h1>Welcome to the hotel</h1>"));
  address.leadTo(await listen(t, portal));
  assert.match(await laptop.run(plainInstall, 1), /No such queue/);
  address.leadTo(Number(new URL(box.ready.ipp).port));
  await laptop.run(plainInstall, 0);
  await laptop.run(plainInstall, 0, { word: "remove" });
  await box.client.call("DELETE /api/v1/queues/{queue}", { params: { queue: "plain" }, query: {} });
  await laptop.run(plainInstall, 1);
  assert.deepEqual([laptop.list(), laptop.state.added], [[], 1]);
});

test("the printer follows the queue's title, which stays text, and leaves a namesake alone", {
  skip,
}, async (t) => {
  const { box, laptop, detect, install, remove, url } = await setUp(t, "lab", "Library");
  const namesake = { Name: "Library", DriverName: "Microsoft IPP Class Driver" };
  Object.assign(laptop.state, { printers: [namesake], ignoresName: true });
  await laptop.run(install, 0);
  assert.equal(laptop.list()[1], `Library (lab) at ${url}`);

  laptop.state.device = "Library (lab),winspool,Ne01:";
  const title = "l’été ‘a‚b‛ “c” 'd' $(1+1) `n [e]* {0} 図書館";
  await saveQueue(box, "lab", `${title}, 2\\3`);
  assert.match(await laptop.run(detect, 1), /^To be renamed/);
  await laptop.run(install, 0);
  await laptop.run(detect, 0);
  assert.deepEqual([laptop.list()[1], laptop.state.added], [`${title} 2 3 at ${url}`, 1]);
  assert.equal(laptop.state.device, `${title} 2 3,winspool,Ne01:`);
  await laptop.run(remove, 0);
  assert.deepEqual(laptop.state.printers, [namesake]);
});

test("a printer of the fourth release's script, or one added by hand, is kept", { skip }, async (t) => {
  const { laptop, detect, install, origin, url } = await setUp(t, "old", "Staff room");
  await laptop.run(install, 0);
  for (const Comment of [`Quoin ${origin}`, ""]) {
    Object.assign(laptop.state.printers[0] ?? {}, { Name: "old", Comment });
    laptop.state.device = "old,winspool,Ne01:";
    await laptop.run(detect, 1);
    await laptop.run(install, 0);
    assert.deepEqual([laptop.list(), laptop.state.added], [[`Staff room at ${url}`], 1]);
    assert.equal(laptop.state.printers[0]?.Comment, `Quoin ${origin} old`);
    assert.equal(laptop.state.device, "Staff room,winspool,Ne01:");
  }
});

test("a change of address that fails leaves the printer that the computer had", { skip }, async (t) => {
  const { box, address, laptop, install, url } = await setUp(t, "moved", "Office");
  await laptop.run(install, 0);
  laptop.state.device = "Office,winspool,Ne01:";
  const newAddress = await openAddress(t);
  const next = await newAddress.saveScripts(box, "moved");
  const assertPrinterAt = (expected: string): void =>
    assert.deepEqual(
      [laptop.list(), laptop.state.device],
      [[`Office at ${expected}`], "Office,winspool,Ne01:"],
    );
  await laptop.run(next.detect, 1);
  await laptop.run(next.install, 1);
  assertPrinterAt(url);

  newAddress.leadTo(portOf(box));
  for (const dropsPorts of [true, false]) {
    Object.assign(laptop.state, { failsAt: `${next.origin}/*`, dropsPorts });
    address.leadTo(dropsPorts ? portOf(box) : undefined);
    assert.match(await laptop.run(next.install, 1), /not ready/);
    assertPrinterAt(url);
  }
  laptop.state.failsAt = "";
  await laptop.run(next.install, 0);
  assertPrinterAt(next.url);

  const { box: other } = await otherHall();
  await saveQueue(other, "moved", "Office");
  const last = await (await openAddress(t, portOf(other))).saveScripts(other, "moved");
  await laptop.run(last.install, 0);
  assertPrinterAt(last.url);
  laptop.state.roots.pop();
  assert.match(await laptop.run(last.detect, 1), /^To be trusted/);
});

test("with a name and the site's certificate, the same scripts work at another box", {
  skip: skip || needs("openssl"),
}, async (t) => {
  const ca = await createSchoolCa(t);
  await ca.leaf("print", { names: ["localhost"] });
  const names = ["print.pem", "middle.pem", "root.pem", "print.key"];
  const files = await Promise.all(names.map(async (name) => (await ca.file(name)).toString("base64")));
  const [{ box }, { box: replacement }] = await Promise.all([startHall(t, withTls), startHall(t, withTls)]);
  for (const each of [box, replacement]) {
    await saveQueue(each, "art", "Art room");
    await each.client.call("PUT /api/v1/certificate", { body: { files } });
  }
  const address = await openAddress(t, portOf(replacement));
  const { detect, install, url } = await address.saveScripts(box, "art", "localhost");
  const laptop = await createWindowsComputer(t, { roots: [String(await ca.file("root.pem"))] });
  await laptop.run(install, 0);
  assert.equal(await laptop.run(detect, 0), "Installed: Art room");
  assert.deepEqual([laptop.list(), laptop.state.roots.length], [[`Art room at ${url}`], 1]);
});

test("a personal address is a printer of its own, and a new address replaces it", { skip }, async (t) => {
  const { box, laptop, install, url } = await setUp(t, "own", "Hall");
  await laptop.run(install, 0);
  for (const _address of ["first", "second"]) {
    const { uri } = await box.quoin("queue", "token", "amelie", "own");
    const token = String(uri).split("/").at(-1) ?? "";
    const script = await (await fetch(`${box.ready.http}/add/own/${token}/quoin.ps1`)).text();
    // Linux has no Windows accounts to ask about.
    await laptop.run(script.replace(/^\$me = .*?^\}/ms, ""), 0);
    assert.deepEqual(laptop.list(), [
      `Hall at ${url}`,
      `Hall (amelie) at ${String(uri).replace("ipp", "http")}`,
    ]);
    assert.ok(!JSON.stringify(laptop.state.printers).includes(token));
  }
});

test("a 32-bit PowerShell hands over to the 64-bit one", { skip }, async (t) => {
  const { laptop, detect } = await setUp(t, "narrow", "Narrow");
  const folder = join(laptop.folder, "Sysnative/WindowsPowerShell/v1.0");
  await mkdir(folder, { recursive: true });
  await writeFile(join(folder, "powershell.exe"), '#!/bin/sh\necho "$@"\nexit 7\n', { mode: 0o755 });
  const env = { PROCESSOR_ARCHITEW6432: "AMD64", windir: laptop.folder };
  assert.match(await laptop.run(detect, 7, { env }), /-File \S+script\.ps1$/);
});
