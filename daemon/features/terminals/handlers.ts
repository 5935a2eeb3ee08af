// The API handlers of the terminals feature.

import type { Core } from "#core.ts";
import { defined } from "#domain/defined.ts";
import { toCents } from "#domain/money/money.ts";
import type { ReaderProfile } from "#domain/printers/reader-profile.ts";
import { badInput, isRefusal, notFound, type Refusal, refuse } from "#domain/refusal.ts";
import { boxOrigin } from "#features/network/index.ts";
import { creditSize } from "#http/approvals/request-size.ts";
import { completeView } from "#http/complete-view.ts";
import { refuseFields } from "#http/error-responses.ts";
import type { Call, Handlers } from "#http/handler.ts";
import { removeWithSuccessor } from "#http/successors.ts";
import { mapInTurns } from "#runtime/event-loop.ts";
import { actAtVoter } from "#runtime/voter-act.ts";
import { findTerminalBox } from "#settings/terminal-boxes.ts";
import { cardFormText } from "#words/card-form.ts";
import type { Language } from "#words/index.ts";
import { say } from "#words/index.ts";
import { alignTerminalSetting, removeReaderProfile } from "./device-settings.ts";
import { refuseUnknownTerminal } from "./find-terminal.ts";
import { buildKioskView, listTerminalPrinters } from "./kiosk-view.ts";
import { panelAddress } from "./panel/address.ts";
import type { KioskScreen } from "./routes/kiosk.ts";
import type { ReaderProfileView } from "./routes/readers.ts";
import type { simulationRoutes } from "./routes/simulation.ts";
import type { routes } from "./routes.ts";
import { addScreen, changeScreen, linkBrowser, offerScreenCode } from "./screen-links.ts";
import { streamScreen } from "./screen-stream.ts";
import type { TerminalsContext } from "./service.ts";
import type { Simulation } from "./simulation.ts";
import { fetchReport, findPlainOrigin, listPluggedInHere } from "./site/box-reports.ts";
import { actOnDevice, findOtherBox } from "./site/device-acts.ts";
import { listPlaces, listPluggedInEverywhere } from "./site/site-devices.ts";
import { checkSameBox } from "./site/split-terminal.ts";
import { buildScreenView, buildTerminalView } from "./terminal-view.ts";
import { readReceiptKey } from "./walk-up/links.ts";
import { useCopierTicket } from "./walk-up/phone-tickets.ts";
import { buildVisitReceipt } from "./walk-up/receipt.ts";
import { buildWholeReceipt, describeOwnReceipt, giveVoucherByKey } from "./walk-up/whole-visit.ts";

type Routes = typeof simulationRoutes;

const readerSearchMs = 30_000;

