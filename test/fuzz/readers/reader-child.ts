// Measures one reader in a process of its own, and reports each input to `processor-time.ts`. Arguments: the
// reader's name, the seed, and the number of random shapes.
import { parse } from "csv-parse/sync";
import { errorMessage } from "#domain/error-message.ts";
import { systemClock } from "#runtime/clock.ts";
import { readers } from "./readers.ts";
import { type Reader, randomShape, type Shape } from "./shapes.ts";

/** `starting` names the input that is read next, so that a hang can be traced to it. */
export type ReaderReport =
  | { readonly starting: string }
  | {
      readonly share: number;
      readonly ms: number;
      readonly turnMs: number;
      readonly wrong: string | undefined;
    }
  | { readonly grewBytes: number };

/** An input may take as long as the reference takes for this many times its size, plus `freeBytes`. */
const allowedFactor = 20;
const freeBytes = 1024 * 1024;
/** An input of four times the size may take this many times as long. Quadratic time would be 16. */
const allowedGrowth = 9;
/** A reader on the main thread may keep it for as long as the reference takes for this many bytes. */
const turnBytes = 4 * 1024 * 1024;

/** Starting a thread and loading its libraries takes as long as the reference takes for this many bytes. */
const threadStartBytes = 32 * 1024 * 1024;

const toMs = ({ user, system }: NodeJS.CpuUsage): number => (user + system) / 1000;
const mainThreadMs = (): number => toMs(process.threadCpuUsage());

/** Measures the processor time of a call, and the longest part of it between two turns of the event loop. */
async function measure(read: () => unknown, usedMs = mainThreadMs): Promise<{ ms: number; turnMs: number }> {
  const started = usedMs();
  let turnStarted = mainThreadMs();
  let turnMs = 0;
  let isReading = true;
  const watch = async (): Promise<void> => {
    while (isReading) {
      await systemClock.sleep(2);
      turnMs = Math.max(turnMs, mainThreadMs() - turnStarted);
      turnStarted = mainThreadMs();
    }
  };
  const watching = watch();
  try {
    await read();
  } finally {
    isReading = false;
    await watching;
  }
  return { ms: usedMs() - started, turnMs };
}

/** The reference: how long this machine takes now for one byte of an ordinary CSV file. */
async function measureReference(): Promise<number> {
  const list = "amelie,Amélie Martin,6B,2.50\n".repeat(10_000);
  const times: number[] = [];
  for (let i = 0; i < 3; i++) times.push((await measure(() => parse(list))).ms);
  return Math.min(...times) / list.length;
}

async function judge(
  reader: Reader,
  shape: Shape,
  msPerByte: number,
): Promise<ReaderReport & { wrong?: unknown }> {
  const usedMs = reader.startsThread ? () => toMs(process.cpuUsage()) : mainThreadMs;
  const small = await measure(reader.prepare(shape(reader.size / 4)), usedMs);
  const { ms, turnMs } = await measure(reader.prepare(shape(reader.size)), usedMs);
  const freeMs = (reader.startsThread ? threadStartBytes : freeBytes) * msPerByte;
  const allowedMs = freeMs + (reader.factor ?? allowedFactor) * reader.size * msPerByte;
  const failures = [
    ms > allowedMs && `${ms.toFixed(0)} ms, but ${allowedMs.toFixed(0)} ms are allowed`,
    ms > freeMs + allowedGrowth * small.ms && `${small.ms.toFixed(0)} ms grow to ${ms.toFixed(0)} ms`,
    !reader.isInThread && turnMs > turnBytes * msPerByte && `others wait ${turnMs.toFixed(0)} ms`,
  ];
  return { share: ms / allowedMs, ms, turnMs, wrong: failures.filter(Boolean).join("; ") || undefined };
}

const send = (report: ReaderReport): Promise<unknown> =>
  new Promise((resolve) => process.send?.(report, resolve));

const [name = "", seed, count] = process.argv.slice(2);
const reader = readers[name]!;
for (const sample of reader.samples) await reader.prepare(sample)();
const msPerByte = await measureReference();
const residentBefore = process.memoryUsage.rss();
const shapes = [
  ...Object.entries(reader.shapes).map(([title, shape]) => ({ name: title, shape })),
  ...Array.from({ length: Number(count) }, (_, index) => randomShape(reader, Number(seed), index)),
];
let grewBytes = 0;
for (const { name: starting, shape } of shapes) {
  await send({ starting });
  try {
    const first = await judge(reader, shape, msPerByte);
    // Compilation and garbage collection can slow one reading, so only a repeated excess counts.
    await send(first.wrong ? await judge(reader, shape, await measureReference()) : first);
  } catch (error) {
    await send({ share: 0, ms: 0, turnMs: 0, wrong: `throws ${errorMessage(error)}` });
  }
  globalThis.gc?.();
  grewBytes = Math.max(grewBytes, process.memoryUsage.rss() - residentBefore);
}
await send({ grewBytes });
process.exit(0);
