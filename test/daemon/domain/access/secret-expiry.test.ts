// Tests the reminder of an application secret's last day.
import assert from "node:assert/strict";
import { test } from "node:test";
import { judgeSecretEnd } from "#domain/access/secret-expiry.ts";

test("the reminder begins thirty days before a secret expires and is urgent from seven days before", () => {
  for (const [today, isUrgent] of [
    ["2026-11-30", undefined],
    ["2026-12-01", false],
    ["2026-12-23", false],
    ["2026-12-24", true],
    ["2027-03-01", true],
  ] as const)
    assert.equal(judgeSecretEnd(today, "2026-12-31")?.isUrgent, isUrgent, today);
});
