// Measures reading people from a directory and from a workbook, in a box that prints for others meanwhile.
import { readFile } from "node:fs/promises";
import { systemClock } from "../../daemon/runtime/clock.ts";
import { testDocument } from "../../daemon/printing/printers/calibration.ts";
import {
  type BoxProcess,
  furnish,
  hallConfig,
  printJob,
  removeDirectory,
  startBoxProcess,
  until,
} from "../e2e/box-process.ts";
import { startFakePrinter } from "../fakes/printer.ts";
import { baseOf, readerOf, readerPassword, type Realm, startSlapd } from "../fakes/slapd.ts";
import { workbook } from "../fixtures/workbook.ts";
import { atMost, type Figure, median, quantile } from "./figure.ts";
import { releaseToFirstByte } from "./people.ts";

const people = 20_000;
const rows = 5_000;
const ticksPerSecond = 100;
const longestRunMs = 600_000;

/** Seconds of processor time: what a run takes of a machine that does other things, too. */
async function processorTime(pid: number): Promise<number> {
  const [user = 0, system = 0] = (await readFile(`/proc/${pid}/stat`, "utf8"))
    .split(" ")
    .slice(13, 15)
    .map(Number);
  return (user + system) / ticksPerSecond;
}

const realmOf = (realm: string): Realm => ({
  people: Array.from({ length: people }, (_, n) => ({
    uid: `${realm}${n}`,
    name: `Élève ${n}`,
    mail: `${realm}${n}@school.example`,
    unit: `${n % 40}A`,
    cards: [`04${realm.charCodeAt(0)}${String(n).padStart(6, "0")}`],
  })),
});

interface Run {
  readonly seconds: number;
  readonly busy: number;
}

async function ended(box: BoxProcess, source: string, begin: () => Promise<unknown>): Promise<Run> {
  const start = systemClock.monotonic();
  const used = await processorTime(box.pid);
  await begin();
  const params = { params: { source } };
  const isOver = async (): Promise<true | undefined> => {
    const { run } = (await box.client.call("GET /api/v1/sources/{source}", params)).source;
    if (run?.problem) throw new Error(run.problem.sentence);
    return run?.endedAt === undefined ? undefined : true;
  };
  await until(`the end of ${source}`, isOver, longestRunMs);
  return {
    seconds: (systemClock.monotonic() - start) / 1000,
    busy: Math.round((await processorTime(box.pid)) - used),
  };
}

const jobs = 200;

export async function benches(): Promise<Figure[]> {
  let firstByteAt = 0;
  const printer = await startFakePrinter({
    pages: 1,
    firstByte: () => {
      firstByteAt = systemClock.monotonic();
    },
  });
  const box = await startBoxProcess({
    config: `${hallConfig}spool:\n  maxJobsPerPerson: 1000\nlog:\n  level: warn\n`,
  });
  try {
    await furnish(box, printer.uri);
    const credit = {
      params: { login: "amelie" },
      body: { amount: 1_000_000, reason: "bench" },
      once: "bench-directory",
    };
    await box.client.call("POST /api/v1/users/{login}/top-ups", credit);
    for (let i = 0; i < jobs; i++) await printJob(box.ready.ipp, testDocument("Bench"), "amelie", `Job ${i}`);
    return await figuresOf(box, () =>
      releaseToFirstByte(box, () => firstByteAt, { count: 5, cardOf: () => "C0FFEE" }),
    );
  } finally {
    await box.stop();
    await printer.close();
    await removeDirectory(box.data);
  }
}

async function figuresOf(box: BoxProcess, release: () => Promise<readonly number[]>): Promise<Figure[]> {
  await using server = await startSlapd({ first: realmOf("first"), second: realmOf("second") });
  const { client } = box;
  const read = (source: string) => (): Promise<unknown> =>
    client.call("POST /api/v1/sources/{source}/runs", { params: { source }, body: {} });
  for (const source of ["first", "second"]) {
    const directory = {
      address: server.plain,
      startTls: false,
      base: baseOf(source),
      account: readerOf(source),
      preset: "supann",
    } as const;
    await client.call("PUT /api/v1/sources/{source}", {
      params: { source },
      body: { directory, password: readerPassword },
    });
  }
  const first = await ended(box, "first", read("first"));
  const again = await ended(box, "first", read("first"));
  const idle = [...(await release()), ...(await release()), ...(await release()), ...(await release())];
  let isOver = false;
  const run = ended(box, "second", read("second")).finally(() => {
    isOver = true;
  });
  const waits: number[] = [];
  while (!isOver && waits.length + idle.length < jobs) waits.push(...(await release()));
  await run;
  const listed = Array.from({ length: rows }, (_, n) => [
    `row${n}`,
    `Person ${n}`,
    `C0${String(n).padStart(6, "0")}`,
  ]);
  const document = await workbook([["Login", "Full name", "Card"], ...listed]);
  const bring = (): Promise<unknown> =>
    client.call("POST /api/v1/sources/{source}/file", { params: { source: "office" }, document });
  const office = await ended(box, "office", bring);
  return [
    atMost(
      "20 000 people from a directory",
      first.seconds,
      "s",
      60,
      `the issue's figure; ${first.busy} s of processor time`,
    ),
    atMost(
      "the same, unchanged",
      again.seconds,
      "s",
      5,
      `the issue's figure; ${again.busy} s of processor time`,
    ),
    atMost(
      "release → first byte meanwhile, p99",
      quantile(waits, 0.99),
      "ms",
      150,
      `at most; over ${waits.length}, median ${Math.round(median(waits))}; without a run ${Math.round(median(idle))}`,
    ),
    atMost(
      "5 000 people from a workbook",
      office.seconds,
      "s",
      30,
      `the issue's figure; ${office.busy} s of processor time`,
    ),
  ];
}
