// Tests which classes the setup wizard suggests as the youngest.
import assert from "node:assert/strict";
import { test } from "node:test";
import { findYoungestClasses } from "#webui/admin/first-run/youngest-classes.ts";

test("a school's lowest-grade classes are recognised from French or English class names, and not guessed from other names", () => {
  assert.deepEqual(findYoungestClasses(["3e A", "6e A", "6B", "5e A", "Tle D"]), ["6e A", "6B"]);
  assert.deepEqual(findYoungestClasses(["301", "601", "602"]), ["601", "602"]);
  assert.deepEqual(findYoungestClasses(["CM2", "CP A", "CE1"]), ["CP A"]);
  assert.deepEqual(findYoungestClasses(["1re C", "2nde 4", "CPGE"]), ["2nde 4"]);
  assert.deepEqual(findYoungestClasses(["Year 10", "Year 7"]), ["Year 7"]);
  assert.deepEqual(findYoungestClasses(["10A", "7A", "7B", "8A"]), ["7A", "7B"]);
  assert.deepEqual(findYoungestClasses(["Hiboux", "Renards"]), []);
});
