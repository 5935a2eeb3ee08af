// Command `budget`.

import { parseAmountArgument } from "../../../cli/amounts.ts";
import { type Cli, type Context, type Output, type RunCommand, UsageError } from "../../../cli/context.ts";
import { formatTable } from "../../../cli/text-columns.ts";
import { type Span, spans } from "../../../domain/calendar.ts";
import { defined } from "../../../domain/defined.ts";
import { money } from "../../../domain/money/money.ts";
import { type BudgetOwner, budgetOwnerOf } from "../../../domain/limits/purse.ts";
import { type Language, say } from "../../../words/index.ts";
import type { BudgetView } from "../routes/budgets.ts";

export const budgetCommands = (cli: Cli, run: RunCommand, language: Language): Cli =>
  cli.command("budget", say(language, "cli.help.budget"), (budget) =>
    budgetVerbs(memberVerbs(budget, run, language), run, language),
  );

const budgetVerbs = (budget: Cli, run: RunCommand, language: Language): Cli =>
  budget
    .command(
      "set <who>",
      say(language, "cli.help.budget.set"),
      (y) => withTerms(withOwner(y, language), language),
      run(async (context, { who, pays, unlimited, code, "warn-below": warnBelow, ...options }) => {
        const body = defined({
          pays,
          unlimited,
          code,
          refill: parseRefill(context, options),
          warnBelow: warnBelow === undefined ? undefined : parseAmountArgument(context, warnBelow),
        });
        const params = parseOwner(context, who);
        return describe(
          context,
          await context.client.call("PATCH /api/v1/budgets/{kind}/{name}", { params, body }),
        );
      }),
    )
    .command(
      "allocate <who> <amount>",
      say(language, "cli.help.budget.allocate"),
      (y) => withAllocation(y, language),
      run((context, options) => allocate(context, options, 1)),
    )
    .command(
      "take-back <who> <amount>",
      say(language, "cli.help.budget.take-back"),
      (y) => withAllocation(y, language),
      run((context, options) => allocate(context, options, -1)),
    )
    .command(
      "show <who>",
      say(language, "cli.help.budget.show"),
      (y) => withOwner(y, language),
      run(async (context, { who }) => {
        const params = parseOwner(context, who);
        return describe(context, await context.client.call("GET /api/v1/budgets/{kind}/{name}", { params }));
      }),
    )
    .command(
      "convert <who>",
      say(language, "cli.help.budget.convert"),
      (y) => withOwner(y, language),
      run(async (context, { who }) => {
        const request = { params: parseOwner(context, who), once: context.newKey() };
        return describe(
          context,
          await context.client.call("POST /api/v1/budgets/{kind}/{name}/from-quota", request),
        );
      }),
    )
    .command("list", say(language, "cli.help.budget.list"), (y) => y, run(listBudgets))
    .command(
      "remove <who>",
      say(language, "cli.help.budget.remove"),
      (y) => withOwner(y, language),
      run(async (context, { who }) => {
        const params = parseOwner(context, who);
        await context.client.call("GET /api/v1/budgets/{kind}/{name}", { params });
        const value = await context.client.call("DELETE /api/v1/budgets/{kind}/{name}", { params });
        return { value, lines: [say(context.language, "cli.budget.removed", { name: params.name })] };
      }),
    )
    .demandCommand(1, say(language, "cli.usage.verb"));

const memberVerbs = (budget: Cli, run: RunCommand, language: Language): Cli =>
  budget
    .command(
      "members <who>",
      say(language, "cli.help.budget.members"),
      (y) => withOwner(y, language),
      run(listMembers),
    )
    .command(
      "add-member <who> <login>",
      say(language, "cli.help.budget.add-member"),
      (y) => withMember(y, language),
      run((context, options) => changeMember(context, options, "PUT")),
    )
    .command(
      "remove-member <who> <login>",
      say(language, "cli.help.budget.remove-member"),
      (y) => withMember(y, language),
      run((context, options) => changeMember(context, options, "DELETE")),
    );

const withMember = (y: Cli, language: Language) =>
  withOwner(y, language).positional("login", { type: "string", demandOption: true });

async function changeMember(
  context: Context,
  { who, login }: { readonly who: string; readonly login: string },
  method: "PUT" | "DELETE",
): Promise<Output> {
  const params = { ...parseOwner(context, who), login };
  const value = await context.client.call(`${method} /api/v1/budgets/{kind}/{name}/members/{login}`, {
    params,
  });
  const key = method === "PUT" ? "budget.member.added" : "budget.member.removed";
  return { value, lines: [say(context.language, key, { login, name: params.name })] };
}

async function listMembers(context: Context, { who }: { readonly who: string }): Promise<Output> {
  const { language, client } = context;
  const value = await client.call("GET /api/v1/budgets/{kind}/{name}/use", {
    params: parseOwner(context, who),
  });
  const lines = value.members.map(({ login, name }) => (name === login ? login : `${login} (${name})`));
  if (value.hasMoreMembers) lines.push(say(language, "budget.members.more"));
  return { value, lines: lines.length > 0 ? lines : [say(language, "budget.members.none")] };
}

const textOption = (describe: string) => ({ type: "string", requiresArg: true, describe }) as const;

const withOwner = (y: Cli, language: Language) =>
  y.positional("who", {
    type: "string",
    demandOption: true,
    describe: say(language, "cli.option.budget-who"),
  });

