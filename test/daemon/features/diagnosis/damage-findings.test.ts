// Tests that the box reports damage that would otherwise be noticed only when users are refused: damaged
// encryption keys, damaged documents, and boxes whose replica of the store is outdated.
import assert from "node:assert/strict";
import { test } from "node:test";
import type { Halt } from "#domain/boxes/offline-status.ts";
import type { FindingView } from "#features/diagnosis/routes/status.ts";
import type { BoxStatus } from "#features/diagnosis/status.ts";
import { requestApi, startTestApi } from "#test/daemon/http/api-fixture.ts";

interface Damage {
  readonly status?: Partial<BoxStatus>;
  readonly own?: Halt;
  readonly others?: readonly { readonly name: string; readonly halt: Halt }[];
}

async function fetchFindings(
  { status = {}, own, others = [] }: Damage,
  language = "en",
): Promise<readonly string[]> {
  await using it = await startTestApi((box) => {
    box.status = status;
    Object.assign(box.deps, {
      cutOff: { ...box.deps.cutOff, halt: () => own },
      cluster: { ...box.deps.cluster, halted: () => others },
    });
  });
  const { json } = await requestApi(it.socket, "GET", "/api/v1/findings", {
    headers: { "accept-language": language },
  });
  const damage = (json.findings as FindingView[]).filter(({ code }) => /damaged|unreadable|^box-/.test(code));
  for (const { level } of damage) assert.equal(level, "needs");
  return damage.map(({ sentence, remedy }) => `${sentence} ${remedy}`);
}

test("the health check of an intact box reports no damaged data", async () =>
  assert.deepEqual(await fetchFindings({}), []));

test("a damaged encryption key is reported with recovery instructions", async () => {
  const status = { damagedKeys: ["secrets/pepper.key"] };
  assert.match(
    (await fetchFindings({ status })).join(),
    /^Cards, .* don't work: .*\(secrets\/pepper\.key\)\. Put the file back/,
  );
  assert.match(
    (await fetchFindings({ status }, "fr")).join(),
    /fichier de clés abîmé \(secrets\/pepper\.key\)\. Remettez/,
  );
});

test("the health check reports how many stored documents cannot be decrypted", async () => {
  assert.match(
    (await fetchFindings({ status: { unreadable: 3 } })).join(),
    /^3 waiting documents can't be read/,
  );
});

test("a box that stops printing over outdated or damaged data raises a warning on itself and on the other boxes", async () => {
  assert.match(
    (await fetchFindings({ own: "copy" })).join(),
    /has stopped printing: its data is an old copy\. .* resume printing in the console of /,
  );
  const others = [{ name: "attic", halt: "damaged" }] as const;
  assert.match(
    (await fetchFindings({ others })).join(),
    /^attic has stopped printing: its offline log .* Resume printing in the console of attic/,
  );
});
