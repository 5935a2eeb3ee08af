// Tests that no list in a form stops at its first page: a file with a picker searches a paged route, or reads it whole.
import assert from "node:assert/strict";
import { globSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { test } from "node:test";
import { z } from "zod";
import { contract } from "#contract.ts";

const root = join(import.meta.dirname, "../..");
/** `PersonSelect` asks the box itself. */
const pickerPattern =
  /<(?!PersonSelect)(\w*Select|\w*SelectField|Autocomplete|TagsInput|Radio|RadioField)\b|type="radio"/;
/** A request that searches, names its rows, goes on to further pages, or only counts. */
const reachesAllPattern = /\b(search|names|after|before|limit: 1)\b/;

/** The routes that can be searched, and leave rows out unless they are. */
const pagedRoutes = Object.entries(contract).flatMap(([name, route]) => {
  const query = "query" in route ? route.query : undefined;
  if (!(query instanceof z.ZodObject) || !("search" in query.shape)) return [];
  const { limit }: Partial<Record<string, z.ZodType>> = query.shape;
  return limit === undefined || z.safeParse(limit, undefined).data !== undefined ? [name] : [];
});

/** Lists the paged routes of which a file with a picker reads only the first page. */
function listCutRoutes(source: string): string[] {
  if (!pickerPattern.test(source)) return [];
  const requests = source.matchAll(/\b(?:useApi|callApi|apiQuery)\(\s*"(GET [^"]+)"([^;]*)/g);
  return [...requests].flatMap(([, route = "", options = ""]) =>
    pagedRoutes.includes(route) && !reachesAllPattern.test(options) ? [route] : [],
  );
}

test("a picker that is fed by the first page of a list is found", () => {
  const picker = (request: string): string[] =>
    listCutRoutes(`const { data } = useApi(${request}); <Select />`);
  for (const route of ["GET /api/v1/sites", "GET /api/v1/users/{login}/purses"]) {
    assert.deepEqual(picker(`"${route}", { query: { limit: 1000 } }`), [route]);
    assert.deepEqual(picker(`"${route}", { query: { search } }`), []);
  }
});

test("no picker of the pages is fed by the first page of a list alone", () => {
  const cut = globSync("webui/{admin,portal,kiosk,shared}/**/*.tsx", { cwd: root }).flatMap((file) =>
    listCutRoutes(readFileSync(join(root, file), "utf8")).map((route) => `${file}: ${route}`),
  );
  assert.deepEqual(cut, [], "search the route as the text is typed, or read all of it with fetchAllPages");
});
