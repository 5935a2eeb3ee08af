// Tests redirecting twenty queues of a CUPS server through a box, and undoing that.
import assert from "node:assert/strict";
import { execFile, spawn } from "node:child_process";
import { once } from "node:events";
import { readFile, stat, writeFile } from "node:fs/promises";
import { type AddressInfo, createServer } from "node:net";
import { type TestContext, test } from "node:test";
import { promisify } from "node:util";
import { buildCalibrationPdf } from "#printing/printers/calibration.ts";
import {
  type CupsServer,
  type QueueToMake,
  readSavedQueues,
  startPrintServer,
  withoutPrints,
} from "#test/fakes/printers/cups-server.ts";
import { boxProgram } from "#test/runner/box-program.ts";
import { isSweep } from "#test/runner/sweeps.ts";
import { needsCupsd } from "#test/setup/cupsd.ts";
import { hallConfig, type TestBox, until } from "../support/box-process.ts";
import {
  fetchHeldJobs,
  fetchUser,
  startHall,
  startHallInOwnProcess,
  waitForEndedJobs,
  waitForPricedJobs,
} from "../support/hall.ts";

const run = promisify(execFile);
const skip = needsCupsd();

interface Outcome {
  readonly name: string;
  readonly to?: string;
  readonly counts?: string;
  readonly why?: string;
  readonly refused?: string;
  readonly device?: string;
  readonly emptied?: boolean;
}

interface Site {
  readonly box: TestBox;
  readonly server: CupsServer;
  readonly paper: () => Buffer;
  readonly quoin: (...args: readonly string[]) => Promise<readonly Outcome[]>;
}

/** Starts a simulated old printer that accepts PCL and never responds. */
async function startSink(t: TestContext): Promise<{ port: number; paper: () => Buffer }> {
  const parts: Buffer[] = [];
  const sink = createServer(
    (socket) => void socket.on("data", (part: Buffer) => parts.push(part)).on("error", () => undefined),
  );
  await once(sink.listen(0, "127.0.0.1"), "listening");
  t.after(() => void sink.close());
  return { port: (sink.address() as AddressInfo).port, paper: () => Buffer.concat(parts) };
}

async function startSite(
  t: TestContext,
  queuesOf: (printer: string, port: number) => readonly QueueToMake[],
): Promise<Site> {
  const { port, paper } = await startSink(t);
  const { box, printer } = await startHall(t, {
    box: { config: `${hallConfig}printers:\n  ports: [${port}]\n` },
  });
  const server = await startPrintServer(queuesOf(printer.uri, port));
  t.after(() => server.close());
  const places = ["--cups", server.at("etc"), "--socket", server.at("socket")];
  return {
    box,
    server,
    paper,
    quoin: async (...args) =>
      (await box.quoin("print-server", ...args, ...places))["queues"] as readonly Outcome[],
  };
}

const lp = async ({ server }: Site, queue: string, user = "amelie"): Promise<void> => {
  const file = server.at("essay.pdf");
  await writeFile(file, buildCalibrationPdf("Essay"));
  await run("lp", ["-h", server.at("socket"), "-U", user, "-d", queue, "-t", "Essay", file]);
};

const cups = (name: "cupsenable" | "cupsdisable", { server }: Site, queue: string) =>
  run(name, ["-h", server.at("socket"), queue]);

/** A driver that writes a proprietary printer language. */
const epson = "drv:///sample.drv/epson24.ppd";
const laserjet = "drv:///sample.drv/laserjet.ppd";

/** Twenty queues: fourteen that a box can print for, and six that it cannot. */
const twentyQueues = (printer: string, port: number): readonly QueueToMake[] => [
  ...Array.from({ length: 9 }, (_, i) => ({
    name: `salle-${i + 1}`,
    device: `${printer}/${i + 1}`,
    more: ["-D", `Salle ${i + 1}`],
  })),
  {
    name: "Vie_scolaire",
    device: printer,
    model: "drv:///sample.drv/generic.ppd",
    more: ["-o", "PageSize=A4", "-o", "printer-is-shared=false"],
  },
  {
    name: "profs",
    device: `socket://127.0.0.1:${port}/?waiteof=false&snmp=false`,
    model: laserjet,
    more: ["-u", "allow:amelie"],
  },
  { name: "profs-2", device: `socket://127.0.0.1:${port}`, model: "lsb/usr/cupsfilters/pxlmono.ppd" },
  { name: "old-address", device: `${printer.replace(/^ipp/, "http")}/15?version=1.1` },
  { name: "lpr", device: `lpd://lycee@127.0.0.1:${port}/lp?reserve=none` },
  { name: "secretariat", device: "ipp://cups:S3cret%40@127.0.0.1:9/ipp/print" },
  {
    name: "windows",
    device: "smb://dom%5cadmin:Passw0rd@srv/HP",
    more: ["-o", "auth-info-required=username,password"],
  },
  { name: "no-password", device: "ipp://cups@127.0.0.1:9/ipp/print" },
  { name: "bureau", device: "usb://HP/LaserJet%20400?serial=VNB3", more: ["-L", "Bureau 12"] },
  { name: "annonce", device: "dnssd://Brother%20HL._ipp._tcp.local/?uuid=1" },
  { name: "matricielle", device: `socket://127.0.0.1:${port}`, model: epson },
];

