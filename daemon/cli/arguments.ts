// Arguments that the commands of several features take.
import type { Cli } from "./context.ts";

/** Adds the required argument `login` to a command. */
export const withLogin = (y: Cli) => y.positional("login", { type: "string", demandOption: true });
