// Vite plugin that fills `shared/route-table.ts` from the API's contract. A page thus knows the limits of its
// routes without loading their schemas.
import type { Plugin } from "vite";
import type { Route } from "#http/route.ts";
import { contract } from "../daemon/contract.ts";
import { readAppSources } from "./catalogue-parts.ts";
import type { FieldLimits, RouteFacts } from "./shared/route-table.ts";

/** Creates the plugin for one app: admin, portal or kiosk. */
export const routeFactsPlugin = (app: string): Plugin => ({
  name: "quoin-route-facts",
  load: {
    filter: { id: /\/shared\/route-table\.ts$/ },
    handler: () => {
      const source = readAppSources(app).join("\n");
      return writeRouteTable(keepUsedLimits(buildRouteTable(source), source));
    },
  },
});

const writeRouteTable = (table: Record<string, RouteFacts>): string =>
  `export const routeTable = ${JSON.stringify(table)};`;

export const writeWholeRouteTable = (): string =>
  writeRouteTable(buildRouteTable(JSON.stringify(Object.keys(contract))));

const limitLookup = /\b(minLength|maxLength|maximum|maxItems)Of\(\s*"([^"]+)",\s*"([^"]+)"/g;

/** Describes the routes that `source` names. Throws if it asks for a limit that the schema does not set. */
export function buildRouteTable(source: string): Record<string, RouteFacts> {
  const table = Object.fromEntries(
    Object.entries<Route>(contract)
      .filter(([name]) => source.includes(`"${name}"`))
      .map(([name, route]) => [name, describeRoute(route)]),
  );
  for (const [, limit, route = "", field = ""] of source.matchAll(limitLookup))
    if (table[route]?.fields[field]?.[limit as keyof FieldLimits] === undefined)
      throw new Error(`a page asks for the ${limit} of "${field}", which ${route} does not set`);
  return table;
}

/** Keeps the limits that `source` asks for, and the lengths of the fields that it can bind by name. */
function keepUsedLimits(table: Record<string, RouteFacts>, source: string): Record<string, RouteFacts> {
  const asked = new Set(
    Array.from(source.matchAll(limitLookup), ([, , route, field]) => `${route} ${field}`),
  );
  const keep = (route: string, path: string, limits: FieldLimits): [string, FieldLimits][] => {
    if (asked.has(`${route} ${path}`)) return [[path, limits]];
    const { maxLength } = limits;
    const isBindable = !route.startsWith("GET ") && source.includes(`${path.split(".").at(-1)}"`);
    return maxLength !== undefined && isBindable ? [[path, { maxLength }]] : [];
  };
  return Object.fromEntries(
    Object.entries(table).map(([route, facts]) => {
      const fields = Object.entries(facts.fields).flatMap(([path, limits]) => keep(route, path, limits));
      return [route, { ...facts, fields: Object.fromEntries(fields) }];
    }),
  );
}

function describeRoute({ subject, repeat, params, query, body }: Route): RouteFacts {
  const fields: Record<string, FieldLimits> = {};
  for (const part of [params, query, body]) {
    const schema = part?.toJSONSchema({ io: "input", unrepresentable: "any" });
    if (schema) collectLimits(schema as Schema, "", fields);
  }
  return { subject, repeat, fields };
}

/** The parts of a JSON schema that lead to limits. */
interface Schema extends FieldLimits {
  readonly properties?: Readonly<Record<string, Schema>>;
  readonly additionalProperties?: Schema | false;
  readonly $ref?: string;
  readonly $defs?: Readonly<Record<string, Schema>>;
  readonly pattern?: string;
  readonly const?: unknown;
  readonly items?: Schema;
  readonly anyOf?: readonly Schema[];
  readonly oneOf?: readonly Schema[];
}

/**
 * The items of a list have the list's path. Where the variants of a union differ, the wider limit counts; a
 * path such as `action(watermark).message` names one variant.
 */
function collectLimits(
  schema: Schema,
  path: string,
  fields: Record<string, FieldLimits>,
  named = schema.$defs,
): void {
  for (const limit of ["minLength", "maxLength", "maximum", "maxItems"] as const) {
    const figure = schema[limit] ?? lengthsOf(schema.pattern)[limit];
    if (figure === undefined || figure === Number.MAX_SAFE_INTEGER) continue;
    const widen = limit === "minLength" ? Math.min : Math.max;
    fields[path] = { ...fields[path], [limit]: widen(figure, fields[path]?.[limit] ?? figure) };
  }
  const { properties = {}, additionalProperties, items, anyOf = [], oneOf = [] } = schema;
  for (const [name, field] of Object.entries(properties))
    collectLimits(field, path === "" ? name : `${path}.${name}`, fields, named);
  const referred = named?.[schema.$ref?.replace("#/$defs/", "") ?? ""];
  for (const inner of [referred, additionalProperties, items, ...anyOf, ...oneOf])
    if (inner) collectLimits(inner, path, fields, named);
  for (const variant of oneOf) {
    const tag = Object.values(variant.properties ?? {})[0]?.const;
    if (tag !== undefined) collectLimits(variant, `${path}(${tag})`, fields, named);
  }
}

/** Reads the lengths of a pattern that repeats one class of characters, after a first character or not. */
function lengthsOf(pattern = ""): FieldLimits {
  const [, first, least, most] =
    /^\^(\[[^\]]+\])?(?:\[[^\]]+\]|\\[dw])\{(\d+),(\d+)\}\$$/.exec(pattern) ?? [];
  const extra = first === undefined ? 0 : 1;
  return most === undefined ? {} : { minLength: Number(least) + extra, maxLength: Number(most) + extra };
}
