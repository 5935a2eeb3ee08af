// Tests the warning about a cluster's store: long before its file is full.
import assert from "node:assert/strict";
import { test } from "node:test";
import { ask, served } from "../../http/asking.ts";

async function told(percents: Readonly<Record<string, number>>, language = "en") {
  await using it = await served((box) => {
    const files = Object.entries(percents).map(([name, percent]) => ({
      name,
      file: percent * 20,
      limit: 2_000,
    }));
    box.deps.cluster.storage = () => files;
  });
  const { json } = await ask(it.socket, "GET", "/api/v1/findings", {
    headers: { "accept-language": language },
  });
  return json.findings.find(({ code }: { code: string }) => code.startsWith("store-"));
}

test("the fullest box is named: from 40 % on as advice, from 80 % on as what needs somebody", async () => {
  assert.equal(await told({ hall: 39, library: 2 }), undefined);
  const large = await told({ hall: 2, library: 40 });
  assert.deepEqual([large.level, large.code, large.subject], ["advice", "store-large", "library"]);
  assert.match(large.sentence, /library is 40% full\.$/);
  const full = await told({ hall: 81, library: 40 }, "fr");
  assert.deepEqual([full.level, full.code, full.subject], ["needs", "store-full", "hall"]);
  assert.match(full.sentence, /plein à 81\s%/);
});
