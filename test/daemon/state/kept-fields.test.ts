// Tests fields of a newer box that this code does not know: they stay in a record whatever is done to it here.
import assert from "node:assert/strict";
import { test } from "node:test";
import fc from "fast-check";
import { inDrawerMs } from "../../../daemon/domain/box.ts";
import {
  type BoxId,
  type CommandId,
  type CopierName,
  type ContractName,
  creditOf,
  type JobId,
  type OrderId,
  type PaymentId,
  type PriceName,
  type PrinterName,
  type ProviderName,
  type QueueName,
  type ReservationId,
  refundOf,
  reversalOf,
  type RowId,
  type SourceName,
  takenBackOf,
  type TerminalName,
  type TillName,
  type UserId,
} from "../../../daemon/domain/ids.ts";
import type { SourceRun } from "../../../daemon/domain/source.ts";
import { noAmounts, type TillState } from "../../../daemon/domain/till.ts";
import { money } from "../../../daemon/domain/money.ts";
import type { PrintRoomOrder } from "../../../daemon/domain/order.ts";
import { isRefusal } from "../../../daemon/domain/refusal.ts";
import type { Command, CommandName } from "../../../daemon/state/commands.ts";
import { decide } from "../../../daemon/state/decide/index.ts";
import { keys } from "../../../daemon/state/keys.ts";
import { View } from "../../../daemon/state/view.ts";
import {
  amelie,
  arrive,
  asAmelie,
  byBox,
  facts,
  hall,
  jobOf,
  operator,
  pages,
  printed,
  school,
  desk,
  directory,
  nextcloud,
  owner,
  reportMail,
} from "./school.ts";
import { box, type World } from "./world.ts";
import { ownLevel } from "../../../daemon/state/levels.ts";

const j1 = "j1" as JobId;
const j2 = "j2" as JobId;
const second = "box-2" as BoxId;
const third = "box-3" as BoxId;
const price = "special" as PriceName;
const visitor = "v-first" as UserId;
const firstOrder = "o-first" as OrderId;
const terminal = "hall" as TerminalName;
const copier = "library" as CopierName;
const exam = "exam" as QueueName;
const annex = "annex" as PrinterName;
const document = {
  format: "application/pdf",
  bytes: 1000,
  hash: "00",
  facts: jobOf("j1", facts(2)).document?.facts,
} as never;
const nobody = { strength: "named", named: "amelie", address: "192.0.2.7" } as const;
const account = `user.${amelie}` as never;
const by = operator;
const cas = "cas" as ProviderName;
const contract = "cards" as ContractName;
const runNow = (world: World): number => (world.get(keys.run(directory)) as SourceRun | undefined)?.run ?? 0;
const counts = { read: 1, added: 1, changed: 0, left: 1, refused: 0 };

/** Last record under a prefix; those under a secret are made once. */
const last = (world: World, prefix: string): string =>
  [...world.records.keys()].findLast((key) => key.startsWith(prefix))?.slice(prefix.length) ?? "";
const open = (world: World): ReservationId =>
  [...world.scan("/q/reservation/")][0]?.id ?? ("none" as ReservationId);

const joining = (id: string, hash: string): Omit<Command<"join-box">, "name"> => {
  return {
    by,
    hash,
    box: id as BoxId,
    boxName: id,
    fingerprint: id,
    serial: id,
    addresses: [],
    version: "1",
    level: ownLevel,
  };
};

const debtor = "u-debtor" as UserId;

