// Links touch screens to a terminal, and unlinks them.

import type { Core } from "#core.ts";
import type { Actor } from "#domain/access/actor.ts";
import type { TerminalName } from "#domain/ids.ts";
import type { Terminal } from "#domain/printers/printing.ts";
import { isRefusal, notFound, type Refusal, refuse } from "#domain/refusal.ts";
import type { Browser } from "#http/cookies-and-csrf.ts";
import { findCallerProof, withCallerProof } from "#runtime/caller-proof.ts";
import type { Outcome } from "#state/commands.ts";
import type { ScreenCode } from "./screen-code.ts";
import type { TerminalsContext } from "./service.ts";

/** Returns the token with which a screen signs in as the terminal's. Only its hash is stored. */
export async function addScreen(
  { accounting, secrets }: Core,
  terminal: TerminalName,
  by: Actor,
  { needsTls } = { needsTls: true },
): Promise<string | Refusal> {
  const token = secrets.newToken();
  const outcome = await accounting.execute({
    name: "add-screen",
    by,
    terminal,
    hash: secrets.tokenHash(token),
    needsTls,
  });
  return isRefusal(outcome) ? outcome : token;
}

/**
 * Returns the short code that adds one screen, and its terminal if that does not exist by then. The operator's proof
 * is kept with the code, because an ordinary box must show it to a main box when the screen comes.
 */
export function offerScreenCode(
  context: TerminalsContext,
  terminal: Terminal,
  by: Actor,
): ReturnType<ScreenCode["offer"]> {
  const { accounting, screenCode } = context;
  const proof = findCallerProof(by);
  const add = async (): Promise<string | Refusal> => {
    const made =
      accounting.query({ name: "terminal", terminal: terminal.name }) ??
      (await accounting.execute({ name: "set-terminal", by, terminal }));
    return isRefusal(made) ? made : addScreen(context, terminal.name, by);
  };
  return screenCode.offer(() => withCallerProof(by, proof, add));
}

/** Gives the cookie of a linked screen to a browser that shows its token. Returns the screen's terminal. */
export function linkBrowser(context: Core, browser: Browser, token: string): TerminalName | Refusal {
  const screen = context.accounting.query({ name: "screen", id: context.secrets.tokenHash(token) });
  const event = { way: "web", proof: "link", address: browser.address, place: screen?.terminal } as const;
  context.recordSecurityEvent({
    ...event,
    ...(screen ? { kind: "sign-in", by: "kiosk" } : { kind: "wrong-try" }),
  });
  if (!screen) return refuse("sign-in-failed");
  browser.remember("kiosk", token);
  return screen.terminal;
}

/** Unlinks a screen, or lets it use plain HTTP. Another terminal's screen is reported as unknown. */
export async function changeScreen(
  { accounting }: Core,
  name: "remove-screen" | "allow-plain-screen",
  terminal: TerminalName,
  id: string,
  by: Actor,
): Promise<Outcome<typeof name>> {
  const screen = accounting.query({ name: "screen", id });
  if (screen?.terminal !== terminal) return notFound("screen", id);
  return accounting.execute({ name, by, hash: screen.id });
}
