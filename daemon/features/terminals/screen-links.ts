// Links touch screens to a terminal, and unlinks them.

import type { Core } from "#core.ts";
import type { Actor } from "#domain/access/actor.ts";
import type { TerminalName } from "#domain/ids.ts";
import { isRefusal, notFound, type Refusal } from "#domain/refusal.ts";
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
