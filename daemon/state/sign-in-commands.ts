// Commands that a halted or removed box is not refused: an administrator has to sign in there to resume or empty it.
import type { CommandName } from "./commands.ts";

const names: readonly CommandName[] = [
  "open-session",
  "see-session",
  "end-session",
  "count-wrong-try",
  "forgive-tries",
  "spend-second-factor",
];

/** Says whether a command only signs a browser in or out, or counts its tries. */
export const isSignInCommand = (name: CommandName): boolean => names.includes(name);
