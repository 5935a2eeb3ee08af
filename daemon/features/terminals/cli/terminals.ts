// The `terminal` commands: add and list terminals, and run a terminal session as text, interactively or line
// by line from a pipe.
import { createInterface } from "node:readline";
import { type Context, command, flag, type Output, texts, usageError } from "#cli/declare.ts";
import { splitList } from "#cli/input.ts";
import type { ScreenView } from "../routes/terminals.ts";
import { KeyboardTerminal, renderScreenLines } from "./terminal-keyboard.ts";

const verbs = [
  command("add <name>", {
    options: { printer: texts("cli.option.beside").required() },
    route: "PUT /api/v1/terminals/{terminal}",
    input: ({ printer }) => ({ printers: printer.flatMap(splitList) }),
    done: "cli.terminal-added",
  }),
  command("list", {
    route: "GET /api/v1/terminals",
    show: ({ list }, { terminals }) =>
      list(terminals, "cli.no-terminals", [
        ["thing.terminal", "name"],
        ["cli.head.printers", ({ printers }) => printers.join(" ")],
      ]),
  }),
  command("screen [name]", {
    options: { unencrypted: flag("cli.option.unencrypted") },
    async run(context, { name, unencrypted = false }) {
      const params = { terminal: name ?? (await findOnlyTerminal(context)) };
      const value = await context.client.call("POST /api/v1/terminals/{terminal}/screens", {
        params,
        query: unencrypted ? { unencrypted: "true" } : {},
      });
      return { value, lines: unencrypted ? value.panelAddress : value.address };
    },
  }),
];

export const terminalCommands = command("terminal [name]", {
  verbs,
  options: { "two-lines": flag("cli.option.two-lines") },
  async run(context, { name, twoLines = false }) {
    const terminal = name ?? (await findOnlyTerminal(context));
    if (!context.io.stdin.isTTY || !context.io.stdout.isTTY || context.json)
      return runFromPipe(context, terminal, twoLines);
    await new KeyboardTerminal(context, terminal, twoLines).run();
    return { value: undefined, lines: [] };
  },
});

async function findOnlyTerminal(context: Context): Promise<string> {
  const { terminals } = await context.client.call("GET /api/v1/terminals");
  const [first, ...others] = terminals;
  if (!first) throw usageError("cli.usage.no-terminal");
  if (others.length > 0)
    throw usageError("cli.usage.which-terminal", {
      names: terminals.map((each) => each.name).join(", "),
    });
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
