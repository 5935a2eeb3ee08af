// Tests print clients that do not use IPP, over real connections: CUPS's LPD client, an LPD client that sends
// its files in BSD's order, a Windows LPD client that gives no file length, and a client of a raw TCP port.

import assert from "node:assert/strict";
import { execFile } from "node:child_process";
import { once } from "node:events";
import { mkdtempSync, readdirSync, rmSync, writeFileSync } from "node:fs";
import { connect, type Socket } from "node:net";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { type TestContext, test } from "node:test";
import { promisify } from "node:util";
import { startLegacyListener } from "#features/jobs/listeners/lpd-listener.ts";
import { createLegacyJobs } from "#features/jobs/listeners/lpd-raw-intake.ts";
import { type Clock, systemClock } from "#runtime/clock.ts";
import { createLog } from "#runtime/logs/log.ts";
import { systemRandom } from "#runtime/random.ts";
import { ManualClock } from "#test/fakes/clock.ts";
import { untilEqual } from "#test/runner/deadline.ts";
import { needs } from "#test/setup/tools.ts";
import { fullCapabilities } from "../ipp/full-capabilities.ts";
import { MemoryService } from "../ipp/memory-service.ts";

const pdf = Buffer.concat([Buffer.from("%PDF-1.4\n"), Buffer.alloc(300_000, "x\0y\n")]);
const pcl = Buffer.from("\x1bE\x1b&l1XHello\f\x1bE", "latin1");

async function setUp(t: TestContext, protocol: "lpd" | "raw", clock: Clock = systemClock) {
  const directory = mkdtempSync(join(tmpdir(), "quoin-old-"));
  const service = new MemoryService();
  const ann = service.addUser("ann");
  service.addQueue(
    "hall",
    {},
    { ...fullCapabilities, formats: [...fullCapabilities.formats, "application/vnd.hp-PCL"] },
  );
  service.addQueue("strict", { leastStrength: "bound" });
  const lines: string[] = [];
  const log = createLog({ level: "debug", sink: { write: (line: string) => void lines.push(line) } });
  const limits = { maxDocumentBytes: 10_000_000, keepFreeBytes: 0 };
  const machines = createLegacyJobs({ service, directory, ...limits, random: systemRandom, log });
  const listener = await startLegacyListener(
    protocol,
    { host: "127.0.0.1", port: 0 },
    { machines, clock, log },
  );
  t.after(async () => {
    await listener.close();
    assert.deepEqual(readdirSync(directory), [], "nothing is left beside the spool");
    rmSync(directory, { recursive: true });
  });
  const jobs = () =>
    [...service.jobs.values()].map(({ job, document }) => {
      const { queue, title, sender, ticket } = job;
      return {
        queue,
        title,
        named: sender.named,
        strength: sender.strength,
        user: sender.user,
        copies: ticket.copies,
        document,
      };
    });
  return { service, ann, jobs, lines, port: listener.port };
}

/**
 * Sends each message after the previous one was answered. Returns the responses, with "" for a closed
 * connection.
 */
async function talk(port: number, ...messages: readonly (string | Buffer)[]): Promise<string> {
  const socket = connect(port, "127.0.0.1");
  const answers = socket[Symbol.asyncIterator]();
  let responses = "";
  for (const message of messages) {
    socket.write(message);
    const { value, done } = await answers.next();
    if (done) return responses;
    responses += (value as Buffer).toString("latin1");
  }
  socket.end();
  for (let more = await answers.next(); !more.done; more = await answers.next())
    responses += (more.value as Buffer).toString("latin1");
  return responses;
}

const zero = Buffer.alloc(1);
const withTerminator = (file: string | Buffer): Buffer => Buffer.concat([Buffer.from(file), zero]);
const controlFileFor = (file: string): string => `Hpc\nPann\nJletter\nf${file}\nU${file}\nNletter.txt\n`;
const control = controlFileFor("dfA001pc");

// Debian lets only root run the LPD backend of CUPS.
test("CUPS prints by LPD, with copies", { skip: needs("root", "cupsd") }, async (t) => {
  const { port, jobs, ann } = await setUp(t, "lpd");
  const folder = mkdtempSync(join(tmpdir(), "quoin-lpd-"));
  t.after(() => rmSync(folder, { recursive: true }));
  const file = join(folder, "letter.pdf");
  writeFileSync(file, pdf);
  const env = { ...process.env, DEVICE_URI: `lpd://127.0.0.1:${port}/hall?reserve=none&manual_copies=no` };
  await promisify(execFile)("/usr/lib/cups/backend/lpd", ["12", "ann", "Letter home", "2", "", file], {
    env,
  });
  const job = {
    queue: "hall",
    title: "Letter home",
    named: "ann",
    strength: "named",
    user: ann.id,
    copies: 2,
    document: pdf,
  };
  assert.deepEqual(jobs(), [job]);
});

