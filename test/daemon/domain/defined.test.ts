// Tests that `defined` drops undefined fields and keeps all others.
import assert from "node:assert/strict";
import { test } from "node:test";
import { defined } from "#domain/defined.ts";

test("`defined` drops undefined fields and keeps empty, zero, false and null values", () => {
  const printer: string | undefined = undefined;
  assert.deepEqual(Object.keys(defined({ printer, title: "", pages: 0, color: false, owner: null })), [
    "title",
    "pages",
    "color",
    "owner",
  ]);
});
