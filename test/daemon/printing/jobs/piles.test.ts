// Tests that a release waits for the pile that another box is printing at its printer.
import assert from "node:assert/strict";
import { test } from "node:test";
import type { Reservation } from "#domain/jobs/charges/reservation.ts";
import {
  listOtherBoxesPiles,
  maxWaitForOtherBoxMs,
  type PileDeps,
  waitForPiles,
} from "#printing/jobs/piles.ts";
import { ManualClock } from "#test/fakes/clock.ts";

const reserve = (id: string, name: string, settler: string, printer = "hall"): Reservation =>
  ({ id, job: id, settler, printer, at: 0, by: { kind: "user", name } }) as Reservation;

function createSite(reservations: Reservation[]) {
  const site = { isAnswering: true };
  const query = ({ name, id }: { name: string; id?: string }): unknown =>
    name === "reservations" ? reservations : reservations.find((each) => each.id === id);
  const clock = new ManualClock();
  const deps = { accounting: { query }, clock, isAnswering: () => site.isAnswering } as PileDeps;
  return { site, clock, deps };
}

test("only several earlier documents of another person, at another box and the same printer, are waited for", () => {
  const own = { ...reserve("n1", "noe", "here"), at: 1 };
  const pairs = [
    ["a", "ann", "there"],
    ["n", "noe", "there"],
    ["b", "bob", "here"],
    ["c", "cat", "there", "library"],
  ] as const;
  const { deps } = createSite([
    ...pairs.flatMap(([id, name, box, printer]) =>
      [1, 2].map((n) => reserve(`${id}${n}`, name, box, printer)),
    ),
    reserve("d1", "dan", "there"),
    ...["e1", "e2"].map((id) => ({ ...reserve(id, "eve", "there"), at: 2 })),
  ]);
  assert.deepEqual(
    listOtherBoxesPiles(deps, own, "noe").map(({ id }) => id),
    ["a1", "a2"],
  );
});

for (const end of ["has printed", "is at a silent box", "takes too long"] as const)
  test(`the wait ends when the other pile ${end}`, async () => {
    const reservations = [reserve("a1", "ann", "there"), reserve("a2", "ann", "there")];
    const { site, clock, deps } = createSite(reservations);
    const seen: unknown[] = [];
    const controls = {
      signal: new AbortController().signal,
      progress: (now: unknown) => void seen.push(now),
    };
    const waiting = waitForPiles(deps, [...reservations], controls);
    if (end === "has printed") reservations.length = 0;
    if (end === "is at a silent box") site.isAnswering = false;
    clock.advance(end === "takes too long" ? maxWaitForOtherBoxMs : 1_000);
    await waiting;
    assert.deepEqual(seen, [{ state: "waiting", ahead: 2 }]);
  });
