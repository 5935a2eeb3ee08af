// Command `display`: a terminal as text on a monitor, for as long as the machine runs. Until there is one, the address and the code of a new
// box. Keys and cards come from the terminal's own devices.
import { defined } from "../../../domain/defined.ts";
import { type Language, languageOf, say } from "../../../words/index.ts";
import { Client } from "../../../cli/client.ts";
import type { Cli, Context, RunCommand } from "../../../cli/context.ts";
import { drawn, type MonitorPage } from "./monitor-page.ts";
import { errorMessage } from "../../../domain/error-message.ts";

/** Adds `quoin display [terminal]`. */
export const displayCommand = (cli: Cli, run: RunCommand, language: Language): Cli =>
  cli.command(
    "display [terminal]",
    say(language, "cli.help.display"),
    (y) => y.positional("terminal", { type: "string" }),
    run(async (context, { terminal, language: chosen }) => show(context, terminal, chosen !== undefined)),
  );

/** Pause before a box without a terminal, or one that restarts, is asked again. */
const againMs = 3_000;
const hideCursor = "\u001b[?25l";

/** Speaks the language of the box, unless the command line chose one. */
async function show(context: Context, named: string | undefined, hasLanguage: boolean): Promise<never> {
  const { io, target } = context;
  let { language } = context;
  io.stdout.write(hideCursor);
  let before = "";
  const draw = (page: MonitorPage): void => {
    const text = drawn(page, io.stdout);
    if (text !== before) io.stdout.write(text);
    before = text;
  };
  for (; ; await io.clock.sleep(againMs)) {
    try {
      if (!hasLanguage) language = languageOf((await context.client.call("GET /api/v1/setup", {})).language);
      const client = new Client(target, language, io.clock);
      const { pages, text, link } = await client.call("GET /api/v1/setup/notice", {});
      const foot = pages.join("   ");
      const terminal = named ?? (await firstTerminal(client));
      if (terminal !== undefined)
        for await (const { lines } of client.lines("GET /api/v1/terminals/{terminal}/live", {
          params: { terminal },
        }))
          draw({ lines, foot });
      else if (text === undefined) draw({ lines: [say(language, "cli.display.none")], foot });
      else
        draw({
          lines: ["Quoin", ...text.split("\n").flatMap((sentence) => ["", sentence])],
          ...defined({ link }),
        });
    } catch (error) {
      // The box restarts, or is about to: a person may be looking at the screen.
      draw({
        lines: [say(language, "cli.display.waits"), errorMessage(error)],
      });
    }
  }
}

async function firstTerminal(client: Client): Promise<string | undefined> {
  const { terminals } = await client.call("GET /api/v1/terminals", {});
  return (terminals.find(({ devices }) => devices.length > 0) ?? terminals[0])?.name;
}
