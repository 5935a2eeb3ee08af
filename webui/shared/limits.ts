// The limits that a route's schema sets for a field. Write both arguments as literals: the build then fails
// if the schema has no such limit.
import type { RouteName } from "#contract.ts";
import { type FieldLimits, routeTable } from "./route-table.ts";

const lookUp =
  (limit: keyof FieldLimits) =>
  (route: RouteName, field: string): number =>
    routeTable[route]?.fields[field]?.[limit] ?? Number.NaN;

export const minLengthOf = lookUp("minLength");
export const maxLengthOf = lookUp("maxLength");
export const maximumOf = lookUp("maximum");
export const maxItemsOf = lookUp("maxItems");

/** The attributes of a field in which somebody chooses a password. */
export const newPasswordProps = {
  autoComplete: "new-password",
  minLength: minLengthOf("PUT /api/v1/me/password", "password"),
  maxLength: maxLengthOf("PUT /api/v1/me/password", "password"),
};

/** Cuts a typed text to what the lists of the API take as a search. */
export const toSearch = (typed: string): string =>
  typed.trim().slice(0, maxLengthOf("GET /api/v1/users", "search"));
