// Tests that providers' JSON beyond the limits is refused before it is parsed.
import assert from "node:assert/strict";
import { test } from "node:test";
import { readJsonObject } from "#features/payments/json.ts";
import { findJsonExcess } from "#runtime/formats/json-limits.ts";
import { idTokenWithGroups, signInWith } from "#test/fuzz/readers/json-readers.ts";
import { parseUnverifiedHeader } from "#update-format/bundle.ts";

const nested = (depth: number): string => "[".repeat(depth) + "]".repeat(depth);

test("JSON limits on depth and value count ignore the contents of strings", () => {
  assert.equal(findJsonExcess(nested(40)), undefined);
  assert.match(findJsonExcess(nested(41)) ?? "", /nested more than 40/);
  assert.equal(findJsonExcess(JSON.stringify(["\\", `"${nested(50)},,,`]), 2), undefined);
  assert.match(findJsonExcess("[1,2,3]", 2) ?? "", /more than 2 values/);
});

test("JSON with too many distinct object shapes is refused", () => {
  const objects = (name: (n: number) => string): string =>
    JSON.stringify(Array.from({ length: 31_000 }, (_, n) => ({ [name(n)]: 1 })));
  assert.equal(
    findJsonExcess(
      objects(() => "a"),
      100_000,
    ),
    undefined,
  );
  assert.match(
    findJsonExcess(
      objects((n) => `a${n}`),
      100_000,
    ) ?? "",
    /different names/,
  );
});

test("deeply nested JSON is refused in payment responses and update headers", () => {
  assert.deepEqual(readJsonObject(`{"status":${nested(2)}}`), { status: [[]] });
  assert.deepEqual(readJsonObject(`{"status":${nested(50)}}`), {});
  const readHeader = (json: string) => parseUnverifiedHeader(Buffer.from(`quoin update 1\n${json}\n`));
  assert.deepEqual(readHeader('{"version":"1"}'), { version: "1" });
  for (const json of ["null", "1", `{"version":"1","built":${nested(2)}}`])
    assert.equal(readHeader(json), undefined);
});

test("a sign-in fails if the provider's answer or the ID token in it is nested too deeply", async () => {
  const isTooDeep = (error: Error): boolean => /nested more than 40/.test(`${error.message} ${error.cause}`);
  assert.ok(await signInWith("/token", idTokenWithGroups(nested(3))));
  await assert.rejects(signInWith("/token", idTokenWithGroups(nested(50))), isTooDeep);
  await assert.rejects(signInWith("/user", `{"sub":"a","b":${nested(50)}}`), isTooDeep);
});
