// The declaration of an API route: who may call it, its input and its response. The server, the clients'
// types and the OpenAPI description are derived from these declarations.
import type { z } from "zod";
import { hasPermission, type Permission } from "#domain/access/role-permissions.ts";
import type { User } from "#domain/people/user.ts";
import type { AuditAct } from "#domain/reports/audit-acts.ts";
import type { FullLanguage } from "#words/index.ts";
import type { Subject } from "./schemas/subjects.ts";

/** Who may call a route. It names either the permission that an operator needs, or another kind of caller. */
type RouteAccess =
  /**
   * Open to a signed-in operator who has `permission`, an API key whose scopes include it, the box's API
   * token, and callers on the Unix socket. `permission` may be a function that picks the permission from the
   * path's parameters.
   */
  | { readonly who?: "operator"; readonly permission: Permission | ((params: PathParams) => Permission) }
  /**
   * A route for signed-in users acting on their own account. With `account-or-visit`, it also admits people
   * who print without an account.
   */
  | { readonly who: "person"; readonly permission?: "account-or-visit" }
  /**
   * `anyone`: no sign-in is needed. `kiosk`: the caller must be a touch screen that is bound to a terminal.
   * `owner`: the request must come over the box's local Unix socket, because it reads or writes files on the
   * box's machine.
   */
  | { readonly who: "anyone" | "kiosk" | "owner"; readonly permission?: never };

export type RouteAudience = NonNullable<RouteAccess["who"]>;
export type PathParams = Readonly<Record<string, string | undefined>>;

/** An API route, as `defineRoutes` completes it. */
export type Route = RouteAccess &
  RouteSafeguards &
  RouteDescription & { readonly who: RouteAudience; readonly subject: Subject };

interface RouteSafeguards {
  /**
   * When the route asks a browser for re-authentication before its handler runs. Each command is also judged by
   * its effect (`daemon/state/decide/access/effect-table.ts`), so a route that sends one command needs nothing here.
   * - `never`: not beforehand, unless the handler's `measure` finds a large amount.
   * - `large-amounts`: if the handler's `amount` check finds one.
   * - `always`: for what no command shows, such as a backup, and for cards, codes and PINs.
   * - `conditional`: the handler's `needsReauthentication` check alone decides, also for the commands.
   * - `in-request`: the request itself carries a password or a code, which the handler checks.
   */
  readonly reauthentication: "never" | "large-amounts" | "always" | "conditional" | "in-request";
  /**
   * How the route waits for a second administrator. A command that makes an administrator always waits.
   * - `never`: not beforehand. The request waits if its first command gives too much money.
   * - `when-large`: if the handler's `measure` of the whole request is above the site's limits.
   * - `then-repeat`: as `never`, but the answer is a secret, so the caller repeats the approved request.
   * - `as-scheduled`: its money never waits, because the box does the same on its own schedule.
   */
  readonly approval: "never" | "when-large" | "then-repeat" | "as-scheduled";
  /**
   * What happens if a request is sent twice. With `by-key`, the request needs an Idempotency-Key header and
   * is carried out only once per header value. Every route that moves money uses `by-key`. With `runs-again`,
   * the header is optional, and only the box that got it remembers it, for some minutes (`admission/repeated-requests.ts`).
   */
  readonly repeat: "by-key" | "runs-again";
}

/** Nothing is asked before the handler runs. Its commands are still judged by their effects. */
export const usualSafeguards = {
  reauthentication: "never",
  approval: "never",
  repeat: "runs-again",
} as const;

