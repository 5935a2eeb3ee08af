// Command `payout`: lists the credit of people who left, and records that it was paid back.
import { command, keyOption, noun, text } from "#cli/declare.ts";

export const payOutCommands = noun("payout", [
  command("list", {
    route: "GET /api/v1/pay-outs",
    show: ({ list }, { people }) =>
      list(people, "cli.no-payouts", [
        ["payments.person", "login"],
        ["admin.name", "name"],
        ["payments.amount", { money: "amount" }],
      ]),
  }),
  command("record <login>", {
    options: { reference: text("cli.option.reference").required(), key: keyOption },
    async run(context, { login, reference, once = context.newKey() }) {
      const { client, say, money } = context;
      const people = (await client.call("GET /api/v1/pay-outs")).people
        .filter((leaver) => leaver.login === login || leaver.id === login)
        .map(({ id, amount }) => ({ id, amount }));
      if (people.length === 0) return { value: { paid: 0 }, lines: say("cli.no-payouts"), code: 1 };
      const value = await client.call("POST /api/v1/pay-outs", { body: { people, reference }, once });
      const summary = say("payouts.done", { n: value.paid, amount: money(value.amount) });
      return { value, lines: [summary, value.failed.map((each) => say("payouts.failed", each))] };
    },
  }),
]);