test("twenty CUPS queues are redirected through the box, and restored with their options and passwords", {
  skip,
}, async (t) => {
  const place = await startSite(t, twentyQueues);
  const { box, server, quoin, paper } = place;
  for (const queue of ["salle-1", "Vie_scolaire", "secretariat"]) {
    await cups("cupsdisable", place, queue);
    await lp(place, queue);
  }
  const before = await readSavedQueues(server);
  assert.equal((await quoin("list")).length, 20);

  const outcomes = new Map(
    (await quoin("redirect", "--all", "--mode", "direct", "--trust")).map((each) => [each.name, each]),
  );
  const kept = [...outcomes.values()].flatMap(({ name, why, refused }) =>
    (why ?? refused) === undefined ? [] : [`${name}: ${why ?? refused}`],
  );
  assert.deepEqual(kept, [
    "annonce: announced",
    "bureau: cable",
    "matricielle: driver",
    "no-password: password",
    "secretariat: password",
    "windows: device",
  ]);
  assert.deepEqual(
    [outcomes.get("profs")?.counts, outcomes.get("profs-2")?.counts],
    ["estimated", "estimated"],
  );

  // Documents that were waiting in CUPS go on to the box under their sender's name, and the sender pays.
  assert.equal((await endedTitles(box)).length, 0);
  for (const queue of ["salle-1", "Vie_scolaire"]) await cups("cupsenable", place, queue);
  const rows = await waitForEndedJobs(box, 2);
  assert.deepEqual(
    rows
      .map(({ queue, login, strength, charged, title }) => [queue, login, strength, charged, title])
      .toSorted(),
    [
      ["Vie_scolaire", "amelie", "bound", 3000, "Essay"],
      ["salle-1", "amelie", "bound", 1500, "Essay"],
    ],
  );
  // A vendor driver's output reaches its printer unchanged.
  await lp(place, "profs");
  const driven = (await waitForEndedJobs(box, 3)).find(({ queue }) => queue === "profs");
  assert.deepEqual([driven?.impressions, driven?.verified, driven?.login], [3, false, "amelie"]);
  assert.match(paper().toString("latin1"), /\x1bE\x1b&l/);
  assert.equal((await fetchUser(box)).balance, 50_000 - 3000 - 2 * 1500);

  // Device passwords stay on the server, where only root can read them.
  const records = JSON.stringify([
    await box.client.call("GET /api/v1/printers", {}),
    await box.client.call("GET /api/v1/queues", {}),
  ]);
  assert.doesNotMatch(records, /S3cret|Passw0rd/);
  assert.equal((await stat(server.at("etc/quoin/printers.conf"))).mode & 0o777, 0o600);

  const returned = await quoin("undo", "--all");
  assert.deepEqual([returned.length, returned.filter(({ emptied }) => emptied).length], [14, 14]);
  assert.equal(withoutPrints(await readSavedQueues(server)), withoutPrints(before));
  assert.deepEqual(
    (await box.client.call("GET /api/v1/queues", {})).queues.map(({ name }) => name),
    ["school"],
  );
  assert.deepEqual(
    (await box.client.call("GET /api/v1/printers", {})).printers.map(({ name }) => name),
    ["hall"],
  );
});

const endedTitles = async (box: TestBox): Promise<readonly string[]> =>
  (await box.rows()).flatMap((row) => (row.kind === "job" ? [row.title] : []));

test("redirecting a CUPS queue through the box needs a prefix if its name is taken, and held jobs survive undoing it", {
  skip,
}, async (t) => {
  const place = await startSite(t, (printer) => [{ name: "school", device: printer }]);
  const { quoin, box, server } = place;
  const before = await readSavedQueues(server);
  assert.equal((await quoinRefused(box, server, "redirect", "school"))[0]?.why, "name-taken");
  assert.equal(await readSavedQueues(server), before);
  const [school] = await quoin("redirect", "school", "--prefix", "lycee-", "--mode", "pull");
  assert.match(school?.to ?? "", /\/lycee-school$/);

  await lp(place, "school");
  const [waiting] = await waitForPricedJobs(box, 1);
  assert.equal((await quoin("undo", "--all"))[0]?.emptied, false);
  await box.client.call("POST /api/v1/jobs/{job}/release", {
    params: { job: waiting?.id ?? "" },
    body: { printer: "hall" },
    once: "after-the-way-back",
  });
  assert.equal((await waitForEndedJobs(box))[0]?.impressions, 3);
  assert.equal((await quoin("undo", "--all"))[0]?.emptied, true);
});

