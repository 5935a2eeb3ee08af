// Acts for which the box asks once more who sits at the page: asked by a dialog of the page, then done again.
import { Problem } from "./api.ts";

/** Resolves with false where the person does not want to. */
type Prover = () => Promise<boolean>;

let prover: Prover | undefined;

/** Dialog of this page; undefined: it is gone. */
export const proveWith = (next: Prover | undefined): void => void (prover = next);

/** Runs an act; where the box answers `proof-needed`, asks the user for the proof and runs it once more. */
export async function withProof<Answer>(act: () => Promise<Answer>): Promise<Answer> {
  try {
    return await act();
  } catch (error) {
    const isAsked = error instanceof Problem && error.code === "proof-needed";
    if (!isAsked || !prover || !(await prover())) throw error;
    return act();
  }
}
