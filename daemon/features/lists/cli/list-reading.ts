// The options and the output that say how a list of people is read, for `import` and `school-year`.
import { writeFile } from "node:fs/promises";
import type { Argv } from "yargs";
import { ProblemAnswer } from "../../../cli/client.ts";
import { type Context, type Output, UsageError } from "../../../cli/context.ts";
import { formatTable } from "../../../cli/text-columns.ts";
import { defined } from "../../../domain/defined.ts";
import { type DateOrder, dateOrders } from "../../../runtime/sheets/cells.ts";
import { type Language, say } from "../../../words/index.ts";
import { importFields, type LoginOrigin, loginOrigins } from "../import-fields.ts";
import type { ImportPreview } from "../routes/imports.ts";
import type { ReadingView } from "../routes/list-reading.ts";

export const withReadingOptions = <Args>(y: Argv<Args>, language: Language) =>
  y
    .option("columns", { type: "string", requiresArg: true, describe: say(language, "cli.option.columns") })
    .option("header-row", {
      type: "number",
      requiresArg: true,
      describe: say(language, "cli.option.list-header-row"),
    })
    .option("sheet", { type: "number", requiresArg: true, describe: say(language, "cli.option.list-sheet") })
    .option("dates", { choices: dateOrders, describe: say(language, "cli.option.voucher-dates") })
    .option("logins", { choices: loginOrigins, describe: say(language, "cli.option.list-logins") })
    .option("same", { type: "string", requiresArg: true, describe: say(language, "cli.option.list-same") });

interface ReadingOptions {
  readonly columns?: string | undefined;
  readonly headerRow?: number | undefined;
  readonly sheet?: number | undefined;
  readonly dates?: DateOrder | undefined;
  readonly logins?: LoginOrigin | undefined;
  readonly same?: string | undefined;
}

export const parseReadingOptions = ({ columns, headerRow, sheet, dates, logins, same }: ReadingOptions) =>
  defined({ columns, headerRow, sheet, dates, logins, same });

/** Sends a list. If no column says who its people are, the error shows the columns and how to choose them. */
export async function sendList<Answer extends ReadingView>(
  { language }: Context,
  send: () => Promise<Answer>,
  preview: () => Promise<ImportPreview>,
): Promise<Answer> {
  const answer = await send().catch((error: unknown) => {
    if (error instanceof ProblemAnswer && error.problem.with?.["detail"] === "list-no-login")
      return undefined;
    throw error;
  });
  if (answer && !answer.needsColumns) return answer;
  throw new UsageError(
    [
      say(language, "import.needs-columns"),
      ...formatColumns(language, (await preview()).columns),
      say(language, "cli.import.columns", { fields: importFields.join(", ") }),
    ].join("\n"),
  );
}

const formatColumns = (language: Language, columns: ImportPreview["columns"]): readonly string[] =>
  formatTable(
    [say(language, "import.columns"), "", "", "--columns"],
    columns.map(({ head, example, field = "" }, i) => [String(i + 1), head, example, field]),
  );

type Shown = ReadingView & Partial<Pick<ImportPreview, "columns" | "ending" | "endingInAll">>;
type Person = { readonly name: string; readonly department?: string };

const describePerson = ({ name, department }: Person): string =>
  department ? `${name}, ${department}` : name;

/** Formats what was recognised, the logins that are made, and the rows to check. */
export function formatReading(language: Language, shown: Shown): string[] {
  const {
    layout,
    sheets,
    sheet = 1,
    unreadEnds,
    made = [],
    columns,
    loginsFrom,
    ending,
    endingInAll = 0,
  } = shown;
  const numbered = sheets?.map((name, i) => `${i + 1} ${name}`).join(", ");
  return [
    layout && say(language, "import.layout", { product: say(language, `import.layout.${layout}`) }),
    numbered && say(language, "cli.import.sheet", { sheet: sheets?.[sheet - 1] ?? "", sheets: numbered }),
    ...(columns && loginsFrom ? formatColumns(language, columns) : []),
    ...(made.length === 0
      ? []
      : formatTable(
          [say(language, "import.made"), ""],
          made.map((person) => [person.login, describePerson(person)]),
        )),
    ...formatRowsToCheck(language, shown),
    ending &&
      `${say(language, "import.ending", { n: endingInAll })}: ${ending.map(({ login }) => login).join(", ")}`,
    shown.keptEnds && say(language, "import.kept-ends", { logins: shown.keptEnds.join(", ") }),
    unreadEnds && say(language, "import.unread-ends", { columns: unreadEnds.join(", ") }),
  ].filter((line) => line !== undefined);
}

const formatRowsToCheck = (language: Language, { toCheck = [] }: ReadingView): string[] =>
  (["by-name", "namesake", "doubt"] as const).flatMap((kind) => {
    const lines = toCheck
      .filter((each) => each.kind === kind)
      .map(({ row, login, candidates, ...person }) => {
        const accounts = candidates.map((account) => `${account.login} (${describePerson(account)})`);
        const own = `${describePerson(person)}${kind === "namesake" ? ` → ${login}` : ""}`;
        return `  ${[say(language, "import.row", { row }), own, ...accounts].join(" · ")}`;
      });
    const help = kind === "doubt" ? [say(language, "cli.import.same")] : [];
    return lines.length === 0 ? [] : [say(language, `import.check.${kind}`), ...lines, ...help];
  });

/** Writes the model list. A file that exists may be somebody's real list, and is never replaced. */
export async function writeModelList({ language }: Context, file: string): Promise<Output> {
  // The byte order mark tells Excel the encoding.
  await writeFile(file, `\ufeff${say(language, "import.model.text")}\r\n`, { flag: "wx" }).catch(() => {
    throw new UsageError(say(language, "cli.import.model.failed", { file }));
  });
  return { value: { file }, lines: [say(language, "cli.import.model.done", { file })] };
}
