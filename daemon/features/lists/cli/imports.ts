// Command `import`: imports users from a spreadsheet file, lists recent imports, or undoes one.

import { type Cli, type Context, type Output, type RunCommand, UsageError } from "../../../cli/context.ts";
import { formatSkippedInput, readFileArgument } from "../../../cli/list-files.ts";
import { formatTable } from "../../../cli/text-columns.ts";
import { type Span, spans } from "../../../domain/calendar.ts";
import { defined } from "../../../domain/defined.ts";
import { type Language, say } from "../../../words/index.ts";
import { parseCreditOptions, withCreditOptions } from "../../credit/cli.ts";
import { importWithSlips, refuseSlipOptions, withSlipOptions } from "./slips.ts";
import { type AccountUnit, accountUnits } from "../shared-accounts.ts";
import {
  formatReading,
  parseReadingOptions,
  sendList,
  withReadingOptions,
  writeModelList,
} from "./list-reading.ts";

/** Adds the command `import` to the parser. */
export const importCommand = (cli: Cli, run: RunCommand, language: Language): Cli =>
  cli.command(
    "import [file]",
    say(language, "cli.help.import"),
    (y) =>
      withSlipOptions(withReadingOptions(withCreditOptions(y, language), language), language)
        .positional("file", { type: "string", describe: say(language, "cli.option.list") })
        .option("group", {
          type: "string",
          requiresArg: true,
          describe: say(language, "cli.option.list-group"),
        })
        .option("model", {
          type: "string",
          requiresArg: true,
          describe: say(language, "cli.option.list-model"),
        })
        .option("from", {
          choices: ["list", "gespage", "papercut"] as const,
          requiresArg: true,
          describe: say(language, "cli.option.credit-from"),
        })
        .option("accounts", {
          choices: accountUnits,
          requiresArg: true,
          describe: say(language, "cli.option.accounts"),
        })
        .option("period", {
          choices: spans,
          describe: say(language, "cli.option.accounts-period"),
        })
        .option("dry-run", { type: "boolean", describe: say(language, "cli.option.dry-run") })
        .option("undo", { type: "string", requiresArg: true, describe: say(language, "cli.option.undo") })
        .option("login", {
          type: "string",
          requiresArg: true,
          describe: say(language, "cli.option.undo-login"),
        }),
    run(
      (
        context,
        {
          file,
          model,
          group,
          from,
          accounts: kind,
          period: span,
          "dry-run": dryRun = false,
          undo,
          login,
          ...args
        },
      ) => {
        if (file !== undefined && undo !== undefined) throw new UsageError(say(language, "cli.usage.import"));
        if (file === undefined || kind !== undefined) refuseSlipOptions(language, args);
        if (model !== undefined) return writeModelList(context, model);
        if (undo !== undefined) return undoImport(context, undo, login);
        if (file !== undefined && kind !== undefined)
          return importAccounts(context, file, { dryRun, kind, ...defined({ columns: args.columns, span }) });
        if (file === undefined) return listPastImports(context);
        const options = {
          ...defined({ from, group }),
          ...parseReadingOptions(args),
          ...parseCreditOptions(context, args),
        };
        return importWithSlips(context, { ...args, dryRun }, () =>
          importList(context, file, { dryRun, ...options }),
        );
      },
    ),
  );

interface ImportOptions
  extends ReturnType<typeof parseCreditOptions>,
    ReturnType<typeof parseReadingOptions> {
  readonly group?: string;
  readonly from?: "list" | "gespage" | "papercut";
  readonly dryRun: boolean;
}

async function importList(
  context: Context,
  file: string,
  { dryRun, ...query }: ImportOptions,
): Promise<Output> {
  const { client, language } = context;
  const request = { document: await readFileArgument(context, file), query };
  const preview = () => client.call("POST /api/v1/imports/preview", request);
  const answer = dryRun
    ? await sendList(context, preview, preview)
    : await sendList(context, () => client.call("POST /api/v1/imports", request), preview);
  const { added, changed, unchanged, refused, credit } = answer;
  return {
    value: answer,
    lines: [
      ...formatReading(language, answer),
      say(language, dryRun ? "cli.import.would" : "cli.import.done", { added, changed, unchanged }),
      ...(credit
        ? (["listed", "before", "after"] as const).map(
            (sum) => `${say(language, `import.credit.${sum}`)}: ${context.money(credit[sum])}`,
          )
        : []),
      ...("pins" in answer && answer.pins > 0 ? [say(language, "import.pins", { n: answer.pins })] : []),
      ...formatSkippedInput(language, answer.ignored, refused),
    ],
  };
}

interface AccountOptions extends Pick<ImportOptions, "columns" | "dryRun"> {
  readonly kind: AccountUnit;
  readonly span?: Span;
}

async function importAccounts(
  context: Context,
  file: string,
  { dryRun, ...query }: AccountOptions,
): Promise<Output> {
  const { client, language } = context;
  const request = { document: await readFileArgument(context, file), query };
  const answer = dryRun
    ? await client.call("POST /api/v1/imports/accounts/preview", request)
    : await client.call("POST /api/v1/imports/accounts", request);
  const { added, changed, unchanged, members, unlimited, refused, credit } = answer;
  return {
    value: answer,
    lines: [
      say(language, dryRun ? "cli.import.would" : "cli.import.done", { added, changed, unchanged }),
      say(language, "import.accounts.members", { n: members }),
      ...(unlimited > 0 ? [say(language, "import.accounts.unlimited", { n: unlimited })] : []),
      `${say(language, "import.credit.listed")}: ${context.money(credit.listed)}`,
      ...(["before", "after"] as const).map(
        (sum) => `${say(language, `import.accounts.credit.${sum}`)}: ${context.money(credit[sum])}`,
      ),
      ...formatSkippedInput(language, answer.ignored, refused),
    ],
  };
}

async function listPastImports(context: Context): Promise<Output> {
  const { client, language } = context;
  const { imports, pins } = await client.call("GET /api/v1/imports", {});
  const rows = imports.map(({ id, at, added, changed, units, partial }) => [
    id,
    context.date(at),
    units === undefined
      ? say(language, "import.past.counts", { added, changed })
      : say(language, "import.accounts.past", { n: units }),
    partial ? say(language, "import.past.partial") : "",
  ]);
  const head = ["id", say(language, "cli.head.date"), "", ""];
  const lines = rows.length === 0 ? [say(language, "cli.import.none")] : formatTable(head, rows);
  return {
    value: imports,
    lines: pins === 0 ? lines : [...lines, say(language, "import.pins", { n: pins })],
  };
}

async function undoImport({ client, language }: Context, id: string, login?: string): Promise<Output> {
  const answer = await client.call("DELETE /api/v1/imports/{import}", {
    params: { import: id },
    query: login === undefined ? {} : { login },
  });
  return { value: answer, lines: [say(language, "cli.import.undone", answer)] };
}