test("an LPD user name from a trusted computer counts as authenticated", {
  skip: needs("root", "cupsd"),
}, async (t) => {
  const { service, ann, port, jobs } = await setUp(t, "lpd");
  service.addQueue("room", { trustedComputers: ["127.0.0.0/8"] });
  service.addQueue("other-room", { trustedComputers: ["10.2.0.0/16"] });
  const folder = mkdtempSync(join(tmpdir(), "quoin-lpd-"));
  t.after(() => rmSync(folder, { recursive: true }));
  const file = join(folder, "letter.pdf");
  writeFileSync(file, pdf);
  for (const queue of ["room", "other-room"]) {
    const env = { ...process.env, DEVICE_URI: `lpd://127.0.0.1:${port}/${queue}?reserve=none` };
    await promisify(execFile)("/usr/lib/cups/backend/lpd", ["12", "ann", "Letter home", "1", "", file], {
      env,
    });
  }
  assert.deepEqual(
    jobs().map(({ queue, strength, user }) => [queue, strength, user]),
    [
      ["room", "bound", ann.id],
      ["other-room", "named", ann.id],
    ],
  );
});

test("LPD data files may arrive before their control file, several on one connection", async (t) => {
  const { port, jobs } = await setUp(t, "lpd");
  const both = `Hpc\nPann\nJletter\nfdfA001pc\nNone\nfdfB001pc\nNtwo\n`;
  const parts = [
    "\x02hall\n",
    `\x03${pdf.length} dfA001pc\n`,
    withTerminator(pdf),
    `\x03${pcl.length} dfB001pc\n`,
    withTerminator(pcl),
  ];
  const next = [
    `\x03${pdf.length} dfA002pc\n`,
    withTerminator(pdf),
    `\x02${controlFileFor("dfA002pc").length} cfA002pc\n`,
    withTerminator(controlFileFor("dfA002pc")),
  ];
  assert.equal(
    await talk(port, ...parts, `\x02${both.length} cfA001pc\n`, withTerminator(both), ...next),
    "\0".repeat(11),
  );
  assert.deepEqual(
    jobs().map(({ title, document }) => [title, document]),
    [
      ["one", pdf],
      ["two", pcl],
      ["letter", pdf],
    ],
  );
});

const fileOf = (kind: "\x02" | "\x03", name: string, content: string | Buffer) => [
  `${kind}${content.length} ${name}\n`,
  withTerminator(content),
];

test("identical files in one LPD submission become one job with that many copies", async (t) => {
  const { port, jobs } = await setUp(t, "lpd");
  const names = Array.from({ length: 60 }, (_, i) => `df${i}sap`);
  const list = fileOf(
    "\x02",
    "cfA001sap",
    `Hsap\nPann\nJinvoice\n${names.map((name) => `l${name}\n`).join("")}`,
  );
  const files = names.flatMap((name) => fileOf("\x03", name, pcl));
  const oneFile = fileOf("\x03", "dfA", pcl);
  const thrice = fileOf("\x02", "cfA", "Pann\nldfA\nldfA\nldfA\n");
  for (const parts of [
    [...list, ...files],
    [...files, ...list],
    [...oneFile, ...oneFile, ...oneFile, ...thrice],
  ])
    assert.equal(await talk(port, "\x02hall\n", ...parts), "\0".repeat(parts.length + 1));
  assert.deepEqual(
    jobs().map(({ copies, document }) => [copies, document]),
    [60, 60, 3].map((copies) => [copies, pcl]),
  );
});

test("LPD files are accepted in the control file's order, and none if the client aborts", async (t) => {
  const { port, jobs, service } = await setUp(t, "lpd");
  const submit = t.mock.method(service, "submit");
  const list = fileOf("\x02", "cfA", "Pann\nldfA\nNone\nldfB\nNtwo\n");
  await talk(port, "\x02hall\n", ...list, ...fileOf("\x03", "dfA", pdf), "\x01\n");
  await talk(port, "\x02hall\n", ...list, ...fileOf("\x03", "dfB", pcl), ...fileOf("\x03", "dfA", pdf));
  assert.deepEqual(
    jobs().map(({ title }) => title),
    ["one", "two"],
  );
  const [first] = service.jobs.values();
  assert.deepEqual(
    submit.mock.calls.map(({ arguments: [{ partOf }] }) => partOf),
    [undefined, first?.job.id],
  );
});

test("an LPD file without a length ends when the client stops sending, and is still acknowledged", async (t) => {
  const { port, jobs } = await setUp(t, "lpd");
  const socket = connect(port, "127.0.0.1");
  const answers = socket.iterator({ destroyOnReturn: false });
  for (const message of [
    "\x02hall\n",
    `\x02${control.length} cfA001pc\n`,
    withTerminator(control),
    "\x03125899906843000 dfA001pc\n",
  ]) {
    socket.write(message);
    assert.deepEqual((await answers.next()).value, zero);
  }
  socket.end(pcl);
  assert.deepEqual((await answers.next()).value, zero);
  assert.deepEqual(jobs()[0]?.document, pcl);
});

