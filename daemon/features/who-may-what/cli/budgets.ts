// Command `budget`.
import {
  type Arguments,
  amount,
  type Command,
  type Context,
  choice,
  command,
  dryRunOption,
  flag,
  keyOption,
  type Lines,
  noun,
  onlyIfSet,
  previewRequest,
  reasonOption,
  text,
  texts,
  usageError,
} from "#cli/declare.ts";
import { spans } from "#domain/calendar.ts";
import { defined } from "#domain/defined.ts";
import { type BudgetOwner, budgetOwnerOf } from "#domain/limits/purse.ts";
import type { BudgetView } from "../routes/budgets.ts";

const who = text("cli.option.budget-who").parse(parseOwner);
const refillOptions = {
  add: amount("cli.option.budget-add"),
  ceiling: amount("cli.option.budget-ceiling"),
  "fill-up": amount("cli.option.budget-fill-up"),
  period: choice(spans, "cli.option.budget-period").bare(),
  "end-refills": onlyIfSet("cli.option.budget-end-refills"),
};
const shareOptions = {
  share: amount("cli.option.budget-share"),
  "share-period": choice(spans, "cli.option.budget-share-period").bare(),
  "end-share": onlyIfSet("cli.option.budget-end-share"),
};

export const budgetCommands = noun("budget", [
  command("members <who>", {
    options: { who },
    route: "GET /api/v1/budgets/{kind}/{name}/use",
    show: ({ say, money }, { members, hasMoreMembers }) => [
      members.map(({ login, name, share }) => {
        const person = name === login ? login : `${login} (${name})`;
        const left =
          share && say("budget.share.left", { left: money(share.left), amount: money(share.amount) });
        return left ? `${person} · ${left}` : person;
      }),
      hasMoreMembers ? say("budget.members.more") : members.length === 0 && say("budget.members.none"),
    ],
  }),
  command("add-member <who> <login>", {
    options: { who },
    route: "PUT /api/v1/budgets/{kind}/{name}/members/{login}",
    show: ({ say }, _, { who, login }) => say("budget.member.added", { login, name: who.name }),
  }),
  command("remove-member <who> <login>", {
    options: { who },
    route: "DELETE /api/v1/budgets/{kind}/{name}/members/{login}",
    rehearsable: true,
    show: ({ say }, _, { who, login }) => say("budget.member.removed", { login, name: who.name }),
  }),
  command("set <who>", {
    options: {
      who,
      pays: flag("cli.option.budget-pays"),
      group: texts("cli.option.budget-group"),
      everybody: onlyIfSet("cli.option.budget-everybody"),
      unlimited: flag("cli.option.budget-unlimited"),
      code: text("cli.option.budget-code"),
      ...refillOptions,
      ...shareOptions,
      "last-day": text("cli.option.budget-last-day"),
      "warn-below": amount("cli.option.budget-warn-below"),
    },
    route: "PATCH /api/v1/budgets/{kind}/{name}",
    rehearsable: true,
    input: ({ pays, group, everybody, unlimited, code, lastDay, warnBelow, ...others }) => ({
      pays,
      groups: parseGroups(group, everybody),
      unlimited,
      code,
      lastDay: lastDay === "" ? null : lastDay,
      warnBelow,
      refill: parseRefill(others),
      share: parseShare(others),
    }),
    show: (context, budget) => [
      describe(context, budget),
      budget.version === 1 && !budget.share && context.say("cli.budget.share-advice"),
    ],
  }),
  declareAllocation("allocate", 1),
  declareAllocation("take-back", -1),
  command("show <who>", { options: { who }, route: "GET /api/v1/budgets/{kind}/{name}", show: describe }),
  command("convert <who>", {
    options: { who },
    route: "POST /api/v1/budgets/{kind}/{name}/from-quota",
    repeat: "by-key",
    show: describe,
  }),
  command("list", {
    route: "GET /api/v1/budgets",
    json: ({ budgets, convertible }) => ({ budgets, convertible }),
    show: ({ say, money, list }, { budgets, convertible }) => [
      list(budgets, "cli.budget.none", [
        ["budget.head.name", "purse"],
        ["budget.head.balance", { money: "balance" }, "right"],
        [
          "budget.head.pays",
          ({ pays, stopped }) =>
            say(stopped ? "budget.stopped" : pays ? "budget.pays.always" : "budget.pays.chosen"),
        ],
        ["budget.head.code", "code"],
      ]),
      convertible.map(({ kind, name, left }) =>
        say("cli.budget.convertible", { who: `${kind}:${name}`, left: money(left) }),
      ),
    ],
  }),
  command("remove <who>", {
    options: { who, "dry-run": dryRunOption },
    async run(context, { who: params, dryRun }) {
      const { client, say } = context;
      await client.call("GET /api/v1/budgets/{kind}/{name}", { params });
      if (dryRun) return previewRequest(context, "DELETE /api/v1/budgets/{kind}/{name}", { params });
      const value = await client.call("DELETE /api/v1/budgets/{kind}/{name}", { params });
      return { value, lines: say("cli.budget.removed", params) };
    },
  }),
]);

