// Derives the route that previews each rehearsable route, and its handler.
import { isRefusal } from "#domain/refusal.ts";
import { toLowerStart } from "#words/format.ts";
import { previewRouteOf } from "#words/preview-route.ts";
import { type Handler, type HandlerTable, toEndpoint } from "./handler.ts";
import { describeConsequences, rehearse } from "./previews.ts";
import { type Route, usualSafeguards } from "./route.ts";
import { consequencesView } from "./schemas/consequences.ts";

type Routes = Readonly<Record<string, Route>>;

const listRehearsable = (routes: Routes): [string, Route][] =>
  Object.entries(routes).filter(([, route]) => route.rehearsable);

/** A preview takes the input and needs the permission of its route. It changes nothing, so it has no safeguards. */
export function withPreviewRoutes(routes: Routes): Routes {
  const previews = listRehearsable(routes).map(([name, { rehearsable, audit, summary, ...route }]) => {
    const preview = {
      en: `Preview: ${toLowerStart(summary.en)}`,
      fr: `Aperçu\u00a0: ${toLowerStart(summary.fr)}`,
    };
    return [
      previewRouteOf(name),
      { ...route, ...usualSafeguards, summary: preview, answer: consequencesView },
    ];
  });
  return { ...routes, ...Object.fromEntries(previews) };
}

export function withPreviewHandlers(routes: Routes, handlers: HandlerTable): HandlerTable {
  const previews = listRehearsable(routes).map(([name]) => [
    previewRouteOf(name),
    toPreview(toEndpoint(handlers[name]!).handle),
  ]);
  return { ...handlers, ...Object.fromEntries(previews) };
}

const toPreview =
  (handle: Handler<Route>): Handler<Route> =>
  async (core, call) => {
    const tried = rehearse(core);
    // Safeguards are tied to the actor object. With them, a preview could ask a second administrator for approval.
    const answer = await handle(tried, { ...call, by: { ...call.by } });
    if (isRefusal(answer)) return answer;
    return describeConsequences(tried, call.language, { hidesPeople: call.maySeePeople === false });
  };
