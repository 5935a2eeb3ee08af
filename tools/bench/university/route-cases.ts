// Makes cases from the contract's table of routes and their schemas, so that a new route is measured without
// a change here. A route needs a recipe only if its schema does not say how to make a request that succeeds.
import { z } from "zod";
import type { RouteName } from "#contract.ts";
import { systemClock } from "#runtime/clock.ts";
import { routeCallers } from "#test/daemon/http/callers.ts";
import { Caller, routeNames, routeOf, type ShortName } from "./caller.ts";
import type { Campus } from "./campus.ts";
import type { Act, Case } from "./case.ts";
import { findKnownValue, searchedTexts } from "./known-values.ts";
import type { Recipes, Values } from "./recipe.ts";
import { deviceRecipes } from "./recipes/devices.ts";
import { jobRecipes } from "./recipes/jobs.ts";
import { leaseRecipes } from "./recipes/leases.ts";
import { machineRecipes } from "./recipes/machines.ts";
import { moneyRecipes } from "./recipes/money.ts";
import { peopleRecipes } from "./recipes/people.ts";
import { readRecipes } from "./recipes/reads.ts";
import { serverRecipes } from "./recipes/servers.ts";
import { setupRecipes } from "./recipes/setup.ts";
import { signInRecipes } from "./recipes/sign-in.ts";
import { unmeasuredRoutes } from "./unmeasured.ts";

const recipes: Recipes = {
  ...readRecipes,
  ...peopleRecipes,
  ...signInRecipes,
  ...moneyRecipes,
  ...jobRecipes,
  ...setupRecipes,
  ...leaseRecipes,
  ...deviceRecipes,
  ...machineRecipes,
  ...serverRecipes,
};

