// What a page knows of the routes that it names. The build fills the table (`webui/route-facts.ts`).
import type { Route } from "#http/route.ts";

export type FieldLimits = Readonly<
  Partial<Record<"minLength" | "maxLength" | "maximum" | "maxItems", number>>
>;

export interface RouteFacts extends Pick<Route, "subject" | "repeat"> {
  /** By the field's path in the parameters, the query or the body, such as `directory.base`. */
  readonly fields: Readonly<Record<string, FieldLimits>>;
}

export const routeTable: Readonly<Record<string, RouteFacts>> = {};