/** Commands of each kind, as they might come at any moment. A new kind without one does not compile. */
const asked: { readonly [N in CommandName]: (world: World, n: number) => Omit<Command<N>, "name"> } = {
  "init-box": (_, n) => ({ by, box, boxName: "box", incarnation: "i", currency: n % 2 ? "EUR" : "CHF" }),
  "add-join-token": (world) => ({ by, hash: `h${world.revision}` }),
  "end-join-token": (world) => ({ by, hash: last(world, "/q/join/") }),
  "join-box": (world) => joining(`box-${world.revision}`, last(world, "/q/join/")),
  "report-box": (_, n) => ({
    by,
    box,
    addresses: [`${n}`],
    issuer: `${n}`,
    role: n % 9 ? "voter" : "observer",
    renewed: { fingerprint: `f${n}`, serial: `${n}` },
  }),
  "promote-box": () => ({ by, box: second }),
  "demote-box": () => ({ by, box: second, standIn: box }),
  "remove-box": (_, n) => ({ by, box: n % 4 > 0 ? third : second, reason: "gone" }),
  "recover-cluster": (_, n) => ({ by, box, others: [second], incarnation: `i${n}` }),
  "pass-over-box": () => ({ by, box: second }),
  "raise-level": () => ({ by }),
  "claim-box": (world) => ({
    by,
    user: `u-${world.revision}` as UserId,
    login: "ann",
    displayName: "Bob",
    password: "p",
  }),
  "add-user": (world) => ({
    by,
    user: `u-${world.revision}` as UserId,
    login: "bob",
    displayName: "Bob",
    limited: true,
  }),
  "change-user": (_, n) => ({
    by,
    user: amelie,
    change: { department: n % 2 ? "maths" : "", limited: n % 3 > 0, pin: `${n}` },
  }),
  "close-user": (world) => ({
    by,
    user: world.get("/q/login/local/bob") as UserId,
    jobs: [],
    reason: "left",
  }),
  "set-unit": (_, n) => ({ by, unit: { kind: "department", name: "maths", title: `${n}` } }),
  "remove-unit": (_, n) => ({ by, kind: n % 9 ? "group" : "department", unit: "maths" }),
  "set-quota": (_, n) => ({
    by,
    quota: {
      owner: n % 2 ? owner : { kind: "group", name: "staff" },
      limits: { pages: 1_000 + n },
      span: "month",
      zone: "UTC",
    },
  }),
  "reset-quota": () => ({ by, owner }),
  "set-report-mail": (_, n) => ({ by, mail: { ...reportMail, to: [`${n}@school.example`] } }),
  "remove-report-mail": (_, n) => ({ by, mail: n % 4 ? "none" : reportMail.id }),
  "claim-report-mail": (_, n) => ({ by, mail: reportMail.id, first: `20${10 + (n % 80)}-01-01` }),
  "report-incident": (_, n) => ({
    by,
    box,
    incident: `i${n % 3}`,
    ...(n % 4 ? { texts: { fr: { sentence: "s", remedy: "r" } } } : {}),
  }),
  "report-alert": (world, n) => ({
    by,
    id: `al-${world.revision}` as CommandId,
    box,
    device: { kind: "printer", name: hall },
    cause: "jam",
    since: n,
    ...(n % 2 ? { until: n + 1 } : {}),
  }),
  "claim-received-mail": (_, n) => ({ by, mail: `m${n % 3}`, ...(n % 2 ? { isOver: true as const } : {}) }),
  "add-push": (_, n) => ({
    by,
    user: amelie,
    push: { endpoint: `https://push.example/${n % 3}`, key: "k", auth: "a" },
  }),
  "remove-push": (_, n) => ({ by, user: amelie, endpoint: `https://push.example/${n % 3}` }),
  "add-api-key": (_, n) => ({ by, key: { name: `k${n % 5}`, hash: `h${n}`, scopes: ["read"] } }),
  "end-api-key": (_, n) => ({ by, key: `k${n % 20}` }),
  "see-api-key": (_, n) => ({ by, key: `k${n % 5}` }),
  "set-webhook": (_, n) => ({
    by,
    hook: { id: "w1", url: `https://school.example/${n}`, topics: ["jobs"], secret: "s", upTo: 0 },
  }),
  "remove-webhook": (_, n) => ({ by, hook: n % 9 ? "none" : "w1" }),
  "report-webhook": (_, n) => ({ by, hook: "w1", box, upTo: n }),
  "set-job-fields": (_, n) => ({ by, fields: [{ name: "order", title: `Order ${n}` }] }),
  "set-approval-rule": (_, n) => ({ by, rule: { people: n } }),
  "ask-approval": (_, n) => ({ by, act: { id: `a${n % 50}`, kind: "import", box, people: n } }),
  "judge-act": (world) => {
    const acts = Object.values(
      (world.get(keys.largeActs) ?? {}) as Record<string, { id: string; state: string }>,
    );
    return { by, act: acts.find(({ state }) => state === "waiting")?.id ?? "none", approved: false };
  },
  "end-act": (_, n) => ({ by, act: `a${n % 3}`, box }),
  "claim-mail-orders": (world) => ({
    by,
    ids: ((world.get(keys.mailOrders) ?? []) as { id: string }[]).map(({ id }) => id),
  }),
  "set-till": (_, n) => ({ by, till: { ...desk, title: `${n}` } }),
  "remove-till": (_, n) => ({ by, till: n % 4 ? ("none" as TillName) : desk.name }),
  "open-till": (world, n) => ({
    by,
    id: `to-${world.revision}` as CommandId,
    till: desk.name,
    float: money(n),
  }),
  "empty-till": (world) => ({
    by,
    id: `te-${world.revision}` as CommandId,
    till: desk.name,
    amounts: { ...noAmounts, cash: money(1) },
  }),
  "close-till": (world, n) => ({
    by,
    id: `tc-${world.revision}` as CommandId,
    till: desk.name,
    counted: { ...noAmounts, cash: money(n) },
    left: money(0),
  }),
  "close-till-periods": () => ({ by, till: desk.name }),
  "report-unclaimed": (world, n) => ({
    by,
    id: `tu-${world.revision}` as CommandId,
    till: desk.name,
    unclaimed: { at: n, coins: 1 },
  }),
  "hand-out-receipt": (world) => ({
    by,
    till: desk.name,
    payment:
      world.rows.find((row) => row.kind === "top-up" && row.till?.act === "paid")?.id ?? ("none/0" as RowId),
  }),
  "take-back": (world) => {
    const paid =
      world.rows.findLast((row) => row.kind === "top-up" && row.till?.act === "paid")?.id ??
      ("none/0" as RowId);
    return { by, id: takenBackOf(paid), till: desk.name, payment: paid, reason: "error" };
  },
  "pay-out-cash": (world) => ({
    by,
    id: `tp-${world.revision}` as CommandId,
    till: desk.name,
    user: amelie,
    amount: money(1),
    reason: "left",
  }),
  "set-vat": (_, n) => ({ by, vat: { due: n % 2 ? "print" : "payment", permille: 200 } }),
  "correct-books": () => ({ by, corrections: [] }),
  "add-vouchers": (_, n) => ({
    by,
    batch: { id: "b1", title: "Prize" },
    cards: [{ index: `v${n}`, amount: money(100) }],
  }),
  "end-vouchers": (_, n) => ({ by, batch: n % 9 ? "none" : "b1" }),
  "redeem-voucher": (world) => ({
    by,
    id: `vr-${world.revision}` as CommandId,
    user: amelie,
    voucher: last(world, "/q/voucher/"),
  }),
  "begin-visit": (world) => ({
    by,
    user: `v-${world.revision}` as UserId,
    login: `visit-${world.revision}`,
    displayName: "Guest",
    language: "en",
    index: `vc-${world.revision}`,
    digits: 6,
    session: { hash: `vs-${world.revision}`, address: "", agent: "" },
  }),
  "sell-card": (world) => ({
    by,
    user: visitor,
    login: `card-${world.revision}`,
    displayName: "Card",
    index: `sc-${world.revision}`,
  }),
  "give-voucher": (world) => ({
    by,
    id: `vg-${world.revision}` as CommandId,
    user: visitor,
    batch: { id: "b2", title: "Rest" },
    voucher: `vr${world.revision}`,
  }),
  "set-print-room": (_, n) => ({
    by,
    room: { open: n % 9 > 0, papers: [], bindings: [{ name: "Spiral", price: money(n) }] },
  }),
  "set-scanning": (_, n) => ({ by, scanning: { scanners: [], to: n % 2 ? "mail" : "portal", mailBytes: n } }),
  "place-order": (world, n) => ({
    by: asAmelie,
    user: amelie,
    order: `o-${world.revision}` as OrderId,
    job: n % 2 ? j1 : j2,
    wish: { copies: 2, binding: "Spiral" },
  }),
  "quote-order": (world, n) => ({
    by,
    user: amelie,
    order: last(world, "/q/order/") as OrderId,
    ...(n % 5 ? { price: money(n) } : {}),
  }),
  "answer-order": (world, n) => {
    const order = world.get(`/q/order/${last(world, "/q/order/")}`) as PrintRoomOrder | undefined;
    return {
      by: asAmelie,
      user: amelie,
      order: order?.id ?? ("none" as OrderId),
      ...(n % 4 && order?.price !== undefined ? { price: order.price } : {}),
    };
  },
  "finish-order": (_, n) => ({ by, user: amelie, order: firstOrder, state: n % 2 ? "printed" : "collected" }),
  "set-right": (_, n) => ({
    by,
    group: "staff",
    ticks: { copy: n % 2 > 0 },
    ...(n % 3 ? {} : { printer: hall }),
  }),
  "set-rules": (_, n) => ({
    by,
    rules: [{ id: `r${n}`, when: { pagesOver: 500 }, action: { do: "two-sided" } }],
    zone: "UTC",
  }),
  "set-delegation": (world, n) => ({
    by,
    user: amelie,
    to: world.get("/q/login/local/bob") as UserId,
    endsAt: world.now + 2 * inDrawerMs + n,
  }),
  "remove-delegation": (world, n) => ({
    by,
    user: n % 4 ? amelie : ("u-none" as UserId),
    to: world.get("/q/login/local/bob") as UserId,
  }),
  "set-source": (_, n) => ({ by, source: { name: directory, kind: "directory", title: `${n}` } }),
  "remove-source": (_, n) => ({ by, source: n % 4 ? ("other" as SourceName) : directory }),
  "begin-run": (world) => ({ by, source: directory, run: runNow(world) + 1, box, full: true }),
  "end-run": (world, n) => ({ by, source: directory, run: n % 4 ? runNow(world) : 0, counts }),
  "sync-person": (world, n) => ({
    by,
    source: directory,
    run: runNow(world),
    user: `u-${n % 3}` as UserId,
    personId: `${n % 3}`,

    returning: `u-back-${world.revision}` as UserId,
    digest: `${n}`,
    login: n % 2 ? "amelie" : `person${n % 3}`,
    fields: { name: `${n}` },
    cards: [{ index: `2.${n % 5}` }],
    adopts: n % 2 > 0,
  }),
  "leave-source": (world, n) => ({
    by,
    source: directory,
    run: runNow(world),
    user: n % 2 ? amelie : (`u-${n % 3}` as UserId),
  }),
  "set-provider": (_, n) => ({
    by,
    provider: { name: cas, kind: "cas", address: `https://cas.example/${n}` },
  }),
  "remove-provider": (_, n) => ({ by, provider: n % 9 ? ("other" as ProviderName) : cas }),
  "record-sign-in": (world) => ({
    by,
    signIn: { id: `s${world.revision}`, proof: "p", provider: cas, named: "amelie" },
    over: [last(world, "/q/sign-in/")],
  }),
  "set-cloud-access": (_, n) => ({ by, user: amelie, access: { ...nextcloud, secret: `${n}` } }),
  "remove-cloud-access": () => ({ by, user: amelie, kind: "nextcloud" }),
  "set-second-factor": (_, n) => ({ by, user: amelie, secret: `${n}`, recovery: ["r"], period: 1 }),
  "remove-second-factor": (_, n) => ({ by, user: n % 9 ? ("u-9" as UserId) : amelie }),
  "spend-second-factor": (_, n) => ({ by, user: amelie, period: 2 + n }),
  "set-retention": (_, n) => ({ by, retention: { titles: (n % 90) + 1 } }),
  "erase-user": (world) => {
    const left = [...world.scan("/q/user/")].find(({ closed, erasedAt }) => closed && erasedAt === undefined);
    return { by, user: left?.id ?? amelie, marks: { salt: "s", hashes: [] }, tokens: [], sessions: [] };
  },
  "remove-user": (world) => {
    const left = [...world.scan("/q/user/")].find(({ closed }) => closed);
    return { by: byBox, user: left?.id ?? amelie, linked: [] };
  },
  "add-card": (_, n) => ({ by, user: amelie, index: `1.${n % 4}`, ends: "12" }),
  "remove-card": (_, n) => ({ by, user: amelie, index: `1.${n % 4}` }),
  "set-code": (_, n) => ({ by, user: amelie, index: `1.${n}`, digits: 8 }),
  "remove-code": (world) => ({ by, user: amelie, index: last(world, "/q/code/") }),
  "add-queue-token": (world) => ({ by, user: amelie, hash: `t${world.revision}`, queue: pages }),
  "remove-queue-token": (world) => ({ by, user: amelie, hash: last(world, "/q/token/") }),
  "open-session": (world) => ({
    by,
    user: amelie,
    hash: `s${world.revision}`,
    address: "192.0.2.1",
    agent: "a",
  }),
  "see-session": (world) => ({ by, hash: last(world, "/q/session/") }),
  "end-session": (world) => ({ by, hash: last(world, "/q/session/") }),
  "add-screen": (world) => ({ by, terminal, hash: `x${world.revision}` }),
  "remove-screen": (world) => ({ by, hash: last(world, "/q/screen/") }),
  "count-wrong-try": () => ({ by, subjects: [{ subject: "reader", limit: { most: 3, withinMs: 60_000 } }] }),
  "forgive-tries": () => ({ by, subject: "reader" }),
  "record-restore": () => ({ by, made: "today", rowsLost: 0 }),
  "set-notices": (_, n) => ({ by, notices: { events: {}, lowCredit: money(n) } }),
  "choose-notice": () => ({ by, user: amelie, event: "printed", notice: "info" }),
  "tell-refusal": () => ({ by, user: amelie, title: "Homework", refusal: { refused: "spool-full" } }),
  "record-refusal": () => ({ by, job: j1, printer: hall, refusal: { refused: "account-closed" } }),
  "confirm-message": () => ({ by, user: amelie, message: "m" }),
  "top-up": (world, n) => {
    const isOpen = (world.get(keys.tillState(desk.name)) as TillState | undefined)?.open !== undefined;
    const paid = { by, id: `c${n}` as CommandId, user: amelie, amount: money(1_000), reason: "cash" };
    return { ...paid, ...(isOpen ? { till: { name: desk.name, form: "cash" } } : {}) };
  },
  "take-back-grant": (world, n) => ({
    by,
    id: `tg-${world.revision}` as CommandId,
    user: amelie,
    amount: money(n % 100),
    next: "2099-01-01",
    zone: "UTC",
    reason: "undone",
  }),
  "grant-credit": (_, n) => ({
    by,
    id: `g${n}` as CommandId,
    user: amelie,
    amount: money(100),
    next: "2099-01-01",
    zone: "UTC",
    reason: "new term",
  }),
  "book-grants": () => ({ by: byBox, users: [amelie] }),
  "set-grant-plan": (_, n) => ({
    by,
    group: "staff",
    plan: { amount: money(100 + n), span: "month", zone: "UTC" },
  }),
  adjust: (_, n) => ({ by, id: `a${n}` as CommandId, user: amelie, amount: money(-100), reason: "mistake" }),
  refund: (world) => {
    const charge = world.rows.findLast((row) => row.kind === "charge");
    const reservation = (charge?.kind === "charge" && charge.reservation) || ("r" as never);
    return { by, id: refundOf(reservation), user: amelie, reservation, amount: money(1), reason: "a stain" };
  },
  "set-payment-contract": (_, n) => ({
    by,
    contract: { name: contract, provider: "stripe", title: `${n}` },
    secrets: { key: `${n}` },
  }),
  "remove-payment-contract": (_, n) => ({ by, contract: n % 9 ? ("other" as ContractName) : contract }),
  "begin-payment": (world, n) => ({
    by,
    payment: {
      id: `QN${n % 20}` as PaymentId,
      contract,
      mode: "live",
      user: amelie,
      amount: money(10_000),
      state: "open",
      box,
      at: world.now,
      until: world.now,
    },
  }),
  "change-payment": (world, n) => ({
    by,
    payment: last(world, "/q/payment/") as PaymentId,
    change: { page: `${n}` },
  }),
  "credit-payment": (world) => {
    const payment = last(world, "/q/payment/") as PaymentId;
    return { by, id: creditOf(payment), payment, user: amelie, amount: money(10_000), reason: "Stripe" };
  },
  "reverse-payment": (world, n) => {
    const payment = last(world, `/q/paid/${amelie}/`) as PaymentId;
    return { by, id: reversalOf(payment, n), payment, user: amelie, total: money(n), reason: "Stripe" };
  },
  "record-payment-finding": (_, n) => ({
    by,
    finding: {
      id: `${n % 3}`,
      kind: "unreadable",
      contract,
      payment: `QNF${n}` as PaymentId,
      amount: money(n + 1),
    },
  }),
  "withdraw-payment-finding": (_, n) => ({ by, finding: `${n % 9}` }),
  "settle-payment-finding": (_, n) => ({
    by,
    finding: `${n % 3}`,
    reason: "checked",
    ...(n % 2 ? { user: amelie } : {}),
  }),
  "request-refund": (_, n) => ({
    by: asAmelie,
    user: amelie,
    request: {
      reservation: `r${n % 50}`,
      job: "j1",
      pages: 1,
      printed: 2,
      amount: money(1),
      reason: "a stain",
    },
  }),
  "decide-refund": (world, n) => ({
    by,
    user: amelie,
    reservation: last(world, "/q/refund/") as ReservationId,
    amount: money(0),
    reason: `${n}`,
  }),
  "pay-out": (_, n) => ({
    by,
    id: `o${n}` as CommandId,
    user: amelie,
    amount: money(1),
    reason: "transfer 12",
  }),
  "settle-debt": (_, n) => ({
    by,
    id: `d${n}` as CommandId,
    user: debtor,
    amount: money(1),
    how: "written-off",
    reason: "gone",
  }),
  transfer: (world, n) => ({
    by: asAmelie,
    id: `t${n}` as CommandId,
    user: amelie,
    to: world.get("/q/login/local/bob") as UserId,
    amount: money(1),
    reason: "a gift",
  }),
  "set-transfers": (_, n) => ({ by, open: n % 5 > 0 }),
  "set-printer": (_, n) => ({ by, printer: n % 2 ? hall : annex, uri: `folder:/paper/${n % 3}` }),
  "report-printer": () => ({
    by,
    printer: hall,
    evidence: { perCopy: false, countsBlankBacks: false, calibratedAt: 1 },
  }),
  "remove-printer": () => ({ by, printer: annex, usedBy: [pages, exam] }),
  "set-queue": (_, n) => ({
    by,
    makeDefault: n % 2 > 0,
    queue: { name: n % 2 ? pages : exam, mode: "pull", printers: [hall] },
  }),
  "remove-queue": () => ({ by, queue: exam }),
  "set-price": (_, n) => ({
    by,
    profile: { name: n % 2 ? price : ("default" as PriceName), mono: money(n), color: money(n), sizes: {} },
  }),
  "remove-price": () => ({ by, price, usedBy: [hall] }),
  "set-terminal": (_, n) => ({ by, terminal: { name: terminal, printers: n % 2 ? [hall] : [] } }),
  "clear-overrun": () => ({ by, job: j1 }),
  "set-reader-profile": (_, n) => ({ by, profile: "office", form: { digits: n } }),
  "set-copier": (_, n) => ({ by, copier: { name: copier, address: "192.0.2.30", title: `${n}` } }),
  "remove-copier": () => ({ by, copier }),
  "report-copier": (world) => ({
    by,
    copier,
    version: (world.get(keys.copier(copier)) as { version: number } | undefined)?.version ?? 1,
    found: { features: ["copies"] },
  }),
  "give-copier-codes": (_, n) => ({ by, people: [{ user: amelie, indexes: [`i${n % 3}`] }] }),
  "book-copies": (world, n) => ({
    by: byBox,
    copier,
    job: `c${world.revision}` as JobId,
    number: n,
    service: n % 2 ? "copy" : "scan",
    title: "Copies",
    user: amelie,
    sides: [{ color: false, size: "a4", count: 1 + n }],
  }),
  "remove-terminal": (world) => ({ by, terminal, screens: [last(world, "/q/screen/")] }),
  "accept-job": (_, n) => ({
    by: byBox,
    job: n % 2 ? jobOf("j1", facts(2)) : { ...jobOf("j2", facts(2)), sender: nobody, spoolBox: second },
  }),
  "describe-document": () => ({ by: byBox, job: j1, document }),
  "change-job": (_, n) => ({ by: asAmelie, job: j1, title: `title ${n}` }),
  "claim-job": () => ({ by: asAmelie, job: j2, sender: { ...nobody, strength: "bound", user: amelie } }),
  "assign-job": () => ({ by, job: j1, user: amelie, reason: "hers" }),
  "approve-charge": () => ({ by, job: j1 }),
  "move-job": (_, n) => ({ by, job: j1, queue: n % 2 ? exam : pages }),
  "cancel-job": () => ({ by, job: j2, reason: "old" }),
  "warn-expiry": (_, n) => ({ by: byBox, job: j1, until: n }),
  "count-prints": () => ({ by, printer: hall, prints: [] }),
  "delete-later": (_, n) => ({ by: asAmelie, job: j1, ms: n % 2 ? 0 : 1 }),
  "keep-copy": () => ({ by: byBox, job: j2 }),
  reserve: (_, n) => ({ by: asAmelie, id: `r${n}` as CommandId, job: j1, printer: hall, settler: box }),
  settle: (world, n) => ({ by: byBox, reservation: open(world), evidence: printed(n % 3) }),
  void: (world) => ({ by: byBox, reservation: open(world), job: j1, reason: "crash" }),
  "grant-allowance": () => ({ by: byBox, box, account, wanted: money(2_000) }),
  "recall-allowance": () => ({ by: byBox, box, account }),
  drain: () => ({ by: byBox, box, entries: [] }),
  "set-nightly-backup": (_, n) => ({
    by,
    plan: { at: "02:00", zone: "UTC", folder: "/mnt/nas", keep: (n % 90) + 1 },
    secrets: { passphrase: `p${n}` },
  }),
  "remove-nightly-backup": () => ({ by }),
  "begin-nightly-backup": () => ({ by, box, asked: true }),
  "end-nightly-backup": (world, n) => ({
    by,
    box,
    folder: "/mnt/nas",
    file: { name: `${n}`, at: world.now, bytes: n },
  }),
  "record-backup": (_, n) => ({ by, boxes: [{ box, held: n, safe: n }] }),
  "declare-dead": () => ({ by, box: third, epoch: 1, reason: "gone", reservations: [], accounts: [] }),
};
const kinds = Object.keys(asked) as CommandName[];

