// Finds what the API shows of the thing that a request changes.
import { isDeepStrictEqual } from "node:util";
import { findListRoute, findRoute, pathOf } from "./routes.ts";
import type { Site } from "./site.ts";
import { isDone, type Json, type Request, rowsOf } from "./steps.ts";

/** Returns the thing's own view, or else its row in the list. Undefined if it does not exist, or has no view. */
export async function readView(site: Site, { as, route, params = {} }: Request): Promise<Json> {
  const own = `GET ${pathOf(route)}`;
  const parameter = /\{(\w+)\}$/.exec(route)?.[1];
  if (findRoute(own)?.who === "person") {
    const answer = await site.perform({ as, route: own, params });
    return isDone(answer) ? answer.json : undefined;
  }
  // A quota's own route shows its use, and the list its terms.
  if (findRoute(own) && !findRoute(own)?.file && !route.includes("/quotas/")) {
    const view = await site.read(own, { params });
    return view?.source?.name === undefined ? view : view.source;
  }
  const list = parameter && findListRoute(route, parameter);
  if (!list || findRoute(list)?.who !== "operator") return undefined;
  return rowsOf(await site.read(list, { params }), list).find(
    (row) => (row[parameter] ?? row.name) === params[parameter] && (!params.kind || row.kind === params.kind),
  );
}

/** Lists the fields in which two views differ, each with both values. By default, all fields are compared. */
export const listDifferences = (
  a: Json,
  b: Json,
  fields = Object.keys({ ...a, ...b }),
): [string, Json, Json][] =>
  fields
    .filter((field) => !isDeepStrictEqual(a?.[field], b?.[field]))
    .map((field) => [field, a?.[field], b?.[field]]);
