// Commands `payment`, `refund`, `payout` and `transfer`: payments on the web, and money that is given back.
import { readFile } from "node:fs/promises";
import type { ContractTrialView, StatementComparison } from "../routes.ts";
import { defined } from "../../../domain/defined.ts";
import { type Language, say } from "../../../words/index.ts";
import { type Cli, type Context, type RunCommand, Usage } from "../../../cli/context.ts";
import { leftOutLines } from "../../../cli/list-files.ts";
import { amountOf } from "../../../cli/amounts.ts";
import { findingVerbs } from "./payment-findings.ts";
import { table } from "../../../cli/table.ts";

export const paymentCommands = (cli: Cli, run: RunCommand, language: Language): Cli =>
  cli
    .command("payment", say(language, "cli.help.payment"), (payment) =>
      contractVerbs(findingVerbs(paymentVerbs(payment, run, language), run, language), run, language),
    )
    .command("refund", say(language, "cli.help.refund"), (refund) => refundVerbs(refund, run, language))
    .command("payout", say(language, "cli.help.payout"), (payout) => payoutVerbs(payout, run, language))
    .command(
      "transfer <state>",
      say(language, "cli.help.transfer"),
      (y) => y.positional("state", { type: "string", choices: ["on", "off"], demandOption: true }),
      run(async (context, { state }) => {
        const open = state === "on";
        await context.client.call("PUT /api/v1/transfers", { body: { open } });
        return {
          value: { open },
          lines: [say(context.language, open ? "cli.transfers-on" : "cli.transfers-off")],
        };
      }),
    );

const paymentVerbs = (payment: Cli, run: RunCommand, language: Language): Cli =>
  payment
    .command(
      "list",
      say(language, "cli.help.payment.list"),
      (y) =>
        y
          .option("search", {
            type: "string",
            requiresArg: true,
            describe: say(language, "cli.option.payment-search"),
          })
          .option("after", {
            type: "string",
            requiresArg: true,
            describe: say(language, "cli.option.payment-after"),
          }),
      run(async (context, { search, after }) => {
        const value = await context.client.call("GET /api/v1/payments", {
          query: defined({ search, after }),
        });
        const head = (
          [
            "payments.at",
            "payments.person",
            "payments.amount",
            "payments.state",
            "payments.reference",
          ] as const
        ).map((key) => say(context.language, key));
        const rows = value.payments.map(({ at, login, amount, state, id }) => [
          context.date(at),
          login,
          context.money(amount),
          say(context.language, `pay.state.${state}`),
          id,
        ]);
        return {
          value,
          lines: rows.length === 0 ? [say(context.language, "cli.no-payments")] : table(head, rows),
        };
      }),
    )
    .command(
      "ask <payment>",
      say(language, "cli.help.payment.ask"),
      (y) => y.positional("payment", { type: "string", demandOption: true }),
      run(async (context, { payment }) => {
        const value = await context.client.call("POST /api/v1/payments/{payment}/question", {
          params: { payment },
        });
        const state = say(context.language, `pay.state.${value.state}`);
        return { value, lines: [say(context.language, "cli.payment-asked", { payment, state })] };
      }),
    )
    .command(
      "compare <contract> <file>",
      say(language, "cli.help.payment.compare"),
      (y) => named(y).positional("file", { type: "string", demandOption: true }),
      run(async (context, { contract, file }) => {
        const document = await readFile(file).catch(() => {
          throw new Usage(say(context.language, "cli.usage.file", { file }));
        });
        const value = await context.client.call("POST /api/v1/payment-contracts/{contract}/statement", {
          params: { contract },
          document,
        });
        return {
          value,
          lines: comparisonLines(context, value),
          code: value.differences.length === 0 ? 0 : 1,
        };
      }),
    );

function comparisonLines(
  { language, money }: Context,
  { lines, total, differences, refused, others, inCents }: StatementComparison,
): string[] {
  const verdict =
    differences.length === 0
      ? say(language, "payments.statement.same", { n: lines })
      : say(language, "payments.statement.differs", { n: differences.length });
  return [
    ...(lines === 0
      ? [say(language, "payments.statement.none")]
      : [verdict, say(language, "payments.statement.total", { total: money(total) })]),
    ...(inCents ? [say(language, "payments.statement.cents")] : []),
    ...(others > 0 ? [say(language, "payments.statement.others", { n: others })] : []),
    ...differences.map(({ kind, payment }) => `${payment}  ${say(language, `payments.difference.${kind}`)}`),
    ...leftOutLines(language, [], refused),
  ];
}

