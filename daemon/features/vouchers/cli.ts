// The `voucher` commands: create, import, list and redeem vouchers, which are cards that add credit once.
import { amount, choice, command, dryRunOption, keyOption, noun, text, upload } from "#cli/declare.ts";
import { formatSkippedInput } from "#cli/list-files.ts";
import { untilOption } from "#cli/until.ts";
import { creditOrigins, newCreditOrigins } from "#domain/money/credit-origin.ts";
import { dateOrders } from "#runtime/sheets/cells.ts";

export const voucherCommands = noun({ name: "voucher", alias: "vouchers" }, [
  command("make <count>", {
    options: {
      count: text().parse(Number),
      amount: amount("cli.option.voucher-amount").required(),
      "credit-as": choice(newCreditOrigins, "cli.option.voucher-credit-as"),
      until: untilOption,
      title: text("cli.option.voucher-title"),
    },
    route: "POST /api/v1/vouchers",
    input: (batch, { say }) => ({ ...batch, title: batch.title ?? say("voucher.title") }),
    show: (_, { codes }) => codes,
  }),
  command("list", {
    route: "GET /api/v1/vouchers",
    show: ({ say, list }, { batches }) =>
      list(batches, "cli.voucher.none", [
        ["ID", "id"],
        ["voucher.title", "title"],
        ["cli.head.amount", { money: "amount" }, "right"],
        ["voucher.used", ({ used, count }) => `${used} / ${count}`, "right"],
        ["guest.slip.until", { date: "endsAt" }],
        ["voucher.origin", ({ creditAs }) => say(`voucher.origin.${creditAs}`)],
      ]),
  }),
  command("end <batch>", { route: "DELETE /api/v1/vouchers/{batch}", done: "cli.voucher.ended" }),
  command("sheets <batch> <file>", {
    route: "GET /api/v1/vouchers/{batch}/sheets",
    download: true,
    done: "cli.voucher.written",
  }),
  command("import <file>", {
    options: {
      file: upload(),
      title: text("cli.option.voucher-title"),
      columns: text("cli.option.voucher-columns"),
      dates: choice(dateOrders, "cli.option.voucher-dates"),
      "credit-as": choice(creditOrigins, "cli.option.voucher-import-as"),
      "dry-run": dryRunOption,
    },
    async run({ client, say, money }, { document, dryRun, title, ...query }) {
      const value = dryRun
        ? await client.call("POST /api/v1/vouchers/preview", { document, query })
        : await client.call("POST /api/v1/vouchers/file", { document, query: { ...query, title } });
      const { count, open } = "batch" in value ? value.batch : { count: value.count, open: value.total };
      const lines = [
        say(dryRun ? "voucher.would" : "voucher.brought", { n: count }),
        `${say("import.voucher.sum")}: ${money(open)}`,
        formatSkippedInput(say, { ...value, refused: value.problems }),
      ];
      return { value, lines };
    },
  }),
  command("redeem <code>", {
    options: { user: text("cli.option.voucher-user").required().as("login"), key: keyOption },
    route: "POST /api/v1/users/{login}/vouchers",
    done: "cli.voucher.redeemed",
  }),
]);
