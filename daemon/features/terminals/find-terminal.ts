// Tells whether a terminal exists, and refuses a request for one that does not.
import type { Core } from "#core.ts";
import type { TerminalName } from "#domain/ids.ts";
import { notFound, type Refusal } from "#domain/refusal.ts";

export const terminalExists = ({ accounting }: Core, terminal: TerminalName): boolean =>
  accounting.query({ name: "terminal", terminal }) !== undefined;
export const refuseUnknownTerminal = (terminal: TerminalName): Refusal => notFound("terminal", terminal);
