// Base of the simulated payment providers, for the demonstration and for tests: a server, a page with a button for each end, and notifications
// that a test sends as often, as late and as wrong as it likes.
import { once } from "node:events";
import { createServer, type IncomingMessage } from "node:http";
import type { AddressInfo } from "node:net";
import { defined } from "../../domain/defined.ts";

/** `pending`: a debit that the bank has yet to confirm. `purged`: the provider has forgotten the payment. */
export type PaymentEnd = "paid" | "refused" | "canceled" | "pending" | "expired" | "purged";

export interface SimulatedRefund {
  readonly cents: number;
  /** In the provider's own words. */
  status: string;
}

export interface SimulatedDispute extends SimulatedRefund {
  /** Part of a lost dispute that came back. */
  reinstated?: number;
}

export interface ProviderPayment {
  readonly reference: string;
  /** The shop's own id of it. */
  readonly order: string;
  /** Amount in the provider's unit of the currency; a test may change it. */
  cents: number;
  readonly currency: string;
  readonly back: string;
  readonly notification?: string;
  readonly asked: Readonly<Record<string, string>>;
  end?: PaymentEnd;
  mode?: "test" | "live";
  /** Cards that were refused before the end. */
  refusedAttempts?: number;
  /** Short for one refund that succeeded. */
  refunded?: number;
  refunds?: SimulatedRefund[];
  disputes?: SimulatedDispute[];
}

/** All refunds of a payment. `succeeded`: the provider's word for the one in `refunded`. */
export const refundsOf = (
  { refunded, refunds = [] }: ProviderPayment,
  succeeded: string,
): readonly SimulatedRefund[] => (refunded ? [{ cents: refunded, status: succeeded }, ...refunds] : refunds);

/** Request with which the provider tells of a payment. */
export interface SentNotification {
  readonly method: "POST" | "GET";
  readonly query?: string;
  readonly headers: Readonly<Record<string, string>>;
  readonly body?: string;
}

export interface Answer {
  readonly status?: number;
  readonly type?: string;
  readonly headers?: Readonly<Record<string, string>>;
  readonly body: string;
}

export interface ProviderServer extends AsyncDisposable {
  readonly address: string;
  readonly payments: ProviderPayment[];
  /** Requests that came, with their bodies. */
  readonly requests: { readonly path: string; readonly body: string }[];
  /** Answers nothing but 503 while it is set. */
  away: boolean;
  /** Changes each answer of the API, for faults and for words that the provider may add one day. */
  alter?: (answer: Answer, path: string) => Answer;
  /** The provider's clock, ms since 1970. Absent: ends of pages are not checked. */
  now?: () => number;
}

export type ProviderHandler = (
  request: IncomingMessage,
  url: URL,
  body: string,
  server: ProviderServer,
) => Answer | undefined;

/** Reads the whole body of a request as text. */
export const textOf = async (request: IncomingMessage): Promise<string> => {
  const chunks: Buffer[] = [];
  for await (const chunk of request) chunks.push(chunk as Buffer);
  return Buffer.concat(chunks).toString();
};

/**
 * Starts a simulated provider. `ended`: hears of each payment that a payer ended at its page.
 * `host`: where it listens; absent: for this machine alone.
 */
export async function startProvider(
  answer: ProviderHandler,
  ended: (payment: ProviderPayment) => Promise<void>,
  host = "127.0.0.1",
): Promise<ProviderServer> {
  const http = createServer(async (request, response) => {
    const body = await textOf(request);
    const url = new URL(request.url ?? "/", "http://provider");
    server.requests.push({ path: url.pathname, body });
    const paid = server.payments.find(
      ({ reference }) => url.pathname === `/pay/${reference}` || url.searchParams.get("idop") === reference,
    );
    if (server.away) return void response.writeHead(503).end();
    if (paid && request.method === "GET")
      return void response.writeHead(200, { "content-type": "text/html" }).end(pageOf(paid));
    if (paid && url.searchParams.get("idop") !== null) return void (await finish(paid, body, response));
    if (paid && url.pathname.startsWith("/pay/")) return void (await finish(paid, body, response));
    const plain = answer(request, url, body, server) ?? { status: 404, body: "" };
    const {
      status = 200,
      type = "application/json",
      headers = {},
      body: text,
    } = server.alter?.(plain, url.pathname) ?? plain;
    response.writeHead(status, { "content-type": type, ...headers }).end(text);
  });
  const finish = async (
    paid: ProviderPayment,
    body: string,
    response: import("node:http").ServerResponse,
  ): Promise<void> => {
    paid.end = (new URLSearchParams(body).get("end") ?? "paid") as PaymentEnd;
    await ended(paid);
    response.writeHead(303, { location: paid.back }).end();
  };
  http.listen(0, host);
  await once(http, "listening");
  const server: ProviderServer = {
    address: `http://${host}:${(http.address() as AddressInfo).port}`,
    payments: [],
    requests: [],
    away: false,
    [Symbol.asyncDispose]: async () => {
      http.closeAllConnections();
      http.close();
      await once(http, "close");
    },
  };
  return server;
}

const pageOf = ({ cents, order }: ProviderPayment): string => `<!doctype html><title>Payment page</title>
<meta name="viewport" content="width=device-width, initial-scale=1">
<style>body{font:18px system-ui;max-width:22em;margin:3em auto;padding:0 1em;text-align:center}
button{font:inherit;padding:.7em 1.5em;margin:.3em;min-height:48px}</style>
<p>Simulated payment page. No money moves.</p>
<h1>${(cents / 100).toFixed(2)} €</h1><p>${order.replaceAll(/[^\w-]/g, "")}</p>
<form method="post"><button name="end" value="paid">Pay</button><button name="end" value="canceled">Cancel</button></form>`;

/** Sends a notification to an address, and answers the status. */
export async function deliver(
  to: string,
  { method, query = "", headers, body }: SentNotification,
): Promise<number> {
  const address = query === "" ? to : `${to}?${query}`;
  return (await fetch(address, { method, headers, ...defined({ body }) })).status;
}
