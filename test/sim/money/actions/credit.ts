// Simulated actions on credit: grants, overdrafts, corrections, transfers, pay-outs, vouchers and debts.
import type { Span } from "#domain/calendar.ts";
import { defined } from "#domain/defined.ts";
import { isRefusal } from "#domain/refusal.ts";
import { dateOf, dayMs } from "../audit/calendar.ts";
import { admin, euros, groups, zone } from "../school.ts";
import { type Action, actorOf, executeWithRetries, ownMoneyAt, pickAmount, type Scene } from "./action.ts";

function grant(scene: Scene): Promise<unknown> {
  const { site, person } = scene;
  const next = dateOf(site.now + site.chance.pick([1, 10, 40, 200]) * dayMs);
  const amount = euros(site.chance.pick([0.5, 1, 3]));
  return executeWithRetries(scene, {
    name: "grant-credit",
    by: admin,
    id: site.nextId("grant"),
    user: person.id,
    amount,
    next,
    zone,
    reason: "term",
  });
}

async function takeGrantBack(scene: Scene): Promise<void> {
  const { site, person } = scene;
  const given = site.office.query({ name: "user-credit", user: person.id })?.grants.at(-1);
  if (given)
    await executeWithRetries(scene, {
      name: "take-back-grant",
      by: admin,
      id: site.nextId("ungrant"),
      user: person.id,
      ...given,
      reason: "error",
    });
}

export function setGrantPlan(
  { site }: Pick<Scene, "site">,
  group: string = site.chance.pick(groups),
): Promise<unknown> {
  const { chance } = site;
  const span = chance.pick<Span>(["day", "month", "month", "year"]);
  const plan = {
    amount: euros(chance.pick([0.5, 1, 2])),
    span,
    zone,
    ...(chance.is(0.2) ? { adds: true as const } : {}),
  };
  return site.execute({
    name: "set-grant-plan",
    by: admin,
    group,
    ...defined({ plan: chance.is(0.7) ? plan : undefined }),
  });
}

function allowOverdraft({ site, person }: Scene): Promise<unknown> {
  return site.execute({
    name: "change-user",
    by: admin,
    user: person.id,
    change: { overdraft: euros(site.chance.pick([0, 1, 2, 2])) },
  });
}

function correct(scene: Scene): Promise<unknown> {
  const { site, person } = scene;
  const amount = euros(site.chance.pick(person.neverPays ? [-0.5] : [-1, -0.5, 0.5]));
  return executeWithRetries(scene, {
    name: "adjust",
    by: admin,
    id: site.nextId("adjust"),
    user: person.id,
    amount,
    reason: "correction",
  });
}

export async function topUp(scene: Scene): Promise<void> {
  const { site, person } = scene;
  if (person.neverPays) return;
  await executeWithRetries(scene, {
    name: "top-up",
    by: admin,
    id: site.nextId("top-up"),
    user: person.id,
    amount: euros(2),
    reason: "cash",
    onlyHere: true,
  });
}

export function payOut(scene: Scene): Promise<unknown> {
  const { site, box, person } = scene;
  const amount = pickAmount(site, ownMoneyAt(box, person.id));
  return executeWithRetries(scene, {
    name: "pay-out",
    by: admin,
    id: site.nextId("pay-out"),
    user: person.id,
    amount,
    reason: "SEPA",
  });
}

export async function transfer(scene: Scene): Promise<void> {
  const { site, box, person } = scene;
  const friend = site.chance.pick(site.people);
  if (friend === person || friend.neverPays) return;
  const amount = pickAmount(site, ownMoneyAt(box, person.id));
  const isLent = (site.office.query({ name: "user-credit", user: person.id })?.spendable ?? 0) < amount;
  const id = site.nextId("transfer");
  const outcome = await executeWithRetries(scene, {
    name: "transfer",
    by: actorOf(person),
    id,
    user: person.id,
    to: friend.id,
    amount,
    reason: "gift",
  });
  if (isLent && outcome && !isRefusal(outcome)) site.events.count("transfer of credit that was lent");
}

/** Redeems a new voucher or an existing one, which may be a guest's or already used. */
export async function redeemVoucher(scene: Scene): Promise<void> {
  const { site, person } = scene;
  if (person.neverPays) return;
  if (site.vouchers.length === 0 || site.chance.is(0.6)) {
    const index = site.nextId<string>("card");
    await site.execute({
      name: "add-vouchers",
      by: admin,
      batch: { id: "sold", title: "Cards" },
      cards: [{ index, amount: euros(2) }],
    });
    site.vouchers.push(index);
  }
  const voucher = site.chance.pick(site.vouchers.slice(-2));
  await executeWithRetries(scene, {
    name: "redeem-voucher",
    by: actorOf(person),
    id: site.nextId("redeem"),
    user: person.id,
    voucher,
  });
}

/** A debtor pays at the desk, or is forgiven. The amount may be a part of the debt, or too much. */
async function settleDebt(scene: Scene): Promise<void> {
  const { site } = scene;
  const { debtors } = site.office.query({ name: "debtors", all: true, limit: 10 });
  if (debtors.length === 0) return;
  const { id: user, amount } = site.chance.pick(debtors);
  const neverPays = site.people.some((person) => person.id === user && person.neverPays);
  await executeWithRetries(scene, {
    name: "settle-debt",
    by: admin,
    id: site.nextId("debt"),
    user,
    amount: pickAmount(site, amount),
    how: neverPays || site.chance.is(0.2) ? "written-off" : "paid",
    reason: "copies",
  });
}

export function setVat({ site }: Pick<Scene, "site">): Promise<unknown> {
  const due = site.chance.is(0.75) ? "payment" : "print";
  return site.execute({
    name: "set-vat",
    by: admin,
    vat: { due, permille: site.chance.pick([55, 100, 200]) },
  });
}

export const creditActions: readonly Action[] = [
  { weight: 5, run: grant },
  { weight: 1, run: takeGrantBack },
  { weight: 1, run: setGrantPlan },
  { weight: 2, run: allowOverdraft },
  { weight: 1, run: correct },
  { weight: 2, run: topUp },
  { weight: 1, run: payOut },
  { weight: 3, run: transfer },
  { weight: 2, run: redeemVoucher },
  { weight: 6, run: settleDebt },
  { weight: 2, run: setVat },
];
