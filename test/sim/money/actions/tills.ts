// Simulated cashiers, who work whether or not their box is linked, and the administrator who moves a till to
// another box.
import { type TillName, takeBackCommandId } from "#domain/ids.ts";
import { money } from "#domain/money/money.ts";
import { noAmounts, type TillState } from "#domain/money/till.ts";
import { isRefusal } from "#domain/refusal.ts";
import type { SiteBox } from "../box.ts";
import { admin, euros, tills } from "../school.ts";
import { type Action, executeWithRetries, ownMoneyAt, pickAmount, type Scene } from "./action.ts";

/** The context of a simulated action at an open till: the till's name, and its state as the box shows it. */
interface TillScene extends Scene {
  readonly till: TillName;
  readonly state: TillState;
}

const viewAt = (box: SiteBox, till: TillName) => box.run?.accounting.query({ name: "till", till });

/**
 * Runs a cashier's action at a till, opening the till first. It uses a box that believes that it hosts the
 * till. After a till has been moved to another box, the old and the new box can both believe that.
 */
export const atTill =
  (act: (scene: TillScene) => Promise<unknown>) =>
  async (scene: Scene): Promise<void> => {
    const { site } = scene;
    const till = site.chance.pick(tills);
    const holders = site.boxes.filter((box) => viewAt(box, till)?.till.box === box.id);
    if (holders.length === 0) return;
    const box = site.chance.pick(holders);
    const before = viewAt(box, till)?.state;
    if (!before?.open) {
      const left = before?.held.cash ?? 0;
      const float = money(site.chance.pick([left, left, left + euros(1), euros(10)]));
      await executeWithRetries(
        { site, box },
        { name: "open-till", by: admin, id: site.nextId("open"), till, float },
      );
    }
    const state = viewAt(box, till)?.state;
    if (state?.open) await act({ ...scene, box, till, state });
  };

export async function takePayment(scene: TillScene): Promise<void> {
  const { site, person, till: name } = scene;
  if (person.neverPays) return;
  const till = { name, form: site.chance.is(0.25) ? "cheque" : "cash" } as const;
  const amount = euros(site.chance.pick([1, 2, 5]));
  await executeWithRetries(scene, {
    name: "top-up",
    by: admin,
    id: site.nextId("paid"),
    user: person.id,
    amount,
    reason: name,
    till,
  });
}

async function takeBack(scene: TillScene): Promise<void> {
  const { site, till, state } = scene;
  const payments = state.recent.filter(({ amount }) => amount > 0);
  if (payments.length === 0) return;
  const payment = site.chance.pick(payments).row;
  await executeWithRetries(scene, {
    name: "take-back",
    by: admin,
    id: takeBackCommandId(payment),
    till,
    payment,
    reason: "mistake",
  });
}

/**
 * Pays a user's money out in cash at a till. The next customer pays in immediately. If the outcome of the
 * pay-out is unknown, its request can still be in flight at that time.
 */
async function payOutCash(scene: TillScene): Promise<void> {
  const { site, box, person, till } = scene;
  const amount = pickAmount(site, ownMoneyAt(box, person.id));
  await box.execute({
    name: "pay-out-cash",
    by: admin,
    id: site.nextId("paid-out"),
    till,
    user: person.id,
    amount,
    reason: "asked",
  });
  await takePayment({ ...scene, person: site.chance.pick(site.people) });
}

function deposit(scene: TillScene): Promise<unknown> {
  const { site, till, state } = scene;
  const amounts = {
    ...noAmounts,
    cash: money(Math.min(state.held.cash, euros(2))),
    cheque: state.held.cheque,
  };
  return executeWithRetries(scene, {
    name: "empty-till",
    by: admin,
    id: site.nextId("deposit"),
    till,
    amounts,
  });
}

function count(scene: TillScene): Promise<unknown> {
  const { site, till, state } = scene;
  const cash = money(Math.max(0, state.held.cash + euros(site.chance.pick([0, 0, -1, 0.5]))));
  const counted = { ...noAmounts, cash, cheque: money(Math.max(0, state.held.cheque)) };
  const left = money(Math.min(cash, euros(site.chance.pick([0, 5, 5]))));
  return executeWithRetries(scene, {
    name: "close-till",
    by: admin,
    id: site.nextId("count"),
    till,
    counted,
    left,
  });
}

async function moveTill({ site, box }: Scene): Promise<void> {
  const before = site.office.query({ name: "till", till: site.chance.pick(tills) })?.till;
  if (!before || before.box === box.id) return;
  const outcome = await site.execute({ name: "set-till", by: admin, till: { ...before, box: box.id } });
  if (outcome && !isRefusal(outcome)) site.events.count("till moved");
}

export const tillActions: readonly Action[] = [
  { weight: 9, run: atTill(takePayment) },
  { weight: 3, run: atTill(takeBack) },
  { weight: 3, run: atTill(payOutCash) },
  { weight: 1, run: atTill(deposit) },
  { weight: 5, run: atTill(count) },
  { weight: 3, run: moveTill },
];
