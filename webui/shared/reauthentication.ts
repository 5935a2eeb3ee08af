// Handles actions that need re-authentication: a dialog asks for the user's password, and then the action is
// retried.
import { Problem } from "./api.ts";

/** Asks the user to re-authenticate. Resolves to false if they cancel. */
type Prover = () => Promise<boolean>;

let prover: Prover | undefined;

/** Registers the page's re-authentication dialog. Pass undefined when it unmounts. */
export const setProver = (next: Prover | undefined): void => void (prover = next);

/**
 * Runs an action. If the box responds with `proof-needed`, asks the user to re-authenticate and runs it once
 * more.
 */
export async function withProof<Result>(run: () => Promise<Result>): Promise<Result> {
  try {
    return await run();
  } catch (error) {
    const needsProof = error instanceof Problem && error.code === "proof-needed";
    if (!needsProof || !prover || !(await prover())) throw error;
    return run();
  }
}
