// Users: adding, changing, closing; their credentials.
import { defined } from "../../../domain/defined.ts";
import type { UserId } from "../../../domain/ids.ts";
import { isRefusal, type Refusal, refuse } from "../../../domain/refusal.ts";
import { type UnitKind, unitKinds } from "../../../domain/unit.ts";
import { closePerson } from "../closing.ts";
import { uuidv7 } from "../../../runtime/random.ts";
import type { Outcome } from "../../../state/commands.ts";
import type { userRoutes, UserView } from "../routes/users.ts";
import type { Handlers } from "../../../http/handler.ts";
import { asked, cursorOf } from "../../../http/lists.ts";
import { personalUri } from "../../printers/index.ts";
import { endSessions } from "../../sign-in/index.ts";
import { noSuchUser, withAnybody, withUser } from "../../../http/find-user.ts";
import type { PeopleContext } from "../service.ts";
import { userView } from "../user-view.ts";
import { addCard } from "../cards.ts";

export const userHandlers: Handlers<typeof userRoutes, PeopleContext> = {
  "POST /api/v1/users": async (deps, { body, by, me }) => {
    const [site, another] = me?.scope?.sites ?? [];
    const user = uuidv7(deps.clock.now(), deps.random) as UserId;
    const { name, ...person } = body;
    return viewed(
      deps,
      await deps.accounting.execute({
        name: "add-user",
        by,
        user,
        // People whom a site's manager adds are there.
        ...(site === undefined || another !== undefined ? {} : { site }),
        ...person,
        displayName: name ?? body.login,
      }),
    );
  },

  "GET /api/v1/users": (deps, { query }) => {
    const wanted = asked(query);
    if (isRefusal(wanted)) return wanted;
    const unit = unitAsked(query);
    if (isRefusal(unit)) return unit;
    const { users, total, next } = deps.accounting.query({
      name: "people",
      ...wanted,
      ...unit,
      closed: query.closed,
      guests: query.guests,
    });
    return {
      users: users.map((user) => userView(deps, user)),
      total,
      ...(next ? { next: cursorOf(query.sort, next) } : {}),
    };
  },

  "GET /api/v1/users/{login}": (deps, { params }) =>
    withAnybody(deps, params.login, (user) => userView(deps, user)),

  "PATCH /api/v1/users/{login}": (deps, { params, body, by }) =>
    withUser(deps, params.login, async (user) => {
      const { version, ...fields } = body;
      const seen = version === undefined ? {} : { version };
      const change = { ...fields, ...defined({ enteredEmail: fields.email }) };
      return viewed(
        deps,
        await deps.accounting.execute({ name: "change-user", by, user: user.id, change, ...seen }),
      );
    }),

  // Closes a user by their exact login: an act that cannot be undone must not hit a guessed one.
  "DELETE /api/v1/users/{login}": async (deps, { params, query, by }) => {
    const user = deps.accounting.query({ name: "user-by-login", login: params.login });
    return user
      ? viewed(deps, await closePerson(deps.accounting, user, by, query.reason))
      : noSuchUser(params.login);
  },

  "POST /api/v1/users/{login}/cards": (deps, { params, body, by }) =>
    withUser(deps, params.login, async (user) => viewed(deps, await addCard(deps, user, by, body))),

  "GET /api/v1/users/{login}/cards": (deps, { params }) =>
    withUser(deps, params.login, (user) => ({
      cards: [...deps.accounting.query({ name: "cards", user: user.id })],
    })),

  "DELETE /api/v1/users/{login}/cards/{card}": (deps, { params, by }) =>
    withUser(deps, params.login, async (user) =>
      viewed(
        deps,
        await deps.accounting.execute({ name: "remove-card", by, user: user.id, index: params.card }),
      ),
    ),

  "POST /api/v1/users/{login}/cards/remove": (deps, { params, body, by }) =>
    withUser(deps, params.login, async (user) =>
      viewed(
        deps,
        await deps.accounting.execute({
          name: "remove-card",
          by,
          user: user.id,
          index: deps.secrets.cardIndex(body.number),
        }),
      ),
    ),

  "PUT /api/v1/users/{login}/code": (deps, { params, body, by }) =>
    withUser(deps, params.login, async (user) => {
      const index = deps.secrets.codeIndex(body.code);
      return viewed(
        deps,
        await deps.accounting.execute({
          name: "set-code",
          by,
          user: user.id,
          index,
          digits: body.code.length,
        }),
      );
    }),

  "PUT /api/v1/users/{login}/pin": (deps, { params, body, by }) =>
    withUser(deps, params.login, async (user) => {
      const pin = await deps.secrets.hashSecret(body.pin);
      return viewed(
        deps,
        await deps.accounting.execute({ name: "change-user", by, user: user.id, change: { pin } }),
      );
    }),

  "PUT /api/v1/users/{login}/password": (deps, { params, body, by }) =>
    withUser(deps, params.login, async (user) => {
      const password = await deps.secrets.hashSecret(body.password);
      const outcome = await deps.accounting.execute({
        name: "change-user",
        by,
        user: user.id,
        change: { password },
      });
      // A new password signs out every browser that used the old one.
      if (!isRefusal(outcome)) await endSessions(deps, user, by);
      return viewed(deps, outcome);
    }),

  "POST /api/v1/users/{login}/queue-tokens": (deps, { params, body, by }) =>
    withUser(deps, params.login, async (user) => {
      const token = deps.secrets.newToken();
      const hash = deps.secrets.tokenHash(token);
      const outcome = await deps.accounting.execute({
        name: "add-queue-token",
        by,
        user: user.id,
        hash,
        queue: body.queue,
      });
      return isRefusal(outcome) ? outcome : { token, uri: await personalUri(deps, body.queue, token) };
    }),

  "DELETE /api/v1/queue-tokens/{token}": (deps, { params, by }) => {
    const hash = deps.secrets.tokenHash(params.token);
    const user = deps.accounting.query({ name: "user-by-token", hash });
    if (!user) return refuse("no-such-thing", { kind: "personal queue", name: "" });
    return deps.accounting.execute({ name: "remove-queue-token", by, user: user.id, hash });
  },
};

/** Unit that a list is narrowed to. */
export function unitAsked(
  query: Partial<Record<UnitKind, string>>,
): { readonly unit?: { kind: UnitKind; name: string } } | Refusal {
  const [unit, another] = unitKinds.flatMap((kind) =>
    query[kind] === undefined ? [] : [{ kind, name: query[kind] }],
  );
  if (another) return refuse("bad-input", { field: another.kind, detail: "one-unit" });
  return unit ? { unit } : {};
}

const viewed = (deps: PeopleContext, outcome: Outcome<"add-user">): UserView | Refusal =>
  isRefusal(outcome) ? outcome : userView(deps, outcome);
