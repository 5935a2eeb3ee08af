// Asks the directory API of a cloud: with a token that is renewed, patiently when the service is busy, and at no
// other address than the API's own.
import type { Clock } from "#runtime/clock.ts";
import { CloudError, isPassing } from "#runtime/clouds/cloud-problem.ts";
import { type CloudAnswer, requestJson } from "#runtime/clouds/cloud-request.ts";
import { type CloudCredentials, CloudTokens } from "#runtime/clouds/cloud-tokens.ts";
import type { HttpClient } from "#runtime/outgoing/http-client.ts";
import type { SourceProblem, SourceProblemCode } from "../source-problem.ts";

export type JsonObject = CloudAnswer["body"];

export const isJsonObject = (value: unknown): value is JsonObject =>
  typeof value === "object" && value !== null && !Array.isArray(value);

export const textOf = (value: unknown): string => (typeof value === "string" ? value : "");

/** Ends a read, which then changes nobody. */
export class ReadFailure extends Error {
  readonly problem: SourceProblem;

  constructor(problem: SourceProblemCode, detail = "") {
    super(problem);
    this.problem = { problem, ...(detail === "" ? {} : { detail: detail.slice(0, 200) }) };
  }
}

/** An answer with the status 403. It ends a read only if it concerns a whole list. */
export class AccessDenied extends ReadFailure {}

/** Returns the answer about one account or group, or "denied" if the cloud refuses it. */
export const unlessDenied = <Answer>(asked: Promise<Answer>): Promise<Answer | "denied"> =>
  asked.catch((error: unknown) => (error instanceof AccessDenied ? "denied" : Promise.reject(error)));

export interface ApiParts {
  readonly http: HttpClient;
  readonly clock: Pick<Clock, "now" | "monotonic" | "sleep">;
  /** Aborts when the box stops. */
  readonly signal: AbortSignal;
  /** How long one request may wait in all for a busy service. */
  readonly maxWaitMs: number;
}

/** What differs between the APIs of the clouds. */
export interface ApiDialect {
  readonly origin: string;
  readonly credentials: CloudCredentials;
  readonly scope: string;
  /** Turns an answer other than 200 into the error that ends the read, or that is waited out. */
  readonly explain: (answer: CloudAnswer) => CloudError | ReadFailure;
}

export interface ListPage {
  readonly entries: readonly JsonObject[];
  /** The address of the next page. */
  readonly next: string | undefined;
}

const maxTries = 7;
const firstPauseMs = 1_000;
/** These limits stop the read of a list whose page links form a loop. */
const maxPages = 20_000;
const maxEmptyPagesInRow = 500;

export class CloudApi {
  readonly #parts: ApiParts;
  readonly #dialect: ApiDialect;
  /** Not shared between reads, because a token keeps the permissions of the moment when it was issued. */
  readonly #tokens: CloudTokens;
  #hasAnswered = false;

  constructor(parts: ApiParts, dialect: ApiDialect) {
    this.#parts = parts;
    this.#dialect = dialect;
    this.#tokens = new CloudTokens(parts);
  }

  /** Returns an answer with the status 200 or one of the `expected`. Throws for any other. */
  async get(address: string, expected: readonly number[] = []): Promise<CloudAnswer> {
    const { clock, signal, maxWaitMs } = this.#parts;
    let waitedMs = 0;
    for (let tries = 1; ; tries++) {
      try {
        return await this.getOnce(address, expected);
      } catch (error) {
        if (!(error instanceof CloudError && this.#mayPass(error)) || tries === maxTries) throw error;
        const pauseMs = error.retryAfterMs ?? firstPauseMs * 2 ** (tries - 1);
        waitedMs += pauseMs;
        if (waitedMs > maxWaitMs) throw error;
        await clock.sleep(pauseMs, signal);
      }
    }
  }

  /** A read makes thousands of connections. Once the service has been reached, one that fails is tried again. */
  #mayPass(error: CloudError): boolean {
    return isPassing(error) || (this.#hasAnswered && error.code === "cloud-unreachable");
  }

  /** Like `get`, but does not wait for a busy service. */
  async getOnce(address: string, expected: readonly number[]): Promise<CloudAnswer> {
    const { origin, credentials, scope, explain } = this.#dialect;
    const url = URL.parse(address);
    // The address of a next page comes from outside, and the token opens the whole directory.
    if (url?.origin !== origin || url.username !== "") throw new ReadFailure("foreign-link", url?.host);
    const ask = async (): Promise<CloudAnswer> => {
      this.#parts.signal.throwIfAborted();
      const authorization = `Bearer ${await this.#tokens.get(credentials, scope)}`;
      return requestJson(this.#parts, url.href, { method: "GET", headers: { authorization } });
    };
    let answer = await ask();
    this.#hasAnswered = true;
    if (answer.status === 401) {
      this.#tokens.forget(credentials, scope);
      answer = await ask();
    }
    if (answer.status === 200 || expected.includes(answer.status)) return answer;
    throw explain(answer);
  }

  /**
   * Yields the entries of a list page by page. If the link to a page has expired, the list begins again, once:
   * callers must expect entries twice.
   */
  async *list(
    first: string,
    readPage: (body: JsonObject) => ListPage,
  ): AsyncGenerator<readonly JsonObject[]> {
    let mayBeginAgain = true;
    let emptyPages = 0;
    let address: string | undefined = first;
    for (let pages = 0; address !== undefined; pages++) {
      if (pages === maxPages || emptyPages === maxEmptyPagesInRow) throw new ReadFailure("cloud-incomplete");
      const { status, body }: CloudAnswer = await this.get(address, address === first ? [] : [400, 410]);
      if (status !== 200 && !mayBeginAgain) throw new ReadFailure("cloud-incomplete");
      mayBeginAgain &&= status === 200;
      const { entries, next }: ListPage = status === 200 ? readPage(body) : { entries: [], next: first };
      if (next === address) throw new ReadFailure("cloud-incomplete");
      emptyPages = entries.length === 0 ? emptyPages + 1 : 0;
      address = next;
      yield entries;
    }
  }
}

/** Checks that a page holds a list of objects. Anything else must not pass for an empty list. */
export function toEntries(value: unknown): readonly JsonObject[] {
  if (!Array.isArray(value) || !value.every(isJsonObject)) throw new ReadFailure("cloud-incomplete");
  return value;
}

/** How many requests are under way at once. Google allows 40 a second. */
const concurrency = 6;

/** Above this many accounts, only a sample is checked. Any sample reveals a truncated list. */
const maxRecheckedAccounts = 300;

/** Says whether the cloud answers yes for any of these accounts. */
export async function askForAny(
  ids: readonly string[],
  ask: (id: string) => Promise<boolean>,
): Promise<boolean> {
  const step = Math.ceil(ids.length / maxRecheckedAccounts);
  let isFound = false;
  await askForEach(
    ids.filter((_, at) => at % step === 0),
    async (id) => {
      if (!isFound && (await ask(id))) isFound = true;
    },
  );
  return isFound;
}

/** Acts on several items at once, also on those that are added meanwhile. The first failure ends all. */
export async function askForEach<Item>(
  items: readonly Item[],
  ask: (item: Item) => Promise<void>,
): Promise<void> {
  let next = 0;
  const failures: unknown[] = [];
  const work = async (): Promise<void> => {
    while (failures.length === 0 && next < items.length)
      await ask(items[next++] as Item).catch((error: unknown) => failures.push(error));
  };
  await Promise.all(Array.from({ length: concurrency }, work));
  if (failures.length > 0) throw failures[0];
}
