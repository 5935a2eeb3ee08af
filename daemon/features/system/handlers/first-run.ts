// The first run after the first administrator: its progress, a reader for the first printer, a first job to see.
import { defined } from "../../../domain/defined.ts";
import type { TerminalName } from "../../../domain/ids.ts";
import { isRefusal, refuse } from "../../../domain/refusal.ts";
import { say } from "../../../words/index.ts";
import type { FirstRunView, firstRunRoutes } from "../routes/first-run.ts";
import type { Handlers } from "../../../http/handler.ts";
import { giveDevice } from "../../terminals/handlers/readers.ts";
import type { SystemContext } from "../service.ts";

export const firstRunHandlers: Handlers<typeof firstRunRoutes, SystemContext> = {
  "GET /api/v1/first-run": (deps) => viewed(deps),

  "PUT /api/v1/first-run": async (deps, { body }) => {
    const { step, ...made } = body;
    if (step === "done") await deps.firstRun.end();
    else await deps.firstRun.reached({ step, ...made });
    return viewed(deps);
  },

  "POST /api/v1/first-run/terminal": async (deps, { body, by, language }) => {
    const reader = await readyReader(deps);
    if (reader === undefined) {
      const found = (await deps.terminals.unused()).find(({ kind, known }) => kind === "reader" && known);
      if (!found) return { restarts: false };
      // A terminal named after its printer: there is no other yet.
      const place = { name: body.printer as string as TerminalName, printers: [body.printer] };
      const made = await deps.accounting.propose({ name: "set-terminal", by, terminal: place });
      if (isRefusal(made)) return made;
      const { driver, vendorId, productId, serialNumber, port } = found;
      const device = { driver, vendorId, productId, ...defined({ serialNumber, port }) };
      const given = await giveDevice(deps, { terminal: place.name, by: by.name, language }, device);
      return isRefusal(given) ? given : { terminal: place.name, restarts: false };
    }
    const known = deps.accounting.ask({ name: "terminals" }).find(({ name }) => name === reader);
    const printers = [...new Set([...(known?.printers ?? []), body.printer])];
    const terminal = await deps.accounting.propose({
      name: "set-terminal",
      by,
      terminal: { name: reader, printers },
    });
    return isRefusal(terminal) ? terminal : { terminal: reader, restarts: false };
  },

  "POST /api/v1/first-run/test-print": async (deps, { body, language, browser }) => {
    const user = deps.accounting.ask({ name: "user-by-login", login: body.login });
    if (!user || user.closed) return refuse("no-such-thing", { kind: "user", name: body.login });
    const queue = deps.accounting.ask({ name: "default-queue" });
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
    if (!deps.accounting.ask({ name: "terminal", terminal: params.terminal }))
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

/** The terminal of the first reader that works; devices are named after it: hall/keyboard-wedge. */
async function readyReader(deps: SystemContext): Promise<TerminalName | undefined> {
  const reader = (await deps.status()).devices.find(
    ({ kind, state }) => kind === "reader" && state === "ready",
  );
  return reader?.name.split("/")[0] as TerminalName | undefined;
}
