// No list is cut without saying so, and its pages together are the whole list. Any route with a `limit` is tried.
import type { Demand } from "../demand.ts";
import { fieldsOf, findRoute, isReading } from "../routes.ts";
import { isDone, isRequest, type Json } from "../steps.ts";
import { listDifferences } from "../views.ts";

const pageSize = 2;
const maxPages = 6;

/** An answer says that there is more by a cursor, a mark, a row for the rest, or a count above its rows. */
const saysMore = (page: Json, shown: number): boolean =>
  page.next !== undefined ||
  page.more === true ||
  page.left > 0 ||
  page.rows?.some((row: Json) => row.isRest) ||
  (page.total ?? page.outline?.found) > shown;

export const wholeLists: Demand = {
  watch: (site, action, complain) => async (answer) => {
    if (!isRequest(action) || !isReading(action.route) || !isDone(answer)) return;
    const { route } = action;
    const parameters = fieldsOf(route, "query");
    // The log grows by being read.
    if (!("limit" in parameters) || route === "GET /log" || findRoute(route)?.file) return;
    const read = async (more: object): Promise<Json> =>
      (await site.perform({ ...action, query: { ...action.query, ...more } })).json;
    const readWhole = () => read({ limit: Math.min(100, parameters["limit"]?.maximum ?? 100) });
    const whole = await readWhole();
    let page = await read({ limit: pageSize });
    const field = Object.keys(whole).find(
      (key) => Array.isArray(whole[key]) && whole[key].length > page[key]?.length,
    );
    if (field === undefined) return;
    if (!saysMore(page, Math.min(pageSize, page[field].length)))
      complain(`${route} is cut without saying so`, Object.keys(page));
    if (
      typeof whole.total === "number" &&
      whole.total !== page.total &&
      (await readWhole()).total !== page.total
    )
      complain(`${route} has a total that depends on the page`, [whole.total, page.total]);
    const cursor = ["after", "before"].find((name) => name in parameters);
    if (cursor === undefined || page.next === undefined || whole.next !== undefined) return;
    const limit = Math.max(pageSize, Math.ceil(whole[field].length / maxPages));
    const rows = [...page[field]];
    for (let n = 0; n <= maxPages && page.next !== undefined; n++) {
      page = await read({ limit, [cursor]: page.next });
      rows.push(...(page[field] ?? []));
    }
    // A timeline has the waiting jobs on its first page, however old they are.
    const sort = (list: Json[]): Json[] =>
      route.endsWith("/timeline") ? list.toSorted((a, b) => a.id.localeCompare(b.id)) : list;
    const [first] = listDifferences(sort(rows), sort(whole[field]));
    // The box may have finished some work between the readings.
    if (first && listDifferences(whole, await readWhole(), [field]).length === 0)
      complain(`the pages of ${route} are not the whole list`, [
        first[0],
        listDifferences(first[1], first[2]),
      ]);
  },
};
