// The types of route handlers, which are plain functions of the box's services and a validated request. A
// route without a handler does not compile.
import type { Readable } from "node:stream";
import type { Core } from "#core.ts";
import type { Permission } from "#domain/access/role-permissions.ts";
import type { BrowserSession } from "#domain/access/session-lifetime.ts";
import type { CommandId, TerminalName } from "#domain/ids.ts";
import type { Actor } from "#domain/money/ledger.ts";
import type { User } from "#domain/people/user.ts";
import type { Refusal } from "#domain/refusal.ts";
import type { Language } from "#words/index.ts";
import type { ActSize } from "./approvals/request-size.ts";
import type { Browser } from "./cookies-and-csrf.ts";
import type { HandlerAnswer, HandlerInput, Route } from "./route.ts";

export type Call<R> = HandlerInput<R> &
  Caller &
  (R extends { readonly repeat: "by-key" } ? { readonly id: CommandId } : unknown) &
  (R extends { readonly document: readonly string[] }
    ? { readonly document: AsyncIterable<Uint8Array>; readonly declared: string | undefined }
    : unknown) &
  (R extends { readonly sealed: true } ? { readonly passphrase?: string } : unknown) &
  (R extends { readonly who: "person" } ? { readonly me: User; readonly session: BrowserSession } : unknown) &
  /** `me` and `session` are absent if the caller uses a token or the Unix socket instead of signing in. */
  (R extends { readonly who: "operator" }
    ? { readonly me?: User; readonly session?: BrowserSession }
    : unknown) &
  (R extends { readonly who: "kiosk" } ? { readonly terminal: TerminalName } : unknown);

export interface Caller {
  readonly by: Actor;
  readonly language: Language;
  readonly browser: Browser;
  /** Aborts when the client disconnects. */
  readonly signal: AbortSignal;
  /** Whether the caller has the permission `people.see`, whichever the route needs. */
  readonly maySeePeople?: boolean;
  /** Tells whether the caller has a permission anywhere, whichever the route needs. */
  readonly may?: (permission: Permission) => boolean;
}

/** The caller of an operator's route. `me` is absent for a key, a token or the socket. */
export type OperatorCaller = Caller & { readonly me?: User };

/** A response that is a file to download. */
export interface FileAnswer {
  readonly name: string;
  readonly type: string;
  readonly body: Uint8Array | Readable;
  /** The file is a picture or an HTML page without scripts, which the browser should display. */
  readonly isShown?: true;
  /** The file is public and its address changes with its content, so browsers may keep it. */
  readonly isImmutable?: boolean;
}

type Lines = Iterable<string> | AsyncIterable<string>;
export type Reply<R> = R extends { readonly lines: true }
  ? Lines
  : R extends { readonly file: true }
    ? FileAnswer
    : HandlerAnswer<R>;

type MaybePromise<T> = T | Promise<T>;

/**
 * Handles one API route. `Context` is the services common to all features (`Core`), plus those of the route's
 * own feature.
 */
export type Handler<R, Context = Core> = (
  context: Context,
  call: Call<R>,
) => MaybePromise<Reply<R> | Refusal>;

/**
 * Functions that the server calls before it runs a handler. The route's declaration says which of them the
 * handler must supply.
 */
interface Checks<R, Context> {
  /** The amount of money that the request would move. */
  readonly amount: (context: Context, call: Call<R>) => MaybePromise<number>;
  /** Tells whether this request requires that the caller typed their password recently. */
  readonly needsReauthentication: (context: Context, call: Call<R>) => boolean;
  /**
   * Returns the size of the request, such as how many people and how much money it affects. The size is
   * compared with the site's limits, above which a second administrator must approve. Undefined if the
   * request needs no approval.
   */
  readonly measure: (context: Context, call: Call<R>) => MaybePromise<ActSize | undefined>;
}

type RequiredChecks<R> =
  | (R extends { readonly reauthentication: "large-amounts" } ? "amount" : never)
  | (R extends { readonly reauthentication: "conditional" } ? "needsReauthentication" : never)
  | (R extends { readonly approval: "when-large" } ? "measure" : never);

/** Another form of a request, which may harm fewer people. `query` is added to the request's own. */
export interface Remedy {
  readonly label: string;
  readonly query: Readonly<Record<string, string>>;
}

interface Remedies<R, Context> {
  /** The best comes first. The preview offers the first that helps in a rehearsal. */
  readonly listRemedies: (context: Context, call: Call<R>) => readonly Remedy[];
}

/**
 * What a feature registers for a route. This is a plain handler function, unless the route requires a
 * recently typed password or an approval. Then it is the handler together with its `Checks`.
 */
type HandlerEntry<R, Context> = [RequiredChecks<R>] extends [never]
  ?
      | Handler<R, Context>
      | (R extends { readonly rehearsable: true }
          ? Remedies<R, Context> & { readonly handle: Handler<R, Context> }
          : never)
  : Pick<Checks<R, Context>, RequiredChecks<R>> & { readonly handle: Handler<R, Context> };

export type Handlers<Routes, Context = Core> = {
  readonly [Name in keyof Routes]: HandlerEntry<Routes[Name], Context>;
};

/**
 * A handler and its checks without the route-specific types, so that the server can run any route in the same
 * way.
 */
export type Endpoint<Context = Core> = Partial<Checks<Route, Context> & Remedies<Route, Context>> & {
  readonly handle: Handler<Route, Context>;
};

/** The handlers of all routes, by the route's name. */
export type HandlerTable = Readonly<Record<string, object>>;

/**
 * Erases a handler's route-specific types. This is safe because a handler only receives input that its own
 * route's schemas parsed.
 */
export const toEndpoint = <Context = Core>(entry: object): Endpoint<Context> =>
  (typeof entry === "function" ? { handle: entry } : entry) as Endpoint<Context>;

/**
 * Wraps a feature's handlers so that each also receives the feature's service object. The server then only
 * has to pass `Core`.
 */
export function withService<Routes, Service extends object>(
  handlers: Handlers<Routes, Core & Service>,
  service: Service,
): Handlers<Routes> {
  type Step = (context: Core & Service, call: never) => unknown;
  const bind = (step: Step) => (core: Core, call: never) => step({ ...service, ...core }, call);
  const bindAll = (entry: object): object =>
    typeof entry === "function"
      ? bind(entry as Step)
      : Object.fromEntries(Object.entries(entry).map(([name, step]) => [name, bind(step as Step)]));
  const entries = Object.entries(handlers as HandlerTable).map(([name, entry]) => [name, bindAll(entry)]);
  return Object.fromEntries(entries) as Handlers<Routes>;
}
