// Commands `ledger mistakes` and `ledger correct`.

import type { Cli, Context, Output, RunCommand } from "../../../cli/context.ts";
import { formatTable } from "../../../cli/text-columns.ts";
import { defined } from "../../../domain/defined.ts";
import { type Language, say } from "../../../words/index.ts";
import type { MistakeView } from "../routes/book-mistakes.ts";

export const mistakeCommands = (ledger: Cli, run: RunCommand, language: Language): Cli =>
  ledger
    .command("mistakes", say(language, "cli.help.ledger.mistakes"), (y) => y, run(listMistakes))
    .command(
      "correct [row]",
      say(language, "cli.help.ledger.correct"),
      (y) => y.positional("row", { type: "string" }),
      run(async (context, { row }) => {
        const value = await context.client.call("POST /api/v1/ledger/corrections", {
          body: defined({ row }),
        });
        return { value, lines: [say(context.language, "mistakes.corrected", { n: value.corrected })] };
      }),
    );

async function listMistakes(context: Context): Promise<Output> {
  const { language, client } = context;
  const readPage = (skip: number) =>
    client.call("GET /api/v1/ledger/mistakes", { query: { skip, limit: 1_000 } });
  const value = await readPage(0);
  for (
    let page = value;
    page.mistakes.length > 0 && value.mistakes.length < page.total;
    value.mistakes.push(...page.mistakes)
  )
    page = await readPage(value.mistakes.length);
  if (value.total === 0) return { value, lines: [say(language, "mistakes.none")] };
  const cells = ({
    row,
    at,
    kind,
    login = "",
    receipt = "",
    till = "",
    amount,
    vat,
  }: MistakeView): string[] => [
    context.date(at),
    say(language, `mistakes.${kind}`, { receipt, till }),
    login,
    amount === undefined ? "" : context.money(amount),
    vat ? context.money(vat.reduce((sum, each) => sum + each.amount, 0)) : "",
    row,
  ];
  const heads = [
    "cli.head.date",
    "mistakes.what",
    "cli.head.name",
    "cli.head.amount",
    "mistakes.vat",
    "mistakes.row",
  ] as const;
  const lines = formatTable(
    heads.map((key) => say(language, key)),
    value.mistakes.map(cells),
    ["left", "left", "left", "right", "right"],
  );
  return { value, lines: value.correctable > 0 ? [...lines, say(language, "cli.mistakes.offer")] : lines };
}
