// Admits the requests of networks that may not print. They are judged by their HTTP headers, so no IPP is parsed
// for anybody who lacks a personal address.
import type { IncomingMessage } from "node:http";
import { GuessDelay } from "#access/guess-delay.ts";
import {
  isOpenToOutside,
  mayPrintFromOutside,
  type OutsidePrinting,
} from "#domain/access/outside-printing.ts";
import type { ClientNetwork } from "#domain/access/place-networks.ts";
import type { User } from "#domain/people/user.ts";
import { ConnectionLimiter } from "#runtime/network/connection-limiter.ts";
import type { OutsideCaller } from "./outside-access.ts";
import { authenticateToken, type IppContext } from "./request-validation.ts";
import { parsePersonalPath } from "./target.ts";

/** CUPS has two requests open while it prints, and a person has several devices. */
const maxRequestsPerPerson = 16;

export interface Arrival {
  readonly request: IncomingMessage;
  readonly address: string;
  readonly network: ClientNetwork;
  readonly secure: boolean;
  /** Set if the client called the host and port at which personal addresses are published. */
  readonly published: OutsidePrinting | undefined;
}

interface HttpRefusal {
  readonly status: number;
  readonly sentence: string;
}

/** Returns where personal addresses are published, if a request was sent there. Clients omit a default port. */
export function findPublished(
  { headers }: IncomingMessage,
  { service }: IppContext,
): OutsidePrinting | undefined {
  const published = service.query({ name: "outside-printing" });
  const called = headers.host?.toLowerCase().replace(/\.(?=:|$)/, "") ?? "";
  return published && [published.host, `${published.host}:${published.port}`].includes(called)
    ? published
    : undefined;
}

export class OutsideAdmission {
  readonly #context: IppContext;
  readonly #guesses: GuessDelay;
  readonly #requests = new ConnectionLimiter(maxRequestsPerPerson);

  constructor(context: IppContext) {
    this.#context = context;
    this.#guesses = new GuessDelay(context.clock);
  }

  /** Serves a request, or returns its refusal. */
  async admit(
    arrival: Arrival,
    serve: (caller: OutsideCaller) => Promise<void>,
  ): Promise<HttpRefusal | undefined> {
    const { request, address, network, secure, published } = arrival;
    if (!published || !secure || !mayPrintFromOutside(network)) return this.#refuse(address);
    const path = parsePersonalPath(request.url ?? "");
    // No password is tried, so none can be guessed here, and no account locked.
    if (!path || request.method !== "POST" || request.headers.authorization !== undefined)
      return this.#refuse(address);
    const user = authenticateToken(path.token, address, this.#context);
    if (!user)
      return (await this.#guesses.wait(address))
        ? { status: 404, sentence: "There is nothing here.\n" }
        : { status: 429, sentence: "Too many wrong addresses.\n" };
    const queue = this.#context.service.query({ name: "queue-by-name", typed: path.queue });
    if (!queue || !isOpenToOutside(queue, user)) return this.#refuse(address, user);
    const served = this.#requests.during(user.id, () =>
      serve({ user: user.id, queue: queue.name, token: path.token }),
    );
    if (!served) return { status: 503, sentence: "Too many requests at once.\n" };
    await served;
    return undefined;
  }

  #refuse(address: string, user?: User): HttpRefusal {
    this.#context.recordSecurityEvent({
      kind: "right-refused",
      way: "ipp",
      user,
      address,
      reason: "wrong-network",
    });
    return { status: 403, sentence: "Printing is not allowed from this network.\n" };
  }
}
