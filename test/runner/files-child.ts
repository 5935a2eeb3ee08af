// Child process that runs the test files that its parent sends, one after the other. Each file is its own
// suite, so that its hooks do not affect the others.
import { on } from "node:events";
import { flushCompileCache } from "node:module";
import { resolve } from "node:path";
import { beforeEach, suite, type TestContext } from "node:test";
import { pathToFileURL } from "node:url";
import { systemClock } from "#runtime/clock.ts";
import { checkOwnAnswers } from "./answer-check.ts";
import { startThreadsFromBundle } from "./box-program.ts";
import { noteRunningTest, usesOrdinaryBox } from "./ordinary-box.ts";
import { keepHeapRoomy } from "./roomy-heap.ts";

/**
 * Time to wait for errors that a test causes after it has ended. Only a process with open handles waits that
 * long.
 */
const graceMs = 500;

// Ignore SIGHUP. This process is a session leader, so a pseudo-terminal that a test opens becomes its
// controlling terminal. Closing that terminal then sends SIGHUP to this process.
process.on("SIGHUP", () => {});

keepHeapRoomy();
startThreadsFromBundle();
checkOwnAnswers();

// The IPC channel keeps the process alive, even while a test waits only for one of the product's timers. An
// empty file name ends the run.
for await (const [file] of on(process, "message", { close: ["disconnect"] }) as AsyncIterable<[string]>) {
  if (file === "") break;
  noteRunningTest(file);
  await suite(file, async () => {
    if (usesOrdinaryBox()) beforeEach((t) => noteRunningTest((t as TestContext).fullName));
    await import(pathToFileURL(resolve(file)).href);
    // Node would save the cache only at its exit, and until then each other process would compile the same modules.
    flushCompileCache();
  });
}
systemClock.after(graceMs, () => process.exit());
