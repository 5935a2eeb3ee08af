// A simulator of IzlyPay's web payments. It has never been compared with the real service.
// Sources: the client in EsupPortail/esup-papercut at 82ca3e441d9cac1ffb0cadefd1176bc2278416a5
// (IzlyPayService, domain/izlypay, the callback controller, RestConfig, the sample settings), its commits
// 92aea49, 9f0ecb6, fc6fd0b, 0fcb618 and a2ac4db. A search found no specification.
//
// Known from the client: both paths; four headers, on GET too; the key follows "Basic " unchanged; the
// fields' names; whole cents go in, and 200 cents come back as 200.00; the date's layout. It reads
// "error" as an object in a callback but as text in a lookup, and a lookup gives it no amount.
// Assumed: every option's default; all HTTP statuses and error bodies; that each header and field the
// client sends is required, as it spells it, and no other field is allowed; that an order id may repeat;
// Paris time; that an unpaid payment has no error; that the callback is unsigned, goes to a registered
// address on any outcome, and comes before the person returns; the page, and its unchanged return address.
// Left out: expiry, refunds, automatic retries.

import type { IncomingHttpHeaders, IncomingMessage, ServerResponse } from "node:http";
import { createServer, request } from "node:http";
import { dateOf } from "#runtime/clock.ts";

type Status = string | number;
type Stage = "waiting" | "paid" | "refused" | "abandoned";
type IzlyError = { code: number; message: string };
export interface Options {
  key: string;
  appIdentifier: string;
  now: () => number; // Milliseconds since 1970.
  statuses: Record<Stage, Status>; // No default: the real values are not public.
  capitals?: "pascal" | "camel" | "lower" | "upper"; // Of the names sent out. Default: pascal.
  leastAmount?: number; // In cents. Default: 1.
  absent?: "empty" | "null" | "omitted"; // How a missing user or error is sent. Default: empty text.
  callbackUrl?: string; // Must be http on 127.0.0.1.
  autoCallback?: boolean; // False omits the callback when a payment ends.
}
interface Order {
  amount: number;
  clientOrderId: string;
  message: string;
  redirectUrlAfterPayment: string;
  callbackParameters: string;
}
type Payment = Order & { id: number; url: string; at: number; status: Status; error?: IzlyError | undefined };
type Received = { method: string; path: string; headers: IncomingHttpHeaders; body: string };
/** A callback and the shop's HTTP status, or 0 if the shop has not answered. */
type Delivery = { body: string; status: number };
type Reply = { status: number; body?: string; headers?: Record<string, string> };
/** "drop" cuts the connection, "lose" does the work and then cuts it, "hang" never answers. */
type Failure = Reply | "drop" | "lose" | "hang";
type Ending = { callback?: boolean; error?: IzlyError };
interface State {
  options: Options;
  url: string;
  payments: Payment[];
  requests: Received[];
  callbacks: Delivery[];
  failure?: { how: Failure; times: number };
  stop: AbortController;
}

const API = "/api/Izly/WebPayments";
const TEXTS = ["clientOrderId", "message", "redirectUrlAfterPayment", "callbackParameters"] as const;
const JSON_TYPE = { "content-type": "application/json; charset=utf-8" };
const BENEFICIARY = { id: "501", clientId: "shop" };
const USER = { id: "701", email: "payer@example.org", clientCode: "payer" };
const ABSENT = { empty: "", null: null, omitted: undefined };
const CAPITALS = {
  pascal: (name: string) => name.charAt(0).toUpperCase() + name.slice(1),
  camel: (name: string) => name,
  lower: (name: string) => name.toLowerCase(),
  upper: (name: string) => name.toUpperCase(),
};

function encode(s: State, body: object): string {
  const rename = CAPITALS[s.options.capitals ?? "pascal"];
  return JSON.stringify(body, (_name, value: unknown) => {
    if (value === undefined || value === null) return ABSENT[s.options.absent ?? "empty"];
    if (typeof value !== "object") return value;
    return Object.fromEntries(Object.entries(value).map(([name, item]) => [rename(name), item]));
  });
}

function json(s: State, body: object, status = 200): Reply {
  return { status, headers: JSON_TYPE, body: encode(s, body) };
}

