// Handles requests that need re-authentication: a dialog asks the user to prove who they are, and then the request is
// sent again. Every request to the API passes through here.

/** Asks the user to re-authenticate. Resolves to false if they cancel. */
type Prover = () => Promise<boolean>;

const provers = new Set<Prover>();
/** The question that is open. Requests that are refused meanwhile wait for the same answer. */
let asking: Promise<boolean> | undefined;

/** Registers a re-authentication dialog, and returns the function that removes it. */
export function addProver(prover: Prover): () => void {
  provers.add(prover);
  return () => {
    provers.delete(prover);
    asking = undefined;
  };
}

/**
 * Sends a request. If the box responds with `proof-needed`, asks the user to re-authenticate and sends it once
 * more.
 */
export async function withProof<Result>(send: () => Promise<Result>): Promise<Result> {
  try {
    return await send();
  } catch (error) {
    const [prover] = provers;
    if (!prover || !(error instanceof Error && "code" in error && error.code === "proof-needed")) throw error;
    asking ??= prover().finally(() => (asking = undefined));
    if (!(await asking)) throw error;
    return send();
  }
}
