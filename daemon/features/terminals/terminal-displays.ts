// Keeps a terminal's two-line displays up to date with its screen, in the language of who is signed in.

import type { Accounting } from "#accounting.ts";
import type { Config } from "#config/index.ts";
import type { TerminalName } from "#domain/ids.ts";
import { chooseLanguage } from "#words/offered-languages.ts";
import type { RunningTerminals } from "./running-terminals.ts";

interface DisplayParts {
  readonly config: Pick<Config, "language">;
  readonly accounting: Pick<Accounting, "query">;
  readonly running: Pick<RunningTerminals, "screen" | "follow" | "handle">;
}

type Show = (lines: readonly [string, string]) => void;

/**
 * Calls `show` with the two lines of text for a terminal's small display, at once and again on every change.
 * Returns a function that unsubscribes.
 */
export function followLines(
  { config, accounting, running }: DisplayParts,
  terminal: TerminalName,
  show: Show,
): () => void {
  const draw = (): void => {
    const id = running.handle(terminal)?.signedIn();
    const language = chooseLanguage({ config, accounting }, id && accounting.query({ name: "user", id }));
    show(running.screen(terminal, language)?.twoLines ?? ["", ""]);
  };
  const stop = running.follow(terminal, draw);
  draw();
  return stop;
}