const isRecord = (value: unknown): value is Record<string, unknown> =>
  typeof value === "object" && value !== null && !Array.isArray(value);
/** Counts and lists of names have no fields. */
const hasFields = (key: string, value: unknown): value is Record<string, unknown> =>
  key.startsWith("/q/") && key !== "/q/levels" && isRecord(value);

/** A visit with money, an order of the print room that waits to be printed, and a payment that can be taken back. */
function spendLater(world: World): void {
  world.must({ name: "begin-visit", ...asked["begin-visit"](world, 0), user: visitor });
  world.must({
    name: "top-up",
    by,
    id: "visit-paid" as CommandId,
    user: visitor,
    amount: money(100),
    reason: "coins",
  });
  world.must({ name: "set-print-room", by, room: { open: true, papers: [], bindings: [] } });
  const job = "j3" as JobId;
  const order = firstOrder;
  const user = amelie;
  arrive(world, jobOf(job, facts(1)));
  world.must({ name: "place-order", by: asAmelie, user, order, job, wish: { copies: 1 } });
  world.must({ name: "quote-order", by, user, order, price: money(1) });
  world.must({ name: "answer-order", by: asAmelie, user, order, price: money(1) });
  arrive(world, jobOf("j4", facts(1)));
  world.must({
    name: "place-order",
    by: asAmelie,
    user,
    order: "o-unquoted" as OrderId,
    job: "j4" as JobId,
    wish: { copies: 1 },
  });
  for (const kind of ["set-payment-contract", "begin-payment", "credit-payment"] as const)
    world.must({ name: kind, ...asked[kind](world, 1) } as Command);
}

