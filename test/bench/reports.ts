// Measures reports of a box whose ledger has millions of rows: the first one, which counts them all, any later one of a year, how long
// others wait for their lists meanwhile, and the memory that large files take. QUOIN_BENCH_ROWS: another number of rows.
import { spawn } from "node:child_process";
import { readFile, writeFile } from "node:fs/promises";
import { request } from "node:http";
import { join } from "node:path";
import { text } from "node:stream/consumers";
import type { ReportName } from "../../daemon/domain/report.ts";
import { dateOf, systemClock } from "../../daemon/runtime/clock.ts";
import { addPerson, type BoxProcess, removeDirectory, startBoxProcess } from "../e2e/box-process.ts";
import { atMost, type Figure, quantile } from "./figure.ts";
import { writeLedger } from "./large-ledger.ts";
import { quiet, roomyConfig } from "./print-job.ts";

const rows = Number(process.env["QUOIN_BENCH_ROWS"] ?? 5_000_000);
/** Lines of the report of people. */
const people = 50_000;
const dayMs = 24 * 60 * 60_000;
/** Lines that the console asks for. */
const shown = 1_000;
const names: readonly ReportName[] = [
  "departments",
  "users",
  "printers",
  "activities",
  "groups",
  "formats",
  "sources",
  "comparison",
  "largest-users",
  "rarely-used",
  "savings",
  "environment",
  "transactions",
  "operations",
];

const taken = async (act: () => Promise<unknown>): Promise<number> => {
  const start = systemClock.monotonic();
  await act();
  return systemClock.monotonic() - start;
};

/** Bytes of an answer, which is read as it comes and not kept. */
const bytesOf = ({ data }: BoxProcess, path: string): Promise<number> =>
  new Promise((resolve, reject) => {
    request({ socketPath: join(data, "quoin.sock"), path: `/api/v1/${path}`, agent: false }, (response) => {
      let bytes = 0;
      if (response.statusCode !== 200)
        return void text(response).then(
          (told) => reject(new Error(`${path}: ${response.statusCode} ${told}`)),
          reject,
        );
      response.on("data", (chunk: Buffer) => (bytes += chunk.length));
      response.once("end", () => resolve(bytes)).once("error", reject);
    })
      .once("error", reject)
      .end();
  });

/** Time that the box had a processor, in ms: on a busy machine an answer takes longer than that. */
async function processorMs({ pid }: BoxProcess): Promise<number> {
  const [, rest = ""] = (await readFile(`/proc/${pid}/stat`, "utf8")).split(") ");
  const [user, system] = rest.split(" ").slice(11, 13).map(Number);
  return 10 * ((user ?? 0) + (system ?? 0));
}

/** Waiting times of somebody who reads a person's history while `act` runs. */
async function meanwhile({ data }: BoxProcess, act: () => Promise<unknown>): Promise<readonly number[]> {
  const program = join(import.meta.dirname, "visitor-main.ts");
  const visitor = spawn(
    process.execPath,
    [program, join(data, "quoin.sock"), "/api/v1/users/amelie/timeline"],
    {
      stdio: ["pipe", "pipe", "inherit"],
    },
  );
  const told = text(visitor.stdout);
  await act();
  visitor.stdin.end();
  return JSON.parse(await told) as number[];
}

interface Memory {
  readonly before: number;
  readonly most: number;
}

/** Memory of the whole box, in MiB: before `act`, and the largest while it runs. */
async function memoryOf({ pid }: BoxProcess, act: () => Promise<unknown>): Promise<Memory> {
  const read = async (field: string): Promise<number> =>
    Number(new RegExp(`${field}:\\s*(\\d+) kB`).exec(await readFile(`/proc/${pid}/status`, "utf8"))?.[1]) /
    1024;
  // 5: forget the largest so far.
  await writeFile(`/proc/${pid}/clear_refs`, "5");
  const before = await read("VmRSS");
  await act();
  return { before, most: await read("VmHWM") };
}

