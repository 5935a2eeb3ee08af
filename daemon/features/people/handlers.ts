// The API handlers of the people feature.

import type { Core } from "#core.ts";
import { isOwnDevice, isSessionExpired } from "#domain/access/session-lifetime.ts";
import { defined } from "#domain/defined.ts";
import type { PrinterName, UserId } from "#domain/ids.ts";
import { normalizeLogin } from "#domain/people/login.ts";
import { searchTextOfUnit, type UnitKind, unitKinds } from "#domain/people/organisational-unit.ts";
import { badInput, isRefusal, notFound, type Refusal, refuse } from "#domain/refusal.ts";
import { boxOrigin } from "#features/network/index.ts";
import { buildPersonalUri, listQueueAddresses } from "#features/printers/index.ts";
import { buildSessionView, describeDevice, openSession, openVisitSession } from "#features/sign-in/index.ts";
import { noSuchUser, withActiveOrClosedUser, withUser } from "#http/find-user.ts";
import type { Caller, Handlers } from "#http/handler.ts";
import { encodeCursor, type ListQuery, paginateRows, parseListQuery } from "#http/lists.ts";
import { withProgress } from "#http/long-requests/progress.ts";
import { runResumably } from "#http/long-requests/resumable.ts";
import { toRefusalField } from "#http/previews.ts";
import { finishInTurns, mapInTurns } from "#runtime/event-loop.ts";
import type { Outcome } from "#state/commands.ts";
import { namesNewField } from "#state/fields/field-facts.ts";
import { userFields } from "#state/fields/people.ts";
import { placeCharges } from "#words/place-usage.ts";
import { closeUser, tryErasure } from "./account-closing.ts";
import { joinAccounts } from "./account-joining.ts";
import { previewUserAct } from "./act-preview.ts";
import { listAllMatches } from "./all-matches.ts";
import { actOnUsers, amountOfUserAct, measureUserAct } from "./bulk-user-actions.ts";
import { nameCardHolder, toPeopleSearch } from "./card-lookup.ts";
import { addCard, refuseIfOtherPatrons, toStoredCard } from "./cards.ts";
import { confirmCredentials } from "./credential-confirmation.ts";
import {
  addQueueToken,
  changeOwnPassword,
  removeQueueToken,
  setCode,
  setPassword,
  setPin,
} from "./credentials.ts";
import { addGuest, measureGuest } from "./guests.ts";
import { buildMeView, listUsablePrinters, toMyPrinterView, toPriceFields } from "./me-view.ts";
import { ensureDepartmentGroup, measureLinks } from "./nested-groups.ts";
import { addUser } from "./new-user.ts";
import { addTypedCard } from "./own-card.ts";
import { endOwnSession } from "./own-sessions.ts";
import type { UnitChange } from "./routes/units.ts";
import type { UserView } from "./routes/users.ts";
import type { routes } from "./routes.ts";
import type { PeopleContext } from "./service.ts";
import { assignUserCode } from "./sign-in-code-generator.ts";
import { giveSlips } from "./slips/giving.ts";
import { requestPasswordReset } from "./slips/password-reset.ts";
import { previewSlips } from "./slips/plan.ts";
import { withStoredUnitNames } from "./typed-units.ts";
import { measureRemoval, removeUnit } from "./unit-removal.ts";
import { buildUnitDetails, toUnitView } from "./unit-view.ts";
import { listUnits, setUnit } from "./units.ts";
import { buildUserDetails, buildUserView, buildViewsWithStanding } from "./user-view.ts";
import { computeVisitBill, priceVisitDocuments } from "./visit-bill.ts";
import { giveRestAsVoucher } from "./visit-voucher.ts";
import { describeVisit, listUnusedVouchers, listVisitors } from "./visitor-list.ts";

interface NamedUnit {
  readonly params: { readonly name: string };
}

interface UnitToRemove extends NamedUnit {
  readonly query: { readonly successor?: string };
}

