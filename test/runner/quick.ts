// Tells a test whether it runs in `npm test`, the quick run. That run leaves out what is slow, and what needs
// more than npm's packages even if the machine has it, so that it is the same everywhere.
const variable = "QUOIN_TEST_QUICK";

export const isQuickRun: boolean = process.env[variable] !== undefined;

/** Environment for the processes of `npm test`. */
export const quickEnv: Readonly<Record<string, string>> = { [variable]: "yes" };

let hasLeftSomething = false;

/**
 * In the quick run, returns a reason for node:test's `skip`, and notes that `npm run test:rest` has to run the
 * current file. Returns false in every other run.
 */
export function leaveForRest(): string | false {
  hasLeftSomething = isQuickRun;
  return isQuickRun && "left for npm run test:all";
}

/** Tells whether something was left for the rest since the last call. */
export function takeLeftForRest(): boolean {
  const hasLeft = hasLeftSomething;
  hasLeftSomething = false;
  return hasLeft;
}
