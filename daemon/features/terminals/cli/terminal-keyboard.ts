// Runs a terminal interactively in a text console: redraws its screen on every change, and sends the keys in
// the order typed.

import type { Context } from "#cli/declare.ts";
import { errorMessage } from "#domain/error-message.ts";
import { say } from "#words/index.ts";
import type { ScreenView } from "../routes/terminals.ts";

const clearScreen = "\u001b[2J\u001b[H";
const bold = (text: string): string => `\u001b[1m${text}\u001b[0m`;
const dim = (text: string): string => `\u001b[2m${text}\u001b[0m`;

const enter = "\r";
const escapeKey = "\u001b";
const backspace = "\u007f";
/** Matches arrow keys and other ECMA-48 control sequences, which are ignored. */
const specialKey = /\u001b(?:\[[0-9;]*[A-Za-z~]|O[A-Za-z])/g;
const interrupt = "\u0003";
const endOfInput = "\u0004";

/** Maps Enter, Backspace (two codes each) and Escape to the keypad's `#` and `*`. */
const padKeys: Readonly<Record<string, string>> = {
  "\r": "#",
  "\n": "#",
  "\u007f": "*",
  "\b": "*",
  "\u001b": "*",
};

/**
 * Returns the lines that show a terminal's screen: its full text or, with `twoLines`, its text for a display
 * of 2 × 16 characters, in brackets.
 */
export const renderScreenLines = (screen: ScreenView, twoLines: boolean): readonly string[] =>
  twoLines ? screen.twoLines.map((line) => `[${line.padEnd(16).slice(0, 16)}]`) : screen.lines;

/** Interactive view of one terminal: draws its screen and sends typed keys and card numbers to the box. */
export class KeyboardTerminal {
  readonly #context: Context;
  readonly #terminal: string;
  readonly #twoLines: boolean;
  readonly #quit = new AbortController();
  #screen: ScreenView | undefined;
  /** The card number being typed, after `c`. */
  #card: string | undefined;
  #problem = "";
  #sending: Promise<unknown> = Promise.resolve();

  constructor(context: Context, terminal: string, twoLines: boolean) {
    this.#context = context;
    this.#terminal = terminal;
    this.#twoLines = twoLines;
  }

  /** Runs until the user presses `q`, Ctrl-C or Ctrl-D. */
  async run(): Promise<void> {
    const { stdin, stdout } = this.#context.io;
    const onData = (text: string): void => this.#handleInput(text);
    stdin.setRawMode?.(true);
    stdin.setEncoding("utf8");
    stdin.on("data", onData);
    try {
      const route = "GET /api/v1/terminals/{terminal}/live";
      for await (const screen of this.#context.client.lines(
        route,
        { params: { terminal: this.#terminal } },
        this.#quit.signal,
      )) {
        this.#screen = screen;
        this.#draw();
      }
    } catch (error) {
      if (!this.#quit.signal.aborted) throw error;
    } finally {
      stdin.off("data", onData);
      stdin.setRawMode?.(false);
      stdin.pause();
      stdout.write("\r\n");
    }
  }

  /**
   * Handles keyboard input. It can hold several characters at once, from a paste or a keyboard-wedge reader.
   */
  #handleInput(text: string): void {
    for (const character of text.replaceAll(specialKey, "")) {
      if (character === interrupt || character === endOfInput) this.#quit.abort();
      else if (this.#card !== undefined) this.#handleCardInput(this.#card, character);
      else if (character === "q") this.#quit.abort();
      else if (character === "c") this.#card = "";
      else this.#press(padKeys[character] ?? (/[0-9#*]/.test(character) ? character : ""));
    }
    if (!this.#quit.signal.aborted) this.#draw();
  }

  #handleCardInput(number: string, character: string): void {
    if (character === backspace) this.#card = number.slice(0, -1);
    else if (character === escapeKey || character === enter) {
      this.#card = undefined;
      if (character === enter && number !== "") this.#sendCard(number);
    } else this.#card = number + character.replace(/[^\x21-\x7e]/, "");
  }

  #press(keys: string): void {
    if (keys === "") return;
    this.#send(() =>
      this.#context.client.call("POST /api/v1/terminals/{terminal}/keys", {
        params: { terminal: this.#terminal },
        body: { keys },
      }),
    );
  }

  #sendCard(number: string): void {
    this.#send(() =>
      this.#context.client.call("POST /api/v1/terminals/{terminal}/card", {
        params: { terminal: this.#terminal },
        body: { number },
      }),
    );
  }

  #send(request: () => Promise<unknown>): void {
    this.#problem = "";
    this.#sending = this.#sending.then(request).catch((error: unknown) => {
      this.#problem = errorMessage(error);
      this.#draw();
    });
  }

  #draw(): void {
    const { language, io } = this.#context;
    const [first = "", ...rest] = this.#screen ? renderScreenLines(this.#screen, this.#twoLines) : [];
    const foot =
      this.#card === undefined
        ? say(language, "cli.terminal-keys")
        : say(language, "cli.terminal-card", { number: this.#card });
    io.stdout.write(
      clearScreen +
        [bold(first), ...rest, "", ...(this.#problem === "" ? [] : [this.#problem]), dim(foot)].join("\r\n"),
    );
  }
}