const createUnitHandlers = (kind: UnitKind) => ({
  list: async (
    core: Core,
    { query }: { readonly query: ListQuery<"name" | "members"> & { readonly names?: string } },
  ) => {
    const units = listUnits(core, kind, query.names?.split("\n"));
    const page = await finishInTurns(
      paginateRows(units, query, {
        id: ({ unit }) => unit.name,
        text: ({ unit }) => searchTextOfUnit(unit),
        columns: {
          // Closed activities pile up over the years, so they come last.
          name: ({ unit }) => `${kind === "activity" && unit.closed ? 1 : 0}${unit.title ?? unit.name}`,
          members: ({ members }) => members,
        },
      }),
    );
    if (isRefusal(page)) return page;
    const { rows, ...rest } = page;
    return { units: await mapInTurns(rows, (found) => toUnitView(core, found)), ...rest };
  },

  one: (core: Core, { params }: NamedUnit) => {
    const [found] = listUnits(core, kind, [params.name]);
    return found ? buildUnitDetails(core, found) : notFound(kind, params.name);
  },

  set: async (
    core: Core,
    { params, body, by }: NamedUnit & { readonly body: UnitChange } & Pick<Caller, "by">,
  ) => {
    const found = await setUnit(core, { kind, name: params.name }, body, by);
    return isRefusal(found) ? found : buildUnitDetails(core, found);
  },

  remove: (core: Core, { params, query, by }: UnitToRemove & Pick<Caller, "by">) =>
    removeUnit(core, { kind, ...params, ...query }, by),

  measureRemoval: (core: Core, { params, query }: UnitToRemove) =>
    measureRemoval(core, { kind, ...params, ...query }),
});

const groups = createUnitHandlers("group");

const departments = createUnitHandlers("department");

const activities = createUnitHandlers("activity");

const sites = createUnitHandlers("site");

