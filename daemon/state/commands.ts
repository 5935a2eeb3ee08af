// The public types and rules of commands, without the code that executes them. Every change to the replicated
// state is made by a command. A command carries only facts and ids; its outcome is decided when it is
// executed, never by its sender.
import type { Refusal } from "#domain/refusal.ts";
import { type AllCommands, findCommandEntry } from "./decide/command-list.ts";
import type { CommandOf, OfflineRule } from "./decide/command-table.ts";

export type { OutsideAct } from "./decide/reports/audit.ts";

export type CommandName = keyof AllCommands;

export type Command<N extends CommandName = CommandName> = CommandOf<AllCommands, N>;

export type Outcome<N extends CommandName = CommandName> = AllCommands[N]["answer"] | Refusal;

export const offlineRuleOf = (name: CommandName): OfflineRule => findCommandEntry(name)?.offline ?? "never";

export const isVotersOnly = (name: CommandName): boolean => findCommandEntry(name)?.observer === "voter";

/** Says whether a command only signs a browser in or out, or counts failed attempts. */
export const isSignInCommand = (name: CommandName): boolean => offlineRuleOf(name) === "journal-sign-in";

/** Says whether a command is needed to get older data raised. All others wait until then. */
export const runsOnOlderData = (name: CommandName): boolean =>
  name === "raise-level" || name === "report-box" || name === "recover-cluster";

/** Says whether a command takes, gives or moves money by itself, unlike a print. */
export const movesMoney = (name: CommandName): boolean =>
  name === "begin-payment" || typeof findCommandEntry(name)?.repeat === "function";

/** Says whether an undo may restore what a command changes. It must be able to do so at any connected box. */
export function mayBeUndone({ name }: Command): boolean {
  const entry = findCommandEntry(name);
  if (name === "undo-act" || name === "drop-dangling-name") return false;
  return entry?.offline === "never" && entry.observer !== "voter" && !movesMoney(name);
}

/** Says whether a command may be sent again when its answer was lost. */
export const isIdempotent = ({ name, id }: Command): boolean =>
  id !== undefined || findCommandEntry(name)?.repeat === "idempotent";