/** A box with such a ledger behind the few rows of its beginning. */
async function boxWithLedger(from: number, to: number): Promise<BoxProcess> {
  const first = await startBoxProcess({ config: roomyConfig });
  await addPerson(first, { login: "amelie", name: "Amélie", card: "C0FFEE" });
  await quiet(first.pid);
  await first.stop();
  const ms = await taken(async () =>
    writeLedger({ file: join(first.data, "books.sqlite"), rows, people, from, to }),
  );
  console.error(`${rows} rows written in ${Math.round(ms / 1000)} s`);
  const box = await startBoxProcess({ data: first.data, config: roomyConfig });
  await quiet(box.pid);
  return box;
}

export async function benches(): Promise<Figure[]> {
  const to = Math.floor(systemClock.now() / dayMs) * dayMs;
  const from = to - 365 * dayMs;
  const day = (at: number): string => dateOf(at).toISOString().slice(0, 10);
  // Not from the first to the last of a month: the rows at both ends are counted one by one.
  const year = `from=${day(from + 12 * dayMs)}&to=${day(to)}`;
  const box = await boxWithLedger(from, to);
  try {
    const firstMs = await taken(() => bytesOf(box, `reports/departments?${year}`));
    await quiet(box.pid);
    const times: { readonly name: string; readonly ms: number; readonly worked: number }[] = [];
    // The first question after some idle minutes starts the thread that answers them all, whether there are reports or not.
    const wakingMs = await taken(() => bytesOf(box, "users/amelie/timeline"));
    const waits = await meanwhile(box, async () => {
      for (const name of names) {
        const before = await processorMs(box);
        const ms = await taken(() => bytesOf(box, `reports/${name}?${year}&limit=${shown}`));
        times.push({ name, ms, worked: (await processorMs(box)) - before });
      }
    });
    console.error(times.map(({ name, ms, worked }) => `${name} ${Math.round(ms)} (${worked}) ms`).join(", "));
    const slowest = times.toSorted((a, b) => b.ms - a.ms)[0] ?? { name: "", ms: Number.NaN, worked: 0 };
    const files = new Map<string, Memory>();
    for (const as of ["xlsx", "csv"]) {
      await quiet(box.pid);
      files.set(as, await memoryOf(box, () => bytesOf(box, `reports/users/file?${year}&as=${as}`)));
    }
    let bytes = 0;
    const dumpMs = await taken(async () => (bytes = await bytesOf(box, "ledger/rows")));
    const { longestMs } = (await box.client.call("GET /api/v1/status", {})).loop;
    return [
      atMost(
        "any report of a year from the kept sums",
        slowest.ms,
        "ms",
        2_000,
        `at most; ${rows} rows; the slowest: ${slowest.name}, with ${slowest.worked} ms of a processor`,
      ),
      atMost(
        "a person's history meanwhile, the latest",
        Math.max(...waits),
        "ms",
        50,
        `at most; p99 ${quantile(waits, 0.99).toFixed(1)} ms of ${waits.length}; the first one after idle minutes: ${Math.round(wakingMs)} ms`,
      ),
      atMost(
        "the box answers nobody for",
        longestMs,
        "ms",
        50,
        "at most, of all this; without what other programs took",
      ),
      ...[...files].map(([as, { before, most }]) =>
        atMost(
          `memory for ${as} of ${people} lines`,
          most - before,
          "MiB",
          200,
          `at most; the whole box: ${Math.round(most)} MiB`,
        ),
      ),
      atMost(
        "the first report, which counts all rows",
        firstMs / 1000,
        "s",
        600,
        "at most; once for a ledger",
      ),
      atMost(
        "the whole ledger as lines",
        dumpMs / 1000,
        "s",
        600,
        `at most; ${Math.round(bytes / 2 ** 20)} MiB`,
      ),
    ];
  } finally {
    await box.stop();
    await removeDirectory(box.data);
  }
}
