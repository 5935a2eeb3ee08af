// Adds a user at an operator's request.
import type { Core } from "#core.ts";
import type { Actor } from "#domain/access/actor.ts";
import { defaultPlaceOf } from "#domain/access/role-permissions.ts";
import type { UserId } from "#domain/ids.ts";
import type { User } from "#domain/people/user.ts";
import { type Refusal, refuse } from "#domain/refusal.ts";
import type { Call } from "#http/handler.ts";
import { uuidv7 } from "#runtime/random.ts";
import { namesNewField } from "#state/fields/field-facts.ts";
import { userFields } from "#state/fields/people.ts";
import type { userRoutes } from "./routes/users.ts";
import { withStoredUnitNames } from "./typed-units.ts";

type NewUser = Call<(typeof userRoutes)["POST /api/v1/users"]>["body"];

/** Adds a user. `operator` is the signed-in user who adds them, absent for a token or the Unix socket. */
export async function addUser(
  { accounting, clock, random }: Core,
  { name, ...person }: NewUser,
  by: Actor,
  operator: User | undefined,
): Promise<User | Refusal> {
  if (namesNewField(userFields, person) && !accounting.query({ name: "every-box-updated" }))
    return refuse("upgrade-under-way");
  return accounting.execute({
    name: "add-user",
    by,
    user: uuidv7(clock.now(), random) as UserId,
    ...defaultPlaceOf(operator?.scope),
    ...withStoredUnitNames({ accounting }, person),
    displayName: name ?? person.login,
  });
}
