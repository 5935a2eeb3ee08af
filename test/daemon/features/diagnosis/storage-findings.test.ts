// Tests that the warning about a cluster's store appears long before its file is full.
import assert from "node:assert/strict";
import { test } from "node:test";
import { requestApi, startTestApi } from "#test/daemon/http/api-fixture.ts";

async function fetchFindings(percents: Readonly<Record<string, number>>, language = "en") {
  await using it = await startTestApi((box) => {
    const files = Object.entries(percents).map(([name, percent]) => ({
      name,
      file: percent * 20,
      limit: 2_000,
    }));
    box.deps.cluster.storage = () => files;
  });
  const { json } = await requestApi(it.socket, "GET", "/api/v1/findings", {
    headers: { "accept-language": language },
  });
  return json.findings.find(({ code }: { code: string }) => code.startsWith("store-"));
}

test("the cluster's fullest database raises a notice from 40 % of its capacity and an urgent warning from 80 %", async () => {
  assert.equal(await fetchFindings({ hall: 39, library: 2 }), undefined);
  const large = await fetchFindings({ hall: 2, library: 40 });
  assert.deepEqual([large.level, large.code, large.subject], ["advice", "store-large", "library"]);
  assert.match(large.sentence, /library is 40% full\.$/);
  const full = await fetchFindings({ hall: 81, library: 40 }, "fr");
  assert.deepEqual([full.level, full.code, full.subject], ["needs", "store-full", "hall"]);
  assert.match(full.sentence, /plein à 81\s%/);
});
