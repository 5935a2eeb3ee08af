// Tests the size limits for web pages, the report that lists a page's largest parts, and the search for texts
// in a page's source files.
import assert from "node:assert/strict";
import { test } from "node:test";
import { findCatalogueKeys } from "#webui/catalogue-parts.ts";
import { budgets, reportOverBudget } from "./budgets.ts";

const largest = [["some-charts", 812_345]] as const;
const weightsOfSize = (kilobytes: number) =>
  Object.keys(budgets).map((face) => ({ face, bytes: kilobytes * 1_000, largest }));

test("a web app within its size budget gives no warning", () =>
  assert.equal(reportOverBudget(weightsOfSize(150)), ""));

test("a web app over its size budget is reported with its largest parts", () => {
  assert.match(
    reportOverBudget(weightsOfSize(150.1)),
    /^portal: .*150\.1 KB.*150 are allowed[\s\S]* {4} 812 some-charts[\s\S]*kiosk: /,
  );
  assert.doesNotMatch(reportOverBudget(weightsOfSize(150.1)), /admin/);
});

test("a web app whose size was not measured fails the budget check", () =>
  assert.match(reportOverBudget([]), /portal: not weighed/));

test("message keys in a source file are found both as literals and as template prefixes", () => {
  assert.deepEqual(findCatalogueKeys('say("test-page")'), ["test-page"]);
  assert.deepEqual(findCatalogueKeys('labelled("till.most")'), ["till.most", "till.most.hint"]);
  assert.ok(findCatalogueKeys('optionsOf("till.form", forms)').includes("till.form.cash"));
  assert.deepEqual(findCatalogueKeys('say("page.save"); import "./page.tsx"'), ["page.save"]);
  assert.deepEqual(findCatalogueKeys("say(`money.top$" + "{kind}`)"), ["money.top-up"]);
});