const problem = (s: State, code: number, message: string) => json(s, { code, message }, code);

function operation({ id, amount, at, message, clientOrderId, status, callbackParameters }: Payment) {
  const date = dateOf(at).toLocaleString("en-GB", { timeZone: "Europe/Paris" }).replace(",", "");
  return { id, amount: amount.toFixed(2), date, message, clientOrderId, status, callbackParameters };
}

function parse(body: string): Order | null {
  try {
    return JSON.parse(body) as Order | null;
  } catch {
    return null;
  }
}

function orderFault(order: Order, least: number): string | undefined {
  const missing = TEXTS.find((name) => typeof order[name] !== "string");
  if (missing) return `${missing} must be text`;
  if (!Number.isInteger(order.amount)) return "amount must be whole cents";
  if (order.amount < least || order.amount >= 2 ** 31) return "amount is out of range";
  if (Object.keys(order).length > TEXTS.length + 1) return "Unknown field";
  if (!order.clientOrderId) return "clientOrderId is empty";
  const scheme = URL.parse(order.redirectUrlAfterPayment)?.protocol ?? "";
  return /^https?:$/.test(scheme) ? undefined : "redirectUrlAfterPayment must be a web address";
}

function create(s: State, body: string): Reply {
  const order = parse(body);
  if (!order) return problem(s, 400, "The body must be a JSON object");
  const fault = orderFault(order, s.options.leastAmount ?? 1);
  if (fault) return problem(s, 400, fault);
  const id = 1001 + s.payments.length;
  const url = `${s.url}/authorize/${id}`;
  const p = { ...order, id, url, at: s.options.now(), status: s.options.statuses.waiting };
  s.payments.push(p);
  return json(s, { paymentAuthorizationUrl: url, operationSMoney: operation(p), beneficiary: BENEFICIARY });
}

function headerProblem(s: State, headers: IncomingHttpHeaders): Reply | undefined {
  if (headers.authorization !== `Basic ${s.options.key}`) return problem(s, 401, "Wrong key");
  if (headers["appidentifier"] !== s.options.appIdentifier) return problem(s, 401, "Wrong AppIdentifier");
  const type = headers["content-type"]?.split(";")[0]?.trim().toLowerCase();
  if (type !== "application/vnd.s-money.v1+json") return problem(s, 415, "Wrong Content-Type");
  return headers.accept?.includes("application/json") ? undefined : problem(s, 406, "Wrong Accept");
}

function api(s: State, { method, path, body }: Received): Reply {
  if (path === API) return method === "POST" ? create(s, body) : problem(s, 405, "Use POST");
  const p = s.payments.find(({ id }) => path === `${API}/${id}`);
  if (!p) return problem(s, 404, "Not found");
  if (method !== "GET") return problem(s, 405, "Use GET");
  const error = p.error?.message;
  return json(s, { operationId: p.id, orderId: p.clientOrderId, operationStatus: p.status, error });
}

async function deliver(s: State, body: string): Promise<Delivery> {
  const url = URL.parse(s.options.callbackUrl ?? "");
  if (url?.protocol !== "http:" || url.hostname !== "127.0.0.1") {
    throw new Error("Register a callback address on http://127.0.0.1");
  }
  const delivery = { body, status: 0 };
  s.callbacks.push(delivery);
  delivery.status = await new Promise<number>((done) => {
    const call = request(url, { method: "POST", headers: JSON_TYPE, agent: false, signal: s.stop.signal });
    call.on("response", (answer) => done(answer.resume().statusCode ?? 0));
    call.on("error", () => done(0)).end(body);
  });
  return delivery;
}

function notify(s: State, p: Payment): Promise<Delivery> {
  const user = p.status === s.options.statuses.paid ? USER : undefined;
  const body = { operationSMoney: operation(p), beneficiary: BENEFICIARY, user, error: p.error };
  return deliver(s, encode(s, body));
}

function find(s: State, id: number): Payment {
  const payment = s.payments.find((p) => p.id === id);
  if (!payment) throw new Error(`No payment ${id}`);
  return payment;
}

