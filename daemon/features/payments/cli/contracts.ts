// Subcommands of `payment` that manage the contracts with providers.

import { parseAmountArgument } from "../../../cli/amounts.ts";
import { type Cli, type Context, type RunCommand, UsageError } from "../../../cli/context.ts";
import { formatTable } from "../../../cli/text-columns.ts";
import { defined } from "../../../domain/defined.ts";
import { type Language, say } from "../../../words/index.ts";
import type { ContractTrialView } from "../routes/contracts.ts";

export const withContract = (y: Cli) => y.positional("contract", { type: "string", demandOption: true });

export const contractVerbs = (payment: Cli, run: RunCommand, language: Language): Cli =>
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
          lines: rows.length === 0 ? [say(context.language, "cli.no-contracts")] : formatTable(head, rows),
        };
      }),
    )
    .command(
      "set <contract>",
      say(language, "cli.help.payment.set"),
      (y) =>
        withContract(y)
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
      run(async (context, { contract, provider, field = [], amounts, site, on, ...options }) => {
        const fields = parseFields(context, [
          ...field,
          ...(options["secrets-stdin"] ? await readStdinLines(context) : []),
        ]);
        const value = await context.client.call("PUT /api/v1/payment-contracts/{contract}", {
          params: { contract },
          body: {
            fields,
            ...defined({ provider }),
            ...(amounts === undefined
              ? {}
              : { amounts: amounts.map((amount) => parseAmountArgument(context, amount)) }),
            ...defined({ site, offered: on }),
          },
        });
        return { value, lines: [say(context.language, "cli.payment-set", { name: contract })] };
      }),
    )
    .command(
      "test <contract>",
      say(language, "cli.help.payment.test"),
      withContract,
      run(async (context, { contract }) => {
        const value = await context.client.call("POST /api/v1/payment-contracts/{contract}/trial", {
          params: { contract },
        });
        return {
          value,
          lines: formatTrial(context.language, value),
          code: value.checks.some(({ result }) => result === "failed") ? 1 : 0,
        };
      }),
    )
    .command(
      "remove <contract>",
      say(language, "cli.help.payment.remove"),
      withContract,
      run(async (context, { contract }) => {
        const value = await context.client.call("DELETE /api/v1/payment-contracts/{contract}", {
          params: { contract },
        });
        return { value, lines: [say(context.language, "cli.payment-removed", { name: contract })] };
      }),
    )
    .demandCommand(1, say(language, "cli.usage.verb"));

/** Parses fields given as `name=value`. */
const parseFields = ({ language }: Context, typed: readonly string[]): Record<string, string> =>
  Object.fromEntries(
    typed.map((text) => {
      const [, name, value] = /^([\w-]+)=(.*)$/s.exec(text.trim()) ?? [];
      // Quote only the start of the text, because it may be a mistyped secret.
      if (name === undefined || value === undefined)
        throw new UsageError(say(language, "cli.usage.field", { text: text.slice(0, 8) }));
      return [name, value];
    }),
  );

async function readStdinLines({ io }: Context): Promise<string[]> {
  let text = "";
  for await (const chunk of io.stdin) text += String(chunk);
  return text.split(/\r?\n/).filter((line) => line.trim() !== "");
}

function formatTrial(language: Language, { known, checks }: ContractTrialView): string[] {
  const sections = [...Map.groupBy(checks, ({ result }) => result)].flatMap(([result, group]) => [
    "",
    say(language, `contracts.trial.result.${result}`),
    ...group.map(({ text }) => `  ${text}`),
  ]);
  return [say(language, "contracts.test.done", { known }), ...sections];
}
