// Tells whether a terminal exists, and refuses a request for one that does not.
import type { TerminalName } from "../../domain/ids.ts";
import { type Refusal, refuse } from "../../domain/refusal.ts";
import type { TerminalsContext } from "./service.ts";

export const isKnown = ({ accounting }: TerminalsContext, terminal: TerminalName): boolean =>
  accounting.ask({ name: "terminal", terminal }) !== undefined;
export const noTerminal = (terminal: TerminalName): Refusal =>
  refuse("no-such-thing", { kind: "terminal", name: terminal });
