// Tests that the pages of the replica's file are released from memory without affecting reads or writes.
import assert from "node:assert/strict";
import { mkdtempSync, readFileSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { after as atEnd, test } from "node:test";
import { type KeyWrite, ProjectionFile } from "#cluster/feed/local-replica-file.ts";

const directory = mkdtempSync(join(tmpdir(), "quoin-projection-file-"));
atEnd(() => rmSync(directory, { recursive: true, force: true }));

/** Returns how many MiB of the file are resident in this process. */
function residentMib(): number {
  const areas = readFileSync("/proc/self/smaps", "utf8").split(/^(?=[0-9a-f]+-[0-9a-f]+ )/m);
  const ours = areas.filter((area) => area.includes(join(directory, "projection.mdb\n")));
  return ours.reduce((sum, area) => sum + Number(/^Rss:\s+(\d+)/m.exec(area)?.[1] ?? 0), 0) / 1024;
}

test("pages read from the replica's file are released from memory, even during writes", async () => {
  const due: (() => void)[] = [];
  const after = (_ms: number, act: () => void): (() => void) => {
    due.push(act);
    return () => undefined;
  };
  const pass = (): void => {
    for (const act of due.splice(0)) act();
  };
  const file = new ProjectionFile(directory, { after }, (why) => assert.fail(why));
  const puts = (text: string): KeyWrite[] =>
    Array.from({ length: 30_000 }, (_, i) => ({
      key: `/q/user/${i}`,
      value: text.repeat(300),
      revision: i + 1,
    }));
  const position = { incarnation: "1", revision: 30_000 };
  await file.write(puts("a"), position);
  assert.equal([...file.scan("")].length, 30_000);
  const full = residentMib();
  assert.ok(full > 8, `${full} MiB`);

  const writing = file.write(puts("b"), position);
  pass();
  assert.equal(due.length, 1, "while something is written it waits for another time");
  await writing;
  pass();
  await new Promise(setImmediate);
  assert.equal(file.get("/q/user/7")?.value[0], "b");
  assert.ok(residentMib() < full / 8, `${residentMib()} MiB of ${full}`);

  await file.write([{ key: "/q/user/7", value: "c", revision: 30_001 }], { ...position, revision: 30_001 });
  assert.equal(file.get("/q/user/7")?.value, "c");
  await file.close();
});
