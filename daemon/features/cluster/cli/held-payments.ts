// Commands `cluster payments`, `book` and `dismiss`, for the payments that wait since a box came back.
import type { Cli, Context, Output, RunCommand } from "../../../cli/context.ts";
import { formatTable } from "../../../cli/text-columns.ts";
import { type Language, say } from "../../../words/index.ts";

const withPayment = (y: Cli) => y.positional("payment", { type: "string", demandOption: true });

export const addHeldPaymentVerbs = (cluster: Cli, run: RunCommand, language: Language): Cli =>
  cluster
    .command("payments", say(language, "cli.help.cluster.payments"), (y) => y, run(listPayments))
    .command(
      "book <payment>",
      say(language, "cli.help.cluster.book"),
      withPayment,
      run(async (context, { payment }) => {
        const value = await context.client.call("POST /api/v1/cluster/payments/{payment}/booking", {
          params: { payment },
          once: context.newKey(),
        });
        return { value, lines: [say(context.language, "cli.cluster.booked")] };
      }),
    )
    .command(
      "dismiss <payment>",
      say(language, "cli.help.cluster.dismiss"),
      (y) =>
        withPayment(y).option("reason", {
          type: "string",
          demandOption: true,
          requiresArg: true,
          describe: say(language, "cli.option.dismiss-reason"),
        }),
      run(async (context, { payment, reason }) => {
        const value = await context.client.call("POST /api/v1/cluster/payments/{payment}/dismissal", {
          params: { payment },
          body: { reason },
          once: context.newKey(),
        });
        return { value, lines: [say(context.language, "held.dismiss.what")] };
      }),
    );

async function listPayments(context: Context): Promise<Output> {
  const { language } = context;
  const value = await context.client.call("GET /api/v1/cluster/payments", {});
  const { payments, count } = value;
  if (count === 0) return { value, lines: [say(language, "held.none")] };
  const heads = (["id", "person", "amount", "taken"] as const).map((head) =>
    say(language, `held.head.${head}`),
  );
  const rows = payments.map(({ id, payer, amount, box, at }) => [
    id,
    payer?.login ?? say(language, "held.unknown"),
    context.money(amount),
    say(language, "held.taken", { box, at: context.date(at) }),
  ]);
  const more = count > payments.length ? [say(language, "held.more", { n: count - payments.length })] : [];
  return { value, lines: [...formatTable(heads, rows), ...more] };
}
