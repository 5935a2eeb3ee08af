// Typed client for the box's API. It uses only the contract's types, so a wrong route, body or response fails
// to compile.
import type { Contract, RouteName } from "#contract.ts";
import type { ClientAnswer, ClientInput } from "#http/route.ts";
import { defined } from "#words/defined.ts";
import type { AnyFacts } from "#words/index.ts";
import { usageHeader } from "#words/shared-device.ts";
import { withProof } from "./sign-in/reauthentication.ts";

/** An error response from the box (RFC 9457), with a message meant for users. */
export class Problem extends Error {
  readonly code: string;
  readonly status: number;
  readonly with: AnyFacts;
  /** Validation errors of individual fields. */
  readonly errors: readonly { readonly field: string; readonly detail: string }[];
  /** What to type into the field `with.field` instead. */
  readonly advice: string | undefined;
  /** The values of the refused request, by which a form finds the field that is meant. */
  readonly sent: unknown;

  constructor({
    code,
    status,
    detail,
    ...rest
  }: Pick<Problem, "code" | "status"> &
    Partial<Pick<Problem, "with" | "errors" | "advice" | "sent">> & {
      readonly detail: string;
      readonly sentence?: string;
    }) {
    super(rest.sentence ?? detail);
    this.code = code;
    this.status = status;
    this.with = rest.with ?? {};
    this.errors = rest.errors ?? [];
    this.advice = rest.advice;
    this.sent = rest.sent;
  }
}

/** The box did not respond: it is switched off, restarting, or unreachable. */
export class UnreachableError extends Error {}

let csrf = "";
let language = "";
let initialRevision: number | undefined;
/** Opening a page is a use of it. */
let usedAt = Date.now();
const useCountsMs = 2_000;

/** Stores the CSRF token received at sign-in. The box refuses any change without it. */
export const setCsrfToken = (token: string): void => void (csrf = token);
/** Sets the language of the box's responses. */
export const setRequestLanguage = (tag: string): void => void (language = tag);

/** Has the next requests tell the box that a person is there. What a page asks by itself keeps no session alive. */
export const noteUse = (): void => void (usedAt = Date.now());

/** Returns the headers of every request: the CSRF token and the language, where they are known, and any use. */
export const apiHeaders = (): Record<string, string> => ({
  ...(csrf === "" ? {} : { "quoin-csrf": csrf }),
  ...(language === "" ? {} : { "accept-language": language }),
  ...(Math.abs(Date.now() - usedAt) < useCountsMs ? { [usageHeader]: "1" } : {}),
});

/**
 * Returns the revision number that the box's state had at this page's first request. The page might not yet
 * show changes made after that revision.
 */
export const firstRevision = (): number | undefined => initialRevision;

export type ApiInput<N extends RouteName> = ClientInput<Contract[N]>;
export type Answer<N extends RouteName> = ClientAnswer<Contract[N]>;
export type Body<N extends RouteName> = NonNullable<FieldOf<ApiInput<N>, "body">>;

/** For use with `satisfies`, where a request must name every field of its body. */
export type EveryField<Fields, Except extends keyof Fields = never> = Record<
  Exclude<keyof Fields, Except>,
  unknown
>;

/** An argument that may be left out if the route needs no input. */
export type OptionalIfEmpty<Input, Options> = object extends Input ? [options?: Options] : [options: Options];

type FieldOf<Shape, Name> = Shape extends unknown ? (Name extends keyof Shape ? Shape[Name] : never) : never;

/** Forbids fields that `Shape` lacks. TypeScript does so for an argument, but not for what a callback returns. */
export type Exact<Value, Shape> = [Shape] extends [never]
  ? undefined
  : Value extends string | number | boolean | readonly unknown[]
    ? unknown
    : { [Name in keyof Value]: string extends Name ? unknown : Exact<Value[Name], FieldOf<Shape, Name>> };

