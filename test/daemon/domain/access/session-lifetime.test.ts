// Tests how long a browser's session lasts.
import assert from "node:assert/strict";
import { test } from "node:test";
import { type BrowserSession, isSessionExpired, mayChoosePassword } from "#domain/access/session-lifetime.ts";
import { dayMs, hourMs, minuteMs } from "#domain/time-units.ts";
import { amelie } from "#test/daemon/state/school.ts";
import { buildUser } from "../people/user-builder.ts";

const session: BrowserSession = { id: "hash", user: amelie, createdAt: 0, seenAt: 0, address: "", agent: "" };

test("on one's own device a session ends after twelve idle hours or thirty days, also when the clock is set back", () => {
  for (const [seenAt, end] of [
    [hourMs, 13 * hourMs],
    [30 * dayMs - hourMs, 30 * dayMs],
  ] as const)
    assert.deepEqual(
      [end - 1, end].map((now) => isSessionExpired({ ...session, seenAt, ownDevice: true }, now)),
      [false, true],
    );
  assert.equal(isSessionExpired({ ...session, ownDevice: true }, -12 * hourMs), true);
});

test("any other session ends after a quarter of an hour, and only a phone is presumed to be one's own", () => {
  const phone = "Mozilla/5.0 (iPhone) Mobile/15E148";
  const cases: readonly (readonly [Partial<BrowserSession>, boolean])[] = [
    [{}, true],
    [{ agent: "Mozilla/5.0 (iPad) Mobile/15E148" }, true],
    [{ agent: phone, ownDevice: false }, true],
    [{ lastsMs: dayMs }, true],
    [{ agent: phone }, false],
    [{ agent: phone, lastsMs: dayMs }, false],
  ];
  for (const [fields, ends] of cases)
    assert.deepEqual(
      [15 * minuteMs - 1, 15 * minuteMs, -15 * minuteMs].map((now) =>
        isSessionExpired({ ...session, ...fields }, now),
      ),
      [false, ends, ends],
      JSON.stringify(fields),
    );
});

test("a browser that showed a slip may choose a password for an hour, while the slip is valid", () => {
  for (const [endsAt, now, isAllowed] of [
    [dayMs, hourMs - 1, true],
    [dayMs, hourMs, false],
    [dayMs, -hourMs, false],
    [5, 5, false],
  ] as const)
    assert.equal(mayChoosePassword(session, buildUser({ slip: { endsAt } }), now), isAllowed);
});
