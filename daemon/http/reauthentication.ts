// Enforces the routes' `freshProof` setting: sensitive requests need a recently typed password, so that a
// page left open is not enough.
import type { Core } from "../core.ts";
import { type Refusal, refuse } from "../domain/refusal.ts";
import type { BrowserSession } from "../domain/session-lifetime.ts";
import type { SessionChecks } from "./cookies-and-csrf.ts";
import type { Call, Endpoint } from "./handler.ts";
import type { Route } from "./route.ts";

/**
 * The largest amount that a signed-in operator may move without having typed their password recently, in
 * ten-thousandths of the currency unit.
 */
const maxWithoutProof = 50 * 10_000;

/**
 * Refuses a request that needs a recently typed password and lacks one. API clients have no session and
 * always pass.
 */
export async function refuseWithoutProof(
  core: Core,
  { proofs }: Pick<SessionChecks, "proofs">,
  { amount, needsFreshProof }: Endpoint,
  call: Call<Route> & { readonly session?: BrowserSession },
): Promise<Refusal | undefined> {
  if (!call.session || proofs.isRecent(call.session)) return undefined;
  if (needsFreshProof?.(core, call)) return refuse("proof-needed");
  const isLarge = amount !== undefined && Math.abs(await amount(core, call)) > maxWithoutProof;
  return isLarge ? refuse("proof-needed", { most: maxWithoutProof }) : undefined;
}
