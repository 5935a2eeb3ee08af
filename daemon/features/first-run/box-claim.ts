// Claims a new box for its first administrator.

import { type Actor, actorOfUser, signatureOf } from "#domain/access/actor.ts";
import { openNetworks } from "#domain/access/place-networks.ts";
import { defined } from "#domain/defined.ts";
import type { UserId } from "#domain/ids.ts";
import type { User } from "#domain/people/user.ts";
import { isRefusal, type Refusal, refuse } from "#domain/refusal.ts";
import { changeSettings } from "#http/change-settings.ts";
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
  await stopPresumingSenders(context, request, actorOfUser("operator", user));
  return user;
}

/** Turns on strict senders, and makes a new place believe no bare user name. One that has a queue keeps its names. */
async function stopPresumingSenders(
  context: FirstRunContext,
  { asksNetworks }: ClaimRequest,
  by: Actor,
): Promise<void> {
  const { accounting, settings, config, log } = context;
  const warnIfRefused = (outcome: object | undefined): void => {
    if (isRefusal(outcome)) log.warn("a new place still presumes senders", { refused: outcome.refused });
  };
  const strict = "people.strictSenders";
  if (settings.list().some(({ name, source }) => name === strict && source === "default"))
    warnIfRefused(
      await changeSettings(context, { values: { [strict]: "true" }, ...signatureOf(by) }, config.language),
    );
  if (!asksNetworks || accounting.query({ name: "queues" }).length > 0) return;
  const networks = accounting.query({ name: "establishment" })?.networks ?? openNetworks;
  const description = { networks: { loginsElsewhere: false, ...networks } };
  warnIfRefused(await accounting.execute({ name: "set-establishment", by, description }));
}
