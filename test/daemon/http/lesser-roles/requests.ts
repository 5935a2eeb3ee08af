// Generates requests from the table of routes and their schemas, so that a new route is tried without a
// change here. Fields with a known name get the names of things that exist; the others follow their schema.
import { z } from "zod";
import { contract } from "#contract.ts";
import { hasPermission, type Permission, scopesGrantPermission } from "#domain/access/role-permissions.ts";
import type { User } from "#domain/people/user.ts";
import { type Route, requiredPermission } from "#http/route.ts";
import { testStart } from "#test/fakes/clock.ts";
import type { LesserCaller } from "./callers.ts";
import { logins, type School } from "./school.ts";

/** Returns a whole number from 0 to `below` - 1. */
export type Dice = (below: number) => number;

export interface GeneratedRequest {
  readonly route: string;
  readonly method: string;
  readonly path: string;
  readonly body?: unknown;
  readonly raw?: string;
}

const routes: Readonly<Record<string, Route>> = contract;

/**
 * Routes that end the caller's session, wait for a person or a timer, start a thread or write the settings. The walk through all
 * routes in `test/e2e/privacy/titles.test.ts` reads the files of reports.
 */
const leftOut =
  /^DELETE \S+\/session$|\/live$|card-readings$|cards\/reading$|report-files|^GET \S+\/file$|diagnostics$|\{terminal\}\/devices/;

/** Lists the routes that let this caller in. */
export function listOpenRoutes({ key, roles, scope }: LesserCaller): string[] {
  const user = { login: "actor", roles, scope } as User;
  const may = (permission: Permission, reads: boolean): boolean =>
    key ? scopesGrantPermission([key], permission, reads) : hasPermission(user, permission);
  return Object.entries(routes).flatMap(([name, route]) => {
    if (leftOut.test(name)) return [];
    if (route.who !== "operator") return route.who === "person" ? [name] : [];
    const permission = requiredPermission(route, {}, key ? undefined : user);
    return permission && may(permission, name.startsWith("GET")) ? [name] : [];
  });
}

export const isPersonalRoute = (name: string): boolean => routes[name]?.who === "person";

type Schema = z.core.JSONSchema.JSONSchema;
const schemas = new Map<z.ZodType, Schema>();

function toJsonSchema(shape: z.ZodType): Schema {
  const schema = schemas.get(shape) ?? z.toJSONSchema(shape, { io: "input", unrepresentable: "any" });
  schemas.set(shape, schema);
  return schema;
}

/** Returns the values for a field or a part of a path with this name, or undefined for an unknown name. */
function listKnownValues(
  { served, ids }: School,
  name: string,
  path: string,
): readonly unknown[] | undefined {
  const { world } = served.box;
  const jobs = () => [
    ...[...world.scan("/q/job/")].map(({ id }) => id),
    ...world.rows.flatMap((row) => (row.kind === "job" ? [row.job] : [])),
  ];
  const tillRows = () => world.rows.filter((row) => row.kind === "top-up" && row.till);
  const groups: readonly (readonly [RegExp, () => readonly unknown[]])[] = [
    [/^(login|user|logins|manager)$/, () => [...logins, "actor", "ally", "newcomer"]],
    [/^to$/, () => (/delegations|transfers/.test(path) ? logins : [])],
    [/^(id|users)$/, () => Object.values(ids)],
    [/^jobs?$/, jobs],
    [/^order$/, () => [...world.scan("/q/order/")].map(({ id }) => id)],
    [/^reservation$/, () => [...world.scan("/q/refund/")].map(({ reservation }) => reservation)],
    [/^payment$/, () => tillRows().map(({ id }) => id)],
    [/^receipt$/, () => ["desk-1", "annex-1", "desk-3"]],
    [/^card$/, () => [...world.scan("/q/user/")].flatMap(({ cards }) => cards)],
    [/^number$/, () => ["CA4D0003", "CA4D0005", "FEED0001", "FEED0002", "FEED0003"]],
    [/^till$/, () => ["desk", "desk", "annex"]],
    [/^printers?$/, () => ["hall", "hall", "southern-laser"]],
    [/^terminal$/, () => ["hall", "southern-door"]],
    [/^source$/, () => (path.includes("/sources/") ? ["pupils"] : [])],
    [/^queue$/, () => ["main"]],
    [/^sites?$/, () => ["north", "north", "south"]],
    [/^departments?$/, () => ["maths", "maths", "letters"]],
    [/^(unit|name)$/, () => ["north", "south", "maths", "letters"]],
    [/^uri$/, () => ["folder:/srv/other"]],
    [/^(amount|float|cash|overdraft|credit)$/, () => [100, 500, 1_000, 10_000]],
    [/^(password|before)$/, () => ["another long phrase"]],
    [/^(pin|code)$/, () => ["40719253", "83920617"]],
    [/^email$/, () => ["ally@school.example"]],
    [/^search$/, () => ["a", "sam", "dismissal"]],
  ];
  const values = groups.find(([names]) => names.test(name))?.[1]();
  return values?.length ? values : undefined;
}

