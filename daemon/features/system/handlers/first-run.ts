// The first run after the first administrator: its progress, a reader for the first printer, a first job to see.
import { readyReader, setUpFirstTerminal } from "../first-terminal.ts";
import { defined } from "../../../domain/defined.ts";
import { isRefusal, refuse } from "../../../domain/refusal.ts";
import { say } from "../../../words/index.ts";
import type { FirstRunView, firstRunRoutes } from "../routes/first-run.ts";
import type { Handlers } from "../../../http/handler.ts";
import type { SystemContext } from "../service.ts";

export const firstRunHandlers: Handlers<typeof firstRunRoutes, SystemContext> = {
  "GET /api/v1/first-run": (deps) => viewed(deps),

  "PUT /api/v1/first-run": async (deps, { body }) => {
    const { step, ...made } = body;
    if (step === "done") await deps.firstRun.end();
    else await deps.firstRun.reached({ step, ...made });
    return viewed(deps);
  },

  "POST /api/v1/first-run/terminal": (deps, { body, by, language }) =>
    setUpFirstTerminal(deps, body.printer, { by, language }),

  "POST /api/v1/first-run/test-print": async (deps, { body, language, browser }) => {
    const user = deps.accounting.query({ name: "user-by-login", login: body.login });
    if (!user || user.closed) return refuse("no-such-thing", { kind: "user", name: body.login });
    const queue = deps.accounting.query({ name: "default-queue" });
    if (!queue) return refuse("no-such-thing", { kind: "queue", name: "" });
    const title = say(language, "first-run.test.title");
    const job = await deps.upload({
      user,
      queue,
      title,
      address: browser.address,
      document: deps.testDocument(),
      declared: undefined,
    });
    return isRefusal(job) ? job : { job: job.number };
  },

  "POST /api/v1/terminals/{terminal}/card-readings": async (deps, { params, signal }) => {
    if (!deps.accounting.query({ name: "terminal", terminal: params.terminal }))
      return refuse("no-such-thing", { kind: "terminal", name: params.terminal });
    const number = await deps.terminals.nextCard(
      params.terminal,
      AbortSignal.any([signal, deps.clock.timeout(cardWaitMs)]),
    );
    return number === undefined ? {} : { number };
  },
};

/** Waiting time for a card, which the user may have to find; the page asks again. */
const cardWaitMs = 30_000;

async function viewed(deps: SystemContext): Promise<FirstRunView> {
  const { step, printer, person } = deps.firstRun.state() ?? {};
  const reader = await readyReader(deps);
  return {
    open: step !== undefined,
    ...defined({ step, printer, person, reader }),
  };
}
