// The `terminal` commands: add and list terminals, and run a terminal session as text, interactively or line
// by line from a pipe.
import { createInterface } from "node:readline";
import { type Cli, type Context, type Output, type RunCommand, UsageError } from "../../../cli/context.ts";
import { splitList } from "../../../cli/input.ts";
import { formatTable } from "../../../cli/text-columns.ts";
import { type Language, say } from "../../../words/index.ts";
import type { ScreenView } from "../routes/terminals.ts";
import { KeyboardTerminal, renderScreenLines } from "./terminal-keyboard.ts";

export const terminalCommands = (cli: Cli, run: RunCommand, language: Language): Cli =>
  cli.command(
    "terminal [name]",
    say(language, "cli.help.terminal"),
    (y) =>
      y
        .command(
          "add <name>",
          say(language, "cli.help.terminal.add"),
          (add) =>
            add.positional("name", { type: "string", demandOption: true }).option("printer", {
              type: "string",
              array: true,
              demandOption: true,
              requiresArg: true,
              describe: say(language, "cli.option.beside"),
            }),
          run(async (context, { name, printer }) => {
            const printers = printer.flatMap(splitList);
            const value = await context.client.call("PUT /api/v1/terminals/{terminal}", {
              params: { terminal: name },
              body: { printers },
            });
            return { value, lines: [say(context.language, "cli.terminal-added", { name })] };
          }),
        )
        .command(
          "list",
          say(language, "cli.help.terminal.list"),
          (list) => list,
          run(async (context) => {
            const { terminals } = await context.client.call("GET /api/v1/terminals", {});
            const rows = terminals.map((each) => [each.name, each.printers.join(" ")]);
            const head = [
              say(context.language, "thing.terminal"),
              say(context.language, "cli.head.printers"),
            ];
            return {
              value: { terminals },
              lines:
                rows.length === 0 ? [say(context.language, "cli.no-terminals")] : formatTable(head, rows),
            };
          }),
        )
        .command(
          "screen [name]",
          say(language, "cli.help.terminal.screen"),
          (screen) => screen.positional("name", { type: "string" }),
          run(async (context, { name }) => {
            const params = { terminal: name ?? (await findOnlyTerminal(context)) };
            const value = await context.client.call("POST /api/v1/terminals/{terminal}/screens", { params });
            return { value, lines: [value.address] };
          }),
        )
        .positional("name", { type: "string" })
        .option("two-lines", { type: "boolean", describe: say(language, "cli.option.two-lines") }),
    run(async (context, args) => {
      const name = args.name ?? (await findOnlyTerminal(context));
      const twoLines = args["two-lines"] ?? false;
      if (!context.io.stdin.isTTY || !context.io.stdout.isTTY || context.json)
        return runFromPipe(context, name, twoLines);
      await new KeyboardTerminal(context, name, twoLines).run();
      return { value: undefined, lines: [] };
    }),
  );

async function findOnlyTerminal(context: Context): Promise<string> {
  const { terminals } = await context.client.call("GET /api/v1/terminals", {});
  const [first, ...others] = terminals;
  if (!first) throw new UsageError(say(context.language, "cli.usage.no-terminal"));
  if (others.length > 0)
    throw new UsageError(
      say(context.language, "cli.usage.which-terminal", {
        names: terminals.map((each) => each.name).join(", "),
      }),
    );
  return first.name;
}

/**
 * Runs a terminal session from standard input until the input ends. Each input line is either `card NUMBER`
 * or keypad keys to press. The terminal's screen is printed after each line.
 */
async function runFromPipe(context: Context, terminal: string, twoLines: boolean): Promise<Output> {
  const show = (screen: ScreenView): void => {
    if (context.json) context.print(JSON.stringify(screen));
    else context.print(`${renderScreenLines(screen, twoLines).join("\n")}\n`);
  };
  show(await context.client.call("GET /api/v1/terminals/{terminal}/screen", { params: { terminal } }));
  for await (const line of createInterface({ input: context.io.stdin })) {
    const input = line.trim();
    if (input === "") continue;
    const card = /^card\s+(\S+)$/.exec(input)?.[1];
    const params = { terminal };
    const screen =
      card === undefined
        ? await context.client.call("POST /api/v1/terminals/{terminal}/keys", {
            params,
            body: { keys: input },
          })
        : await context.client.call("POST /api/v1/terminals/{terminal}/card", {
            params,
            body: { number: card },
          });
    show(screen);
  }
  return { value: undefined, lines: [] };
}