interface RouteDescription {
  readonly summary: Readonly<Record<FullLanguage, string>>;
  /** The heading under which the description of the API lists the route, if not that of its table. */
  readonly subject?: Subject;
  /**
   * For a route whose work is no command, such as a new certificate or an export: the act to record in the
   * ledger, with the path's first parameter as its subject. It is recorded `after` the handler has succeeded,
   * or `before` it runs, so that a backup holds its own row.
   */
  readonly audit?: { readonly act: AuditAct; readonly when: "before" | "after" };
  /**
   * The handler changes nothing but through the `accounting` that it is given: not through a service, which has its
   * own, nor on a disk or the network. The route then has a preview (`daemon/http/preview-routes.ts`).
   */
  readonly rehearsable?: true;
  /** A POST that changes nothing, and takes its input in the body to keep it out of URLs. Read-only keys may send it. */
  readonly onlyReads?: true;
  /** Also open to a browser that has signed in with a slip, and has yet to choose a password. */
  readonly admitsSlip?: true;
  /**
   * Also open to the small window of a session that has expired for lack of use. The next person at the computer
   * may read the answer, so it must name no person and no document, and the route must change nothing.
   */
  readonly admitsIdleWindow?: true;
  /** Serves the head of a budget or an approver, and so is closed while they lack a required second factor. */
  readonly isForHeads?: true;
  /** For a JSON body that may be larger than the usual 64 KiB. */
  readonly maxBodyBytes?: number;
  readonly params?: z.ZodObject;
  readonly query?: z.ZodObject;
  readonly body?: z.ZodObject;
  readonly answer: z.ZodType;
  /** The response is a stream of JSON values, one a line, each of the shape `answer`. */
  readonly lines?: true;
  /** The response is a file to download; `answer` is not used. */
  readonly file?: true;
  /** The request's body is a file of one of these media types, which the handler reads as a stream. */
  readonly document?: readonly [string, ...string[]];
  /**
   * The file goes to a place with a limit of its own: the spool, or the one backup or update that is received
   * at a time. Every other file needs room among the uploads (`daemon/http/admission/upload-admission.ts`).
   */
  readonly hasOwnLimit?: true;
  /**
   * The uploaded file may be encrypted. Its passphrase comes percent-encoded in the header Quoin-Passphrase,
   * which no log records.
   */
  readonly sealed?: true;
  /** What the print room needs instead of `permission`, if the path's `job` is the id of an order's job. */
  readonly ifOrdered?: Permission;
  /** Admits a person who lacks `permission`, but no API key. Each command still checks its own permission. */
  readonly orPermission?: Permission;
}

/** Returns the permission that an operator needs for a route. Routes for other callers have none. */
export function requiredPermission(route: Route, params: PathParams, user?: User): Permission | undefined {
  if (route.who !== "operator") return undefined;
  const usual = typeof route.permission === "function" ? route.permission(params) : route.permission;
  return route.orPermission && user && !hasPermission(user, usual) ? route.orPermission : usual;
}

/**
 * Routes by their names, `METHOD /path/{param}`. Every route must say who may call it. All but a GET must
 * also state their safeguards, so that a new route cannot leave one out.
 */
interface RouteTable {
  readonly [name: `GET /${string}`]: RouteAccess & RouteDescription & Partial<RouteSafeguards>;
  readonly [name: `${"POST" | "PUT" | "PATCH" | "DELETE"} /${string}`]: RouteAccess &
    RouteDescription &
    RouteSafeguards;
}

const routeDefaults = { who: "operator", ...usualSafeguards } as const;

type CompletedRoutes<R, S> = {
  readonly [Name in keyof R]: R[Name] & Omit<typeof routeDefaults & { readonly subject: S }, keyof R[Name]>;
};

/** Declares routes with their literal types. Fills in `subject`, `who`, and the safeguards that a GET leaves out. */
export function defineRoutes<S extends Subject, const R extends RouteTable>(
  subject: S,
  routes: R,
): CompletedRoutes<R, S> {
  return Object.fromEntries(
    Object.entries(routes).map(([name, route]) => [name, { subject, ...routeDefaults, ...route }]),
  ) as CompletedRoutes<R, S>;
}

type ParsedPart<R, Part extends string> = R extends { readonly [P in Part]: infer S extends z.ZodType }
  ? z.output<S>
  : undefined;
type InputPart<R, Part extends "params" | "query" | "body"> = R extends {
  readonly [P in Part]: infer S extends z.ZodType;
}
  ? object extends z.input<S>
    ? { readonly [P in Part]?: z.input<S> }
    : { readonly [P in Part]: z.input<S> }
  : unknown;

/** The input that a handler receives, after validation against the route's schemas. */
export interface HandlerInput<R> {
  readonly params: ParsedPart<R, "params">;
  readonly query: ParsedPart<R, "query">;
  readonly body: ParsedPart<R, "body">;
}

/** The input that a client sends to a route: path parameters, query and body. */
export type ClientInput<R> = InputPart<R, "params"> & InputPart<R, "query"> & InputPart<R, "body">;

/** The response as a handler returns it, before the schema strips undeclared fields. */
export type HandlerAnswer<R> = R extends { readonly answer: infer S extends z.ZodType } ? z.input<S> : never;

/** A route's response as the client receives it. */
export type ClientAnswer<R> = R extends { readonly answer: infer S extends z.ZodType } ? z.output<S> : never;
