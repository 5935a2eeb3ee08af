// Types of a route: its callers, its input, its answer. Server, types and OpenAPI are all derived from this.
import type { z } from "zod";

/**
 * Callers of a route. anyone: without proof. person: a signed-in user, for themselves. kiosk: a screen bound to a terminal. operator: an
 * administrator who is signed in, the token, or the box's own socket. owner: only over the socket, because the act touches files of the box
 * itself.
 */
export type RouteAudience = "anyone" | "person" | "kiosk" | "operator" | "owner";

export interface Route {
  readonly summary: string;
  readonly who: RouteAudience;
  readonly params?: z.ZodObject;
  readonly query?: z.ZodObject;
  readonly body?: z.ZodObject;
  readonly answer: z.ZodType;
  /** Moves money: needs an Idempotency-Key header, and the same key is the same act for ever. */
  readonly once?: true;
  /** Answers one JSON value a line, each of the shape `answer`, for as long as there are any. */
  readonly lines?: true;
  /** Answers a file to keep; `answer` says nothing of it. */
  readonly file?: true;
  /** The request's body is a file of one of these media types, of any size there is room for; the handler reads it as it comes. */
  readonly document?: readonly [string, ...string[]];
  /** That file may be sealed: its passphrase comes in the header Quoin-Passphrase, percent-encoded, where no log looks for it. */
  readonly sealed?: true;
}

/** `METHOD /path/{param}`: clients in TypeScript need nothing but these names, so they import types only. */
export type RouteKey = `${"GET" | "POST" | "PUT" | "PATCH" | "DELETE"} /${string}`;

/** Declares routes: returns them unchanged, with their literal types. */
export const routes = <const R extends Record<RouteKey, Route>>(all: R): R => all;

type ParsedPart<R, Part extends string> = R extends { readonly [P in Part]: infer S extends z.ZodType }
  ? z.output<S>
  : undefined;
type GivenPart<R, Part extends "params" | "query" | "body"> = R extends {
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
export type ClientInput<R> = GivenPart<R, "params"> & GivenPart<R, "query"> & GivenPart<R, "body">;

/** Answer of a handler, before the contract strips fields that it does not promise. */
export type HandlerAnswer<R> = R extends { readonly answer: infer S extends z.ZodType } ? z.input<S> : never;

/** Answer as the client gets it. */
export type ClientAnswer<R> = R extends { readonly answer: infer S extends z.ZodType } ? z.output<S> : never;
