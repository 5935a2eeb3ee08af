// Measures releases at any of three boxes, one after the other, on an idle cluster: the time until the first byte arrives at the printer.
// Beside the reservation stands one etcd transaction of one record.
import type { JobId } from "../../../daemon/domain/ids.ts";
import { testDocument } from "../../../daemon/printing/printers/calibration.ts";
import { systemClock } from "../../../daemon/runtime/clock.ts";
import { printJob, until } from "../../e2e/box-process.ts";
import type { Boxes } from "../../e2e/boxes.ts";
import { type Figure, median, quantile } from "../figure.ts";
import { department, each, ledgerOf, quiet, type Site } from "./site.ts";
import { releases } from "./sizes.ts";

const record = "x".repeat(300);

export async function releasedAnywhere(site: Site): Promise<Figure[]> {
  const { boxes } = site;
  // Boxes that were promoted a moment ago still load what they decide on.
  await quiet();
  const ledger = await ledgerOf(boxes, 0);
  const document = testDocument("Bench");
  const firstBytes: number[] = [];
  const reserved: number[] = [];
  const raw: number[] = [];
  try {
    const numbers = Array.from({ length: releases * boxes.all.length }, (_, n) => n);
    await each(numbers, 4, (n) => printJob(boxes.at(n % 3).ready.ipp, document, department, titleOf(n)));
    // Each is priced before the first is released: looking into documents is another matter.
    const jobs: JobId[] = [];
    for (const n of numbers) jobs.push((await waiting(boxes, boxFor(n), titleOf(n))) as JobId);
    for (const n of numbers) {
      const at = boxFor(n);
      const title = titleOf(n);
      const job = jobs[n] as JobId;
      const start = systemClock.monotonic();
      const release = { params: { job }, once: `release-${n}`, body: { printer: "hall" } };
      await boxes.at(at).client.call("POST /api/v1/jobs/{job}/release", release);
      reserved.push(systemClock.monotonic() - start);
      await until("the first byte", async () => (site.firstByteAt() > start ? true : undefined));
      firstBytes.push(site.firstByteAt() - start);
      await over(boxes, at, title);
      const sent = systemClock.monotonic();
      await ledger.commit({ compares: [], writes: [{ key: "/k/bench", value: record }] });
      raw.push(systemClock.monotonic() - sent);
    }
  } finally {
    await ledger.close();
  }
  return figures(firstBytes, reserved, raw);
}

function figures(
  firstBytes: readonly number[],
  reserved: readonly number[],
  raw: readonly number[],
): Figure[] {
  const round = (ms: number): number => Math.round(ms * 10) / 10;
  const p99 = quantile(firstBytes, 0.99);
  const ours = median(reserved);
  const bound = median(raw);
  const name = "release at any of three boxes";
  const unit = "ms";
  const note = `at most; p50 ${round(median(firstBytes))} ms over ${firstBytes.length}, two of three from another box`;
  return [
    {
      name: `${name} → first byte at the printer, p99`,
      value: round(p99),
      unit,
      bound: 100,
      ratio: p99 / 100,
      note,
    },
    {
      name: `${name}, reserved, p50`,
      value: round(ours),
      unit,
      bound: round(bound),
      ratio: ours / bound,
      note: "a raw etcd transaction, p50",
    },
  ];
}

/** Box at which this document is released. */
const boxFor = (n: number): number => Math.floor(n / 3) % 3;
const titleOf = (n: number): string => `Released ${n}`;

const held = async (boxes: Boxes, i: number, title: string) =>
  (await boxes.at(i).client.call("GET /api/v1/jobs", { query: { search: title } })).jobs.find(
    (job) => job.title === title,
  );

const waiting = (boxes: Boxes, i: number, title: string) =>
  until("a priced job", async () => {
    const job = await held(boxes, i, title);
    return job?.price === undefined ? undefined : job.id;
  });

const over = (boxes: Boxes, i: number, title: string) =>
  until("its end", async () => ((await held(boxes, i, title)) === undefined ? true : undefined));
