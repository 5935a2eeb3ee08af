// The entry of a route: who may call it, its input and its answer. The server, the clients' types and the
// OpenAPI description are derived from these entries.
import type { z } from "zod";
import type { Permission } from "../domain/permissions.ts";
import type { Language } from "../words/index.ts";
import type { Subject } from "./schemas/subjects.ts";

/** Who may call a route, and what they need for it. */
type RouteAccess =
  /**
   * An operator who is signed in and has the permission, an API key whose scopes include it, the box's token,
   * or the box's own socket. A function chooses the permission by the parameters of the path.
   */
  | { readonly who: "operator"; readonly permission: Permission | ((params: PathParams) => Permission) }
  /** A signed-in user, for themselves. `account-or-visit` also admits people who print without an account. */
  | { readonly who: "person"; readonly permission: "account" | "account-or-visit" }
  /**
   * `anyone` needs no sign-in. `kiosk` is a touch screen that is bound to a terminal. `owner` works only over
   * the Unix socket, because the request reads or writes files of the machine.
   */
  | { readonly who: "anyone" | "kiosk" | "owner"; readonly permission: "none" };

export type RouteAudience = RouteAccess["who"];
export type PathParams = Readonly<Record<string, string | undefined>>;

/** The keys that decide about access are all required, so that a new route cannot leave one out. */
export type Route = RouteAccess & {
  readonly summary: Readonly<Record<Language, string>>;
  /** The heading under which the description of the API lists the route. */
  readonly subject: Subject;
  /**
   * Says when a signed-in caller must have typed their password in the last minutes. For `large-amounts` the
   * handler's entry has `amount`; for `conditional` it has `needsFreshProof`.
   */
  readonly freshProof: "never" | "large-amounts" | "conditional";
  /**
   * `when-large`: a request above the limits of the site's approval rule waits for a second administrator.
   * The handler's entry then has `measure`.
   */
  readonly approval: "never" | "when-large";
  /**
   * The effect of sending a request twice. `by-key`: it needs an Idempotency-Key header, and is carried out
   * once for each key; every route that moves money is of this kind. `runs-again`: the handler runs each
   * time.
   */
  readonly repeat: "by-key" | "runs-again";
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
   * The uploaded file may be encrypted. Its passphrase comes percent-encoded in the header Quoin-Passphrase,
   * which no log records.
   */
  readonly sealed?: true;
};

/** The name of a route: `METHOD /path/{param}`. */
export type RouteKey = `${"GET" | "POST" | "PUT" | "PATCH" | "DELETE"} /${string}`;

/** Declares routes: returns them unchanged, with their literal types. */
export const defineRoutes = <const R extends Record<RouteKey, Route>>(routes: R): R => routes;

/** Describes a field in both languages, for a schema's `meta`. */
export const note = (en: string, fr: string): { description: string; frenchDescription: string } => ({
  description: en,
  frenchDescription: fr,
});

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

/** Checked input of a handler. */
export interface HandlerInput<R> {
  readonly params: ParsedPart<R, "params">;
  readonly query: ParsedPart<R, "query">;
  readonly body: ParsedPart<R, "body">;
}

/** Input from a client. */
export type ClientInput<R> = InputPart<R, "params"> & InputPart<R, "query"> & InputPart<R, "body">;

/** The response as a handler returns it, before the schema strips undeclared fields. */
export type HandlerAnswer<R> = R extends { readonly answer: infer S extends z.ZodType } ? z.input<S> : never;

/** Answer as the client gets it. */
export type ClientAnswer<R> = R extends { readonly answer: infer S extends z.ZodType } ? z.output<S> : never;
