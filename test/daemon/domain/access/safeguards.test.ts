// Tests which effects need re-authentication or a second administrator.
import assert from "node:assert/strict";
import { test } from "node:test";
import { checkSafeguards } from "#domain/access/safeguards.ts";
import type { SourceName } from "#domain/ids.ts";
import { money } from "#domain/money/money.ts";
import { refuse } from "#domain/refusal.ts";
import { amelie, directory } from "#test/daemon/state/school.ts";

test("without re-authentication a browser moves at most 50, and a transfer counts once", () => {
  for (const effects of [[{ moved: 500_000 }], [{ moved: 500_000 }, { moved: -500_000 }]])
    assert.equal(checkSafeguards({ lacksProof: true }, effects), undefined);
  for (const effects of [[{ moved: -500_001 }], [{ moved: 500_000 }, { given: 1 }]])
    assert.deepEqual(
      checkSafeguards({ lacksProof: true }, effects),
      refuse("proof-needed", { most: money(500_000) }),
    );
});

test("giving access, control or unlimited printing asks for re-authentication before any approval", () => {
  for (const effect of [{ givesAccess: true }, { givesControl: true }, { unlimited: true }] as const) {
    assert.deepEqual(
      checkSafeguards({ lacksProof: true, amount: money(0) }, [{}, effect]),
      refuse("proof-needed"),
    );
    assert.equal(checkSafeguards({}, [effect]), undefined);
  }
});

test("gifts above the limit, unlimited printing and control over administrators need approval", () => {
  const safeguards = { amount: money(100), administrators: { sources: [directory] } };
  assert.equal(
    checkSafeguards(safeguards, [{ given: 100, moved: 900, source: "pupils" as SourceName }]),
    undefined,
  );
  for (const [effects, facts] of [
    [[{}, { given: 100, user: amelie }, { given: 1 }], { kind: "credit", given: 101, user: amelie }],
    [[{ unlimited: true }], { kind: "unlimited", given: 0 }],
    [[{ givesControl: true }], { kind: "administrator", given: 0 }],
    [[{ source: directory, subject: "school" }], { kind: "administrator", given: 0, subject: "school" }],
  ] as const)
    assert.deepEqual(checkSafeguards(safeguards, effects), { refused: "approval-separate", with: facts });
});
