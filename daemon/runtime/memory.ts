// Measures the process's memory and tunes V8's garbage collection: releases memory after start-up and when
// idle, and lets the heap grow between full collections.
import { setFlagsFromString } from "node:v8";
import { runInNewContext } from "node:vm";
import type { Clock } from "./clock.ts";
import { mebibyte, readFreeMemory, tightBytes } from "./free-memory.ts";

/** Resident memory of this process, in bytes. */
export const memoryBytes = (): number => process.memoryUsage.rss();

/**
 * How far the heap is allowed to grow between full garbage collections, in percent. V8's default is about 10
 * %. The bytes of streamed documents count as growth, so with that default 130 small jobs (8 MB) would
 * trigger a collection. At 100 % the cost of collections drops to a fifth.
 */
const growingPercent = 100;
const tightGrowingPercent = 40;
const heldGrowingPercent = 20;

const shrinkEveryMs = 8_000;
const maxIdleBufferBytes = 16 * mebibyte;
/** A box that used less of a processor since the last check is quiet. */
const quietShare = 0.05;

type Collector = (options: { readonly type: "major" | "minor"; readonly execution: "sync" }) => void;

let collector: Collector | undefined;
/** Zero leaves the choice to V8. */
let usualGrowingPercent = 0;
let holds = 0;
let forcesCollections = true;

/** Lets V8's heap grow further between two full collections. */
export function growInLargeSteps(): void {
  usualGrowingPercent = readFreeMemory() < tightBytes ? tightGrowingPercent : growingPercent;
  if (holds === 0) setGrowth(2, usualGrowingPercent);
}

/**
 * Makes V8 collect garbage instead of growing, until the returned function is called. While many new objects
 * survive, as they do when a long file is read, V8 would double its young generation up to 128 MB.
 */
export function holdHeapGrowth(): () => void {
  if (holds++ === 0) setGrowth(1, heldGrowingPercent);
  return () => {
    if (--holds === 0) setGrowth(2, usualGrowingPercent);
  };
}

function setGrowth(youngFactor: number, percent: number): void {
  setFlagsFromString(`--semi-space-growth-factor=${youngFactor}`);
  setFlagsFromString(`--heap-growing-percent=${percent}`);
}

/**
 * Runs one full garbage collection to release the 30 MB of garbage that start-up leaves. V8's "last-resort"
 * kind of collection would return the memory to the system sooner, but it blocks for almost a second on a box
 * with 10,000 users.
 */
export function releaseStartupMemory(): void {
  collect("major");
}

/**
 * Runs a minor garbage collection periodically, which takes under 1 ms when idle. One busy second grows V8's
 * young generation by 30 MB, and V8 gives that memory back only after two collections with little activity.
 * The buffers of a large document are freed only by a full collection, which a quiet box would never reach.
 */
export function shrinkWhenQuiet(clock: Clock): () => void {
  let leastBuffers = process.memoryUsage().arrayBuffers;
  let usage = process.cpuUsage();
  const shrink = (): void => {
    const isQuiet = process.cpuUsage(usage).user / 1000 < shrinkEveryMs * quietShare;
    collect("minor");
    const { arrayBuffers } = process.memoryUsage();
    const isSwollen = isQuiet && arrayBuffers > leastBuffers + maxIdleBufferBytes;
    if (isSwollen) collect("major");
    leastBuffers = isSwollen ? arrayBuffers : Math.min(leastBuffers, arrayBuffers);
    usage = process.cpuUsage();
    stop = clock.after(shrinkEveryMs, shrink);
  };
  let stop = clock.after(shrinkEveryMs, shrink);
  return () => stop();
}

/** For a process that runs many boxes, where each of them would collect the heap of all. */
export function stopForcedCollections(): void {
  forcesCollections = false;
}

function collect(type: "major" | "minor"): void {
  if (!forcesCollections) return;
  setFlagsFromString("--expose-gc");
  collector ??= runInNewContext("gc") as Collector;
  collector({ type, execution: "sync" });
}

/**
 * Frees a buffer now instead of leaving it to the collector, so that the next allocation reuses memory that
 * is still in the CPU cache. A view of a larger buffer is left alone.
 */
export function freeBuffer(bytes: Uint8Array): void {
  const { buffer } = bytes;
  if (bytes.length > 0 && buffer instanceof ArrayBuffer && buffer.byteLength === bytes.length)
    buffer.transfer(0);
}
