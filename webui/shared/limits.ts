// The limits that a route's schema sets for a field. Write both arguments as literals: the build then fails
// if the schema has no such limit.
import type { RouteName } from "../../daemon/contract.ts";
import { type FieldLimits, routeTable } from "./route-table.ts";

const lookUp =
  (limit: keyof FieldLimits) =>
  (route: RouteName, field: string): number =>
    routeTable[route]?.fields[field]?.[limit] ?? Number.NaN;

export const minLengthOf = lookUp("minLength");
export const maxLengthOf = lookUp("maxLength");
export const maximumOf = lookUp("maximum");
export const maxItemsOf = lookUp("maxItems");
