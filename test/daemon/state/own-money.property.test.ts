// Random lives of a few people's money. The test keeps its own sums: nobody gets more out than was paid in for them, and no grant pays a debt.
import assert from "node:assert/strict";
import { test } from "node:test";
import { addDays, dateAt } from "../../../daemon/domain/calendar.ts";
import {
  type PaymentId,
  type ReservationId,
  type RowId,
  userAccount,
  type UserId,
} from "../../../daemon/domain/ids.ts";
import { money } from "../../../daemon/domain/money.ts";
import { isRefusal } from "../../../daemon/domain/refusal.ts";
import { isSweep } from "../../runner/sweeps.ts";
import { Bursary, page, zone } from "./pockets.ts";
import { amelie, operator as by } from "./school.ts";

interface Person {
  readonly id: UserId;
  /** Paid in, less paid out and reversed. */
  net: number;
  /** Own money that prints took and no refund returned. */
  spent: number;
}

interface Charge {
  readonly person: Person;
  readonly reservation: ReservationId;
  readonly price: number;
  readonly own: number;
}

class Life {
  readonly site = new Bursary();
  readonly people: Person[];
  readonly reserved: { person: Person; reservation: ReservationId; pages: number }[] = [];
  readonly charges: Charge[] = [];
  readonly atTill: { person: Person; row: RowId; amount: number }[] = [];
  readonly online: { person: Person; payment: PaymentId; amount: number }[] = [];
  readonly vouchers: { code: string; amount: number }[] = [];
  #state: number;

  constructor(seed: number) {
    const { site } = this;
    this.#state = seed;
    site.world.must({
      name: "set-grant-plan",
      by,
      group: "pupils",
      plan: { amount: money(4 * page), span: "week", zone },
    });
    const ids = [
      amelie,
      site.add("overdrawn", { overdraft: 10 * page, groups: ["pupils"] }),
      site.add("unlimited", { limited: false }),
      site.visit("visit-1", "pupils"),
    ];
    this.people = ids.map((id) => ({ id, net: 0, spent: 0 }));
  }

