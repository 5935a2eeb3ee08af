// Command `payer`.
import { command, flag, noun, text, usageError } from "#cli/declare.ts";
import { parsePurse } from "#cli/purses.ts";
import type { PayerOwner } from "#domain/limits/purse.ts";
import { purseLabel } from "#words/money/purses.ts";

const who = text("cli.option.payer-who").parse(parseOwner);

export const payerCommands = noun("payer", [
  command("set <who> <payer>", {
    options: {
      who,
      payer: text("cli.option.payer")
        .parse((typed) => (typed === "department" ? typed : parsePurse(typed)))
        .as("pays"),
      credit: flag("cli.option.payer-credit").default(true).as("allowsCredit"),
    },
    route: "PUT /api/v1/payers/{kind}/{name}",
    show: ({ say, language }, { name, pays }) =>
      say("cli.payer.set", { name, payer: purseLabel(language, pays) }),
  }),
  command("remove <who>", {
    options: { who },
    route: "DELETE /api/v1/payers/{kind}/{name}",
    rehearsable: true,
    show: ({ say }, _, { who }) => say("cli.payer.removed", who),
  }),
  command("list", {
    route: "GET /api/v1/payers",
    show: ({ say, list, language }, { payers }) =>
      list(payers, "cli.payer.none", [
        ["payer.head.who", ({ kind, name }) => `${kind}:${name}`],
        ["payer.head.payer", ({ pays }) => purseLabel(language, pays)],
        [
          "payer.head.credit",
          ({ allowsCredit }) => say(allowsCredit ? "payer.credit.allowed" : "payer.credit.forbidden"),
        ],
      ]),
  }),
  command("show <login>", {
    route: "GET /api/v1/users/{login}/purses",
    show: ({ say, money, language }, { purses, preset }) =>
      purses.map(({ purse, title, spendable, credit = spendable, stopped }) =>
        say(purse === preset ? "cli.payer.preset" : "cli.payer.choice", {
          payer: purseLabel(language, purse, title),
          amount: stopped ? say("budget.stopped") : (money(credit) ?? say("purse.unlimited")),
        }),
      ),
  }),
]);

function parseOwner(text: string): PayerOwner {
  const [, kind, name] = /^(user|group):\s*(\S.*)$/s.exec(text.trim()) ?? [];
  if (name === undefined) throw usageError("cli.usage.payer", { text });
  return { kind: kind === "user" ? "user" : "group", name };
}