/** Routes that a site's administrator cannot call, because these budgets and vouchers belong to no site. */
const beyondOneSite = /^GET \/(budgets|budget-statements|vouchers)\/\{/;

/** The pause between two acts at a device while a request waits for them. */
const pauseMs = 200;

type Schema = z.core.JSONSchema.JSONSchema;

interface Variant {
  readonly params?: Values;
  readonly query?: Values;
  readonly body?: Values;
  readonly isScoped?: true;
}

const toSchema = (shape: z.ZodType | undefined): Schema =>
  shape ? z.toJSONSchema(shape, { io: "input", unrepresentable: "any" }) : {};
const fieldsOf = (schema: Schema): [string, Schema][] =>
  Object.entries((schema.properties ?? {}) as Record<string, Schema>);

/** Returns the required fields of an object, and its time span, which is always the longest. */
function fillObject(schema: Schema, route: ShortName): Values {
  const isSent = (name: string): boolean =>
    schema.required?.includes(name) || (route.startsWith("GET ") && (name === "from" || name === "days"));
  return Object.fromEntries(
    fieldsOf(schema).flatMap(([name, field]) =>
      isSent(name) ? [[name, fillValue(field, name, route)]] : [],
    ),
  );
}

function fillValue(schema: Schema, name: string, route: ShortName): unknown {
  const known = findKnownValue(name, schema, route);
  if (known !== undefined) return known;
  const [choice] = schema.anyOf ?? schema.oneOf ?? [];
  if (choice) return fillValue(choice, name, route);
  if (schema.type === "object") return fillObject(schema, route);
  if (schema.type === "array") return [fillValue(schema.items as Schema, name, route)];
  if (schema.type === "boolean") return true;
  if (schema.type === "integer" || schema.type === "number") return Math.max(schema.minimum ?? 1, 1);
  return schema.const ?? schema.enum?.[0] ?? "word";
}

/** Returns the values with which an optional field of a query is tried. */
function listTrialValues(schema: Schema, name: string, route: ShortName): readonly unknown[] {
  if (name === "limit") return [Math.min(50, schema.maximum ?? 50), schema.maximum];
  if (name === "from" || name === "days") return [];
  if (schema.anyOf?.some(({ type }) => type === "boolean")) return [true];
  if (schema.enum) return schema.enum.filter((value) => !String(value).startsWith("-"));
  const known = findKnownValue(name, schema, route);
  return known === undefined ? [] : [known];
}

/**
 * A reading route is asked plainly, as the administrator of one site, with each value of an enumeration in
 * its path, and with each filter, order and size of page, one at a time. A file has the filters of its list,
 * so only its formats are tried.
 */
function listVariants(name: ShortName): Variant[] {
  const { params, query, who, file } = routeOf(name);
  if (name === "POST /search")
    return [{}, { isScoped: true }, ...searchedTexts.map((search) => ({ body: { search } }))];
  if (!name.startsWith("GET ")) return [{}];
  const callers = routeCallers[name.replace(" ", " /api/v1") as RouteName];
  const others = (field: string, schema: Schema): unknown[] =>
    (schema.enum ?? []).filter((value) => value !== fillValue(schema, field, name));
  const querySchema = toSchema(query);
  return [
    {},
    ...(who === "operator" && callers.includes("l") && !beyondOneSite.test(name)
      ? [{ isScoped: true } as const]
      : []),
    ...fieldsOf(toSchema(params)).flatMap(([field, schema]) =>
      others(field, schema).map((value) => ({ params: { [field]: value } })),
    ),
    ...fieldsOf(querySchema).flatMap(([field, schema]) => {
      const values = querySchema.required?.includes(field)
        ? others(field, schema)
        : file && field !== "as"
          ? []
          : listTrialValues(schema, field, name);
      return [...new Set(values)].map((value) => ({ query: { [field]: value } }));
    }),
  ];
}

/**
 * Chooses who calls a route. Writes go over the socket, because many would ask a browser for its password
 * again.
 */
function chooseCaller(campus: Campus, name: ShortName, { isScoped }: Variant): Caller {
  const { who } = routeOf(name);
  if (who === "anyone") return new Caller(campus.box, "browser");
  if (who !== "operator") return campus[who];
  if (isScoped) return campus.siteAdministrator;
  const isReading = name.startsWith("GET ") || routeOf(name).onlyReads;
  return isReading && !routeOf(name).file ? campus.administrator : campus.owner;
}

/** A case that `isRepeated` leaves what its recipe has set up as it is, and does not parse its answers. */
function makeCase(name: ShortName, variant: Variant, { isRepeated = false } = {}): Case {
  const { params, query, body } = routeOf(name);
  const choice = { ...variant.params, ...variant.query, ...variant.body };
  const choices = Object.entries(choice).map((entry) => entry.join("="));
  return {
    name: [name, ...choices, ...(variant.isScoped ? ["(one site)"] : [])].join(" "),
    prepare: async (campus) => {
      const trial = { caller: chooseCaller(campus, name, variant), choice };
      const {
        caller = trial.caller,
        meanwhile,
        finish,
        undo,
        ...given
      } = (await recipes[name]?.(campus, trial)) ?? {};
      const input = {
        ...given,
        isDiscarded: isRepeated,
        params: { ...fillObject(toSchema(params), name), ...given.params, ...variant.params },
        query: { ...fillObject(toSchema(query), name), ...given.query, ...variant.query },
        ...(body ? { body: { ...fillObject(toSchema(body), name), ...given.body, ...variant.body } } : {}),
      };
      const kind = variant.params?.["kind"];
      if (kind !== undefined) Object.assign(input.params, { name: findKnownValue(String(kind), {}, name) });
      const act: Act = async (signal) => {
        const answer = caller.send(name, input, signal);
        if (meanwhile) while (!(await Promise.race([answer, systemClock.sleep(pauseMs)]))) await meanwhile();
        const { status, json, lines } = await answer;
        if (status >= 400) throw new Error(`answered ${status} ${json?.code}: ${json?.detail}`);
        if (json?.failed?.length > 0) throw new Error(`failed for ${JSON.stringify(json.failed[0])}`);
        if (!isRepeated) await finish?.();
        return lines;
      };
      return Object.assign(act, { undo: () => undo?.() });
    },
  };
}

/** Returns the request with which a page would call a route: for its first page, if it has pages. */
export const makePageCase = (name: ShortName, options?: { isRepeated: boolean }): Case =>
  makeCase(name, listVariants(name).find(({ query }) => query?.["limit"] !== undefined) ?? {}, options);

/** Returns the cases of all routes that can be repeated. */
export function listRouteCases(): Case[] {
  const names = routeNames.filter((name) => !(name in unmeasuredRoutes));
  return names.flatMap((name) => listVariants(name).map((variant) => makeCase(name, variant)));
}
