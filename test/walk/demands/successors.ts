// A thing that is made under an old name is treated as one with a fresh name. The demand makes such a twin, compares
// what the API shows of the two, and removes the twin again.
import { isDeepStrictEqual } from "node:util";
import type { Demand } from "../demand.ts";
import { findRoute, pathOf, routeNames } from "../routes.ts";
import type { Site } from "../site.ts";
import { isDone, isRequest, type Json, type Request } from "../steps.ts";
import { leftOut } from "../unwalked.ts";
import { listDifferences, readView } from "../views.ts";

/** What happened under a name stays under it. */
const history =
  /history|timeline|unexplained|lines|receipts|\/data$|codes$|windows-scripts|\/screen$|people$/;
/**
 * Drawn anew for each thing, counted on under its name as a till's cash book is, or plugged in under that name by a
 * box's own settings. The first queue of a site is its default.
 */
const ownFields = [
  "id",
  "version",
  "uuid",
  "askedAt",
  "createdAt",
  "ever",
  "receipts",
  "held",
  "beyond",
  "devices",
  "default",
];

const removedNames = new WeakMap<Site, Set<string>>();

/** Hides both names in both views, since the request may have the old one in another field too. */
const withoutNames = (view: Json, ...names: string[]): Json =>
  view &&
  JSON.parse(
    JSON.stringify(view, (key, value) => (ownFields.includes(key) ? undefined : value)).replaceAll(
      new RegExp(`\\b(${names.join("|")})\\b`, "g"),
      "NAME",
    ),
  );

/** Returns the path of the thing that a request may add, with its parameter and name. */
function findAdded({ route, params, body }: Request): readonly [string, string, string] | undefined {
  if (route === "POST /users") return ["/users/{login}", "login", body.login];
  const parameter = /^PUT \/[\w-]+\/\{(\w+)\}$/.exec(route)?.[1];
  return parameter && findRoute(`DELETE ${pathOf(route)}`)
    ? [pathOf(route), parameter, params[parameter]]
    : undefined;
}

export const successors: Demand = {
  async watch(site, action, complain) {
    if (!isRequest(action) || site.isCut) return undefined;
    const removed = removedNames.get(site) ?? new Set();
    removedNames.set(site, removed);
    if (action.route.startsWith("DELETE"))
      return (answer) => {
        if (isDone(answer)) removed.add(`${pathOf(action.route)} ${Object.values(action.params ?? {})}`);
      };
    const [path = "", parameter = "", name = ""] = findAdded(action) ?? [];
    // The default prices have their name as their meaning. A grant or a lease is named after what it belongs to.
    if (!removed.has(`${path} ${name}`) || name === "default" || /grants|leases/.test(path)) return undefined;
    const about = (each: string): Request => ({
      as: "token",
      route: `PUT ${path}`,
      params: { [parameter]: each },
    });
    const before = await readView(site, about(name));
    // A list of people has brought the name back.
    if (before && !before.closed) return void removed.delete(`${path} ${name}`);
    return async (answer) => {
      if (!isDone(answer)) return;
      removed.delete(`${path} ${name}`);
      const twin = `twin-${site.box.core.accounting.revision}`;
      // Two groups may not have the same title, so a title that the request gives is not compared.
      const title = action.body?.title ? { title: twin } : undefined;
      const twinInput = action.params
        ? { params: { [parameter]: twin }, ...(title && { body: { ...action.body, ...title } }) }
        : { body: { ...action.body, login: twin } };
      if (action.body?.makeDefault || !isDone(await site.insist({ ...action, ...twinInput }))) return;
      const below = routeNames.filter(
        (route) => route.startsWith(`GET ${path}/`) && !history.test(route) && !(route in leftOut),
      );
      for (const route of [undefined, ...below]) {
        const read = async (each: string): Promise<Json> =>
          withoutNames(
            await (route ? site.read(route, about(each)) : readView(site, about(each))),
            name,
            twin,
          );
        const [old, fresh] = [await read(name), await read(twin)].map((view) =>
          title && view ? { ...view, ...title } : view,
        );
        if (!isDeepStrictEqual(old, fresh))
          complain(
            `${route ?? path} shows an old name otherwise than a fresh one`,
            listDifferences(old, fresh),
          );
      }
      await site.insist({ ...about(twin), route: `DELETE ${path}` });
    };
  },
};
