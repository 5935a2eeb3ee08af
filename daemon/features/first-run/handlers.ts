// The API handlers of the first-run feature.

import type { Core } from "#core.ts";
import { actorOfUser } from "#domain/access/actor.ts";
import { kindOf } from "#domain/boxes/establishment.ts";
import { defined } from "#domain/defined.ts";
import { isRefusal, notFound, refuse } from "#domain/refusal.ts";
import { makeRecoveryCode, openSession } from "#features/sign-in/index.ts";
import type { Handlers } from "#http/handler.ts";
import { placePresets } from "#words/place-kinds.ts";
import { claimBox } from "./box-claim.ts";
import { describeSchool, listFirstSteps } from "./checklist.ts";
import { findReaderTerminal, setUpFirstTerminal } from "./first-terminal.ts";
import { describeReadiness } from "./readiness.ts";
import type { FirstRunView } from "./routes/first-run.ts";
import type { routes } from "./routes.ts";
import type { FirstRunContext } from "./service.ts";
import { buildSetupNotice } from "./setup-notice.ts";
import { releaseTestPrint, submitTestPrint } from "./test-print.ts";

export const handlers: Handlers<typeof routes, FirstRunContext> = {
  // The first-run wizard after the administrator is created: its progress, a card reader for the first
  // printer, and a test print.

  "GET /api/v1/first-run": (context) => buildFirstRunView(context),

  "PUT /api/v1/first-run": async (context, { body }) => {
    const { step, ...made } = body;
    if (step === "done") await context.firstRun.end();
    else await context.firstRun.reached({ step, ...made });
    return buildFirstRunView(context);
  },

  "GET /api/v1/first-run/steps": async (context) => ({ steps: await listFirstSteps(context) }),

  "PUT /api/v1/first-run/steps/{step}": async (context, { params, body, by }) => {
    if (params.step === "backup" && !context.accounting.query({ name: "every-box-updated" }))
      return refuse("upgrade-under-way");
    const outcome = await context.accounting.execute({ name: "decline-first-step", by, ...params, ...body });
    return isRefusal(outcome) ? outcome : { steps: await listFirstSteps(context) };
  },

  "GET /api/v1/first-run/school": async (context, { query, language, me }) => {
    const school = describeSchool(context, language);
    const readiness = query.readiness ? await describeReadiness(context, school, me?.id) : undefined;
    const isCardTaken = query.card === undefined ? undefined : hasOtherOwner(context, query.card, me?.id);
    return { ...school, ...defined({ readiness, isCardTaken }) };
  },

  "GET /api/v1/school": (context, { language }) => {
    const { pupils, staff } = describeSchool(context, language);
    const keepIfExists = (each: typeof pupils) =>
      context.accounting.query({ name: "unit", kind: "group", unit: each.group }) && each;
    const isStaffOnly =
      placePresets[kindOf(context.accounting.query({ name: "establishment" }))].audience === "none";
    return defined({ pupils: keepIfExists(pupils), staff: keepIfExists(staff), isStaffOnly });
  },

  "POST /api/v1/first-run/terminal": (context, { body, by, language }) =>
    setUpFirstTerminal(context, body.printer, { by, language }),

  "POST /api/v1/first-run/test-print": async (context, { body, by, language, browser }) => {
    const test = await submitTestPrint(context, body.login, { address: browser.address, language, by });
    if (isRefusal(test)) return test;
    const { job, isRefunded } = test;
    const refusal = body.printer && (await releaseTestPrint(context, job.id, body.printer, by));
    return refusal || { job: job.number, ...(!isRefunded && { staysCharged: true as const }) };
  },

  "POST /api/v1/terminals/{terminal}/card-readings": async (context, { params, signal }) => {
    if (!context.accounting.query({ name: "terminal", terminal: params.terminal }))
      return notFound("terminal", params.terminal);
    const number = await context.terminals.nextCard(
      params.terminal,
      AbortSignal.any([signal, context.clock.timeout(cardWaitMs)]),
    );
    if (number === undefined) return {};
    return isCardOfHiddenUser(context, number) ? refuse("card-taken") : { number };
  },

  // Creates the first administrator of a new box.

  "GET /api/v1/setup": async (context) => ({
    open: context.setup.isOpen(),
    name: (await context.status()).name,
    currency: context.currency,
    zone: context.zone,
    language: context.config.language,
  }),

  "GET /api/v1/setup/notice": async (context, { language }) =>
    buildSetupNotice(context, await context.status(), language),

  "POST /api/v1/setup": async (context, { body, browser }) => {
    const user = await claimBox(context, body, browser.address);
    if (isRefusal(user)) return user;
    const session = await openSession(context, user, browser);
    if (isRefusal(session)) return session;
    const made = await makeRecoveryCode(context, user, actorOfUser("user", user));
    return isRefusal(made) ? session : { ...session, recoveryCode: made.code };
  },

  "POST /api/v1/setup/membership": async ({ setup, cluster }, { body, browser, language }) => {
    if (!setup.isOpen()) return refuse("already-claimed");
    // A member would take its journal and its documents to whoever made the token.
    if ((await cluster.view(language)).role !== "alone") return refuse("cluster-already");
    const by = { kind: "operator", name: "setup" } as const;
    const refusal = (await setup.check(body.code, browser.address)) ?? (await cluster.join(body.token, by));
    return refusal ?? { done: true };
  },
};

/**
 * How long one request waits for a card to be tapped on the reader. The web page repeats the request after
 * that.
 */
const cardWaitMs = 30_000;

async function buildFirstRunView(context: FirstRunContext): Promise<FirstRunView> {
  const { step, printer, person } = context.firstRun.state() ?? {};
  const reader = await findReaderTerminal(context);
  return {
    open: step !== undefined,
    ...defined({ step, printer, person, reader }),
  };
}

function hasOtherOwner({ accounting, secrets }: Core, number: string, caller: string | undefined): boolean {
  const owner = accounting.query({ name: "user-by-card", indexes: secrets.cardIndexes(number) });
  return owner !== undefined && owner.id !== caller;
}

/** Tells whether a card belongs to somebody outside the caller's scope, whose number they must not learn. */
function isCardOfHiddenUser({ accounting, secrets, scope }: Core, number: string): boolean {
  const indexes = secrets.cardIndexes(number);
  return (
    scope !== undefined &&
    accounting.query({ name: "card", indexes }) !== undefined &&
    accounting.query({ name: "user-by-card", indexes }) === undefined
  );
}
