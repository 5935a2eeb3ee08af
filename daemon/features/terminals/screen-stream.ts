// Streams a terminal's screen, each time it changes.
import type { TerminalName } from "#domain/ids.ts";
import { badInput, type Refusal } from "#domain/refusal.ts";
import type { TerminalsContext } from "./service.ts";

/**
 * The most terminal screen streams that a box serves at once. Each stream uses a socket, and has the screen
 * rendered again on every change. More streams than this suggest a runaway script.
 */
const maxFollowers = 32;

/** Interval of the empty heartbeat line, by which both ends detect a dead connection. */
const heartbeatMs = 5_000;

const followerCounts = new WeakMap<TerminalsContext["terminals"], number>();

/**
 * Streams a terminal's screen to a client as lines of text. A slow client skips to the newest screen, so
 * nothing is buffered. Returns undefined if the terminal is not running.
 */
export function streamScreen(
  context: TerminalsContext,
  terminal: TerminalName,
  draw: () => string | undefined,
  signal: AbortSignal,
): AsyncGenerator<string> | Refusal | undefined {
  if ((followerCounts.get(context.terminals) ?? 0) >= maxFollowers)
    return badInput("terminal", "followers", { n: maxFollowers });
  let wake = (): void => undefined;
  const stop = context.terminals.follow(terminal, () => wake());
  return stop && generateScreenLines(context, draw, signal, stop, (resolve) => (wake = resolve));
}

async function* generateScreenLines(
  context: TerminalsContext,
  draw: () => string | undefined,
  signal: AbortSignal,
  stop: () => void,
  onWake: (resolve: () => void) => void,
): AsyncGenerator<string> {
  followerCounts.set(context.terminals, (followerCounts.get(context.terminals) ?? 0) + 1);
  let wake = (): void => undefined;
  signal.addEventListener("abort", () => wake(), { once: true });
  try {
    let last = "";
    while (!signal.aborted) {
      const line = draw();
      if (line === undefined) return;
      const changed = new Promise<void>((resolve) => {
        wake = resolve;
        onWake(resolve);
      });
      yield line === last ? "" : line;
      last = line;
      const cancelHeartbeat = context.clock.after(heartbeatMs, () => wake());
      await changed;
      cancelHeartbeat();
    }
  } finally {
    stop();
    followerCounts.set(context.terminals, (followerCounts.get(context.terminals) ?? 1) - 1);
  }
}
