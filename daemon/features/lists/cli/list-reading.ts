// The options and the output that say how a list of people is read, for `import` and `school-year`.
import { writeFile } from "node:fs/promises";
import { ProblemAnswer } from "#cli/client.ts";
import {
  type Column,
  type Context,
  choice,
  flag,
  type Lines,
  numeric,
  type Output,
  type Say,
  text,
  UsageError,
  usageError,
} from "#cli/declare.ts";
import { unitKinds } from "#domain/people/organisational-unit.ts";
import { dateOrders } from "#runtime/sheets/cells.ts";
import { listConsequences } from "#words/consequences.ts";
import { sayAt } from "#words/index.ts";
import { importFields, loginOrigins } from "../reading/import-fields.ts";
import type { ImportPreview } from "../routes/imports.ts";
import type { ReadingView } from "../routes/list-reading.ts";

export const readingOptions = {
  columns: text("cli.option.columns"),
  "header-row": numeric("cli.option.list-header-row"),
  sheet: numeric("cli.option.list-sheet"),
  dates: choice(dateOrders, "cli.option.voucher-dates").bare(),
  logins: choice(loginOrigins, "cli.option.list-logins").bare(),
  same: text("cli.option.list-same"),
  "replace-cards": flag("cli.option.list-replace-cards"),
};

/** Sends a list. If no column says who its people are, the error shows the columns and how to choose them. */
export async function sendList<Answer extends ReadingView>(
  { say, table }: Context,
  send: () => Promise<Answer>,
  preview: () => Promise<ImportPreview>,
): Promise<Answer> {
  const answer = await send().catch((error: unknown) => {
    if (error instanceof ProblemAnswer && error.problem.with?.detail === "list-no-login") return undefined;
    throw error;
  });
  if (answer && !answer.needsColumns) return answer;
  throw new UsageError(
    [
      say("import.needs-columns"),
      ...table((await preview()).columns, columnOverview),
      say("cli.import.columns", { fields: importFields.join(", ") }),
    ].join("\n"),
  );
}

const columnOverview: Column<ImportPreview["columns"][number]>[] = [
  ["import.columns", (_, index) => index + 1],
  ["", "head"],
  ["", "example"],
  [{ text: "--columns" }, "field"],
];

type Shown = ReadingView &
  Partial<Pick<ImportPreview, "columns" | "consequences" | "ending" | "endingInAll">>;
type Person = { readonly name: string; readonly department?: string };

const describePerson = ({ name, department }: Person): string =>
  department ? `${name}, ${department}` : name;

/** Formats what was recognised, the logins that are made, and the rows to check. */
export function formatReading({ say, table, language }: Context, shown: Shown): Lines {
  const { layout, sheets, unreadEnds, made = [], columns } = shown;
  const { renamed, ending, endingInAll = 0 } = shown;
  const numbered = sheets?.map((name, i) => `${i + 1} ${name}`).join(", ");
  return [
    layout && say("import.layout", { product: say(`import.layout.${layout}`) }),
    numbered && say("cli.import.sheet", { sheets: numbered }),
    columns && shown.loginsFrom && table(columns, columnOverview),
    made.length > 0 &&
      table(made, [
        ["import.made", "login"],
        ["", describePerson],
      ]),
    formatRowsToCheck(say, shown),
    shown.consequences?.lines[0] && listConsequences(language, shown.consequences),
    formatUnits(say, shown),
    shown.formerNames?.map((names) => say("import.former-name", names)),
    (["withoutGroup", "absent"] as const).map((key) => {
      const { n = 0, names = [] } = shown[key] ?? {};
      return n > 0 && `${say(`import.${key}`, { n })}: ${names.join(", ")}${n > names.length ? " …" : ""}`;
    }),
    renamed && say("import.renamed", { n: renamed.length }),
    renamed?.map(({ login, before, after }) => `  ${login} · ${before} → ${after}`),
    formatCredentials(say, shown),
    ending && `${say("import.ending", { n: endingInAll })}: ${ending.map(({ login }) => login).join(", ")}`,
    ending && say("import.ending.hint"),
    shown.keptEnds && say("import.kept-ends", { logins: shown.keptEnds.join(", ") }),
    unreadEnds && say("import.unread-ends", { columns: unreadEnds.join(", ") }),
  ];
}

const formatCredentials = (say: Say, { credentials = [] }: ReadingView): string[] =>
  credentials.flatMap(({ kind, count, people }) => [
    say(`import.${kind}`, { n: count }),
    `  ${people.map(({ login, ends }) => (ends ? `${login} (…${ends})` : login)).join(", ")}`,
    `  ${say(`import.${kind}.hint`)}`,
  ]);

const formatUnits = (say: Say, { recalled, keptGroups = [], newUnits = [] }: ReadingView): Lines => [
  recalled?.unknown[0] && say("import.recalled.unknown", { columns: recalled.unknown.join(", ") }),
  keptGroups.flatMap(({ title: group, staying, joining }) => [
    ...(staying > 0 ? [say("import.keep.staying", { n: staying, group })] : []),
    ...(joining > 0 ? [say("import.keep.joining", { n: joining, group })] : []),
  ]),
  unitKinds.flatMap((kind) => {
    const names = newUnits.flatMap((unit) => (unit.kind === kind ? unit.name : []));
    return names.length === 0 ? [] : `${say(`import.new.${kind}`, { n: names.length })}: ${names.join(", ")}`;
  }),
];

const formatRowsToCheck = (say: Say, { toCheck = [] }: ReadingView): string[] =>
  (["by-name", "namesake", "doubt"] as const).flatMap((kind) => {
    const lines = toCheck
      .filter((each) => each.kind === kind)
      .map(({ row, login, candidates, ...person }) => {
        const accounts = candidates.map((account) => `${account.login} (${describePerson(account)})`);
        const own = `${describePerson(person)}${kind === "namesake" ? ` → ${login}` : ""}`;
        return `  ${[say("import.row", { row }), own, ...accounts].join(" · ")}`;
      });
    const help = kind === "doubt" ? [say("cli.import.same")] : [];
    return lines.length === 0 ? [] : [say(`import.check.${kind}`), ...lines, ...help];
  });

/** Writes the model list. A file that exists may be somebody's real list, and is never replaced. */
export async function writeModelList({ say, client, language }: Context, file: string): Promise<Output> {
  // Without a running box, the model is that of a school.
  const place = await client.call("GET /api/v1/establishment").catch(() => undefined);
  const model = sayAt(place?.vocabulary ?? "school", language, "import.model.text");
  // The byte order mark tells Excel the encoding.
  await writeFile(file, `\ufeff${model}\r\n`, { flag: "wx" }).catch(() => {
    throw usageError("cli.import.model.failed", { file });
  });
  return { value: { file }, lines: say("cli.import.model.done", { file }) };
}