test("fields that a newer box wrote survive every command of an older one", () => {
  const accepted = new Set<CommandName>();
  const life = fc.array(fc.record({ kind: fc.constantFrom(...kinds), n: fc.nat(1_000) }), {
    minLength: 150,
    maxLength: 200,
  });
  fc.assert(
    fc.property(life, (commands) => {
      const world = arrive(school());
      for (const id of [second, third]) {
        world.must({ name: "add-join-token", by, hash: id });
        world.must({ name: "join-box", ...joining(id, id) });
      }
      world.must({ name: "set-till", by, till: desk });
      for (const kind of ["open-till", "top-up"] as const)
        world.must({ name: kind, ...asked[kind](world, 2_000) } as Command);
      world.must({
        name: "add-user",
        by,
        user: debtor,
        login: "debtor",
        displayName: "Debtor",
        limited: false,
      });
      world.must({
        name: "adjust",
        by,
        id: "debt" as CommandId,
        user: debtor,
        amount: money(-1_000),
        reason: "a lost book",
      });
      spendLater(world);
      world.apply(
        new Map([["/q/overruns", [{ job: j1, printer: hall, counted: 9, reserved: 2, at: world.now }]]]),
      );
      for (const { kind, n } of commands) {
        for (const [key, { value }] of world.records) if (hasFields(key, value)) value["later"] = key;
        const command = { name: kind, ...asked[kind](world, n) } as Command;
        const view = new View((key) => world.records.get(key) ?? { value: undefined, revision: 0 }, {
          at: world.now,
          box,
          order: 0,
        });
        world.now += n % 6 > 0 ? 60_000 : inDrawerMs;
        if (isRefusal(decide(command, view, { at: world.now, box, order: 0 }))) continue;
        accepted.add(kind);
        for (const [key, value] of view.writes) {
          if (!hasFields(key, value) || !hasFields(key, world.get(key))) continue;
          // Unknown fields of an erased person go with them.
          if (kind === "erase-user" && key.startsWith("/q/user/")) continue;
          assert.equal(value["later"], key, `${kind} keeps what it does not know of ${key}`);
        }
        world.apply(view.writes);
      }
    }),
    { numRuns: 100, seed: 41 },
  );
  assert.deepEqual(
    kinds.filter((kind) => !accepted.has(kind)),
    [],
    "each kind is done at least once",
  );
});
