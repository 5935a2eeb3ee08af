// Type of handlers: plain functions of the box and a checked request. One per route; a missing one does not compile.
import type { Readable } from "node:stream";
import type { CommandId, TerminalName } from "../domain/ids.ts";
import type { Actor } from "../domain/ledger.ts";
import type { Refusal } from "../domain/refusal.ts";
import type { BrowserSession, User } from "../domain/user.ts";
import type { Language } from "../words/index.ts";
import type { Browser } from "./browsers.ts";
import type { HandlerAnswer, HandlerInput, Route } from "./route.ts";
import type { Core } from "../core.ts";
import type { ActSize } from "./approvals/act-size.ts";

export type Call<R> = HandlerInput<R> &
  Caller &
  (R extends { readonly repeat: "by-key" } ? { readonly id: CommandId } : unknown) &
  (R extends { readonly document: readonly string[] }
    ? { readonly document: AsyncIterable<Uint8Array>; readonly declared: string | undefined }
    : unknown) &
  (R extends { readonly sealed: true } ? { readonly passphrase?: string } : unknown) &
  (R extends { readonly who: "person" } ? { readonly me: User; readonly session: BrowserSession } : unknown) &
  /** Absent: who calls is no person, and comes with the token or by the socket. */
  (R extends { readonly who: "operator" }
    ? { readonly me?: User; readonly session?: BrowserSession }
    : unknown) &
  (R extends { readonly who: "kiosk" } ? { readonly terminal: TerminalName } : unknown);

export interface Caller {
  readonly by: Actor;
  readonly language: Language;
  readonly browser: Browser;
  /** Aborts when the caller is gone. */
  readonly signal: AbortSignal;
}

/** Answer as a file to keep, with its name. */
export interface FileAnswer {
  readonly name: string;
  readonly type: string;
  readonly body: Uint8Array | Readable;
  /** A page without scripts, for the browser to show. */
  readonly isShown?: true;
}

type Lines = Iterable<string> | AsyncIterable<string>;
export type Reply<R> = R extends { readonly lines: true }
  ? Lines
  : R extends { readonly file: true }
    ? FileAnswer
    : HandlerAnswer<R>;

type MaybePromise<T> = T | Promise<T>;

/** Handles one route. `Context` is the core, together with the service of the route's feature. */
export type Handler<R, Context = Core> = (
  context: Context,
  call: Call<R>,
) => MaybePromise<Reply<R> | Refusal>;

/** Functions that the server asks before it runs a handler. The route's entry says which are required. */
interface Checks<R, Context> {
  /** The amount of money that the request would move. */
  readonly amount: (context: Context, call: Call<R>) => MaybePromise<number>;
  /** Tells whether this request needs a fresh proof. */
  readonly needsFreshProof: (context: Context, call: Call<R>) => boolean;
  /** The size of the request, which is compared with the approval rule. undefined: it needs no approval. */
  readonly measure: (context: Context, call: Call<R>) => MaybePromise<ActSize | undefined>;
}

type RequiredChecks<R> =
  | (R extends { readonly freshProof: "large-amounts" } ? "amount" : never)
  | (R extends { readonly freshProof: "conditional" } ? "needsFreshProof" : never)
  | (R extends { readonly approval: "when-large" } ? "measure" : never);

/** A plain handler, or for a route that asks for a fresh proof or an approval, a handler with its checks. */
type HandlerEntry<R, Context> = [RequiredChecks<R>] extends [never]
  ? Handler<R, Context>
  : Pick<Checks<R, Context>, RequiredChecks<R>> & { readonly handle: Handler<R, Context> };

export type Handlers<Routes, Context = Core> = {
  readonly [Name in keyof Routes]: HandlerEntry<Routes[Name], Context>;
};

/** The entry of any route, as the server runs it. */
export type Endpoint<Context = Core> = Partial<Checks<Route, Context>> & {
  readonly handle: Handler<Route, Context>;
};

/** The handlers of all routes, by the route's name. */
export type HandlerTable = Readonly<Record<string, object>>;

/** Forgets the types of an entry's own route. This is sound because a handler gets what its route's schemas parsed. */
export const toEndpoint = <Context = Core>(entry: object): Endpoint<Context> =>
  (typeof entry === "function" ? { handle: entry } : entry) as Endpoint<Context>;

/** Gives a feature's handlers their service, so that the server only has to pass the core. */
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
