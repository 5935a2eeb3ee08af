// Commands `grant`: free credit that expires, given once to a person or a unit, or regularly to a group.
import {
  amount,
  choice,
  command,
  dryRunOption,
  flag,
  keyOption,
  noun,
  reasonOption,
  text,
  usageError,
} from "#cli/declare.ts";
import { spans } from "#domain/calendar.ts";
import { type UnitKind, unitKinds } from "#domain/people/organisational-unit.ts";
import { lastDayOption } from "./credit-options.ts";
import { movementOptions } from "./top-ups.ts";

export const grantCommands = noun("grant", [
  command("each <who> <amount>", {
    options: {
      amount: amount(),
      who: text("cli.option.gift-to").parse(parseUnit).as("to"),
      reason: reasonOption.required(),
      until: lastDayOption,
      key: keyOption,
      "dry-run": dryRunOption,
    },
    async run(context, { reason, dryRun, once = context.newKey(), ...gift }) {
      const { client, say, money } = context;
      const describe = (key: "gift.cost" | "gift.done", n: number, sums: { total: number; until: string }) =>
        say(key, { n, amount: money(gift.amount), total: money(sums.total), day: sums.until });
      if (dryRun) {
        const cost = await client.call("POST /api/v1/gifts/preview", { body: gift });
        return { value: cost, lines: describe("gift.cost", cost.people, cost) };
      }
      const value = await client.call("POST /api/v1/gifts", { body: { ...gift, reason }, once });
      const failures = value.failed.map(({ name, sentence }) => `${name}: ${sentence}`);
      return { value, lines: [describe("gift.done", value.done.length, value), failures] };
    },
  }),
  command("add <login> <amount>", {
    options: { ...movementOptions, until: lastDayOption },
    route: "POST /api/v1/users/{login}/grants",
    json: ({ until, balance }, { login, amount }) => ({ login, amount, until, balance }),
    show: ({ say, money }, { until, balance }, { login, amount }) =>
      say("cli.granted", { login, amount: money(amount), day: until, balance: money(balance) }),
  }),
  command("set <group> <amount>", {
    options: {
      amount: amount(),
      period: choice(spans, "cli.option.period").bare().default("month").as("span"),
      adds: flag("cli.option.grant-adds").default(false),
    },
    route: "PUT /api/v1/grants/{group}",
    done: "cli.grant-set",
  }),
  command("list", {
    route: "GET /api/v1/grants",
    show: ({ say, list }, { plans }) =>
      list(plans, "cli.no-grants", [
        ["grant.head.group", "group"],
        ["grant.head.amount", { money: "amount" }],
        ["grant.head.span", ({ span }) => say(`quota.span.${span}`)],
        ["grant.head.next", "next"],
      ]),
  }),
  command("remove <group>", {
    route: "DELETE /api/v1/grants/{group}",
    rehearsable: true,
    done: "cli.grant-removed",
  }),
]);

function parseUnit(text: string): { kind: UnitKind; name: string } {
  const kind = unitKinds.find((each) => text.startsWith(`${each}:`));
  if (kind === undefined) throw usageError("cli.usage.gift-to", { text });
  return { kind, name: text.slice(kind.length + 1) };
}
