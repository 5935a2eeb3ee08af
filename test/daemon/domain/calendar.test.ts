// Tests at which days weeks, months, terms and school years begin and end.
import assert from "node:assert/strict";
import { test } from "node:test";
import { addDays, firstDayOfNextSpan, firstDayOfSpan, spans } from "#domain/calendar.ts";

test("calendar periods follow each other without gaps, also in leap years", () => {
  for (const span of spans) {
    let first = firstDayOfSpan(span, "2027-09-01");
    for (let date = first; date < "2032-10-01"; date = addDays(date, 1)) {
      if (firstDayOfSpan(span, date) === first) continue;
      assert.equal(firstDayOfNextSpan(span, first), date, `${span} from ${first}`);
      first = date;
    }
  }
  assert.deepEqual(
    ["2028-01-01", "2028-04-01", "2028-09-01"].map((first) => firstDayOfNextSpan("term", first)),
    ["2028-04-01", "2028-09-01", "2029-01-01"],
  );
});