  below(n: number): number {
    this.#state = (Math.imul(this.#state, 1_664_525) + 1_013_904_223) >>> 0;
    return Math.floor((this.#state / 2 ** 32) * n);
  }

  /** Removes a random item of a list, and answers it. */
  draw<T>(list: T[]): T | undefined {
    return list.splice(this.below(list.length), 1)[0];
  }

  /** Counts money that left the site or the person. */
  paidOut(person: Person, amount: number, outcome: unknown): boolean {
    if (isRefusal(outcome)) return false;
    assert.ok(
      amount <= person.net - person.spent,
      `${person.id} got ${amount} out of ${person.net - person.spent}`,
    );
    person.net -= amount;
    return true;
  }
}

/** Does one thing, and answers whether the site accepted it. */
type Step = (life: Life, person: Person, amount: number) => boolean;

const steps: Readonly<Record<string, Step>> = {
  grant: (life, { id }, amount) =>
    !isRefusal(life.site.grant(id, amount, addDays(dateAt(life.site.world.now, zone), 1 + life.below(9)))),
  "pay at the till": (life, person, amount) => {
    const row = life.site.payAtTill(person.id, amount, life.below(2) === 0 ? "cash" : "cheque");
    if (isRefusal(row)) return false;
    person.net += amount;
    return life.atTill.push({ person, row, amount }) > 0;
  },
  "take back": (life) => {
    const paid = life.draw(life.atTill);
    if (!paid || isRefusal(life.site.takeBack(paid.row))) return false;
    paid.person.net -= paid.amount;
    return true;
  },
  "pay online": (life, person, amount) => {
    person.net += amount;
    return life.online.push({ person, amount, payment: life.site.payOnline(person.id, amount) }) > 0;
  },
  "charge back": (life) => {
    const paid = life.draw(life.online);
    if (!paid) return false;
    assert.ok(!isRefusal(life.site.reverse(paid.person.id, paid.payment, paid.amount)));
    paid.person.net -= paid.amount;
    return true;
  },
  "pay while cut off": ({ site }, person, amount) => {
    const command = {
      name: "top-up",
      by,
      id: site.id(),
      user: person.id,
      amount: money(amount),
      reason: "cash",
    } as const;
    site.drain({ kind: "paid-in", command, here: site.account(person.id).limited });
    person.net += amount;
    return true;
  },
  reserve: (life, person, amount) => {
    const reservation = life.site.reserve(person.id, amount / page);
    return !isRefusal(reservation) && life.reserved.push({ person, reservation, pages: amount / page }) > 0;
  },
  settle: (life) => {
    const open = life.draw(life.reserved);
    if (!open) return false;
    const { person, reservation } = open;
    const pages = 1 + life.below(open.pages);
    const own = Math.max(0, pages * page - life.site.pockets(person.id)[1]);
    life.site.settle(reservation, pages, pages < open.pages ? "aborted" : "completed");
    person.spent += own;
    return life.charges.push({ person, reservation, price: pages * page, own }) > 0;
  },
  refund: (life, _person, wanted) => {
    const charge = life.draw(life.charges);
    if (!charge) return false;
    const amount = Math.min(wanted, charge.price);
    assert.ok(!isRefusal(life.site.refund(charge.person.id, charge.reservation, amount)));
    charge.person.spent -= Math.min(amount, charge.own);
    return true;
  },
  transfer: (life, person, amount) => {
    const to = life.people[life.below(life.people.length)] as Person;
    if (!life.paidOut(person, amount, life.site.transfer(person.id, to.id, amount))) return false;
    to.net += amount;
    return true;
  },
  "pay out": (life, person, amount) => life.paidOut(person, amount, life.site.payOut(person.id, amount)),
  "pay out cash": (life, person, amount) =>
    life.paidOut(person, amount, life.site.payOutCash(person.id, amount)),
  "give a voucher": (life, person) => {
    const code = life.site.id();
    const given = life.site.giveVoucher(person.id, code);
    return (
      !isRefusal(given) &&
      life.paidOut(person, given.amount, given) &&
      life.vouchers.push({ code, amount: given.amount }) > 0
    );
  },
  "redeem a voucher": (life, person) => {
    const voucher = life.draw(life.vouchers);
    if (!voucher || isRefusal(life.site.redeem(person.id, voucher.code))) return false;
    person.net += voucher.amount;
    return true;
  },
  "correct and undo": (life, person, amount) => {
    const own = life.below(2) === 0 ? true : undefined;
    if (isRefusal(life.site.adjust(person.id, -amount, own))) return false;
    // A closed account takes nothing back.
    if (isRefusal(life.site.adjust(person.id, amount, own))) person.net -= amount;
    return true;
  },
  lend: ({ site }, { id }) => site.lend(id) > 0,
  "return what was lent": ({ site }, { id }) => {
    const { allowances } = site.account(id);
    site.drain({ kind: "returned", account: userAccount(id), amount: allowances });
    return allowances > 0;
  },
  "days pass": (life, { id }) => {
    life.site.wait(life.below(4), id);
    return true;
  },
  leave: (life, { id }) => life.below(8) === 0 && !isRefusal(life.site.close(id)),
};

test("own money is what was paid in, less what left and what prints took of it, after any sequence of commands", () => {
  const names = Object.keys(steps);
  const accepted = new Set<string>();
  for (let seed = 1; seed <= (isSweep ? 2_000 : 40); seed++) {
    const life = new Life(seed * 7_919);
    for (let n = 0; n < 120; n++) {
      const name = names[life.below(names.length)] as string;
      const where = `seed ${seed}, step ${n}: ${name}`;
      try {
        if (
          steps[name]?.(
            life,
            life.people[life.below(life.people.length)] as Person,
            (1 + life.below(12)) * page,
          )
        )
          accepted.add(name);
        for (const { id, net, spent } of life.people) assert.equal(life.site.pockets(id)[0], net - spent, id);
        if (n % 4 === 0) assert.deepEqual(life.site.world.breaches(), []);
      } catch (cause) {
        throw new Error(`${where}: ${(cause as Error).message}`, { cause });
      }
    }
  }
  assert.deepEqual([...accepted].sort(), names.toSorted());
});
