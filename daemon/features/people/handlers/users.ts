// Users: adding, changing, closing; their credentials.
import { defined } from "../../../domain/defined.ts";
import { type UnitKind, unitKinds } from "../../../domain/people/organisational-unit.ts";
import { isRefusal, type Refusal, refuse } from "../../../domain/refusal.ts";
import { noSuchUser, withActiveOrClosedUser, withUser } from "../../../http/find-user.ts";
import type { Handlers } from "../../../http/handler.ts";
import { encodeCursor, parseListQuery } from "../../../http/lists.ts";
import type { Outcome } from "../../../state/commands.ts";
import { buildPersonalUri } from "../../printers/index.ts";
import { closeUser } from "../account-closing.ts";
import { addCard } from "../cards.ts";
import { addQueueToken, removeQueueToken, setCode, setPassword, setPin } from "../credentials.ts";
import { addUser } from "../new-user.ts";
import type { UserView, userRoutes } from "../routes/users.ts";
import type { PeopleContext } from "../service.ts";
import { buildUserView, buildViewsWithStanding } from "../user-view.ts";
import { confirmCredentials } from "../credential-confirmation.ts";
import { finishInTurns, mapInTurns } from "../../../runtime/event-loop.ts";

/** Users are described in batches of this size, so that prices and rights are read once for each batch. */
const viewBatchSize = 10;

export const userHandlers: Handlers<typeof userRoutes, PeopleContext> = {
  "POST /api/v1/users": async (context, { body, by, me }) =>
    toViewOrRefusal(context, await addUser(context, body, by, me)),

  "GET /api/v1/users": async (context, { query, signal }) => {
    const paging = parseListQuery(query);
    if (isRefusal(paging)) return paging;
    const unit = parseUnitFilter(query);
    if (isRefusal(unit)) return unit;
    const { cannotPrint, quotaUsedUp, guests } = query;
    const search = { words: paging.words, guests, ...unit };
    const among =
      cannotPrint || quotaUsedUp
        ? await finishInTurns(
            context.accounting.query({ name: "hindered-people", cannotPrint, quotaUsedUp, ...search }),
            signal,
          )
        : undefined;
    const { users, total, next } = context.accounting.query({
      name: "people",
      ...paging,
      ...search,
      closed: query.closed,
      ...defined({ among }),
    });
    const batches = Map.groupBy(users, (_, n) => Math.floor(n / viewBatchSize)).values();
    const views = await mapInTurns(batches, (batch) =>
      query.standing
        ? buildViewsWithStanding(context, batch)
        : batch.map((user) => buildUserView(context, user)),
    );
    return {
      users: views.flat(),
      total,
      ...(next ? { next: encodeCursor(query.sort, next) } : {}),
    };
  },

  "GET /api/v1/users/{login}": (context, { params }) =>
    withActiveOrClosedUser(
      context,
      params.login,
      (user) => buildViewsWithStanding(context, [user])[0] as UserView,
    ),

  "PATCH /api/v1/users/{login}": (context, { params, body, by }) =>
    withUser(context, params.login, async (user) => {
      const { version, ...fields } = body;
      const expectedVersion = version === undefined ? {} : { version };
      const change = { ...fields, ...defined({ enteredEmail: fields.email }) };
      return toViewOrRefusal(
        context,
        await context.accounting.execute({
          name: "change-user",
          by,
          user: user.id,
          change,
          ...expectedVersion,
        }),
      );
    }),

  // Require the exact login, because closing an account cannot be undone.
  "DELETE /api/v1/users/{login}": async (context, { params, query, by }) => {
    const user = context.accounting.query({ name: "user-by-login", login: params.login });
    return user
      ? toViewOrRefusal(context, await closeUser(context.accounting, user, by, query.reason))
      : noSuchUser(params.login);
  },

  "POST /api/v1/users/{login}/cards": (context, { params, body, by }) =>
    withUser(context, params.login, async (user) =>
      toViewOrRefusal(context, await addCard(context, user, by, body)),
    ),

  "GET /api/v1/users/{login}/cards": (context, { params }) =>
    withUser(context, params.login, (user) => ({
      cards: [...context.accounting.query({ name: "cards", user: user.id })],
    })),

  "DELETE /api/v1/users/{login}/cards/{card}": (context, { params, by }) =>
    withUser(context, params.login, async (user) =>
      toViewOrRefusal(
        context,
        await context.accounting.execute({ name: "remove-card", by, user: user.id, index: params.card }),
      ),
    ),

  "POST /api/v1/users/{login}/cards/remove": (context, { params, body, by }) =>
    withUser(context, params.login, async (user) =>
      toViewOrRefusal(
        context,
        await context.accounting.execute({
          name: "remove-card",
          by,
          user: user.id,
          index: context.secrets.cardIndex(body.number),
        }),
      ),
    ),

  "POST /api/v1/users/{login}/confirmation": (context, { params, by }) =>
    withUser(context, params.login, async (user) =>
      toViewOrRefusal(context, await confirmCredentials(context, user, by)),
    ),

  "PUT /api/v1/users/{login}/code": (context, { params, body, by }) =>
    withUser(context, params.login, async (user) =>
      toViewOrRefusal(context, await setCode(context, user, body.code, by)),
    ),

  "PUT /api/v1/users/{login}/pin": (context, { params, body, by }) =>
    withUser(context, params.login, async (user) =>
      toViewOrRefusal(context, await setPin(context, user, body.pin, by)),
    ),

  "PUT /api/v1/users/{login}/password": (context, { params, body, by }) =>
    withUser(context, params.login, async (user) =>
      toViewOrRefusal(context, await setPassword(context, user, body.password, by)),
    ),

  "POST /api/v1/users/{login}/queue-tokens": (context, { params, body, by }) =>
    withUser(context, params.login, async (user) => {
      const token = await addQueueToken(context, user, body.queue, by);
      return isRefusal(token) ? token : { token, uri: await buildPersonalUri(context, body.queue, token) };
    }),

  "DELETE /api/v1/queue-tokens/{token}": (context, { params, by }) =>
    removeQueueToken(context, params.token, by),
};

/**
 * Returns the site, group, department or activity by which a query filters its results. Refuses a query that
 * names more than one.
 */
function parseUnitFilter(
  query: Partial<Record<UnitKind, string>>,
): { readonly unit?: { kind: UnitKind; name: string } } | Refusal {
  const [unit, another] = unitKinds.flatMap((kind) =>
    query[kind] === undefined ? [] : [{ kind, name: query[kind] }],
  );
  if (another) return refuse("bad-input", { field: another.kind, detail: "one-unit" });
  return unit ? { unit } : {};
}

const toViewOrRefusal = (context: PeopleContext, outcome: Outcome<"add-user">): UserView | Refusal =>
  isRefusal(outcome) ? outcome : buildUserView(context, outcome);
