// Tests recurring grants of credit. A user must never be granted credit twice for the same days, even if the
// user's group or the grant's schedule changes.
import assert from "node:assert/strict";
import { test } from "node:test";
import { type Span, spans } from "#domain/calendar.ts";
import { userAccount } from "#domain/ids.ts";
import { listRemainingGrants } from "#domain/money/grant.ts";
import { money } from "#domain/money/money.ts";
import { findNextGrant, type GrantedAccount } from "#domain/money/regular-grant.ts";
import { keys } from "#state/storage/keys.ts";
import { amelie, operator as by } from "../school.ts";
import { Bursary, euro, pagePrice, zone } from "./pockets.ts";

/** Amélie's school on Monday 5 January 2026. */
class School extends Bursary {
  plan(group: string, euros?: number, span: Span = "month"): void {
    const plan = euros === undefined ? {} : { plan: { amount: money(euros * euro), span, zone } };
    this.world.must({ name: "set-grant-plan", by, group, ...plan });
  }

  join(...groups: string[]): void {
    this.world.must({ name: "change-user", by, user: amelie, change: { groups } });
  }

  spend(euros: number): void {
    this.print(amelie, (euros * euro) / pagePrice);
  }

  /** Advances by `days`, and returns each grant in euros with its expiry date. */
  grantsAfter(days = 0): (readonly [number, string])[] {
    this.wait(days, amelie);
    assert.deepEqual(this.world.breaches(), []);
    assert.equal(this.pockets(amelie)[0], 0, "own money");
    return listRemainingGrants(this.account(amelie)).map(({ amount, next }) => [amount / euro, next]);
  }
}

function pupil(euros: number, span: Span = "month"): School {
  const school = new School();
  school.plan("pupils", euros, span);
  school.join("pupils");
  school.wait(0, amelie);
  return school;
}

test("after a change of group the new group's recurring free credit applies at once, less what was spent", () => {
  const school = pupil(2);
  school.plan("staff", 10);
  school.spend(1);
  school.join("staff");
  assert.deepEqual(school.grantsAfter(), [[9, "2026-02-01"]]);
  school.join("pupils");
  assert.deepEqual(school.grantsAfter(), [[1, "2026-02-01"]]);
  school.join("staff");
  school.spend(4);
  school.join("pupils");
  assert.deepEqual(school.grantsAfter(), []);
  assert.deepEqual(school.grantsAfter(27), [[2, "2026-03-01"]]);
});

test("rejoining a group or recreating its recurring free credit gives nothing extra", () => {
  const school = pupil(2);
  school.spend(2);
  school.join();
  school.wait(1, amelie);
  school.join("pupils");
  assert.deepEqual(school.grantsAfter(), []);
  school.plan("pupils");
  school.wait(1, amelie);
  school.plan("pupils", 2);
  assert.deepEqual(school.grantsAfter(), []);
});

test("when daily free credit is changed to 10 a month, a user who already spent 1 that month has 9 left", () => {
  const school = pupil(1, "day");
  school.spend(1);
  school.wait(1, amelie);
  school.plan("pupils", 10);
  assert.deepEqual(school.grantsAfter(), [[9, "2026-02-01"]]);
  school.wait(26, amelie);
  school.plan("pupils", 100, "year");
  assert.deepEqual(school.grantsAfter(), [[90, "2026-09-01"]]);
});

test("when free credit of 120 a year is changed to 10 a month, a user who already spent 5 that month has 5 left", () => {
  const school = pupil(120, "year");
  school.spend(5);
  school.plan("pupils", 10);
  assert.deepEqual(school.grantsAfter(), [[5, "2026-02-01"]]);
  assert.deepEqual(school.grantsAfter(27), [[10, "2026-03-01"]]);
});

test("after a switch from monthly to weekly free credit, a user who spent the month's gets none at first, and is told when", () => {
  const school = pupil(27);
  school.spend(27);
  school.plan("pupils", 7, "week");
  assert.deepEqual(school.grantsAfter(), []);
  const next = findNextGrant(
    school.account(amelie),
    { amount: money(7 * euro), span: "week", zone },
    school.world.now,
  );
  assert.deepEqual(next, { amount: euro, day: "2026-01-26" });
  assert.deepEqual(school.grantsAfter(14), []);
  assert.deepEqual(school.grantsAfter(7), [[1, "2026-02-02"]]);
  assert.deepEqual(school.grantsAfter(7), [[7, "2026-02-09"]]);
});

test("reducing one recurring gift of credit leaves other free credit and reserved credit untouched", () => {
  const school = pupil(10);
  school.reserve(amelie, (3 * euro) / pagePrice);
  school.plan("pupils", 1);
  assert.deepEqual(school.grantsAfter(), [[3, "2026-02-01"]]);
  const other = pupil(10);
  other.grant(amelie, 5 * euro, "2026-02-01");
  other.plan("pupils", 1);
  assert.deepEqual(other.grantsAfter(), [[6, "2026-02-01"]]);
});

test("once leftover free credit is kept, so is the part that is reserved or set aside for a box", () => {
  const school = pupil(10);
  school.spend(1);
  assert.ok(school.lend(amelie) > 0);
  school.reserve(amelie, euro / pagePrice);
  const plan = { amount: money(10 * euro), span: "month", zone, adds: true } as const;
  school.world.must({ name: "set-grant-plan", by, group: "pupils", plan });
  assert.deepEqual(school.grantsAfter(), [[9, "2026-09-01"]]);
  assert.equal(school.account(amelie).owed, undefined);
  assert.deepEqual(school.grantsAfter(27), [[19, "2026-09-01"]]);
});

test("an account stored by an older version does not get its recurring free credit twice after the upgrade", () => {
  const school = pupil(2);
  school.spend(1);
  const key = keys.account(userAccount(amelie));
  const { regular: _history, ...earlier } = school.world.get(key) as GrantedAccount;
  school.world.apply(new Map([[key, earlier]]));
  assert.deepEqual(school.grantsAfter(), [[1, "2026-02-01"]]);
  school.plan("pupils", 5);
  assert.deepEqual(school.grantsAfter(), [[4, "2026-02-01"]]);
});

test("changing the terms of recurring free credit daily never yields more in a year than the most generous terms", () => {
  const euros: Readonly<Record<Span, number>> = { day: 0.1, week: 0.7, month: 3, term: 12, year: 36.5 };
  for (let seed = 1; seed <= 3; seed++) {
    const school = new School();
    school.join("pupils");
    let spent = 0;
    for (let day = 0; day < 230; day++) {
      const span = spans[(day * day * seed + day * (seed + 1) + (day >> 2)) % (day < 200 ? 3 : 5)] as Span;
      school.plan("pupils", euros[span], span);
      school.wait(1, amelie);
      const pages = Math.floor(school.pockets(amelie)[1] / pagePrice);
      if (pages > 0) school.print(amelie, pages);
      spent += pages * pagePrice;
    }
    assert.ok(spent > 30 * euro && spent <= 37.5 * euro, `seed ${seed}: ${spent}`);
    assert.ok(((school.account(amelie) as GrantedAccount).regular?.earlier.length ?? 0) <= 24);
  }
});
