// `quoin lease set`, `list`, `show` and `remove`.
import { amount, type Column, type Context, choice, command, flag, type Lines, text } from "#cli/declare.ts";
import { defined } from "#domain/defined.ts";
import { readPercent } from "#words/format.ts";
import { formatCents } from "#words/money/costs.ts";
import type { LeaseView } from "../routes.ts";
import { a3Rules, clickKinds, leasePeriods, type PoolMember } from "../rules/lease.ts";
import { readClicks } from "../words/clicks.ts";
import {
  describeAccount,
  describeCost,
  describeForecast,
  describeOverbilled,
  listTerms,
  tabulateAccount,
} from "../words/lease-sentences.ts";
import { blackPrice, colorPrice, day, figure } from "./options.ts";

const readA3Rule = (text: string) =>
  a3Rules.find((rule) => rule === text.replace("1", "one").replace("2", "two"));

/** Parses `hall,copier:office@2027-01-01..=30000/2000`, or `none`. */
function readPool(typed: string): PoolMember[] | undefined {
  const members: PoolMember[] = [];
  for (const member of typed === "none" ? [] : typed.split(",")) {
    const [, device, from, to, black = "", color = ""] =
      /^([^@]+)(?:@([\d-]{10})?\.\.([\d-]{10})?(?:=(\d+)\/(\d+))?)?$/.exec(member.trim()) ?? [];
    if (!device) return undefined;
    members.push({ device, ...defined({ from, to, black: readClicks(black), color: readClicks(color) }) });
  }
  return members;
}

export const termsVerbs = [
  command("set <printer>", {
    options: {
      lessor: text("lease.lessor"),
      reference: text("lease.reference"),
      machine: text("lease.machine"),
      starts: day("lease.starts"),
      ends: day("lease.ends"),
      notice: figure("lease.notice", readClicks, "3").as("noticeMonths"),
      settled: flag("lease.settled").as("endSettled"),
      rent: amount("lease.rent"),
      "rent-per": choice(leasePeriods, "lease.rent-period").with({ type: "string" }).as("rentPeriod"),
      "black-included": figure("lease.included.black", readClicks, "150000"),
      "color-included": figure("lease.included.color", readClicks, "9000"),
      "black-minimum": figure("lease.minimum.black", readClicks, "30000"),
      "color-minimum": figure("lease.minimum.color", readClicks, "2000"),
      pool: figure("cli.option.lease-pool", readPool, "hall,copier:office@2027-01-01.."),
      "included-per": choice(leasePeriods, "lease.included-period")
        .with({ type: "string" })
        .as("includedPeriod"),
      black: blackPrice,
      color: colorPrice,
      "prices-from": day("cli.option.lease-prices-from"),
      "reading-days": figure("lease.reading-days", readClicks, "5"),
      "true-up-months": figure("lease.true-up", readClicks, "12"),
      a3: figure("cli.option.lease-a3", readA3Rule, "1, 2, 2-in-counter, unstated"),
      ream: amount("lease.ream"),
      vat: figure("lease.vat", readPercent, "20"),
    },
    route: "PUT /api/v1/leases/{printer}",
    show: describeLease,
  }),
  command("list", {
    route: "GET /api/v1/leases",
    show: (context, { leases }) => formatCosts(context, leases),
  }),
  command("show <printer>", { route: "GET /api/v1/leases/{printer}", show: describeLease }),
  command("remove <printer>", {
    route: "DELETE /api/v1/leases/{printer}",
    rehearsable: true,
    done: "lease.removed",
  }),
];

function describeLease(context: Context, lease: LeaseView): Lines {
  const { say, table, language } = context;
  const { currency = "EUR" } = context.client;
  const { use, kinds, account } = lease;
  const [head = [], ...rows] = account ? tabulateAccount(language, currency, account) : [];
  return [
    table(listTerms(language, currency, lease), [
      [{ text: lease.title }, ([name]) => name],
      [`lease.stage.${lease.stage}`, ([, value]) => value],
    ]),
    "",
    account && [
      table(
        rows,
        head.map(
          (text, place): Column<string[]> =>
            place === 0 ? [{ text }, ([name]) => name] : [{ text }, (row) => row[place], "right"],
        ),
      ),
      describeAccount(language, currency, account, lease.overbilled),
      "",
    ],
    formatCosts(context, [lease]),
    describeCost(language, currency, lease.cost),
    use &&
      kinds.map((kind) =>
        say("cli.lease.used", { kind: say(`lease.kind.${kind}`), n: use.used[kind], day: use.since }),
      ),
    use?.forecast && describeForecast(language, currency, use.forecast.extra, use.to),
  ];
}

function formatCosts({ client, money, list, language }: Context, leases: readonly LeaseView[]): Lines {
  const { currency = "EUR" } = client;
  const formatSum = (sum: number | undefined) => sum !== undefined && formatCents(language, sum, currency);
  return list(leases, "lease.none", [
    ["lease.device", "printer"],
    ["lease.ends", "ends"],
    ...clickKinds.flatMap((kind): Column<LeaseView>[] => [
      [
        `lease.cost.${kind}`,
        ({ kinds, cost }) => kinds.includes(kind) && money(cost?.perPage?.[kind]),
        "right",
      ],
      [`lease.charge.${kind}`, ({ kinds, prices }) => kinds.includes(kind) && money(prices?.[kind]), "right"],
    ]),
    ["lease.cost.total", ({ cost }) => formatSum(cost?.total), "right"],
    ["lease.charge.total", ({ cost }) => formatSum(cost?.charged), "right"],
    [
      leases.some(({ overbilled }) => overbilled) ? "lease.invoices" : "",
      ({ overbilled }) => describeOverbilled(language, currency, overbilled),
    ],
  ]);
}
