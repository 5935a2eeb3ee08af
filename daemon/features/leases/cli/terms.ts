// `quoin lease set`, `list`, `show` and `remove`.
import { parseAmountArgument } from "../../../cli/amounts.ts";
import type { Cli, Context, Output, RunCommand } from "../../../cli/context.ts";
import { formatTable } from "../../../cli/text-columns.ts";
import { defined } from "../../../domain/defined.ts";
import { a3Rules, clickKinds, leasePeriods } from "../../../domain/printers/lease.ts";
import { readClickPrice, readClicks } from "../../../words/clicks.ts";
import { formatCents } from "../../../words/costs.ts";
import { readPercent } from "../../../words/format.ts";
import { type Language, say } from "../../../words/index.ts";
import { describeCost, describeForecast, describeOverbilled, listTerms } from "../../../words/leases.ts";
import type { LeaseView } from "../routes.ts";
import { parseDayOption, parseOption, textOption, withPrinter } from "./options.ts";

export const addTermsCommands = (lease: Cli, run: RunCommand, language: Language): Cli =>
  addSetCommand(lease, run, language)
    .command(
      "list",
      say(language, "cli.help.lease.list"),
      (y) => y,
      run((context) => listLeases(context)),
    )
    .command(
      "show <printer>",
      say(language, "cli.help.lease.show"),
      withPrinter,
      run(async (context, { printer }) => {
        const value = await context.client.call("GET /api/v1/leases/{printer}", { params: { printer } });
        return { value, lines: describeLease(context, value) };
      }),
    )
    .command(
      "remove <printer>",
      say(language, "cli.help.lease.remove"),
      withPrinter,
      run(async (context, { printer }) => ({
        value: await context.client.call("DELETE /api/v1/leases/{printer}", { params: { printer } }),
        lines: [say(context.language, "lease.removed", { name: printer })],
      })),
    );

const readA3Rule = (text: string) =>
  a3Rules.find((rule) => rule === text.replace("1", "one").replace("2", "two"));

const declareTerms = (y: Cli, language: Language) =>
  withPrinter(y).options({
    lessor: textOption(language, "lease.lessor"),
    reference: textOption(language, "lease.reference"),
    machine: textOption(language, "lease.machine"),
    starts: textOption(language, "lease.starts"),
    ends: textOption(language, "lease.ends"),
    notice: textOption(language, "lease.notice"),
    settled: { type: "boolean", describe: say(language, "lease.settled") },
    rent: textOption(language, "lease.rent"),
    "rent-per": { ...textOption(language, "lease.rent-period"), choices: leasePeriods },
    "black-included": textOption(language, "lease.included.black"),
    "color-included": textOption(language, "lease.included.color"),
    "included-per": { ...textOption(language, "lease.included-period"), choices: leasePeriods },
    black: textOption(language, "lease.price.black"),
    color: textOption(language, "lease.price.color"),
    "prices-from": textOption(language, "cli.option.lease-prices-from"),
    a3: textOption(language, "cli.option.lease-a3"),
    ream: textOption(language, "lease.ream"),
    vat: textOption(language, "lease.vat"),
  });

const addSetCommand = (lease: Cli, run: RunCommand, language: Language): Cli =>
  lease.command(
    "set <printer>",
    say(language, "cli.help.lease.set"),
    (y) => declareTerms(y, language),
    run(async (context, args) => {
      const { printer, lessor, reference, machine } = args;
      const parseAmount = (text?: string) =>
        text === undefined ? undefined : parseAmountArgument(context, text);
      const body = defined({
        lessor,
        reference,
        machine,
        a3: parseOption(context, args.a3, readA3Rule, "1, 2, 2-in-counter, unstated"),
        starts: parseDayOption(context, args.starts),
        ends: parseDayOption(context, args.ends),
        noticeMonths: parseOption(context, args.notice, readClicks, "3"),
        endSettled: args.settled,
        rent: parseAmount(args.rent),
        rentPeriod: args["rent-per"],
        blackIncluded: parseOption(context, args["black-included"], readClicks, "150000"),
        colorIncluded: parseOption(context, args["color-included"], readClicks, "9000"),
        includedPeriod: args["included-per"],
        blackPerThousand: parseOption(context, args.black, readClickPrice, "0.00385"),
        colorPerThousand: parseOption(context, args.color, readClickPrice, "0.0385"),
        pricesFrom: parseDayOption(context, args["prices-from"]),
        ream: parseAmount(args.ream),
        vat: parseOption(context, args.vat, readPercent, "20"),
      });
      const value = await context.client.call("PUT /api/v1/leases/{printer}", { params: { printer }, body });
      return { value, lines: describeLease(context, value) };
    }),
  );

function describeLease(context: Context, lease: LeaseView): string[] {
  const {
    language,
    client: { currency = "EUR" },
  } = context;
  const { use, kinds, terms } = lease;
  const used = use
    ? kinds.map((kind) =>
        say(language, "cli.lease.used", {
          kind: say(language, `lease.kind.${kind}`),
          n: use.used[kind],
          day: use.since,
        }),
      )
    : [];
  return [
    ...formatTable(
      [lease.title, say(language, `lease.stage.${lease.stage}`)],
      listTerms(language, currency, terms, lease.noticeBy),
      ["left", "left"],
    ),
    "",
    ...formatCosts(context, [lease]),
    ...describeCost(language, currency, lease.cost),
    ...used,
    ...(use?.forecast ? [describeForecast(language, currency, use.forecast.extra, use.to)] : []),
  ];
}

async function listLeases(context: Context): Promise<Output> {
  const value = await context.client.call("GET /api/v1/leases", {});
  return {
    value,
    lines:
      value.leases.length === 0 ? [say(context.language, "lease.none")] : formatCosts(context, value.leases),
  };
}

function formatCosts(context: Context, leases: readonly LeaseView[]): string[] {
  const {
    language,
    client: { currency = "EUR" },
  } = context;
  const heads = (
    [
      "device",
      "ends",
      "cost.black",
      "charge.black",
      "cost.color",
      "charge.color",
      "cost.total",
      "charge.total",
    ] as const
  ).map((name) => say(language, `lease.${name}`));
  const rows = leases.map(({ printer, ends, kinds, cost, prices, overbilled }) => [
    printer,
    ends,
    ...clickKinds.flatMap((kind) =>
      [cost?.perPage, prices].map((each) => (each && kinds.includes(kind) ? context.money(each[kind]) : "")),
    ),
    ...[cost?.total, cost?.charged].map((sum) =>
      sum === undefined ? "" : formatCents(language, sum, currency),
    ),
    describeOverbilled(language, currency, overbilled),
  ]);
  return formatTable(
    [...heads, leases.some(({ overbilled }) => overbilled) ? say(language, "lease.invoices") : ""],
    rows,
    [...heads.map((_, column) => (column < 2 ? "left" : "right")), "left"],
  );
}
