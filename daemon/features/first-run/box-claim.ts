// Claims a new box for its first administrator.

import { type Actor, actorOfUser } from "#domain/access/actor.ts";
import { openNetworks } from "#domain/access/place-networks.ts";
import { defined } from "#domain/defined.ts";
import type { UserId } from "#domain/ids.ts";
import type { User } from "#domain/people/user.ts";
import { isRefusal, type Refusal, refuse } from "#domain/refusal.ts";
import type { Call } from "#http/handler.ts";
import { hashChosenPassword } from "#runtime/crypto/chosen-password.ts";
import { uuidv7 } from "#runtime/random.ts";
import type { setupRoutes } from "./routes/setup.ts";
import type { FirstRunContext } from "./service.ts";

type ClaimRequest = Call<(typeof setupRoutes)["POST /api/v1/setup"]>["body"];

/** Checks the setup code, creates the first administrator, and starts the first-run wizard. */
export async function claimBox(
  context: FirstRunContext,
  request: ClaimRequest,
  address: string,
): Promise<User | Refusal> {
  if (!context.setup.isOpen()) return refuse("already-claimed");
  const refusal = await context.setup.check(request.code, address);
  if (refusal) return refusal;
  const { login, name, language } = request;
  const password = await hashChosenPassword(context.secrets, request.password, { login, name });
  if (isRefusal(password)) return password;
  const id = uuidv7(context.clock.now(), context.random) as UserId;
  const user = await context.accounting.execute({
    name: "claim-box",
    by: actorOfUser("operator", { id, login }),
    user: id,
    login,
    displayName: name,
    password,
    ...defined({ language }),
  });
  if (isRefusal(user)) return user;
  await context.setup.done();
  await context.firstRun.begin();
  if (request.asksNetworks) await startWithoutLoginNetworks(context, actorOfUser("operator", user));
  return user;
}

/** Makes a new place believe a bare login on no network, until it names some. One that has a queue keeps its names. */
async function startWithoutLoginNetworks({ accounting, log }: FirstRunContext, by: Actor): Promise<void> {
  if (accounting.query({ name: "queues" }).length > 0) return;
  const networks = accounting.query({ name: "establishment" })?.networks ?? openNetworks;
  const description = { networks: { loginsElsewhere: false, ...networks } };
  const outcome = await accounting.execute({ name: "set-establishment", by, description });
  if (isRefusal(outcome)) log.warn("a new place still believes every login", { refused: outcome.refused });
}