/** Runs a command that is expected to change nothing and exit with code 1, and returns its outcomes. */
async function quoinRefused(
  box: TestBox,
  server: CupsServer,
  ...args: readonly string[]
): Promise<readonly Outcome[]> {
  const { runQuoinInProcess } = await import("#test/daemon/cli/quoin.ts");
  const places = ["--cups", server.at("etc"), "--socket", server.at("socket"), "--data", box.data, "--json"];
  const { code, json } = await runQuoinInProcess(["print-server", ...args, ...places]);
  assert.equal(code, 1, JSON.stringify(json));
  return json.queues;
}

/** Enough CUPS queues that the test can interrupt the redirect command after it has handled the first two. */
const queueCount = isSweep ? 40 : 16;
const classrooms = (printer: string): readonly QueueToMake[] =>
  Array.from({ length: queueCount }, (_, i) => ({ name: `salle-${i + 1}`, device: `${printer}/${i + 1}` }));
const firstQueues = (box: TestBox): Promise<true> =>
  until(
    "the first queues",
    async () => (await box.client.call("GET /api/v1/queues", {})).queues.length > 2 || undefined,
  );

test("an interrupted redirection of CUPS queues through the box can be run again or fully undone", {
  skip,
}, async (t) => {
  const { box, server, quoin } = await startSite(t, classrooms);
  const before = await readSavedQueues(server);
  const places = ["--cups", server.at("etc"), "--socket", server.at("socket"), "--data", box.data];
  const stopped = async (): Promise<void> => {
    const child = spawn(process.execPath, [boxProgram(), "print-server", "redirect", "--all", ...places], {
      stdio: "ignore",
    });
    await firstQueues(box);
    child.kill("SIGKILL");
    await once(child, "exit");
  };
  await stopped();
  assert.equal((await quoin("undo", "--all")).length, queueCount);
  assert.equal(await readSavedQueues(server), before);
  await stopped();
  const again = await quoin("redirect", "--all");
  assert.deepEqual([again.length, again.filter(({ to }) => to === undefined)], [queueCount, []]);
  await quoin("undo", "--all");
  assert.equal(await readSavedQueues(server), before);
  assert.deepEqual((await fetchHeldJobs(box)).length, 0);
});

test("a CUPS queue redirected through the box without its driver sends readable documents, and undo restores the driver", {
  skip,
}, async (t) => {
  const place = await startSite(t, (printer, port) => [
    {
      name: "profs",
      device: `socket://127.0.0.1:${port}/?waiteof=false&snmp=false`,
      model: laserjet,
      more: ["-o", "PageSize=A4"],
    },
    { name: "maker", device: `${printer}/2`, model: epson },
    { name: "matricielle", device: `socket://127.0.0.1:${port}`, model: epson },
  ]);
  const { box, server, quoin, paper } = place;
  const before = await readSavedQueues(server);
  const driver = await readFile(server.at("etc/ppd/profs.ppd"), "utf8");
  assert.equal((await quoin("redirect", "profs", "--mode", "direct", "--trust"))[0]?.counts, "estimated");
  assert.deepEqual(await quoin("driverless", "profs"), [{ name: "profs", driverless: true }]);
  assert.match(
    await readFile(server.at("etc/ppd/profs.ppd"), "utf8"),
    /application\/vnd\.cups-pdf application\/pdf/,
  );
  assert.doesNotMatch(
    (await run("lpoptions", ["-h", server.at("socket"), "-p", "profs"])).stdout,
    /LaserJet/,
    "CUPS uses the new driver",
  );
  await lp(place, "profs");
  const [row] = await waitForEndedJobs(box);
  assert.deepEqual([row?.impressions, row?.login], [3, "amelie"]);
  assert.match(paper().toString("latin1"), /\x1bE\x1b&l/);

  // If a queue's driver writes a proprietary printer language, the `print-server` command tells the
  // administrator both ways to proceed. The command replaces the driver only if the printer accepts another
  // language.
  const { runQuoinInProcess } = await import("#test/daemon/cli/quoin.ts");
  const { stdout } = await runQuoinInProcess([
    "print-server",
    "list",
    "--cups",
    server.at("etc"),
    "--socket",
    server.at("socket"),
  ]);
  assert.match(stdout, /redirect maker --driverless.*sh quoin-count\.sh KEY maker matricielle$/ms);
  const [maker, matricielle] = await quoin(
    "redirect",
    "maker",
    "matricielle",
    "--driverless",
    "--mode",
    "direct",
    "--trust",
  );
  assert.deepEqual([maker?.counts, matricielle?.why], ["pages", "language"]);
  await lp(place, "maker");
  const read = (await waitForEndedJobs(box, 2)).find(({ queue }) => queue === "maker");
  assert.deepEqual([read?.impressions, read?.login, read?.ended], [3, "amelie", "completed"]);

  await quoin("undo", "--all");
  // Ignore the empty Location line that CUPS adds.
  assert.equal(
    withoutPrints(await readSavedQueues(server)).replaceAll("Location \n", ""),
    withoutPrints(before),
  );
  assert.ok(
    (await readFile(server.at("etc/ppd/profs.ppd"), "utf8")) === driver,
    "the driver is the former one, with its settings",
  );
});

