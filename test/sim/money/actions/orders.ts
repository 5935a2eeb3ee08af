// Simulated orders of the print room, which are printed, jam, are canceled half-way or are finished by hand.
import type { OrderId, UserId } from "#domain/ids.ts";
import { isRefusal } from "#domain/refusal.ts";
import type { Command } from "#state/commands.ts";
import { admin, euros } from "../school.ts";
import type { Document } from "../world.ts";
import { type Action, actorOf, executeWithRetries, type Scene } from "./action.ts";
import { release, sendDocument } from "./printing.ts";

interface Order {
  readonly user: UserId;
  readonly order: OrderId;
}

/** An order that is not accepted is canceled with its document at the end of the day. */
async function acceptOrder(scene: Scene, document: Document): Promise<Order | undefined> {
  const { site, person } = scene;
  const about = { user: person.id, order: site.nextId<OrderId>("order") };
  const price = euros(site.chance.pick([0, 0.25, 0.5, 1]));
  const { job, user, sides, isColor, isTwoSided } = document;
  const sheets = isTwoSided ? Math.ceil(sides / 2) : sides;
  site.auditor.observe({ kind: "order", price, job, user, sides, colorSides: isColor ? sides : 0, sheets });
  const steps: readonly Command[] = [
    { name: "place-order", by: actorOf(person), ...about, job: document.job, wish: { copies: 1 } },
    { name: "quote-order", by: admin, ...about, price },
    { name: "answer-order", by: actorOf(person), ...about, price },
  ];
  for (const command of steps) {
    const outcome = await executeWithRetries(scene, command);
    if (outcome === undefined || isRefusal(outcome)) return undefined;
  }
  return about;
}

/** Finishes or cancels an order at the office, which does not know what a cut-off box has printed of it. */
async function endOrder({ site, person }: Scene, order: Order, { job }: Document): Promise<boolean> {
  const ways: readonly Command[] = [
    { name: "finish-order", by: admin, ...order, state: "printed" },
    { name: "answer-order", by: actorOf(person), ...order },
    { name: "cancel-job", by: admin, job, reason: "unwanted" },
  ];
  const command = site.chance.pick(ways);
  const outcome = await site.execute(command);
  return command.name !== "finish-order" && outcome !== undefined && !isRefusal(outcome);
}

async function placeOrder(scene: Scene): Promise<void> {
  const { site, box } = scene;
  const { chance, clock, events } = site;
  const document = await sendDocument(scene, { sides: 2 + chance.below(3) });
  const order = document && (await acceptOrder(scene, document));
  if (!order) return;
  await clock.sleep(chance.below(4_000));
  if (chance.is(0.25))
    return void (await executeWithRetries(scene, {
      name: "finish-order",
      by: admin,
      ...order,
      state: "printed",
    }));
  if (chance.is(0.3)) {
    box.cutLink();
    site.time.at(chance.below(20_000), () => box.mendLink());
  }
  const isCutOff = !box.link.up;
  const printing = release(scene, document, { isOrder: true });
  await (isCutOff ? clock.sleep(1_000) : printing);
  const isCanceled = await endOrder(scene, order, document);
  if (!(await printing)) return;
  events.count("order printed by release");
  if (isCanceled)
    events.count(isCutOff ? "order canceled while a cut-off box printed it" : "order canceled after a stop");
}

export const orderActions: readonly Action[] = [{ weight: 12, run: placeOrder }];