const withTerms = (y: ReturnType<typeof withOwner>, language: Language) =>
  y
    .option("pays", { type: "boolean", describe: say(language, "cli.option.budget-pays") })
    .option("unlimited", { type: "boolean", describe: say(language, "cli.option.budget-unlimited") })
    .option("code", textOption(say(language, "cli.option.budget-code")))
    .option("add", textOption(say(language, "cli.option.budget-add")))
    .option("ceiling", textOption(say(language, "cli.option.budget-ceiling")))
    .option("fill-up", textOption(say(language, "cli.option.budget-fill-up")))
    .option("period", { choices: spans, describe: say(language, "cli.option.budget-period") })
    .option("end-refills", { type: "boolean", describe: say(language, "cli.option.budget-end-refills") })
    .option("warn-below", textOption(say(language, "cli.option.budget-warn-below")));

const withAllocation = (y: Cli, language: Language) =>
  withOwner(y, language)
    .positional("amount", { type: "string", demandOption: true })
    .option("reason", { ...textOption(say(language, "cli.option.reason")), demandOption: true })
    .option("key", textOption(say(language, "cli.option.key")));

function parseOwner({ language }: Context, text: string): BudgetOwner {
  const owner = budgetOwnerOf(text.trim());
  if (!owner?.name.trim()) throw new UsageError(say(language, "cli.usage.budget", { text }));
  return { kind: owner.kind, name: owner.name.trim() };
}

interface RefillOptions {
  readonly add?: string | undefined;
  readonly "fill-up"?: string | undefined;
  readonly ceiling?: string | undefined;
  readonly period?: Span | undefined;
  readonly "end-refills"?: boolean | undefined;
}

/** Returns the refill that the options describe: `null` to end it, undefined to leave it as it is. */
function parseRefill(context: Context, options: RefillOptions) {
  const { add, "fill-up": fillUp, ceiling, period, "end-refills": endRefills } = options;
  const typed = add ?? fillUp;
  const ways = [add, fillUp, endRefills || undefined].filter((given) => given !== undefined);
  if (ways.length > 1 || (typed === undefined && (ceiling ?? period) !== undefined))
    throw new UsageError(say(context.language, "cli.usage.refill"));
  if (typed === undefined) return endRefills ? null : undefined;
  return {
    way: add === undefined ? ("fill-up" as const) : ("add" as const),
    amount: parseAmountArgument(context, typed),
    span: period ?? "month",
    ...(ceiling === undefined ? {} : { ceiling: parseAmountArgument(context, ceiling) }),
  };
}

interface AllocationOptions {
  readonly who: string;
  readonly amount: string;
  readonly reason: string;
  readonly key?: string | undefined;
}

async function allocate(context: Context, options: AllocationOptions, sign: 1 | -1): Promise<Output> {
  const { language, client } = context;
  const params = parseOwner(context, options.who);
  const typed = parseAmountArgument(context, options.amount);
  if (typed <= 0) throw new UsageError(say(language, "cli.usage.allocation"));
  const amount = money(sign * typed);
  const { balance } = await client.call("POST /api/v1/budgets/{kind}/{name}/allocations", {
    params,
    body: { amount, reason: options.reason },
    once: options.key ?? context.newKey(),
  });
  const facts = { name: params.name, amount: context.money(typed), balance: context.money(money(balance)) };
  return {
    value: { ...params, amount, balance },
    lines: [say(language, sign > 0 ? "cli.budget.allocated" : "cli.budget.taken-back", facts)],
  };
}

function describe(context: Context, budget: BudgetView): Output {
  const { language } = context;
  const { title, balance, reserved, lent, pays, unlimited, code, refill, manager, warnBelow } = budget;
  const format = (amount: number): string => context.money(money(amount));
  const lines = [
    say(language, "cli.budget.balance", { name: title, balance: format(balance) }),
    reserved + lent > 0 && say(language, "cli.budget.set-aside", { amount: format(reserved + lent) }),
    say(language, pays ? "cli.budget.pays" : "cli.budget.pays-when-chosen"),
    unlimited && say(language, "cli.budget.unlimited"),
    code !== undefined && say(language, "cli.budget.code", { code }),
    refill &&
      say(language, `cli.budget.refill.${refill.way}`, {
        amount: format(refill.amount),
        period: say(language, `budget.each.${refill.span}`),
        day: refill.next ?? "",
      }),
    refill?.ceiling !== undefined && say(language, "cli.budget.ceiling", { amount: format(refill.ceiling) }),
    warnBelow > 0 &&
      (manager === undefined
        ? say(language, "cli.budget.no-head")
        : say(language, "cli.budget.warns", { login: manager, amount: format(warnBelow) })),
  ];
  return { value: budget, lines: lines.filter((line) => typeof line === "string") };
}

async function listBudgets(context: Context): Promise<Output> {
  const { language } = context;
  const { budgets, convertible } = await context.client.call("GET /api/v1/budgets", {});
  const head = (["name", "balance", "pays", "code"] as const).map((column) =>
    say(language, `budget.head.${column}`),
  );
  const rows = budgets.map(({ purse, balance, pays, code = "" }) => [
    purse,
    context.money(money(balance)),
    say(language, pays ? "budget.pays.always" : "budget.pays.chosen"),
    code,
  ]);
  return {
    value: { budgets, convertible },
    lines: [
      ...(rows.length === 0
        ? [say(language, "cli.budget.none")]
        : formatTable(head, rows, ["left", "right"])),
      ...convertible.map(({ kind, name, left }) =>
        say(language, "cli.budget.convertible", { who: `${kind}:${name}`, left: context.money(money(left)) }),
      ),
    ],
  };
}