test("on a queue that requires more than a name, an LPD job has no owner, even under an open page", async (t) => {
  const { port, jobs, service, ann } = await setUp(t, "lpd");
  const job = [
    `\x02${control.length} cfA001pc\n`,
    withTerminator(control),
    `\x03${pdf.length} dfA001pc\n`,
    withTerminator(pdf),
  ];
  await talk(port, "\x02strict\n", ...job);
  service.there.set("127.0.0.1", ann);
  await talk(port, "\x02strict\n", ...job);
  assert.deepEqual(
    jobs().map(({ strength, user }) => [strength, user]),
    [
      ["named", undefined],
      ["named", undefined],
    ],
  );
});

test("LPD refuses unprintable files, unknown queues and job removal, with a reason", async (t) => {
  const { port, jobs, service } = await setUp(t, "lpd");
  const film = Buffer.alloc(200_000, "\0\x01\x02");
  const sent = [
    `\x02${control.length} cfA001pc\n`,
    withTerminator(control),
    `\x03${film.length} dfA001pc\n`,
    withTerminator(film),
  ];
  assert.equal(await talk(port, "\x02hall\n", ...sent), "\0\0\0\0\x01");
  // The "strict" queue's printer does not accept PCL.
  assert.equal(
    await talk(
      port,
      "\x02strict\n",
      ...sent.slice(0, 2),
      `\x03${pcl.length} dfA001pc\n`,
      withTerminator(pcl),
    ),
    "\0\0\0\0\x01",
  );
  assert.equal(await talk(port, "\x02nowhere\n"), "\x01");
  assert.equal(await talk(port, "\x05hall ann 1\n"), "\x01");
  assert.equal(await talk(port, "\x02hall\n", "\x02999999 cfA001pc\n"), "\0\x01");
  assert.deepEqual(jobs(), []);
  assert.deepEqual(
    service.refusedTo.map(({ named, title, why }) => [named, title, why]),
    Array(2).fill(["ann", "letter", "document-format-not-supported"]),
  );
});

test("an LPD queue listing counts the jobs, and names none of them even to their own device", async (t) => {
  const { port } = await setUp(t, "lpd");
  assert.equal(await talk(port, "\x03hall\n"), "hall is ready\nno entries\n");
  await talk(
    port,
    "\x02hall\n",
    `\x02${control.length} cfA001pc\n`,
    withTerminator(control),
    `\x03${pcl.length} dfA001pc\n`,
    withTerminator(pcl),
  );
  for (const request of ["\x03hall\n", "\x04hall ann 1\n"])
    assert.equal(await talk(port, request), "hall is ready\n1 waiting\n");
});

const waitForClose = async (socket: Socket): Promise<void> => {
  if (!socket.closed) await once(socket, "close");
};
const until = async (holds: () => boolean): Promise<void> => {
  while (!holds()) await new Promise((resolve) => setImmediate(resolve));
};

test("an LPD client that disconnects or stalls leaves no job behind", async (t) => {
  const clock = new ManualClock();
  const { port, jobs, service, lines } = await setUp(t, "lpd", clock);
  const begin = async (...messages: readonly (string | Buffer)[]): Promise<Socket> => {
    const socket = connect(port, "127.0.0.1").on("error", () => undefined);
    for (const message of messages) {
      socket.write(message);
      await once(socket, "data");
    }
    return socket;
  };
  const first = await begin(
    "\x02hall\n",
    `\x02${control.length} cfA001pc\n`,
    withTerminator(control),
    `\x03${pdf.length} dfA001pc\n`,
  );
  first.write(pdf.subarray(0, 100_000));
  await untilEqual("the incoming documents", () => service.incoming, 1);
  first.end();
  await waitForClose(first);
  // One client sends a whole document but no control file; another goes silent in the middle.
  const second = await begin("\x02hall\n", `\x03${pcl.length} dfA001pc\n`, withTerminator(pcl));
  second.resetAndDestroy();
  const third = await begin("\x02hall\n", `\x03${pdf.length} dfA001pc\n`);
  third.write(pdf.subarray(0, 100_000));
  await until(() => {
    clock.advance(60_000);
    return third.closed;
  });
  await untilEqual(
    "the lines about clients that left",
    () => lines.filter((line) => line.includes("went away")).length,
    3,
  );
  assert.deepEqual([jobs(), service.incoming], [[], 0]);
});

test("data sent to the raw TCP port becomes an ownerless job on the default queue", async (t) => {
  const { port, jobs } = await setUp(t, "raw");
  for (const document of [pcl, pdf, Buffer.alloc(0), Buffer.from("\x1b%-12345X@PJL INFO STATUS\r\n")]) {
    const socket = connect(port, "127.0.0.1").resume();
    socket.end(document);
    await waitForClose(socket);
  }
  const job = { queue: "hall", title: "hall", named: "", strength: "none", user: undefined, copies: 1 };
  assert.deepEqual(jobs(), [
    { ...job, document: pcl },
    { ...job, document: pdf },
  ]);
});

test("a broken raw TCP connection leaves no job behind", async (t) => {
  const { port, jobs, service } = await setUp(t, "raw");
  const socket = connect(port, "127.0.0.1");
  socket.write(pdf);
  await untilEqual("the incoming documents", () => service.incoming, 1);
  socket.resetAndDestroy();
  await untilEqual("the incoming documents", () => service.incoming, 0);
  assert.deepEqual(jobs(), []);
});
