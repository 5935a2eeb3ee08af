// Command `import`: imports users from a spreadsheet file, lists recent imports, or undoes one.

import {
  type Context,
  choice,
  command,
  dryRunOption,
  type Fields,
  flag,
  type Output,
  previewRequest,
  text,
  usageError,
} from "#cli/declare.ts";
import { formatSkippedInput, readFileArgument, warnOfSkippedRows } from "#cli/list-files.ts";
import { spans } from "#domain/calendar.ts";
import { mentionUnaskedActivities } from "#features/people/cli.ts";
import { listConsequences } from "#words/consequences.ts";
import { keptPeopleSentences } from "#words/kept-people.ts";
import { describePastImport } from "#words/past-import.ts";
import { accountUnits } from "../accounts/shared-accounts.ts";
import { creditProducts } from "../reading/import-fields.ts";
import { formatReading, readingOptions, sendList, writeModelList } from "./list-reading.ts";
import { formatListedCredit, listedCreditOptions } from "./listed-credit.ts";
import { importWithSlips, slipOptions } from "./slips.ts";

export const importCommand = command("import [file]", {
  options: {
    file: text("cli.option.list"),
    ...listedCreditOptions,
    ...readingOptions,
    ...slipOptions,
    group: text("cli.option.list-group"),
    keep: text("cli.option.list-keep"),
    "suspend-new": flag("cli.option.suspend-new"),
    recall: flag("cli.option.list-recall"),
    model: text("cli.option.list-model"),
    from: choice(creditProducts, "cli.option.credit-from"),
    accounts: choice(accountUnits, "cli.option.accounts").as("kind"),
    period: choice(spans, "cli.option.accounts-period").bare().as("span"),
    "close-missing": flag("cli.option.close-missing"),
    "reopen-returning": flag("cli.option.reopen-returning"),
    "dry-run": dryRunOption,
    undo: text("cli.option.undo"),
    login: text("cli.option.undo-login"),
  },
  run(context, { file, model, kind, span, closeMissing, dryRun = false, undo, login, ...options }) {
    const { slips, mailLinks, recall, reopenReturning, ...query } = options;
    if (file !== undefined && undo !== undefined) throw usageError("cli.usage.import");
    const importsPeople = file !== undefined && kind === undefined;
    if (!importsPeople && (slips !== undefined || mailLinks)) throw usageError("cli.usage.import-slips");
    if (model !== undefined) return writeModelList(context, model);
    if (undo !== undefined && dryRun)
      return previewRequest(context, "DELETE /api/v1/imports/{import}", {
        params: { import: undo },
        query: { login },
      });
    if (undo !== undefined) return undoImport(context, undo, login);
    if (file === undefined) return listPastImports(context);
    if (kind)
      return importAccounts(context, file, dryRun, {
        kind,
        span,
        closeMissing,
        reopenReturning,
        columns: query.columns,
      });
    return importWithSlips(context, { slips, mailLinks, dryRun }, () =>
      importList(context, file, dryRun, { ...query, ...(recall ? { recall: "true" } : {}) }),
    );
  },
});

async function importList(
  context: Context,
  file: string,
  dryRun: boolean,
  query: Fields<"POST /api/v1/imports">,
): Promise<Output> {
  const { client, say } = context;
  const request = { document: await readFileArgument(file), query };
  const preview = () => client.call("POST /api/v1/imports/preview", request);
  const value = dryRun
    ? await sendList(context, preview, preview)
    : await sendList(context, () => client.call("POST /api/v1/imports", request), preview);
  const { added, changed, credited } = value;
  if (!dryRun) warnOfSkippedRows(context, value.refused.length);
  const lines = [
    formatReading(context, value),
    credited === undefined
      ? say(dryRun ? "cli.import.would" : "cli.import.done", value)
      : say("cli.import.credited", { added, changed, credited }),
    formatListedCredit(context, value, { dryRun }),
    "pins" in value && value.pins > 0 && say("import.pins", { n: value.pins }),
    formatSkippedInput(say, value),
    !dryRun && (await mentionUnaskedActivities(context)),
  ];
  return { value, lines };
}

async function importAccounts(
  context: Context,
  file: string,
  dryRun: boolean,
  query: Fields<"POST /api/v1/imports/accounts">,
): Promise<Output> {
  const { client, say } = context;
  const request = { document: await readFileArgument(file), query };
  const value = await client.call(`POST /api/v1/imports/accounts${dryRun ? "/preview" : ""}`, request);
  const { members, unlimited, credit, missing, returning } = value;
  const hasMoney = Object.values(credit).some(Boolean);
  if (!dryRun) warnOfSkippedRows(context, value.refused.length);
  const lines = [
    say(dryRun ? "cli.import.would" : "cli.import.done", value),
    "consequences" in value && listConsequences(context.language, value.consequences),
    missing?.n && !query.closeMissing
      ? say("cli.import.missing", { n: missing.n, names: missing.names.slice(0, 10).join(", ") })
      : undefined,
    returning?.n && !query.reopenReturning
      ? say("cli.import.returning", { n: returning.n, names: returning.names.slice(0, 10).join(", ") })
      : undefined,
    (members > 0 || hasMoney) && say("import.accounts.members", { n: members }),
    unlimited > 0 && say("import.accounts.unlimited", { n: unlimited }),
    hasMoney && formatListedCredit(context, { credit }, { dryRun, texts: "import.accounts.credit" }),
    formatSkippedInput(say, value),
    !dryRun && (await mentionUnaskedActivities(context)),
  ];
  return { value, lines };
}

async function listPastImports({ client, say, list, money }: Context): Promise<Output> {
  const { imports, pins } = await client.call("GET /api/v1/imports");
  const table = list(imports, "cli.import.none", [
    [{ text: "id" }, "id"],
    ["cli.head.date", { date: "at" }],
    ["", (past) => describePastImport(say, past)],
    ["", ({ credit }) => credit !== undefined && say("import.past.credit", { amount: money(credit) })],
    ["", ({ partial }) => partial && say("import.past.partial")],
  ]);
  return { value: imports, lines: [table, pins > 0 && say("import.pins", { n: pins })] };
}

async function undoImport({ client, say }: Context, id: string, login?: string): Promise<Output> {
  const answer = await client.call("DELETE /api/v1/imports/{import}", {
    params: { import: id },
    query: { login },
  });
  return {
    value: answer,
    lines: [
      answer.undone + answer.kept > 0 ? say("import.undone", answer) : say("import.undone.none"),
      keptPeopleSentences(say, answer.keptPeople),
    ],
  };
}
