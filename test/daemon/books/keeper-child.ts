// Child process that makes top-ups and writes them to the ledger until it is killed. Arguments: directory,
// prefix of command ids. Prints one line per acknowledged top-up.
import { writeSync } from "node:fs";
import { Keeper } from "#books/index.ts";
import { systemClock } from "#runtime/clock.ts";
import { createLog } from "#runtime/logs/log.ts";
import { incarnation, openBooksFixture } from "./books-fixture.ts";

const [directory = "", prefix = ""] = process.argv.slice(2);
const { accounting, books, topUp } = await openBooksFixture(directory);
const keeper = new Keeper({
  books: books.file,
  outbox: accounting,
  incarnation,
  clock: systemClock,
  log: createLog({ level: "warn" }),
});

async function runClient(name: number): Promise<void> {
  for (let n = 0; ; n++) {
    const id = `${prefix}-${name}-${n}`;
    await topUp(id, 100);
    writeSync(1, `${id}\n`);
    // Interleave ledger writes with top-ups, so that the kill can fall between any two steps of either.
    if (n % 3 === 0) await keeper.settled();
  }
}

await Promise.all([0, 1, 2, 3].map(runClient));
