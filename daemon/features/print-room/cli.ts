// Command `order`: quotes, prints and hands over the orders of the print room.

import { parseAmountArgument } from "../../cli/amounts.ts";
import { type Cli, type Context, type RunCommand, UsageError } from "../../cli/context.ts";
import { formatTable } from "../../cli/text-columns.ts";
import { defined } from "../../domain/defined.ts";
import type { OrderState } from "../../domain/jobs/print-room-order.ts";
import { type Language, say } from "../../words/index.ts";

export const orderCommands = (cli: Cli, run: RunCommand, language: Language): Cli =>
  cli.command("order", say(language, "cli.help.order"), (order) =>
    roomVerb(orderVerbs(order, run, language), run, language),
  );

const withOrderId = (y: Cli) => y.positional("order", { type: "string", demandOption: true });

const orderVerbs = (order: Cli, run: RunCommand, language: Language): Cli =>
  order
    .command(
      "list",
      say(language, "cli.help.order.list"),
      (y) => y,
      run(async (context) => {
        const value = await context.client.call("GET /api/v1/orders", {});
        const head = (
          [
            "payments.person",
            "orders.document",
            "portal.copies",
            "payments.state",
            "orders.price",
            "thing.order",
          ] as const
        ).map((key) => say(context.language, key));
        const rows = value.orders.map(({ id, login, title, copies, state, price }) => [
          login,
          title,
          String(copies),
          say(context.language, `order.state.${state}`),
          price === undefined ? "" : context.money(price),
          id,
        ]);
        return {
          value,
          lines: rows.length === 0 ? [say(context.language, "cli.no-orders")] : formatTable(head, rows),
        };
      }),
    )
    .command(
      "quote <order> [price]",
      say(language, "cli.help.order.quote"),
      (y) =>
        withOrderId(y)
          .positional("price", { type: "string" })
          .option("answer", {
            type: "string",
            requiresArg: true,
            describe: say(language, "cli.option.answer"),
          }),
      run(async (context, { order: id, price, answer }) => {
        const body = {
          ...(price === undefined ? {} : { price: parseAmountArgument(context, price) }),
          ...defined({ answer }),
        };
        const value = await context.client.call("PUT /api/v1/orders/{order}/quote", {
          params: { order: id },
          body,
        });
        return { value, lines: [describeOrderState(context, value)] };
      }),
    )
    .command(
      "mark <order> <state>",
      say(language, "cli.help.order.mark"),
      (y) =>
        withOrderId(y).positional("state", {
          type: "string",
          choices: ["printed", "collected"] as const,
          demandOption: true,
        }),
      run(async (context, { order: id, state }) => {
        const value = await context.client.call("PUT /api/v1/orders/{order}/state", {
          params: { order: id },
          body: { state },
        });
        return { value, lines: [describeOrderState(context, value)] };
      }),
    );

const describeOrderState = (
  { language }: Context,
  { title, state }: { readonly title: string; readonly state: OrderState },
): string => say(language, "cli.order-now", { title, state: say(language, `order.state.${state}`) });

const roomVerb = (order: Cli, run: RunCommand, language: Language): Cli =>
  order
    .command(
      "room <state>",
      say(language, "cli.help.order.room"),
      (y) =>
        y
          .positional("state", { type: "string", choices: ["on", "off"] as const, demandOption: true })
          .option("papers", {
            type: "string",
            array: true,
            requiresArg: true,
            describe: say(language, "cli.option.papers"),
          })
          .option("bindings", {
            type: "string",
            array: true,
            requiresArg: true,
            describe: say(language, "cli.option.bindings"),
          }),
      run(async (context, { state, papers, bindings }) => {
        const { version: _version, ...before } = await context.client.call("GET /api/v1/print-room", {});
        const parseOptions = (typed: readonly string[] | undefined) =>
          typed?.map((text) => parsePricedOption(context, text));
        const body = {
          open: state === "on",
          papers: parseOptions(papers) ?? before.papers,
          bindings: parseOptions(bindings) ?? before.bindings,
        };
        const value = await context.client.call("PUT /api/v1/print-room", { body });
        return {
          value,
          lines: [say(context.language, value.open ? "cli.print-room-open" : "cli.print-room-closed")],
        };
      }),
    )
    .demandCommand(1, say(language, "cli.usage.verb"));

/** Parses a paper or binding with its price, such as `Spiral=1.50`. */
function parsePricedOption(
  context: Context,
  text: string,
): { readonly name: string; readonly price: number } {
  const [, name, price] = /^(.+)=([^=]+)$/.exec(text) ?? [];
  if (name === undefined || price === undefined)
    throw new UsageError(say(context.language, "cli.usage.field", { text }));
  return { name: name.trim(), price: parseAmountArgument(context, price) };
}
