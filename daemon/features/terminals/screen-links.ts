// Links touch screens to a terminal, and unlinks them.

import type { Core } from "#core.ts";
import type { Actor } from "#domain/access/actor.ts";
import type { TerminalName } from "#domain/ids.ts";
import { isRefusal, notFound, type Refusal, refuse } from "#domain/refusal.ts";
import type { Browser } from "#http/cookies-and-csrf.ts";
import type { Outcome } from "#state/commands.ts";

/** Returns the token with which a screen signs in as the terminal's. Only its hash is stored. */
export async function addScreen(
  { accounting, secrets }: Core,
  terminal: TerminalName,
  by: Actor,
): Promise<string | Refusal> {
  const token = secrets.newToken();
  const outcome = await accounting.execute({
    name: "add-screen",
    by,
    terminal,
    hash: secrets.tokenHash(token),
  });
  return isRefusal(outcome) ? outcome : token;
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

/** Unlinks a screen. Another terminal's screen is reported as unknown. */
export async function removeScreen(
  { accounting }: Core,
  terminal: TerminalName,
  id: string,
  by: Actor,
): Promise<Outcome<"remove-screen">> {
  const screen = accounting.query({ name: "screen", id });
  if (screen?.terminal !== terminal) return notFound("screen", id);
  return accounting.execute({ name: "remove-screen", by, hash: screen.id });
}
