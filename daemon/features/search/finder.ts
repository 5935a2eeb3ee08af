// What the finders of all kinds of result share.
import type { Core } from "#core.ts";
import type { User } from "#domain/people/user.ts";
import type { OperatorCaller } from "#http/handler.ts";
import type { SearchResultView } from "./routes.ts";

/** Finds the results of one kind. `core` shows only what the caller may see of that kind. */
export type Finder = (
  core: Core,
  text: string,
  caller: OperatorCaller,
) => readonly SearchResultView[] | Promise<readonly SearchResultView[]>;

export const maxResultsOfKind = 8;

export const joinDetails = (...details: readonly (string | false | undefined)[]): string =>
  details.filter(Boolean).join(" · ");

/** A closed account is known by its id, because its login may have been given again. */
export const referenceOf = ({ id, login, closed }: User): string => (closed ? id : login);
