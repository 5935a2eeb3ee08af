// Serves the terminal without scripts to linked screens: a GET shows a page, and a POST presses a key and redirects.
import type { FastifyInstance, FastifyReply, FastifyRequest } from "fastify";
import { z } from "zod";
import { isRefusal } from "#domain/refusal.ts";
import { createBrowser, deriveCsrfToken, identifyScreen } from "#http/cookies-and-csrf.ts";
import { accessProblem } from "#http/error-responses.ts";
import { noteRequest } from "#http/refused-requests.ts";
import { formPageHeaders } from "#http/response-headers.ts";
import { acceptForms, limitBodyTime } from "#http/server.ts";
import { isSameSecret } from "#runtime/crypto/same-secret.ts";
import { maxTypedLength, type PageFrame, writePanelHtml } from "#terminals/panel/html.ts";
import type { PanelPage, PanelViewer } from "#terminals/panel/page.ts";
import type { TerminalHandle } from "#terminals/terminal.ts";
import { wordingOf } from "#terminals/walk-up/walk-up-text.ts";
import { allLanguages, say } from "#words/index.ts";
import { chooseLanguage, listOfferedLanguages } from "#words/offered-languages.ts";
import { buildKioskView } from "../kiosk-view.ts";
import type { KioskView } from "../routes/kiosk.ts";
import { linkBrowser } from "../screen-links.ts";
import type { TerminalsContext } from "../service.ts";
import { type PanelQuery, panelAddress, panelPath, panelQuery } from "./address.ts";
import { Panel } from "./panel.ts";

const maxFormBytes = 8 * 1024;
const retrySeconds = 3;

const formFields = z.looseObject({
  token: z.string(),
  typed: z.string().max(maxTypedLength).default(""),
  login: z.string().trim().max(maxTypedLength).default(""),
});

const panels = new WeakMap<TerminalHandle, Panel>();

export function addPanelPages(app: FastifyInstance, context: TerminalsContext): void {
  app.register(async (scope) => {
    scope.addHook("onRequest", async (request, reply) => {
      reply.headers(formPageHeaders);
      limitBodyTime(context, request);
    });
    scope.removeAllContentTypeParsers();
    acceptForms(scope, maxFormBytes);
    scope.route({
      method: ["GET", "POST"],
      url: panelPath,
      handler: (request, reply) => answer(context, request, reply),
    });
  });
}

async function answer(
  context: TerminalsContext,
  request: FastifyRequest,
  reply: FastifyReply,
): Promise<FastifyReply> {
  const parsed = panelQuery.safeParse(request.query).data;
  if (!parsed) return sendStale(context, reply);
  const { pressed, ...query } = parsed;
  await context.catchUp();
  const browser = createBrowser(request, reply);
  if (query.link !== undefined)
    return isRefusal(linkBrowser(context, browser, query.link))
      ? sendUnlinked(context, reply)
      : reply.redirect(panelPath, 303);
  const linked = await findPanel(context, request);
  if (!linked) return sendUnlinked(context, reply);
  const viewer = buildViewer(context, linked.view, query);
  // Old browsers know neither SameSite nor Origin, so only this signature keeps out the forms of other sites.
  const sign = (nonce = ""): string =>
    `${nonce}.${deriveCsrfToken(context, `${browser.shown("kiosk")} ${query.session} ${nonce}`)}`;
  if (request.method === "POST") {
    const form = formFields.safeParse(request.body).data;
    if (!form || !isSameSecret(sign(form.token.split(".")[0]), form.token)) return sendStale(context, reply);
    const next = await linked.panel.submit(query, { ...form, names: Object.keys(form) }, viewer);
    return reply.redirect(panelAddress({ ...next, pressed: "1" }), 303);
  }
  const shown = linked.panel.show(query, viewer);
  if (typeof shown === "string") return reply.redirect(pressed ? `${shown}&pressed=1` : shown, 303);
  const form = {
    address: panelAddress(query),
    token: sign(context.secrets.newToken()),
    nameOf: shown.nameOf,
  };
  const isSettling = pressed !== undefined;
  return sendPage(reply, shown.page, { language: viewer.language, reload: shown.reload, form, isSettling });
}

async function findPanel(context: TerminalsContext, request: FastifyRequest) {
  const principal = identifyScreen(context, request);
  noteRequest(request, { principal });
  if (principal.kind !== "kiosk") return undefined;
  const view = await buildKioskView(context, principal.terminal);
  const terminal = context.terminals.handle(principal.terminal);
  if (!terminal || isRefusal(view)) return undefined;
  const panel = panels.get(terminal) ?? new Panel(terminal, context.secrets.newToken().slice(0, 8));
  panels.set(terminal, panel);
  return { panel, view };
}

function buildViewer(
  context: TerminalsContext,
  kiosk: KioskView,
  { language = "", view, page }: PanelQuery,
): PanelViewer {
  const { currency, zone, hasReader, signInService, printers } = kiosk;
  const titles = new Map(Object.entries(kiosk.printerTitles));
  const printerName = (printer: string): string => titles.get(printer) ?? printer;
  const establishment = context.accounting.query({ name: "establishment" })?.name;
  return {
    ...wordingOf({ language: chooseLanguage(context, { language }), currency }),
    zone,
    origin: new URL(kiosk.portal).origin,
    printerName,
    place: [establishment, printerName(printers[0]?.name ?? kiosk.terminal)].filter(Boolean).join(" · "),
    languages: listOfferedLanguages(context) ?? allLanguages,
    hasReader,
    signInService,
    view,
    page,
  };
}

const sendPage = (reply: FastifyReply, page: PanelPage, frame: PageFrame): FastifyReply =>
  reply.type("text/html; charset=utf-8").send(writePanelHtml(page, frame));

/** The status is not 401, at which a browser may ask for a password. */
function sendUnlinked(context: TerminalsContext, reply: FastifyReply): FastifyReply {
  const language = chooseLanguage(context);
  noteRequest(reply.request, {
    principal: { kind: "anonymous" },
    problem: accessProblem(language, "not-authenticated"),
  });
  const page = { heading: say(language, "kiosk.unbound"), sentences: [say(language, "scriptless.unlinked")] };
  return sendPage(reply.code(403), page, { language });
}

/** A copier's browser may have no address bar, so the page leads back by itself. */
function sendStale(context: TerminalsContext, reply: FastifyReply): FastifyReply {
  const language = chooseLanguage(context);
  noteRequest(reply.request, { problem: accessProblem(language, "stale-page") });
  const reload = { seconds: retrySeconds, address: panelAddress({ session: "none" }) };
  return sendPage(reply.code(403), { heading: say(language, "scriptless.expired") }, { language, reload });
}
