// The `display` command, which shows a terminal's screen as text on the box's monitor. On a new box that has
// no terminal yet, it shows the box's address and setup code instead. Input comes from the terminal's own
// devices, such as its card reader and keypad.
import { Client } from "#cli/client.ts";
import { type Context, command } from "#cli/declare.ts";
import { defined } from "#domain/defined.ts";
import { errorMessage } from "#domain/error-message.ts";
import { languageOf, say } from "#words/index.ts";
import { type MonitorPage, renderMonitorPage } from "./monitor-page.ts";

export const displayCommand = command("display [terminal]", {
  run: (context, { terminal }) => runDisplay(context, terminal),
});

/** Delay before polling again when the box has no terminal or is restarting. */
const retryDelayMs = 3_000;
const hideCursor = "\u001b[?25l";

/** Keeps the monitor up to date forever. Uses the box's language unless the command line chose one. */
async function runDisplay(context: Context, terminalName: string | undefined): Promise<never> {
  const { io, target } = context;
  let { language } = context;
  io.stdout.write(hideCursor);
  let previousText = "";
  const draw = (page: MonitorPage): void => {
    const text = renderMonitorPage(page, io.stdout);
    if (text !== previousText) io.stdout.write(text);
    previousText = text;
  };
  for (; ; await io.clock.sleep(retryDelayMs)) {
    try {
      if (!context.isLanguageChosen)
        language = languageOf((await context.client.call("GET /api/v1/setup")).language);
      const client = new Client(target, language, io.clock);
      const { pages, text, link } = await client.call("GET /api/v1/setup/notice");
      const foot = pages.join("   ");
      const terminal = terminalName ?? (await findFirstTerminal(client));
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
      // The box is probably restarting. Show a message and retry, because someone may be watching the screen.
      draw({
        lines: [say(language, "cli.display.waits"), errorMessage(error)],
      });
    }
  }
}

async function findFirstTerminal(client: Client): Promise<string | undefined> {
  const { terminals } = await client.call("GET /api/v1/terminals");
  return (terminals.find(({ devices }) => devices.length > 0) ?? terminals[0])?.name;
}