export const handlers: Handlers<typeof routes, PeopleContext> = {
  // Makes accounts for guests.

  "POST /api/v1/guests": {
    measure: (context, { body }) => measureGuest(context, body),
    handle: async (context, { body, by }) => {
      const guest = await addGuest(context, body, by);
      if (isRefusal(guest)) return guest;
      return { user: buildUserView(context, guest.user), code: guest.code, page: boxOrigin(context, "site") };
    },
  },

  // A user's account in the portal, and the list of printers.

  "GET /api/v1/me": (context, { me, language }) => buildMeView(context, me, language),

  "PATCH /api/v1/me": async (context, { me, body, by, language }) => {
    const user = await context.accounting.execute({ name: "change-user", by, user: me.id, change: body });
    return isRefusal(user) ? user : buildMeView(context, user, language);
  },

  "PUT /api/v1/me/password": async (context, { me, session, body, by, browser }) => {
    const user = await changeOwnPassword(context, me, body, { by, browser, session });
    return isRefusal(user) ? user : { done: true };
  },

  "POST /api/v1/me/code": async (context, { me, by }) => {
    const code = await assignUserCode(context, me.id, by);
    return isRefusal(code) ? code : { code };
  },

  "POST /api/v1/me/confirmation": async (context, { me, by, language }) => {
    const user = await confirmCredentials(context, me, by);
    return isRefusal(user) ? user : buildMeView(context, user, language);
  },

  "PUT /api/v1/me/pin": async (context, { me, body, by, language }) => {
    const user = await setPin(context, me, body.pin, by);
    return isRefusal(user) ? user : buildMeView(context, user, language);
  },

  "GET /api/v1/me/browsers": (context, { me, session }) => ({
    browsers: context.accounting
      .query({ name: "sessions", user: me.id })
      .filter((each) => !isSessionExpired(each, context.clock.now()))
      .map(({ user: _user, ...browser }) => ({ ...browser, current: browser.id === session.id })),
  }),

  "DELETE /api/v1/me/browsers/{browser}": (context, { me, params, by }) =>
    endOwnSession(context, me, params.browser, by),

  "GET /api/v1/me/printers": async (context, { me, language }) => {
    const printers = context.printers.conditions();
    const prices = context.accounting.query({ name: "own-prices", user: me.id });
    const queues = context.accounting.query({ name: "queues" });

    return {
      printers: await mapInTurns(listUsablePrinters(context, queues), (printer) => ({
        ...toMyPrinterView(printer, queues, printers, language),
        ...toPriceFields(prices?.get(printer.name)),
      })),
      queues: await listQueueAddresses(context),
    };
  },

  // A user's own cards in the portal.

  "GET /api/v1/me/cards": (context, { me }) => {
    const reading = context.cardReading.of(me.id);
    const ends = reading?.number === undefined ? {} : { ends: toStoredCard(context, reading.number).ends };
    return {
      cards: [...context.accounting.query({ name: "cards", user: me.id })],
      terminals: context.accounting.query({ name: "terminals" }).map(({ name }) => name),
      ...(reading ? { reading: { terminal: reading.terminal, ...ends } } : {}),
    };
  },

  "POST /api/v1/me/cards": async (context, { me, body, by, browser: { address } }) => {
    const number = body.number ?? context.cardReading.of(me.id)?.number;
    if (number === undefined) return notFound("card", me.login);
    const user = await (body.number === undefined
      ? addCard(context, me, by, { ...body, number })
      : addTypedCard(context, me, { ...body, number }, { by, address }));
    if (isRefusal(user)) return user;
    context.cardReading.end(me.id);
    return { done: true };
  },

  "DELETE /api/v1/me/cards/{card}": async (context, { me, params, by }) => {
    const user = await context.accounting.execute({
      name: "remove-card",
      by,
      user: me.id,
      index: params.card,
    });
    return isRefusal(user) ? user : { done: true };
  },

  "POST /api/v1/me/cards/reading": (context, { me, body }) => {
    const { terminal } = body;
    if (!context.accounting.query({ name: "terminal", terminal })) return notFound("terminal", terminal);
    return context.cardReading.begin(me.id, terminal)
      ? { done: true }
      : refuse("still-in-use", { kind: "terminal", name: terminal, readsCard: 1 });
  },

  "DELETE /api/v1/me/cards/reading": (context, { me }) => {
    context.cardReading.end(me.id);
    return { done: true };
  },

  // Self-registration.

  "GET /api/v1/registration": ({ registration }) => ({
    open: registration.isOpen,
    domains: [...registration.domains],
  }),

  "POST /api/v1/registration": ({ registration }, { body, browser, language }) =>
    registration.begin(body, browser.address, language),

  "POST /api/v1/registration/confirmation": async (context, { body, browser, language }) => {
    const { token, code, password, ownDevice } = body;
    const user = await context.registration.finish({ token, code, password }, browser.address, language);
    return isRefusal(user)
      ? user
      : openSession(context, user, browser, { password, ...defined({ ownDevice }) });
  },

  // Gives slips and mails links.

  "POST /api/v1/password-reset": (context, { body: { login }, browser: { address }, language }) =>
    requestPasswordReset(context, { login, address, language }),
  "POST /api/v1/slips/preview": (context, { body, language }) => previewSlips(context, body, language),
  "POST /api/v1/slips": (context, { body, by, language }) => giveSlips(context, body, by, language),

  // Sites, groups, departments and activities: one set of handlers for the four.

  "GET /api/v1/groups": groups.list,
  "GET /api/v1/groups/{name}": groups.one,
  "PUT /api/v1/groups/{name}": {
    measure: (core, { params, body }) => measureLinks(core, params.name, body),
    handle: groups.set,
  },
  "DELETE /api/v1/groups/{name}": { measure: groups.measureRemoval, handle: groups.remove },
  "GET /api/v1/departments": departments.list,
  "GET /api/v1/departments/{name}": departments.one,
  "PUT /api/v1/departments/{name}": departments.set,
  "POST /api/v1/departments/{name}/group": async (core, { params, by }) => {
    const found = await ensureDepartmentGroup(core, params.name, by);
    return isRefusal(found) ? found : buildUnitDetails(core, found);
  },
  "DELETE /api/v1/departments/{name}": { measure: departments.measureRemoval, handle: departments.remove },
  "GET /api/v1/activities": async (context, call) => {
    const page = await activities.list(context, call);
    if (isRefusal(page)) return page;
    const { activityGroups = [], needsActivity = false } =
      context.accounting.query({ name: "establishment" }) ?? {};
    return { ...page, activityGroups: [...activityGroups], needsActivity };
  },
  "GET /api/v1/activities/{name}": activities.one,
  "PUT /api/v1/activities/{name}": activities.set,
  "DELETE /api/v1/activities/{name}": activities.remove,
  "GET /api/v1/sites": sites.list,
  "GET /api/v1/sites/{name}": sites.one,
  "PUT /api/v1/sites/{name}": sites.set,
  "DELETE /api/v1/sites/{name}": sites.remove,

  // Users: adding, changing, closing; their credentials.

  "POST /api/v1/users": async (context, { body, by, me }) =>
    toViewOrRefusal(context, await addUser(context, body, by, me)),

  "GET /api/v1/users": async (context, call) => {
    const { query, signal } = call;
    const paging = parseListQuery(query);
    if (isRefusal(paging)) return paging;
    const unit = parseUnitFilter(query);
    if (isRefusal(unit)) return unit;
    const { cannotPrint, quotaUsedUp, guests, withoutGuests, activityUnasked = false } = query;
    const typed = toPeopleSearch(context, call, query.search);
    const search = { ...typed, guests, withoutGuests, activityUnasked, ...unit };
    const hindered =
      cannotPrint || quotaUsedUp
        ? await finishInTurns(
            context.accounting.query({ name: "hindered-people", cannotPrint, quotaUsedUp, ...search }),
            signal,
          )
        : undefined;
    const among = query.withRole
      ? new Set(
          context.accounting
            .query({ name: "role-holders" })
            .map(({ id }) => id)
            .filter((id) => hindered?.has(id) ?? true),
        )
      : hindered;
    const asked = {
      name: "people",
      ...paging,
      ...search,
      closed: query.left || query.closed,
      owed: query.closed,
      ...defined({ among }),
    } as const;
    const all = query.all ? await listAllMatches(context, asked, signal) : undefined;
    if (isRefusal(all)) return all;
    const { users, total, next } = context.accounting.query(asked);
    return {
      ...defined({ all }),
      users: query.standing
        ? await finishInTurns(buildViewsWithStanding(context, users))
        : await mapInTurns(users, (user) => buildUserView(context, user)),
      total,
      ...(next ? { next: encodeCursor(query.sort, next) } : {}),
    };
  },

  "GET /api/v1/users/{login}": (context, { params, query, by, language }) =>
    withActiveOrClosedUser(context, params.login, async (user) => ({
      ...buildUserDetails(context, user, by),
      ...toRefusalField(context, query.erasure && (await tryErasure(context, user, by)), language),
    })),

  "PATCH /api/v1/users/{login}": (context, { params, body, by }) =>
    withUser(context, params.login, async (user) => {
      const { version, suspension, ...fields } = body;
      if (namesNewField(userFields, body) && !context.accounting.query({ name: "every-box-updated" }))
        return refuse("upgrade-under-way");
      const expectedVersion = defined({ version });
      const change = {
        ...withStoredUnitNames(context, fields),
        ...defined({
          enteredEmail: fields.email,
          suspension: suspension && { ...suspension, zone: context.zone },
        }),
      };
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

  "POST /api/v1/users/{login}/join": (context, { params, body, by }) =>
    withActiveOrClosedUser(context, params.login, ({ id: from, login, joinedFrom }) =>
      // The names of an account that was joined lead to the one that stayed, which they must not end.
      joinedFrom && ![from, login].includes(normalizeLogin(params.login))
        ? refuse("cannot-join", { joined: login })
        : withActiveOrClosedUser(context, body.into, async ({ id: into }) =>
            toViewOrRefusal(context, await joinAccounts(context.accounting, { by, from, into })),
          ),
    ),

  "POST /api/v1/users/{login}/cards": (context, { params, body, ...caller }) =>
    withUser(context, params.login, async (user) => {
      const outcome =
        refuseIfOtherPatrons(context, user, body.number) ?? (await addCard(context, user, caller.by, body));
      return toViewOrRefusal(context, nameCardHolder(context, caller, body.number, outcome));
    }),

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

  "POST /api/v1/users/{login}/cards/remove": (context, { params, body, ...caller }) =>
    withUser(context, params.login, async (user) => {
      const outcome = await context.accounting.execute({
        name: "remove-card",
        by: caller.by,
        user: user.id,
        index: context.secrets.cardIndex(body.number),
      });
      return toViewOrRefusal(context, nameCardHolder(context, caller, body.number, outcome));
    }),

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
      return isRefusal(token)
        ? token
        : { token, uri: await buildPersonalUri(context, user, body.queue, token) };
    }),

  "DELETE /api/v1/queue-tokens/{token}": (context, { params, by }) =>
    removeQueueToken(context, params.token, by),

  // Applies one action to many users.

  "POST /api/v1/users/acts": {
    measure: (core, { body }) => measureUserAct(core, body.users, body.what),
    amount: (_, { body }) => amountOfUserAct(body.users, body.what),
    handle: (core, call) =>
      runResumably(core, "POST /api/v1/users/acts", call, (context) =>
        actOnUsers(context, call.body.users as UserId[], call.body.what, call),
      ),
  },
  "POST /api/v1/users/acts/preview": (core, { body, ...request }) =>
    withProgress(core, { ...request, isPreview: true }, (context) =>
      previewUserAct(context, body.users as UserId[], body.what, request),
    ),

  // Visits, in which somebody prints without an account.

  "GET /api/v1/visitors": (context, { query }) => listVisitors(context, query),

  "GET /api/v1/visits": ({
    visits: { isOpen, queue },
    mailedVisits,
    documentFormats,
    accounting,
    config,
    zone,
    currency,
  }) => ({
    open: isOpen,
    zone,
    currency,
    ...defined({ mailAddress: mailedVisits.isOpen ? config.mailToPrint.address : undefined }),
    keepHours: config.visits.keepHours,
    prices:
      isOpen && queue && placeCharges()
        ? [...accounting.query({ name: "visitor-prices", queue, group: config.visits.group })]
        : [],
    documentFormats: [...documentFormats],
  }),

  "POST /api/v1/visits/link": (context, { browser, body: { link } }) => {
    const user = context.mailedVisits.findByLink(link);
    return user?.visit === undefined ? notFound("visit", "") : openVisitSession(context, user, browser);
  },

  "POST /api/v1/visits": async (context, { browser, body, language }) => {
    const token = context.secrets.newToken();
    const hash = context.secrets.tokenHash(token);
    const device = describeDevice(context, browser.agent, body.ownDevice);
    const user = await context.visits.begin({ hash, address: browser.address, ...device, language });
    if (isRefusal(user)) return user;
    context.recordSecurityEvent({ kind: "sign-in", way: "web", user, address: browser.address });
    browser.remember("session", token, isOwnDevice(device));
    return buildSessionView(context, user, hash);
  },

  "GET /api/v1/me/visit": (context, { me, language }) => {
    const code = me.visit === undefined ? undefined : context.visits.codeOf(me);
    if (code === undefined || me.endsAt === undefined) return notFound("visit", me.login);
    const bill = computeVisitBill(context, me);
    const documents = bill.printer
      ? priceVisitDocuments(context, me, bill.printer as PrinterName, language)
      : [];
    const { tills, machine } = context.accounting.query({ name: "places-to-pay" });
    const payAt = !machine ? "desk" : tills.length > 0 ? "either" : "machine";
    const [printed, vouchers] = [describeVisit(context, me).pages, listUnusedVouchers(context, me.id)];
    return { endsAt: me.endsAt, code, bill, documents, payAt, printed, vouchers };
  },

  "PATCH /api/v1/me/visit": async (context, { me, by, body: { printer } }) => {
    const visitor = await context.accounting.execute({
      name: "choose-visit-printer",
      by,
      user: me.id,
      printer,
    });
    return isRefusal(visitor) ? visitor : computeVisitBill(context, visitor);
  },

  "POST /api/v1/me/visit/voucher": (context, { me, by, id }) => giveRestAsVoucher(context, me.id, by, id),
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
  if (another) return badInput(another.kind, "one-unit");
  return unit ? { unit } : {};
}

const toViewOrRefusal = (context: PeopleContext, outcome: Outcome<"add-user">): UserView | Refusal =>
  isRefusal(outcome) ? outcome : buildUserView(context, outcome);