function declareAllocation(verb: "allocate" | "take-back", sign: 1 | -1): Command {
  const done = sign > 0 ? "cli.budget.allocated" : "cli.budget.taken-back";
  return command(`${verb} <who> <amount>`, {
    options: { who, amount: amount(), reason: reasonOption.required(), key: keyOption },
    route: "POST /api/v1/budgets/{kind}/{name}/allocations",
    input({ amount, reason }) {
      if (amount <= 0) throw usageError("cli.usage.allocation");
      return { amount: sign * amount, reason };
    },
    json: ({ balance }, { who, amount }) => ({ ...who, amount: sign * amount, balance }),
    show: ({ say, money }, { balance }, { who, amount }) =>
      say(done, { name: who.name, amount: money(amount), balance: money(balance) }),
  });
}

function parseOwner(text: string): BudgetOwner {
  const owner = budgetOwnerOf(text.trim());
  if (!owner?.name.trim()) throw usageError("cli.usage.budget", { text });
  return { kind: owner.kind, name: owner.name.trim() };
}

/** Returns the groups that the options name: `null` for everybody, undefined to leave them as they are. */
function parseGroups(groups: string[] | undefined, everybody: true | undefined): string[] | null | undefined {
  if (groups && everybody) throw usageError("cli.usage.budget-groups");
  return everybody ? null : groups;
}

/** Returns the refill that the options describe: `null` to end it, undefined to leave it as it is. */
function parseRefill({ add, fillUp, ceiling, period, endRefills }: Arguments<typeof refillOptions>) {
  const amount = add ?? fillUp;
  const ways = [add, fillUp, endRefills].filter((given) => given !== undefined);
  if (ways.length > 1 || (amount === undefined && (ceiling ?? period) !== undefined))
    throw usageError("cli.usage.refill");
  if (amount === undefined) return endRefills ? null : undefined;
  const way = add === undefined ? "fill-up" : "add";
  return { way, amount, span: period ?? "month", ...defined({ ceiling }) } as const;
}

/** Returns the share that the options describe: `null` to end it, undefined to leave it as it is. */
function parseShare({
  share,
  sharePeriod,
  endShare,
}: Arguments<typeof shareOptions>): BudgetView["share"] | null {
  if (share === undefined ? sharePeriod : endShare) throw usageError("cli.usage.share");
  if (share === undefined) return endShare ? null : undefined;
  return { amount: share, span: sharePeriod ?? "month" };
}

function describe({ say, money }: Context, budget: BudgetView): Lines {
  const { title, balance, reserved, lent, pays, unlimited, code, refill, share, manager, warnBelow } = budget;
  const { lastDay, stopped } = budget;
  return [
    say("cli.budget.balance", { name: title, balance: money(balance) }),
    reserved + lent > 0 && say("cli.budget.set-aside", { amount: money(reserved + lent) }),
    say(stopped ? "budget.stopped" : pays ? "cli.budget.pays" : "cli.budget.pays-when-chosen"),
    lastDay !== undefined && say("budget.pays-until", { day: lastDay }),
    budget.groups &&
      say("cli.budget.groups", { groups: budget.groups.join(", ") || say("budget.groups.none") }),
    unlimited && say("cli.budget.unlimited"),
    code !== undefined && say("cli.budget.code", { code }),
    refill &&
      say(`cli.budget.refill.${refill.way}`, {
        amount: money(refill.amount),
        period: say(`budget.each.${refill.span}`),
        day: refill.next ?? "",
      }),
    refill?.ceiling !== undefined && say("cli.budget.ceiling", { amount: money(refill.ceiling) }),
    share &&
      say("budget.share.means", { amount: money(share.amount), period: say(`budget.each.${share.span}`) }),
    warnBelow > 0 &&
      (manager === undefined
        ? say("cli.budget.no-head")
        : say("cli.budget.warns", { login: manager, amount: money(warnBelow) })),
  ];
}