export interface RequestParts {
  readonly params?: Readonly<Record<string, string>> | undefined;
  readonly query?: Readonly<Record<string, string | number | boolean | undefined>> | undefined;
  readonly body?: unknown;
  readonly key?: string;
  readonly signal?: AbortSignal;
}

/**
 * Calls an API route. Throws {@link Problem} if the box refuses, and {@link UnreachableError} if it does not
 * respond.
 */
export const callApi = <N extends RouteName>(
  name: N,
  ...[options]: OptionalIfEmpty<ApiInput<N>, ApiInput<N> & Pick<RequestParts, "key" | "signal">>
): Promise<Answer<N>> => sendRequest(name, options ?? {});

/** The act by which the box can undo a change, by the answer to that change. */
export const actsByAnswer = new WeakMap<object, string | null>();

/** {@link callApi} for the hooks, whose own types have checked the input. */
export async function sendRequest<N extends RouteName>(
  name: N,
  { params, query, body, key, signal }: RequestParts,
): Promise<Answer<N>> {
  const [method = "GET"] = name.split(" ");
  // A search may be a card's number, which must stay out of the URLs that proxies log.
  const { search, ...plainQuery } = query ?? {};
  return withProof(async () => {
    const response = await fetchFromBox(apiUrl(name, params, plainQuery), {
      method,

      headers: {
        ...(body === undefined ? {} : { "content-type": "application/json" }),
        ...defined({
          "idempotency-key": method === "GET" ? undefined : (key ?? newIdempotencyKey()),
          "quoin-search": search ? encodeURIComponent(String(search).replace(/\p{Cs}/gu, "")) : undefined,
        }),
      },
      ...(body === undefined ? {} : { body: JSON.stringify(body) }),
      ...(signal ? { signal } : {}),
    });
    initialRevision ??= Number(response.headers.get("quoin-revision") ?? Number.NaN);
    const answer = await readApiResponse(response, { ...params, ...query, ...Object(body) });
    actsByAnswer.set(Object(answer), response.headers.get("quoin-undo"));
    return answer as Answer<N>;
  });
}

/** Fetches with the session and the page's language. Throws {@link UnreachableError} if nothing answers. */
export const fetchFromBox = (
  url: string,
  request: Omit<RequestInit, "headers"> & { readonly headers?: object } = {},
): Promise<Response> =>
  fetch(url, {
    ...request,
    credentials: "same-origin",
    headers: { ...apiHeaders(), ...request.headers },
  }).catch((cause: unknown) => {
    throw new UnreachableError("no answer", { cause });
  });

/**
 * Reads a response's JSON. Throws {@link Problem} for an error status, and {@link UnreachableError} if the
 * body is not JSON.
 */
export async function readApiResponse(response: Response, sent?: object): Promise<unknown> {
  const body: unknown = await response.json().catch((cause: unknown) => {
    throw new UnreachableError(`answered ${response.status} without words`, { cause });
  });
  if (!response.ok) throw new Problem({ ...(body as ConstructorParameters<typeof Problem>[0]), sent });
  return body;
}

/** Builds the URL of a route from its parameters and its query; undefined values are left out. */
export function apiUrl(
  name: RouteName,
  params: RequestParts["params"] = {},
  query: RequestParts["query"] = {},
): string {
  const path = (name.split(" ")[1] ?? "").replaceAll(/\{(\w+)\}/g, (_, paramName: string) =>
    encodeURIComponent(params[paramName] ?? ""),
  );
  const search = new URLSearchParams(
    Object.entries(query).flatMap(([paramName, value]): [string, string][] =>
      value === undefined ? [] : [[paramName, String(value)]],
    ),
  );
  return search.size === 0 ? path : `${path}?${search}`;
}

/** Creates an idempotency key, so that a request acts only once if the page, the browser or a proxy resends it. */
export const newIdempotencyKey = (): string =>
  // Not crypto.randomUUID, which browsers provide only in a secure context.
  Array.from(crypto.getRandomValues(new Uint8Array(16)), (byte) => byte.toString(16).padStart(2, "0")).join(
    "",
  );
