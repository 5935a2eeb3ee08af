// Carries the session token or API key of a request to every command that is sent in its caller's name, by whichever
// service. An observer has no other way to prove to the voters who asked.
import { AsyncLocalStorage } from "node:async_hooks";
import { type Actor, isSameActor } from "#domain/access/actor.ts";

const currentCaller = new AsyncLocalStorage<{ readonly by: Actor; token: string | undefined }>();

/** Serves a request. The proof ends with it, so a timer that it started does not go on acting for its caller. */
export async function withCallerProof<T>(
  by: Actor,
  token: string | undefined,
  serve: () => Promise<T>,
): Promise<T> {
  const caller = { by, token };
  try {
    return await currentCaller.run(caller, serve);
  } finally {
    caller.token = undefined;
  }
}

/** Returns the token of the request that is being served, if `by` is its caller. */
export function findCallerProof(by: Actor): string | undefined {
  const caller = currentCaller.getStore();
  return caller && isSameActor(caller.by, by) ? caller.token : undefined;
}
