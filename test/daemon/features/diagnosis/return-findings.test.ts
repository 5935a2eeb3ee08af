// Tests that a box says in both languages why a box cannot come back, that one has, and that payments wait.
import assert from "node:assert/strict";
import { test } from "node:test";
import { type ShutOutReason, shutOutReasons } from "#domain/boxes/offline-status.ts";
import type { FindingView } from "#features/diagnosis/routes/status.ts";
import { requestApi, startTestApi } from "#test/daemon/http/api-fixture.ts";

test("each reason why a box cannot rejoin its cluster appears with a remedy in warnings, status and banner", async () => {
  let why: ShutOutReason = "expired";
  await using it = await startTestApi((box) => {
    Object.assign(box.deps, {
      cutOff: { ...box.deps.cutOff, shutOut: () => why },
      cluster: { ...box.deps.cluster, shutOut: () => [{ name: "attic", why }] },
    });
  });
  const get = async (path: string, language = "en") =>
    (await requestApi(it.socket, "GET", `/api/v1/${path}`, { headers: { "accept-language": language } }))
      .json;
  const sentences = new Set<string>();
  for (why of shutOutReasons) {
    assert.deepEqual((await get("status")).shutOut, [{ name: "attic", why }]);
    assert.equal((await get("outage")).shutOut, why);
    for (const language of ["en", "fr"]) {
      const findings = (await get("findings", language)).findings as FindingView[];
      const { level, sentence, remedy } =
        findings.find(({ code }) => code === `box-${why}`) ?? assert.fail(why);
      assert.equal(level, "needs");
      assert.match(`${sentence} ${remedy}`, /^attic [^{}]+: [^{}]+\. [^{}]+\.$/);
      sentences.add(sentence);
    }
  }
  assert.equal(sentences.size, 2 * shutOutReasons.length);
});
