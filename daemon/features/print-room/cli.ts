// Command `order`: quotes, prints and hands over the orders of the print room.
import {
  amount,
  type Context,
  choice,
  command,
  noun,
  onOrOff,
  parseAmount,
  text,
  texts,
  usageError,
} from "#cli/declare.ts";
import { defined } from "#domain/defined.ts";
import { type OrderState, orderMarks } from "#domain/jobs/print-room-order.ts";
import { orderStateKeyOf } from "#words/printing/order-state.ts";

export const orderCommands = noun("order", [
  command("list", {
    route: "GET /api/v1/orders",
    show: ({ say, list }, { orders }) =>
      list(orders, "cli.no-orders", [
        ["payments.person", "login"],
        ["orders.document", "title"],
        ["portal.copies", "copies"],
        ["payments.state", (order) => say(orderStateKeyOf(order))],
        ["orders.price", { money: "price" }],
        ["thing.order", "id"],
      ]),
  }),
  command("quote <order> [price]", {
    options: { price: amount(), answer: text("cli.option.answer") },
    route: "PUT /api/v1/orders/{order}/quote",
    show: describeState,
  }),
  command("mark <order> <state>", {
    options: { state: choice(orderMarks).with({ type: "string" }) },
    route: "PUT /api/v1/orders/{order}/state",
    show: describeState,
  }),
  command("room <state>", {
    options: {
      state: onOrOff.as("open"),
      papers: texts("cli.option.papers"),
      bindings: texts("cli.option.bindings"),
      place: text("orders.place"),
      hours: text("orders.hours"),
    },
    route: "PUT /api/v1/print-room",
    async input({ open, papers, bindings, place, hours }, { client }) {
      const before = await client.call("GET /api/v1/print-room");
      return {
        open,
        ...defined({ place, hours }),
        papers: papers?.map(parsePricedOption) ?? before.papers,
        bindings: bindings?.map(parsePricedOption) ?? before.bindings,
      };
    },
    show: ({ say }, { open }) => say(open ? "cli.print-room-open" : "cli.print-room-closed"),
  }),
]);

function describeState({ say }: Context, { title, state }: { title: string; state: OrderState }): string {
  return say("cli.order-now", { title, state: say(`order.state.${state}`) });
}

/** Parses a paper or binding with its price, such as `Spiral=1.50`. */
function parsePricedOption(text: string): { readonly name: string; readonly price: number } {
  const [, name, price] = /^(.+)=([^=]+)$/.exec(text) ?? [];
  if (name === undefined || price === undefined) throw usageError("cli.usage.field", { text });
  return { name: name.trim(), price: parseAmount(price) };
}