export const handlers: Handlers<typeof routes, TerminalsContext> = {
  // Insert simulated coins at a terminal and return a user's coins.

  "POST /api/v1/terminals/{terminal}/coins": {
    // The box books the coin in its own name, so no command of the caller shows the money.
    measure: (_, { body }) => creditSize(body.amount),
    handle: (context, call) => actOnDevice("insertCoin", context, call),
  },

  "POST /api/v1/terminals/{terminal}/coin-trial": (context, call) => actOnDevice("tryCoin", context, call),

  "POST /api/v1/kiosk/coins": async (context, { terminal, body }) =>
    (await context.terminals.insert(terminal, toCents(body.amount))) ?? { done: true },

  "POST /api/v1/kiosk/coins/return": (context, { terminal }) =>
    context.terminals.giveBack(terminal) ?? { done: true },

  // The phone of a visitor who photocopies.

  "GET /api/v1/me/visit/copier": (context, { query, by }) => useCopierTicket(context, query.ticket, by),

  "POST /api/v1/me/visit/copier": async (context, { me, body, by }) => {
    if (me.visit === undefined) return notFound("visit", me.login);
    const outcome = await useCopierTicket(context, body.ticket, by, "opens");
    return isRefusal(outcome) ? outcome : { done: true };
  },

  "POST /api/v1/visits/receipt": async (context, { body, browser }) => {
    const rows = readReceiptKey(context, body.key);
    const receipt = rows
      ? buildVisitReceipt(context, rows)
      : await buildWholeReceipt(context, body, browser.address);
    if (isRefusal(receipt)) return receipt;
    return receipt
      ? { ...receipt, currency: context.currency, zone: context.zone }
      : notFound("receipt", "QR");
  },

  "GET /api/v1/me/visit/receipt": (context, { me }) =>
    me.visit === undefined ? notFound("visit", me.login) : describeOwnReceipt(context, me.id),

  "POST /api/v1/visits/receipt/voucher": (context, { body, browser }) =>
    actAtVoter(giveVoucherByKey, context, { ...body, address: browser.address }),

  // Kiosks: touch screens beside a printer that run a web page bound to one terminal.

  "GET /api/v1/terminals/{terminal}/screens": (context, { params }) => ({
    screens: context.accounting
      .query({ name: "screens", terminal: params.terminal })
      .map(({ id, createdAt, needsTls }) => ({
        id,
        createdAt,
        unencrypted: !needsTls,
        undecided: needsTls === undefined,
      })),
  }),

  "POST /api/v1/terminals/{terminal}/screens": async (context, { params, query, by, browser, language }) => {
    const other = findOtherBox(context, query.box ?? findTerminalBox(context, params.terminal));
    if (isRefusal(other)) return other;
    const elsewhere = checkSameBox(context, params.terminal, other?.id ?? context.box);
    if (elsewhere) return elsewhere;
    const report = other && (await fetchReport(context, other.id, language));
    if (other && !report) return refuse("box-silent", { name: other.name });
    const origin = context.certificates.publicName === undefined ? browser.origin : undefined;
    const usual = report?.origin ?? boxOrigin(context, "this-box", origin);
    const box = query.unencrypted ? (report ? report.plainOrigin : findPlainOrigin(context)) : usual;
    if (box === undefined) return badInput("unencrypted", "no-plain-pages");
    const token = await addScreen(context, params.terminal, by, { needsTls: !query.unencrypted });
    if (isRefusal(token)) return token;
    // A touch screen's token goes in the URL fragment, which browsers never send, so no log or proxy sees it.
    return { token, address: `${box}/kiosk#${token}`, panelAddress: box + panelAddress({ link: token }) };
  },

  "POST /api/v1/screen-code": (context, { body: { terminal, printer }, by, browser }) => {
    const elsewhere = checkSameBox(context, terminal, context.box);
    if (elsewhere) return elsewhere;
    const origin = context.certificates.publicName === undefined ? browser.origin : undefined;
    const box = boxOrigin(context, "this-box", origin);
    const { code, lastsMs } = offerScreenCode(context, { name: terminal, printers: [printer] }, by);
    return { address: `${box}/e/${code}`, lastsMs };
  },

  "DELETE /api/v1/terminals/{terminal}/screens/{screen}": (context, { params, by }) =>
    changeScreen(context, "remove-screen", params.terminal, params.screen, by),

  "POST /api/v1/terminals/{terminal}/screens/{screen}/unencrypted": (context, { params, by }) =>
    changeScreen(context, "allow-plain-screen", params.terminal, params.screen, by),

  "POST /api/v1/kiosk": async (context, { body, browser }) => {
    const token = context.screenCode.couldBe(body.token)
      ? await context.screenCode.redeem(body.token, browser.address)
      : body.token;
    const terminal = isRefusal(token) ? token : linkBrowser(context, browser, token);
    return isRefusal(terminal) ? terminal : buildKioskView(context, terminal);
  },

  "GET /api/v1/kiosk": (context, { terminal }) => buildKioskView(context, terminal),

  "GET /api/v1/kiosk/live": (context, { terminal, signal }) => {
    const linked = context.accounting.query({ name: "screens", terminal });
    const draw = (): string | undefined => {
      // The screen that was unlinked may be this one. Any other connects again.
      if (linked.some(({ id }) => !context.accounting.query({ name: "screen", id }))) return undefined;
      const screen = context.terminals.view(terminal) as KioskScreen | undefined;
      return (
        screen &&
        JSON.stringify({
          screen,
          printers: listTerminalPrinters(context, terminal),
          cards: context.terminals.cards(terminal),
        })
      );
    };
    return streamScreen(context, terminal, draw, signal) ?? refuseUnknownTerminal(terminal);
  },

  "POST /api/v1/kiosk/keys": async (context, { terminal, body }) =>
    (await context.terminals.press(terminal, body.keys, body.cards)) ?? { done: true },

  "POST /api/v1/kiosk/touch": async (context, { terminal, body }) =>
    (await context.terminals.touch(terminal, body.touch, body.cards)) ?? { done: true },

  "POST /api/v1/kiosk/sign-in": async (context, { terminal, body }) =>
    (await context.terminals.signIn(terminal, body.login, body.secret)) ?? { done: true },

  "POST /api/v1/kiosk/unlock": async (context, { terminal, body }) =>
    (await context.terminals.unlock(terminal, body.secret)) ?? { done: true },

  "POST /api/v1/kiosk/activity": async (context, { terminal, body }) =>
    (await context.terminals.searchActivity(terminal, body.search)) ?? { done: true },

  "POST /api/v1/kiosk/read": async (context, { terminal, body }) =>
    (await context.terminals.read(terminal, body.message)) ?? { done: true },

  "POST /api/v1/kiosk/card": async (context, { terminal, body }) =>
    (await context.terminals.card(terminal, body.number)) ?? { done: true },

  // Reader profiles and the devices of terminals. Devices are stored in their box's `terminals` setting.

  "GET /api/v1/devices": async (context, { language }) => ({ places: await listPlaces(context, language) }),

  "GET /api/v1/discovery/devices": async (context, { query }) => ({
    devices: await (query.allBoxes ? listPluggedInEverywhere : listPluggedInHere)(context),
    ...(context.simulation ? { simulated: true } : {}),
  }),

  "POST /api/v1/discovery/card-readings": async ({ terminals, clock }, { body, signal }) => {
    const candidates = (await terminals.unused()).filter(
      ({ kind, known }) => kind === "reader" && (known || body.unrecognised),
    );
    const ended = AbortSignal.any([signal, clock.timeout(readerSearchMs)]);
    const found = candidates.length > 0 ? await terminals.findReader(candidates, ended) : undefined;
    if (!found) return {};
    // The card has shown which of the drivers that could fit is right.
    const { could: _could, ...device } = found.device;
    return { found: { device, number: found.number } };
  },

  "GET /api/v1/reader-profiles": ({ accounting }, { language }) => ({
    profiles: Object.values(accounting.query({ name: "reader-profiles" })).map((profile) =>
      toReaderProfileView(profile, language),
    ),
  }),

  "PUT /api/v1/reader-profiles/{profile}": async (
    { accounting, terminals },
    { params, body: { form }, by, language },
  ) => {
    const problem = terminals.formProblem(form);
    if (problem !== undefined)
      return refuseFields([{ field: "form", detail: say(language, `detail.form-${problem}`) }]);
    const outcome = await accounting.execute({
      name: "set-reader-profile",
      by,
      profile: params.profile,
      form,
    });
    return isRefusal(outcome) ? outcome : toReaderProfileView({ name: params.profile, form }, language);
  },

  "DELETE /api/v1/reader-profiles/{profile}": (context, { params: { profile }, by }) =>
    removeReaderProfile(context, profile, by),

  "POST /api/v1/terminals/{terminal}/forms": (context, call) => actOnDevice("learn", context, call),

  "POST /api/v1/terminals/{terminal}/devices": async (context, call) => {
    const { params, query, body, by } = call;
    // A device on a cable is at the box that was asked. One on the network goes to the box of its terminal.
    const isOnCable = (body.vendorId ?? body.port) !== undefined;
    const box =
      query.box ?? (isOnCable ? undefined : findTerminalBox(context, params.terminal)) ?? context.box;
    const other = findOtherBox(context, box);
    if (isRefusal(other)) return other;
    const added = await actOnDevice("add", context, { ...call, query: { box } });
    if (!isRefusal(added) && (body.kind || body.options))
      await context.paymentDevices.addTill(params.terminal, by, other?.id);
    return added;
  },

  "PATCH /api/v1/terminals/{terminal}/devices/{device}": (context, call) =>
    actOnDevice("change", context, call),

  "DELETE /api/v1/terminals/{terminal}/devices/{device}": (context, call) =>
    actOnDevice("remove", context, call),

  // The demo controls below a kiosk's screen. They are all refused unless simulated devices are enabled.

  "GET /api/v1/kiosk/simulation": (context, call) => {
    const simulation = requireSimulation(context);
    if ("refused" in simulation) return simulation;
    return {
      coins: context.terminals.simulated(call.terminal, "cash"),
      copier: context.copiers.panel(call.terminal) !== undefined,
      cards: simulation.cards.map(({ name, number }) => ({ name, number })),
      printers: simulation
        .printers(listPrinterNames(context, call))
        .map(({ sides, ...printer }) => ({ ...printer, sides: [...sides] })),
    };
  },

  "PUT /api/v1/kiosk/simulation/printers/{printer}": async (context, call) => {
    const simulation = requireSimulation(context);
    if ("refused" in simulation) return simulation;
    const { printer } = call.params;
    if (!listPrinterNames(context, call).includes(printer)) return notFound("printer", printer);
    return (await simulation.setTrouble(printer, call.body.trouble)) ?? { done: true };
  },

  "GET /api/v1/kiosk/simulation/sides/{side}": async (context, call) => {
    const simulation = requireSimulation(context);
    if ("refused" in simulation) return simulation;
    const { side } = call.params;
    return (await simulation.picture(listPrinterNames(context, call), side)) ?? notFound("side", side);
  },

  // Set up terminals, show their screens, and send them simulated cards and keys.

  "GET /api/v1/terminals": async (context, { language }) => ({
    terminals: await mapInTurns(context.accounting.query({ name: "terminals" }), (terminal) =>
      buildTerminalView(context, terminal, language),
    ),
  }),

  "PUT /api/v1/terminals/{terminal}": async (context, { params, body, by, language }) => {
    const { version, ...settings } = body;
    const terminal = { name: params.terminal, ...settings };
    const outcome = await context.accounting.execute({
      name: "set-terminal",
      by,
      terminal,
      ...defined({ version }),
    });
    if (isRefusal(outcome)) return outcome;
    await alignTerminalSetting(context, { terminal: outcome.name, by, language }, outcome.printers);
    return buildTerminalView(context, outcome, language);
  },

  "DELETE /api/v1/terminals/{terminal}": (context, { params: { terminal }, query: { successor }, by }) =>
    removeWithSuccessor(context, { kind: "terminal", name: terminal }, successor, by, ({ accounting }, by) =>
      accounting.execute({ name: "remove-terminal", by, terminal }),
    ),

  "GET /api/v1/terminals/{terminal}/screen": (context, { params, language }) =>
    buildScreenView(context, params.terminal, language),

  "GET /api/v1/terminals/{terminal}/live": (context, { params, language, signal }) => {
    const first = buildScreenView(context, params.terminal, language);
    if (isRefusal(first)) return first;
    const draw = (): string | undefined => {
      const screen = buildScreenView(context, params.terminal, language);
      return isRefusal(screen) ? undefined : JSON.stringify(screen);
    };
    return streamScreen(context, params.terminal, draw, signal) ?? refuseUnknownTerminal(params.terminal);
  },

  "POST /api/v1/terminals/{terminal}/card": async (context, { params, body, language }) =>
    (await context.terminals.card(params.terminal, body.number)) ??
    buildScreenView(context, params.terminal, language),

  "POST /api/v1/terminals/{terminal}/keys": async (context, { params, body, language }) =>
    (await context.terminals.keys(params.terminal, body.keys)) ??
    buildScreenView(context, params.terminal, language),
};

const toReaderProfileView = (profile: ReaderProfile, language: Language): ReaderProfileView =>
  completeView({ ...profile, sentence: cardFormText(language, profile.form) });

const requireSimulation = (context: TerminalsContext): Simulation | Refusal =>
  context.simulation ??
  refuse("no-such-thing", { kind: "device", name: "simulation", settings: "devices: { simulated: true }" });

const listPrinterNames = (
  core: Core,
  { terminal }: Pick<Call<Routes["GET /api/v1/kiosk/simulation"]>, "terminal">,
) => core.accounting.query({ name: "terminal", terminal })?.printers ?? [];
