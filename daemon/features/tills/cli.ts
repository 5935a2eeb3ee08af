// The `till` commands: set up tills, open and close them, and take payments.
import { mentionOlder } from "#cli/all-pages.ts";
import {
  amount,
  type Context,
  choice,
  command,
  flag,
  keyOption,
  type Lines,
  noun,
  onlyIfSet,
  reasonOption,
  text,
  usageError,
} from "#cli/declare.ts";
import { payForms } from "#domain/money/till.ts";
import type { TillLineView, TillView } from "./routes.ts";

const countOptions = {
  key: keyOption,
  cash: amount("cli.option.till-cash"),
  cheque: amount("cli.option.till-cheque"),
  card: amount("cli.option.till-card"),
};

export const tillCommands = noun({ name: "till", alias: "tills" }, [
  command("list", {
    route: "GET /api/v1/tills",
    show: (context, { tills }) =>
      tills.length === 0
        ? context.say("cli.till.none")
        : tills.map((till) => describeContents(context, till)),
  }),
  command("add <name>", {
    alias: "set",
    options: {
      title: text("cli.option.till-title"),
      most: amount("cli.option.till-most").as("mostHeld"),
      "most-a-day": amount("cli.option.till-day"),
      "pays-out": flag("cli.option.till-pays-out"),
      here: onlyIfSet("cli.option.till-here"),
    },
    route: "PUT /api/v1/tills/{till}",
    done: "cli.till.set",
  }),
  command("remove <name>", { route: "DELETE /api/v1/tills/{till}", done: "cli.till.removed" }),
  command("pay <name> <login> <amount>", {
    options: { amount: amount(), key: keyOption, form: choice(payForms, "cli.option.till-form") },
    route: "POST /api/v1/tills/{till}/payments",
    input: ({ form = "cash", ...payment }) => ({ ...payment, form }),
    done: "cli.till.paid",
  }),
  command("pay-out <name> <login> <amount>", {
    options: { amount: amount(), key: keyOption, reason: reasonOption.required() },
    route: "POST /api/v1/tills/{till}/payouts",
    done: "cli.till.paid",
  }),
  command("undo <name> <receipt>", {
    options: { reason: reasonOption, to: text("cli.option.till-to") },
    route: "POST /api/v1/tills/{till}/reversals",
    input: async ({ name, receipt, reason, to }, context) => ({
      to,
      payment: receipt.includes("/") ? receipt : await findPayment(context, name, receipt),
      reason,
    }),
    show: ({ say, money }, { receipt, balance }) =>
      say("cli.till.back", { receipt, balance: money(balance) }),
  }),
  command("open <name>", {
    options: {
      key: keyOption,
      float: amount("cli.option.till-float"),
      topped: amount("cli.option.till-topped"),
    },
    route: "POST /api/v1/tills/{till}/opening",
    input: ({ float, topped }) => ({ float: float ?? 0, topped }),
    show: ({ say, money }, _, { name, float }) => say("cli.till.opened", { name, float: money(float ?? 0) }),
  }),
  command("deposit <name>", {
    options: countOptions,
    route: "POST /api/v1/tills/{till}/deposits",
    show: describeContents,
  }),
  command("count <name>", {
    async run(context, { name }) {
      const { tills } = await context.client.call("GET /api/v1/tills");
      const till = tills.find((each) => each.name === name);
      if (!till) throw usageError("cli.till.none");
      return { value: till.held, lines: describeContents(context, till) };
    },
  }),
  command("close <name>", {
    options: {
      ...countOptions,
      left: amount("cli.option.till-left"),
      topped: amount("cli.option.till-topped"),
    },
    route: "POST /api/v1/tills/{till}/count",
    show: ({ say, money }, { held }, { name }) => say("cli.till.closed", { name, left: money(held.cash) }),
  }),
  command("lines <name>", {
    options: { closings: flag("cli.option.till-closings") },
    route: "GET /api/v1/tills/{till}/lines",
    input: ({ closings = false }) => ({ closings: String(closings) }),
    show: (context, { lines, next }, { closings }) => [
      formatLines(context, lines, closings),
      mentionOlder(context.say, next),
    ],
  }),
]);

/**
 * Finds the id of the ledger row that records a receipt's payment. If two receipts have the same number, the
 * operator must give the ledger row's id instead of the receipt number.
 */
async function findPayment(context: Context, name: string, receipt: string): Promise<string> {
  const { receipts } = await context.client.call("GET /api/v1/tills/{till}/receipts", {
    params: { till: name },
    query: { receipt },
  });
  const payments = receipts.filter(({ amount }) => amount > 0);
  const choices = payments
    .map(({ id, login, amount }) => `${id} (${login}, ${context.money(amount)})`)
    .join(", ");
  if (payments.length > 1) throw usageError("cli.till.doubled", { receipt, choices });
  return payments[0]?.id ?? receipt;
}

function describeContents({ say, money }: Context, { name, held: { cash, cheque, card } }: TillView): string {
  return say("cli.till.holds", { name, cash: money(cash), cheque: money(cheque), card: money(card) });
}

function formatLines(
  { say, money, table }: Context,
  lines: readonly TillLineView[],
  closings = false,
): Lines {
  const nameAct = ({ closing, act }: TillLineView): string =>
    closing ? `${say(`till.span.${closing.span}`)} ${closing.start}` : say(`till.act.${act}`);
  const nameReceipt = ({ receipt = "", skipped }: TillLineView): string =>
    skipped ? `${receipt} (${say("till.skipped", { n: skipped })})` : receipt;
  return table(lines, [
    [{ text: "#" }, "line", "right"],
    ["cli.head.date", { date: "at" }],
    ["cli.till.head.act", nameAct],
    ["cli.till.head.receipt", nameReceipt],
    ["cli.head.name", "by"],
    ["cli.head.amount", (line) => money(amountOf(line)), "right"],
    [closings ? "till.act.difference" : "", { money: "difference" }, closings ? "right" : "left"],
  ]);
}

function amountOf({ takings, closing, counted, forms }: TillLineView): number {
  const sums = takings ?? closing ?? counted;
  return sums ? sums.taken - sums.back : payForms.reduce((total, form) => total + (forms?.[form] ?? 0), 0);
}
