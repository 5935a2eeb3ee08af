// Tests the home page of a large site: open tasks are not buried under similar ones.
import assert from "node:assert/strict";
import { test } from "node:test";
import { fewOfEach, urgentFew } from "../../webui/admin/home/few.ts";

test("of three hundred findings alike the first few stand there, and each other kind beside them", () => {
  const many = Array.from({ length: 300 }, (_, n) => `queue ${n}`);
  const kind = (finding: string): string => finding.split(" ")[0] ?? "";
  assert.deepEqual(fewOfEach([...many, "clock 1"], kind, 2), ["queue 0", "queue 1", "clock 1"]);
});

test("of many printers those that stand still come first; a few keep their order", () => {
  const isOff = (printer: string): boolean => printer.endsWith("!");
  assert.deepEqual(urgentFew(["a", "b", "c!", "d"], isOff, 3), ["c!", "a", "b"]);
  assert.deepEqual(urgentFew(["a", "b", "c!"], isOff, 3), ["a", "b", "c!"]);
});
