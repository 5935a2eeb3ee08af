// Runs the test files that its parent names one after the other in this process, each as a suite, so that hooks of one do not reach another.
import { on } from "node:events";
import { resolve } from "node:path";
import { suite } from "node:test";
import { pathToFileURL } from "node:url";
import { systemClock } from "../../daemon/runtime/clock.ts";

/** Long enough to notice what a test did after its end; only a process with something left open waits for it. */
const graceMs = 500;

// This process leads its session, so that a pseudo-terminal opened by a test becomes its terminal and hangs it up when it closes.
process.on("SIGHUP", () => {});

// The channel keeps the process alive, also while a test waits for a timer of the product. An empty name ends the run.
for await (const [file] of on(process, "message", { close: ["disconnect"] }) as AsyncIterable<[string]>) {
  if (file === "") break;
  await suite(file, async () => void (await import(pathToFileURL(resolve(file)).href)));
}
systemClock.after(graceMs, () => process.exit());