const named = (y: Cli) => y.positional("contract", { type: "string", demandOption: true });

const contractVerbs = (payment: Cli, run: RunCommand, language: Language): Cli =>
  payment
    .command(
      "contracts",
      say(language, "cli.help.payment.contracts"),
      (y) => y,
      run(async (context) => {
        const { contracts } = await context.client.call("GET /api/v1/payment-contracts", {});
        const head = (["admin.name", "contracts.provider", "payments.state"] as const).map((key) =>
          say(context.language, key),
        );
        const rows = contracts.map(({ name, provider, mode, offered }) => [
          name,
          provider,
          say(context.language, offered ? `contracts.mode.${mode}` : "contracts.off"),
        ]);
        return {
          value: { contracts },
          lines: rows.length === 0 ? [say(context.language, "cli.no-contracts")] : table(head, rows),
        };
      }),
    )
    .command(
      "set <contract>",
      say(language, "cli.help.payment.set"),
      (y) =>
        named(y)
          .option("provider", {
            type: "string",
            requiresArg: true,
            describe: say(language, "cli.option.provider"),
          })
          .option("field", {
            type: "string",
            array: true,
            requiresArg: true,
            describe: say(language, "cli.option.field"),
          })
          .option("secrets-stdin", {
            type: "boolean",
            describe: say(language, "cli.option.secret-fields-stdin"),
          })
          .option("amounts", {
            type: "string",
            array: true,
            requiresArg: true,
            describe: say(language, "cli.option.amounts"),
          })
          .option("site", {
            type: "string",
            requiresArg: true,
            describe: say(language, "cli.option.contract-site"),
          })
          .option("on", { type: "boolean", describe: say(language, "cli.option.offer") }),
      run(async (context, { contract, provider, field = [], amounts, site, on, ...given }) => {
        const fields = fieldsIn(context, [
          ...field,
          ...(given["secrets-stdin"] ? await linesOfInput(context) : []),
        ]);
        const value = await context.client.call("PUT /api/v1/payment-contracts/{contract}", {
          params: { contract },
          body: {
            fields,
            ...defined({ provider }),
            ...(amounts === undefined ? {} : { amounts: amounts.map((amount) => amountOf(context, amount)) }),
            ...defined({ site, offered: on }),
          },
        });
        return { value, lines: [say(context.language, "cli.payment-set", { name: contract })] };
      }),
    )
    .command(
      "test <contract>",
      say(language, "cli.help.payment.test"),
      named,
      run(async (context, { contract }) => {
        const value = await context.client.call("POST /api/v1/payment-contracts/{contract}/trial", {
          params: { contract },
        });
        return {
          value,
          lines: trialLines(context.language, value),
          code: value.checks.some(({ result }) => result === "failed") ? 1 : 0,
        };
      }),
    )
    .command(
      "remove <contract>",
      say(language, "cli.help.payment.remove"),
      named,
      run(async (context, { contract }) => {
        const value = await context.client.call("DELETE /api/v1/payment-contracts/{contract}", {
          params: { contract },
        });
        return { value, lines: [say(context.language, "cli.payment-removed", { name: contract })] };
      }),
    )
    .demandCommand(1, say(language, "cli.usage.verb"));

/** Each `name=value`. */
const fieldsIn = ({ language }: Context, typed: readonly string[]): Record<string, string> =>
  Object.fromEntries(
    typed.map((text) => {
      const [, name, value] = /^([\w-]+)=(.*)$/s.exec(text.trim()) ?? [];
      // The text may be a secret that was typed badly.
      if (name === undefined || value === undefined)
        throw new Usage(say(language, "cli.usage.field", { text: text.slice(0, 8) }));
      return [name, value];
    }),
  );

async function linesOfInput({ io }: Context): Promise<string[]> {
  let text = "";
  for await (const chunk of io.stdin) text += String(chunk);
  return text.split(/\r?\n/).filter((line) => line.trim() !== "");
}