/** Optional fields that would refuse most requests, or start a timer that outlasts the test. */
const omittedFields = new Set([
  "version",
  "undo",
  "after",
  "before",
  "shown",
  "effect",
  "endsAt",
  "snmp",
  "hours",
]);

export function generateRequest(school: School, route: string, dice: Dice): GeneratedRequest {
  const pick = <T>(values: readonly T[]): T => values[dice(values.length)] as T;
  const [method = "", template = ""] = route.split(" ");
  const generate = (schema: Schema, name: string): unknown => {
    const choices = schema.anyOf ?? schema.oneOf;
    if (schema.const !== undefined) return schema.const;
    if (schema.enum) return pick(schema.enum);
    if (schema.type === "array")
      return Array.from({ length: 1 + dice(2) }, () => generate(schema.items as Schema, name));
    if (schema.type === "object") {
      const fields = Object.entries(schema.properties ?? {});
      const isSent = (field: string): boolean =>
        schema.required?.includes(field) || (!omittedFields.has(field) && dice(fields.length + 1) < 1.5);
      return Object.fromEntries(
        fields.flatMap(([field, each]) => (isSent(field) ? [[field, generate(each as Schema, field)]] : [])),
      );
    }
    const known = listKnownValues(school, name, template);
    if (known) return pick(known);
    return choices ? generate(pick(choices), name) : generatePlain(schema, dice);
  };
  const { params, query, body, document } = routes[route] as Route;
  const parts = (params ? generate(toJsonSchema(params), "") : {}) as Record<string, string>;
  const search = new URLSearchParams(
    (query ? generate(toJsonSchema(query), "") : {}) as Record<string, string>,
  );
  const path = `${template.replaceAll(/\{(\w+)\}/g, (_, name: string) => encodeURIComponent(parts[name] ?? ""))}?${search}`;
  if (document) return { route, method, path, raw: generateList(pick) };
  return { route, method, path, ...(body ? { body: generate(toJsonSchema(body), "") } : {}) };
}

function generatePlain(schema: Schema, dice: Dice): unknown {
  if (schema.type === "boolean") return dice(2) === 0;
  if (schema.type === "integer" || schema.type === "number")
    return Math.max(schema.minimum ?? 0, 1 + dice(2));
  if (schema.format === "date") return new Date(testStart + 7 * 86_400_000).toISOString().slice(0, 10);
  return `word${dice(3)}`;
}

/** Generates a list of people with one line and one column besides the login. */
function generateList(pick: <T>(values: readonly T[]) => T): string {
  const [column, value] = pick([
    ["card", "FEED0004"],
    ["pin", "4071"],
    ["code", "61728394"],
    ["password", "another long phrase"],
    ["email", "ally@school.example"],
    ["credit", "25"],
    ["site", "north"],
  ]);
  return `login,name,${column}\n${pick([...logins, "root", "newcomer"])},Somebody,${value}\n`;
}