test("if CUPS stops while its queues are being redirected through the box, each queue gets an error, and all can be restored later", {
  skip,
}, async (t) => {
  const { box, server, quoin } = await startSite(t, classrooms);
  const before = await readSavedQueues(server);
  const places = ["--cups", server.at("etc"), "--socket", server.at("socket"), "--data", box.data];
  const { runQuoinInProcess } = await import("#test/daemon/cli/quoin.ts");
  const running = runQuoinInProcess(["print-server", "redirect", "--all", ...places]);
  await firstQueues(box);
  await server.kill();
  const { stdout, stderr } = await running;
  assert.match(stdout, /CUPS stopped answering\. Start it, then run this again/, stderr);
  assert.doesNotMatch(stdout, /ECONN|ENOENT|socket/);
  const silent = await runQuoinInProcess(["print-server", "list", ...places]);
  assert.match(silent.stderr, /CUPS doesn't answer at/);
  await server.restart();
  await quoin("undo", "--all");
  assert.equal(await readSavedQueues(server), before);
  assert.deepEqual(
    (await box.client.call("GET /api/v1/queues", {})).queues.map(({ name }) => name),
    ["school"],
  );
});

test("redirecting another machine's CUPS queues to the box over TLS is idempotent, and undo works without the box", {
  skip,
}, async (t) => {
  const { box, printer } = await startHallInOwnProcess(t, { box: { args: ["--https", "127.0.0.1:0"] } });
  const server = await startPrintServer([{ name: "profs", device: `${printer.uri}/2` }]);
  t.after(() => server.close());
  const before = await readSavedQueues(server);
  const token = String(
    (await box.quoin("api-key", "add", "print-server", "--scopes", "technician"))["token"],
  );
  const { runQuoinInProcess } = await import("#test/daemon/cli/quoin.ts");
  const at = (address: string, ...args: readonly string[]) =>
    runQuoinInProcess([
      "print-server",
      ...args,
      "--cups",
      server.at("etc"),
      "--socket",
      server.at("socket"),
      "--box",
      address,
      "--token",
      token,
    ]);
  const https = box.ready.https ?? "";

  const unknown = await at(https, "redirect", "profs");
  assert.equal(unknown.code, 3, unknown.stderr);
  const [, fingerprint = ""] = /--fingerprint ((?:[\dA-F]{2}:){31}[\dA-F]{2})/.exec(unknown.stderr) ?? [];
  assert.equal(fingerprint, (await box.client.call("GET /api/v1/certificate", {})).inForce?.fingerprint);
  assert.equal(
    (await at(https, "redirect", "profs", "--fingerprint", fingerprint.replace(/..$/, "00"))).code,
    3,
  );
  for (const _ of ["first", "second"]) {
    const ran = await at(https, "redirect", "profs", "--fingerprint", fingerprint, "--json");
    assert.match(ran.json.queues?.[0]?.to, /\/ipp\/print\/profs$/, ran.stdout);
  }
  await box.stop();
  const returned = await at(https, "undo", "--all", "--json");
  assert.deepEqual([returned.code, returned.json.queues?.[0]?.emptied], [0, false], returned.stdout);
  assert.equal(await readSavedQueues(server), before);
});

test("redirecting a CUPS queue through the box lets a printing job finish, or restarts it on request", {
  skip,
}, async (t) => {
  // This printer accepts the connection but never responds, so CUPS keeps the job in progress.
  const place = await startSite(t, (_, port) => [
    { name: "busy", device: `lpd://127.0.0.1:${port}/lp?reserve=none` },
  ]);
  await lp(place, "busy");
  const { box, server, quoin } = place;
  await readSavedQueues(server);
  assert.equal((await quoinRefused(box, server, "redirect", "busy"))[0]?.why, "busy");
  assert.match((await quoin("redirect", "busy", "--now"))[0]?.to ?? "", /busy$/);
});