const refundVerbs = (refund: Cli, run: RunCommand, language: Language): Cli => {
  const decide =
    (gives: boolean) =>
    async (
      context: Context,
      { reservation, pages, reason }: { reservation: string; pages?: string | undefined; reason: string },
    ) => {
      const value = await context.client.call("PUT /api/v1/refund-requests/{reservation}", {
        params: { reservation },
        body: { reason, ...(gives ? (pages === undefined ? {} : { pages: Number(pages) }) : { amount: 0 }) },
      });
      const { login, decision } = value;
      const amount = context.money(decision?.amount ?? 0);
      if (decision?.granted)
        return {
          value,
          lines: [say(context.language, "cli.job-refunded-pages", { n: decision.pages ?? 0 })],
        };
      return {
        value,
        lines: [
          gives
            ? say(context.language, "cli.refund-decided", { login, amount })
            : say(context.language, "cli.refund-refused", { login }),
        ],
      };
    };
  const ofRequest = (y: Cli) =>
    y.positional("reservation", { type: "string", demandOption: true }).option("reason", {
      type: "string",
      demandOption: true,
      requiresArg: true,
      describe: say(language, "cli.option.reason"),
    });
  return refund
    .command(
      "list",
      say(language, "cli.help.refund.list"),
      (y) => y,
      run(async (context) => {
        const value = await context.client.call("GET /api/v1/refund-requests", {});
        const stateOf = ({ decision }: (typeof value.requests)[number]): string =>
          !decision
            ? say(context.language, "refunds.waiting")
            : decision.amount > 0
              ? say(context.language, "refunds.given", { amount: context.money(decision.amount) })
              : say(context.language, decision.granted ? "refunds.given-pages" : "refunds.refused", {
                  n: decision.pages ?? 0,
                });
        const rows = value.requests.map((request) => [
          request.login,
          say(context.language, "refunds.pages", { n: request.pages, printed: request.printed }),
          context.money(request.amount),
          stateOf(request),
          request.reason,
          request.reservation,
        ]);
        return {
          value,
          lines:
            rows.length === 0 ? [say(context.language, "cli.no-refunds")] : rows.map((row) => row.join("  ")),
        };
      }),
    )
    .command(
      "give <reservation>",
      say(language, "cli.help.refund.give"),
      (y) =>
        ofRequest(y).option("pages", {
          type: "string",
          requiresArg: true,
          describe: say(language, "cli.option.refund-pages"),
        }),
      run(decide(true)),
    )
    .command("refuse <reservation>", say(language, "cli.help.refund.refuse"), ofRequest, run(decide(false)))
    .demandCommand(1, say(language, "cli.usage.verb"));
};

const payoutVerbs = (payout: Cli, run: RunCommand, language: Language): Cli =>
  payout
    .command(
      "list",
      say(language, "cli.help.payout.list"),
      (y) => y,
      run(async (context) => {
        const value = await context.client.call("GET /api/v1/pay-outs", {});
        const head = (["payments.person", "admin.name", "payments.amount"] as const).map((key) =>
          say(context.language, key),
        );
        const rows = value.people.map(({ login, name, amount }) => [login, name, context.money(amount)]);
        return {
          value,
          lines: rows.length === 0 ? [say(context.language, "cli.no-payouts")] : table(head, rows),
        };
      }),
    )
    .command(
      "record <login>",
      say(language, "cli.help.payout.record"),
      (y) =>
        y
          .positional("login", { type: "string", demandOption: true })
          .option("reference", {
            type: "string",
            demandOption: true,
            requiresArg: true,
            describe: say(language, "cli.option.reference"),
          })
          .option("key", { type: "string", requiresArg: true, describe: say(language, "cli.option.key") }),
      run(async (context, { login, reference, key }) => {
        const { people } = await context.client.call("GET /api/v1/pay-outs", {});
        const chosen = people.filter((leaver) => leaver.login === login || leaver.id === login);
        if (chosen.length === 0)
          return { value: { paid: 0 }, lines: [say(context.language, "cli.no-payouts")], code: 1 };
        const value = await context.client.call("POST /api/v1/pay-outs", {
          body: { people: chosen.map(({ id, amount }) => ({ id, amount })), reference },
          once: key ?? context.newKey(),
        });
        const told = say(context.language, "payouts.done", {
          n: value.paid,
          amount: context.money(value.amount),
        });
        return {
          value,
          lines: [told, ...value.failed.map((each) => say(context.language, "payouts.failed", each))],
        };
      }),
    )
    .demandCommand(1, say(language, "cli.usage.verb"));

function trialLines(language: Language, { known, checks }: ContractTrialView): string[] {
  const sections = [...Map.groupBy(checks, ({ result }) => result)].flatMap(([result, group]) => [
    "",
    say(language, `contracts.trial.result.${result}`),
    ...group.map(({ text }) => `  ${text}`),
  ]);
  return [say(language, "contracts.test.done", { known }), ...sections];
}
