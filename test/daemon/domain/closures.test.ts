// Tests closed days, and the last day of offered credit that follows from them.
import assert from "node:assert/strict";
import { test } from "node:test";
import { isClosedOn, listOpenDays } from "#domain/closures.ts";
import { defaultLastDay } from "#domain/money/credit-origin.ts";

test("France has eleven public holidays, of which three move with Easter", () => {
  assert.equal(listOpenDays({ holidays: "france" }, { from: "2027-01-01", to: "2027-12-31" }).length, 354);
  for (const day of ["2027-03-29", "2027-05-06", "2027-05-17", "2038-04-26", "2049-04-19"])
    assert.ok(isClosedOn({ holidays: "france" }, day), day);
});

test("credit that is offered in the closure which ends a year is valid through the next", () => {
  const library = { yearStarts: "01-01", terms: ["01-01"], closures: [{ from: "12-24", to: "01-02" }] };
  assert.deepEqual(
    ["2027-07-15", "2027-12-23", "2027-12-24"].map((day) => defaultLastDay(Date.parse(day), "UTC", library)),
    ["2027-12-31", "2027-12-31", "2028-12-31"],
  );
});
