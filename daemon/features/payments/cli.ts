// Commands `payment`: contracts with providers, payments on the web, and findings that need an administrator.
import { mentionOlder } from "#cli/all-pages.ts";
import {
  amount,
  type Context,
  choice,
  command,
  flag,
  noun,
  parseAmount,
  text,
  texts,
  upload,
  usageError,
} from "#cli/declare.ts";
import { formatSkippedInput } from "#cli/list-files.ts";
import { testSteps } from "#domain/money/learnt-statuses.ts";
import type { ContractTrialView, PaymentContractView } from "./routes/contracts.ts";

const contractVerbs = [
  command("contracts", {
    route: "GET /api/v1/payment-contracts",
    json: ({ contracts }) => ({ contracts }),
    show: ({ say, list }, { contracts }) =>
      list(contracts, "cli.no-contracts", [
        ["admin.name", "name"],
        ["contracts.provider", "provider"],
        [
          "payments.state",
          ({ offered, mode, testPayment }) =>
            testPayment?.next
              ? say("contracts.untested")
              : say(offered ? `contracts.mode.${mode}` : "contracts.off"),
        ],
      ]),
  }),
  command("set <contract>", {
    options: {
      provider: text("cli.option.provider"),
      field: texts("cli.option.field"),
      "secrets-stdin": flag("cli.option.secret-fields-stdin"),
      amounts: texts("cli.option.amounts").parse((amounts) => amounts.map(parseAmount)),
      site: text("cli.option.contract-site"),
      on: flag("cli.option.offer").as("offered"),
    },
    route: "PUT /api/v1/payment-contracts/{contract}",
    input: async ({ field = [], secretsStdin, ...terms }, context) => ({
      ...terms,
      fields: parseFields([...field, ...(secretsStdin ? await readStdinLines(context) : [])]),
    }),
    done: "cli.payment-set",
    show: formatTestPayment,
  }),
  command("test <contract>", {
    route: "POST /api/v1/payment-contracts/{contract}/trial",
    show: formatTrial,
    failed: ({ checks }) => checks.some(({ result }) => result === "failed"),
  }),
  command("prove <contract> <step>", {
    options: { step: choice(testSteps), credit: text("cli.option.payment-credit").as("login") },
    route: "POST /api/v1/payment-contracts/{contract}/test-payment",
    show: formatTestPayment,
  }),
  command("remove <contract>", {
    route: "DELETE /api/v1/payment-contracts/{contract}",
    done: "cli.payment-removed",
  }),
];

/** Parses fields given as `name=value`. */
const parseFields = (typed: readonly string[]): Record<string, string> =>
  Object.fromEntries(
    typed.map((text) => {
      const [, name, value] = /^([\w-]+)=(.*)$/s.exec(text.trim()) ?? [];
      // Quote only the start of the text, because it may be a mistyped secret.
      if (name === undefined || value === undefined)
        throw usageError("cli.usage.field", { text: text.slice(0, 8) });
      return [name, value];
    }),
  );

async function readStdinLines({ io }: Context): Promise<string[]> {
  let text = "";
  for await (const chunk of io.stdin) text += String(chunk);
  return text.split(/\r?\n/).filter((line) => line.trim() !== "");
}

function formatTrial({ say }: Context, { known, checks }: ContractTrialView): string[] {
  const sections = [...Map.groupBy(checks, ({ result }) => result)].flatMap(([result, group]) => [
    "",
    say(`contracts.trial.result.${result}`),
    ...group.map(({ text }) => `  ${text}`),
  ]);
  return [say("contracts.test.done", { known }), ...sections];
}

/** Says what the administrator has to do next, and the command that follows it. */
function formatTestPayment({ say, money }: Context, { name, testPayment }: PaymentContractView): string[] {
  if (!testPayment) return [];
  const { next, amount, page, paidStatus = "" } = testPayment;
  if (!next) return [say("contracts.proof.done", { status: paidStatus })];
  return [
    say(`contracts.proof.${next}.hint`, { amount: money(amount) }),
    ...(page === undefined ? [] : [`  ${page}`]),
    `  quoin payment prove ${name} ${next}${next === "start" ? " --credit LOGIN" : ""}`,
  ];
}

const reason = text("cli.option.payment-reason").required();

export const paymentCommands = noun("payment", [
  command("list", {
    options: { search: text("cli.option.payment-search"), after: text("cli.option.payment-after") },
    route: "GET /api/v1/payments",
    show: ({ say, list }, { payments, next }) => [
      list(payments, "cli.no-payments", [
        ["payments.at", { date: "at" }],
        ["payments.person", "login"],
        ["payments.amount", { money: "amount" }],
        ["payments.state", ({ state }) => say(`pay.state.${state}`)],
        ["payments.reference", "id"],
      ]),
      payments.length > 0 && mentionOlder(say, next),
    ],
  }),
  command("ask <payment>", {
    route: "POST /api/v1/payments/{payment}/question",
    show: ({ say }, { state }, { payment }) =>
      say("cli.payment-asked", { payment, state: say(`pay.state.${state}`) }),
  }),
  command("compare <contract> <file>", {
    options: { file: upload() },
    route: "POST /api/v1/payment-contracts/{contract}/statement",
    show: ({ say, money }, { lines, total, differences, others, inCents, ...skipped }) => [
      lines === 0 && say("payments.statement.none"),
      lines > 0 && [
        differences.length === 0
          ? say("payments.statement.same", { n: lines })
          : say("payments.statement.differs", { n: differences.length }),
        say("payments.statement.total", { total: money(total) }),
      ],
      inCents && say("payments.statement.cents"),
      others > 0 && say("payments.statement.others", { n: others }),
      differences.map(({ kind, payment }) => `${payment}  ${say(`payments.difference.${kind}`)}`),
      formatSkippedInput(say, skipped),
    ],
    failed: ({ differences }) => differences.length > 0,
  }),
  command("reverse <payment> <total>", {
    options: { total: amount(), reason },
    route: "POST /api/v1/payments/{payment}/reversal",
    done: "cli.payment-reversed",
  }),
  command("findings", {
    route: "GET /api/v1/payment-findings",
    input: () => ({ limit: 2_000 }),
    show: ({ say, money, list }, { findings }) =>
      list(findings, "cli.no-payment-findings", [
        ["payments.at", { date: "at" }],
        [
          "payments.findings.problem",
          ({ kind, detail = "" }) => [
            say(`payments.finding.${kind}`),
            ...(kind === "status" ? [detail] : []),
          ],
        ],
        ["payments.person", "login"],
        [
          "payments.amount",
          ({ amount, detail = "", reversed }) => [
            money(amount) ?? detail,
            ...(reversed ? [say("payments.reversed", { amount: money(reversed) })] : []),
          ],
        ],
        ["payments.reference", ({ reference, payment }) => reference ?? payment],
        ["ID", "id"],
      ]),
  }),
  command("settle <finding>", {
    options: {
      reason,
      credit: text("cli.option.payment-credit").as("login"),
      amount: amount("cli.option.payment-amount"),
      unpaid: flag("payments.settle.unpaid"),
    },
    route: "POST /api/v1/payment-findings/{finding}/settlement",
    show: ({ say }, _, { login }) =>
      login === undefined ? say("payments.settle.dismissed") : say("payments.settle.credited", { login }),
  }),
  ...contractVerbs,
]);