async function finish(s: State, id: number, stage: Stage, how: Ending = {}): Promise<Delivery | undefined> {
  const { statuses, autoCallback = true, callbackUrl } = s.options;
  const payment = Object.assign(find(s, id), { status: statuses[stage], error: how.error });
  return (how.callback ?? (autoCallback && callbackUrl)) ? notify(s, payment) : undefined;
}

function form(p: Payment): Reply {
  const body = `<!doctype html><html lang="en"><title>IzlyPay simulator</title>
<main><h1>${(p.amount / 100).toFixed(2)} EUR</h1><form method="post">
<button name="action" value="pay">Pay</button> <button name="action" value="cancel">Cancel</button>
</form></main></html>`;
  return { status: 200, headers: { "content-type": "text/html; charset=utf-8" }, body };
}

async function page(s: State, { method, path, body }: Received): Promise<Reply> {
  const p = s.payments.find(({ url }) => url === s.url + path);
  if (!p) return { status: 404 };
  if (method !== "POST") return method === "GET" ? form(p) : { status: 405 };
  const action = new URLSearchParams(body).get("action");
  if (action !== "pay" && action !== "cancel") return { status: 400 };
  if (p.status === s.options.statuses.waiting) await finish(s, p.id, action === "pay" ? "paid" : "abandoned");
  return { status: 303, headers: { location: new URL(p.redirectUrlAfterPayment).href } };
}

function apiOrFailure(s: State, got: Received): Reply | Failure {
  const failure = s.failure && s.failure.times-- > 0 ? s.failure.how : undefined;
  if (failure && failure !== "lose") return failure;
  const reply = headerProblem(s, got.headers) ?? api(s, got);
  return failure ?? reply;
}

async function serve(s: State, req: IncomingMessage, res: ServerResponse): Promise<void> {
  const body = (await req.setEncoding("utf8").toArray()).join("");
  const got = { method: req.method ?? "", path: req.url ?? "", headers: req.headers, body };
  s.requests.push(got);
  const reply = got.path.startsWith("/api/") ? apiOrFailure(s, got) : await page(s, got);
  if (typeof reply === "object") res.writeHead(reply.status, reply.headers).end(reply.body);
  else if (reply !== "hang") res.destroy();
}

function controls(s: State) {
  return {
    pay: (id: number, how?: Ending) => finish(s, id, "paid", how),
    refuse: (id: number, how?: Ending) => finish(s, id, "refused", how),
    abandon: (id: number, how?: Ending) => finish(s, id, "abandoned", how),
    /** Changes the status, the error or anything else, and tells nobody. */
    set: (id: number, changes: Partial<Payment>) => void Object.assign(find(s, id), changes),
    register: (callbackUrl: string) => void Object.assign(s.options, { callbackUrl }),
    /** Sends the payment as it stands. Call it again to repeat. */
    callback: (id: number) => notify(s, find(s, id)),
    /** Claims that it was paid, with any other lies. Lookups still tell the truth. */
    forge: (id: number, lies: Partial<Payment> = {}) =>
      notify(s, { ...find(s, id), status: s.options.statuses.paid, ...lies }),
    sendRaw: (body: string) => deliver(s, body),
    /** Spoils API requests, by default until recover(). The page keeps working. */
    fail: (how: Failure = { status: 503 }, times = Infinity) => void (s.failure = { how, times }),
    recover: () => void delete s.failure,
  };
}

export async function startIzlyPay(options: Options) {
  const stop = new AbortController();
  const s: State = { options: { ...options }, url: "", payments: [], requests: [], callbacks: [], stop };
  const server = createServer((req, res) => {
    serve(s, req, res).catch((error: unknown) => res.writeHead(500).end(String(error)));
  });
  await new Promise<void>((done, failed) => server.once("error", failed).listen(0, "127.0.0.1", done));
  s.url = `http://127.0.0.1:${(server.address() as { port: number }).port}`;
  function close(): Promise<void> {
    stop.abort();
    return new Promise((done) => server.close(() => done()).closeAllConnections());
  }
  const { url, payments, requests, callbacks } = s;
  return { url, payments, requests, callbacks, ...controls(s), close };
}
