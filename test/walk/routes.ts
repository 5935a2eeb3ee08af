// The API's routes under their short names, and their input as JSON schemas.
import { z } from "zod";
import { contract } from "#contract.ts";
import { withPreviewRoutes } from "#http/preview-routes.ts";
import type { Route } from "#http/route.ts";

export type Schema = z.core.JSONSchema.JSONSchema;
export type Part = "params" | "query" | "body";

const shorten = (name: string): string => name.replace(" /api/v1", " ");
const routes = new Map(
  Object.entries(withPreviewRoutes(contract)).map(([name, route]) => [shorten(name), route]),
);

/** Such as `PUT /printers/{printer}`. The derived previews are not among them: a demand sends those. */
export const routeNames: readonly string[] = Object.keys(contract).map(shorten);

export const findRoute = (name: string): Route | undefined => routes.get(name);
export const pathOf = (name: string): string => name.slice(name.indexOf(" ") + 1);
export const isReading = (name: string): boolean => name.startsWith("GET ");

const schemas = new Map<z.ZodType, Schema>();

export function schemaOf(name: string, part: Part): Schema {
  const shape = findRoute(name)?.[part];
  if (!shape) return {};
  const schema = schemas.get(shape) ?? z.toJSONSchema(shape, { io: "input", unrepresentable: "any" });
  schemas.set(shape, schema);
  return schema;
}

export const fieldsOf = (name: string, part: Part): Readonly<Record<string, Schema>> =>
  (schemaOf(name, part).properties ?? {}) as Record<string, Schema>;

/** Returns the route that lists what a path's parameter names: `GET /tills` for `till` in `/tills/{till}/count`. */
export function findListRoute(name: string, parameter: string): string | undefined {
  const list = `GET ${pathOf(name)
    .split(`/{${parameter}}`)[0]
    ?.replace(/\/\{kind\}$/, "")}`;
  return routes.has(list) ? list : undefined;
}
