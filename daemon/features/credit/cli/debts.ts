// Commands `debt`: list, settle or write off debts.
import {
  type Arguments,
  amount,
  type Context,
  command,
  flag,
  keyOption,
  noun,
  type Output,
  text,
} from "#cli/declare.ts";

const options = {
  amount: amount("cli.option.debt-amount"),
  reason: text("debts.reason").required(),
  key: keyOption,
};

export const debtCommands = noun("debt", [
  command("list", {
    options: { all: flag("debts.all").default(false) },
    route: "GET /api/v1/debts",
    show: ({ say, money, table }, { people, count, total }, { all }) =>
      count === 0
        ? [say(all ? "debts.none" : "debts.none-former"), !all && say("cli.debts.more")]
        : [
            table(people, [
              ["cli.head.login", "login"],
              ["cli.head.name", "name"],
              ["debts.standing", ({ standing }) => say(`debts.standing.${standing}`)],
              ["payments.amount", { money: "amount" }, "right"],
              ["cli.head.id", "id"],
            ]),
            count > people.length && say("cli.and-more", { n: count - people.length }),
            say("debts.total", { n: count, amount: money(total) }),
            !all && say("cli.debts.more"),
          ],
  }),
  command("paid <login>", { options, run: (context, args) => settleDebt(context, "paid", args) }),
  command("write-off <login>", { options, run: (context, args) => settleDebt(context, "written-off", args) }),
]);

async function settleDebt(
  context: Context,
  how: "paid" | "written-off",
  args: Arguments<typeof options, "<login>">,
): Promise<Output> {
  const { client, say, money } = context;
  const params = { login: args.login };
  const { id, login, debt = 0 } = await client.call("GET /api/v1/users/{login}", { params });
  const { amount = debt, reason, once = context.newKey() } = args;
  if (amount === 0 && debt === 0)
    return { value: { settled: 0 }, lines: say("cli.no-debt", { login }), code: 1 };
  const value = await client.call("POST /api/v1/debts/settlements", {
    body: { people: [{ id, amount }], how, reason },
    once,
  });
  if (value.failed.length > 0)
    return { value, lines: value.failed.map((each) => say("payouts.failed", each)), code: 1 };
  return { value, lines: say(`debts.${how}.done`, { amount: money(value.amount) }) };
}
