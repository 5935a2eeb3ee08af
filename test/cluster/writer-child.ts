// Child process that commits until it is killed or its disk fails; its argument is the data directory. It
// prints one unbuffered line per acknowledged commit. After a failed commit it prints "failed <why>", retries
// once, prints "then <why>" and exits.
import { writeSync } from "node:fs";
import { openEmbeddedStore } from "#cluster/index.ts";

const [directory = ""] = process.argv.slice(2);
const store = await openEmbeddedStore({
  directory,
  keepRevisions: 200,
  failed: () => writeSync(1, "disk failed\n"),
});
writeSync(1, "ready\n");

async function write(client: number): Promise<void> {
  for (let n = 0; ; n++) {
    const key = `client${client}/${n}`;
    const answer = await store.commit({
      compares: [{ key, revision: 0 }],
      writes: [
        { key, value: "v".repeat((n * 131) % 3000) },
        { key: `last/${client}`, value: key },
      ],
    });
    writeSync(1, `${answer.revision} ${key}\n`);
  }
}

const errorName = (error: unknown): string => (error as Error).name;

try {
  await Promise.all(Array.from({ length: 8 }, (_, client) => write(client)));
} catch (error) {
  writeSync(1, `failed ${errorName(error)}\n`);
  await store
    .commit({ compares: [], writes: [{ key: "more", value: "1" }] })
    .catch((second: unknown) => writeSync(1, `then ${errorName(second)}\n`));
  process.exit(0);
}
