// Tests the authority of observers, which may be stolen: what their own word is enough for, what needs a user's browser, and what they
// never may.
import assert from "node:assert/strict";
import { test } from "node:test";
import { plainTicket } from "../../../daemon/domain/document.ts";
import {
  type BoxId,
  type CopierName,
  type CommandId,
  type ContractName,
  type JobId,
  type OrderId,
  type PaymentId,
  type ProviderName,
  type TerminalName,
  type UserId,
  userAccount,
} from "../../../daemon/domain/ids.ts";
import { isMoneyRow } from "../../../daemon/domain/ledger.ts";
import { money } from "../../../daemon/domain/money.ts";
import { isRefusal } from "../../../daemon/domain/refusal.ts";
import { noAmounts } from "../../../daemon/domain/till.ts";
import { mostTakenADay } from "../../../daemon/domain/takings.ts";
import type { Command, CommandName } from "../../../daemon/state/commands.ts";
import type { AllCommands } from "../../../daemon/state/decide/command-list.ts";
import type { DrainPosition } from "../../../daemon/state/journal.ts";
import { Chain } from "./chain.ts";
import {
  amelie,
  byBox,
  facts,
  hall,
  jobOf,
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

const away = "box-2" as BoxId;
const ann = "u-ann" as UserId;
const reservation = "j1.box-2.1.1" as never;
const person = { user: amelie };
const contract = "cards" as ContractName;
const payment = "QN1" as PaymentId;
const order = "o1" as OrderId;
const paid = { user: amelie, amount: money(10_000) };

type AllowedBy = "the box" | "the person" | "an administrator" | "nobody there";

/** Sample of every command, with the proof that an observer needs for it. */
const samples: { readonly [N in CommandName]: readonly [AllowedBy, AllCommands[N]["input"]] } = {
  "init-box": ["nobody there", { box: away, boxName: "b", incarnation: "i", currency: "EUR" }],
  "add-join-token": ["nobody there", { hash: "h" }],
  "end-join-token": ["nobody there", { hash: "h" }],
  "join-box": [
    "nobody there",
    {
      hash: "h",
      box: "x" as BoxId,
      boxName: "x",
      fingerprint: "f",
      serial: "1",
      addresses: [],
      version: "1",
      level: ownLevel,
    },
  ],
  "report-box": ["the box", { box: away, version: "2" }],
  "promote-box": ["nobody there", { box: away }],
  "demote-box": ["nobody there", { box: away, standIn: box }],
  "remove-box": ["the box", { box: away, reason: "left" }],
  "recover-cluster": ["nobody there", { box, others: [away], incarnation: "j" }],
  "pass-over-box": ["nobody there", { box: away }],
  "raise-level": ["nobody there", {}],
  "claim-box": ["nobody there", { user: "u-new" as UserId, login: "new", displayName: "New", password: "x" }],
  "add-user": [
    "an administrator",
    { user: "u-new" as UserId, login: "new", displayName: "New", limited: true },
  ],
  "change-user": ["the person", { ...person, change: { password: "hash" } }],
  "close-user": ["an administrator", { ...person, jobs: [], reason: "left" }],
  "begin-visit": [
    "the box",
    {
      user: "u-visit" as UserId,
      login: "visit-1",
      displayName: "Guest",
      language: "en",
      index: "c",
      digits: 6,
      session: { hash: "s", address: "", agent: "" },
    },
  ],
  "sell-card": ["nobody there", { ...person, login: "card-1", displayName: "Card", index: "k" }],
  "set-print-room": ["an administrator", { room: { open: true, papers: [], bindings: [] } }],
  "set-scanning": ["an administrator", { scanning: { scanners: [], to: "portal", mailBytes: 1 } }],
  "place-order": ["the person", { ...person, order, job: "j1" as JobId, wish: { copies: 1 } }],
  "quote-order": ["an administrator", { ...person, order, price: money(100) }],
  "answer-order": ["the person", { ...person, order }],
  "finish-order": ["an administrator", { ...person, order, state: "printed" }],
  "set-unit": ["an administrator", { unit: { kind: "group", name: "staff" } }],
  "remove-unit": ["an administrator", { kind: "group", unit: "staff" }],
  "set-quota": ["an administrator", { quota: { owner, limits: { pages: 10 }, span: "month", zone: "UTC" } }],
  "reset-quota": ["an administrator", { owner }],
  "set-report-mail": ["an administrator", { mail: reportMail }],
  "remove-report-mail": ["an administrator", { mail: "m1" }],
  "add-api-key": ["an administrator", { key: { name: "k", hash: "h", scopes: ["read"] } }],
  "end-api-key": ["an administrator", { key: "k" }],
  "see-api-key": ["the box", { key: "k" }],
  "set-webhook": [
    "an administrator",
    { hook: { id: "w", url: "https://school.example", topics: ["jobs"], secret: "s", upTo: 0 } },
  ],
  "remove-webhook": ["an administrator", { hook: "w" }],
  "report-webhook": ["nobody there", { hook: "w", box: away }],
  "set-job-fields": ["an administrator", { fields: [] }],
  "set-approval-rule": ["an administrator", { rule: {} }],
  "ask-approval": ["nobody there", { act: { id: "a", kind: "import", box: away, people: 1 } }],
  "judge-act": ["an administrator", { act: "a", approved: false }],
  "end-act": ["the box", { act: "a", box: away }],
  "report-incident": ["the box", { box: away, incident: "i" }],
  "report-alert": [
    "the box",
    { id: "al-1" as CommandId, box: away, device: { kind: "box", name: away }, cause: "offline", since: 1 },
  ],
  "add-push": [
    "the person",
    { ...person, push: { endpoint: "https://push.example/1", key: "k", auth: "a" } },
  ],
  "remove-push": ["the person", { ...person, endpoint: "https://push.example/1" }],
  "claim-mail-orders": ["nobody there", { ids: [] }],
  "claim-received-mail": ["nobody there", { mail: "m" }],
  "claim-report-mail": ["nobody there", { mail: "m1", first: "2026-01-01" }],
  "set-right": ["an administrator", { group: "staff", ticks: { print: true } }],
  "set-rules": ["an administrator", { rules: [], zone: "UTC" }],
  "set-delegation": ["the person", { ...person, to: ann, endsAt: Date.UTC(2026, 0, 9) }],
  "remove-delegation": ["the person", { ...person, to: ann }],
  "set-source": ["an administrator", { source: { name: directory, kind: "directory" } }],
  "remove-source": ["an administrator", { source: directory }],
  "begin-run": ["nobody there", { source: directory, run: 1, box, full: true }],
  "end-run": [
    "nobody there",
    { source: directory, run: 1, counts: { read: 0, added: 0, changed: 0, left: 0, refused: 0 } },
  ],
  "sync-person": [
    "nobody there",
    {
      source: directory,
      run: 1,
      user: "u-new" as UserId,
      personId: "1",
      returning: "u-back" as UserId,
      digest: "d",
      login: "new",
      fields: {},
      adopts: false,
    },
  ],
  "leave-source": ["nobody there", { source: directory, run: 1, user: amelie }],
  "set-provider": [
    "an administrator",
    { provider: { name: "cas" as ProviderName, kind: "cas", address: "https://cas.example" } },
  ],
  "remove-provider": ["an administrator", { provider: "cas" as ProviderName }],
  "record-sign-in": [
    "nobody there",
    { signIn: { id: "s", proof: "p", provider: "cas" as ProviderName, named: "amelie" }, over: [] },
  ],
  "set-cloud-access": ["the person", { ...person, access: nextcloud }],
  "remove-cloud-access": ["the person", { ...person, kind: "nextcloud" }],
  "set-second-factor": ["the person", { ...person, secret: "s", recovery: [], period: 1 }],
  "remove-second-factor": ["the person", person],
  "spend-second-factor": ["nobody there", { ...person, period: 2 }],
  "set-retention": ["an administrator", { retention: { titles: 7 } }],
  "erase-user": [
    "an administrator",
    { ...person, marks: { salt: "s", hashes: [] }, tokens: [], sessions: [] },
  ],
  "remove-user": ["nobody there", { ...person, linked: [] }],
  "add-card": ["the person", { ...person, index: "1.card" }],
  "remove-card": ["the person", { ...person, index: "1.card" }],
  "set-code": ["the person", { ...person, index: "1.code", digits: 9 }],
  "remove-code": ["the person", { ...person, index: "1.code" }],
  "add-queue-token": ["the person", { ...person, hash: "t", queue: pages }],
  "remove-queue-token": ["the person", { ...person, hash: "t" }],
  "open-session": ["the box", { ...person, hash: "s", address: "a", agent: "b" }],
  "see-session": ["the box", { hash: "s" }],
  "end-session": ["the box", { hash: "s" }],
  "count-wrong-try": ["the box", { subjects: [{ subject: "user.x", limit: { most: 5, withinMs: 1 } }] }],
  "forgive-tries": ["the box", { subject: "user.x" }],
  "record-restore": ["nobody there", { made: "yesterday", rowsLost: 0 }],
  "set-nightly-backup": [
    "an administrator",
    { plan: { at: "02:00", zone: "UTC", folder: "/mnt/nas", keep: 7 }, secrets: { passphrase: "p" } },
  ],
  "remove-nightly-backup": ["an administrator", {}],
  "begin-nightly-backup": ["nobody there", { box: away }],
  "end-nightly-backup": ["nobody there", { box: away, folder: "/mnt/nas" }],
  "record-backup": ["nobody there", { boxes: [{ box: away, held: 3, safe: 2 }] }],
  "set-notices": ["nobody there", { notices: {} as never }],
  "choose-notice": ["the person", { ...person, event: "credit-low" as never }],
  "tell-refusal": ["the box", { ...person, title: "t", refusal: { refused: "spool-full" } }],
  "record-refusal": [
    "the box",
    { job: "j1" as never, printer: "hall" as never, refusal: { refused: "account-closed" } },
  ],
  "confirm-message": ["the box", { ...person, message: "m" }],
  "set-till": ["an administrator", { till: { ...desk, title: "Library" } }],
  "remove-till": ["an administrator", { till: desk.name }],
  "open-till": ["the box", { till: desk.name, float: money(0) }],
  "empty-till": ["the box", { till: desk.name, amounts: noAmounts }],
  "close-till": ["the box", { till: desk.name, counted: noAmounts, left: money(0) }],
  "close-till-periods": ["the box", { till: desk.name }],
  "report-unclaimed": ["the box", { till: desk.name, unclaimed: { at: 1, coins: 1 } }],
  "hand-out-receipt": ["the box", { till: desk.name, payment: "c-first/0" as never }],
  "take-back": ["an administrator", { till: desk.name, payment: "c-first/0" as never }],
  "pay-out-cash": ["an administrator", { till: desk.name, ...person, amount: money(100), reason: "left" }],
  "set-vat": ["an administrator", { vat: { due: "payment", permille: 200 } }],
  "correct-books": ["an administrator", { corrections: [] }],
  "add-vouchers": ["an administrator", { batch: { id: "b2", title: "Prize" }, cards: [] }],
  "end-vouchers": ["an administrator", { batch: "b1" }],
  "give-voucher": ["the person", { ...person, batch: { id: "b", title: "B" }, voucher: "v" }],
  "redeem-voucher": ["the person", { ...person, voucher: "v" }],
  "top-up": ["an administrator", { ...person, amount: money(100), reason: "cash" }],
  "take-back-grant": [
    "an administrator",
    { ...person, amount: money(100), next: "2099-01-01", zone: "UTC", reason: "undone" },
  ],
  "grant-credit": [
    "an administrator",
    { ...person, amount: money(100), next: "2099-01-01", zone: "UTC", reason: "new term" },
  ],
  "book-grants": ["nobody there", { users: [amelie] }],
  "set-grant-plan": [
    "an administrator",
    { group: "staff", plan: { amount: money(100), span: "month", zone: "UTC" } },
  ],
  adjust: ["an administrator", { ...person, amount: money(100), reason: "error" }],
  refund: [
    "an administrator",
    { ...person, reservation: "r" as never, amount: money(100), reason: "a stain" },
  ],
  "set-payment-contract": ["an administrator", { contract: { name: contract, provider: "stripe" } }],
  "remove-payment-contract": ["an administrator", { contract }],
  "begin-payment": [
    "nobody there",
    { payment: { id: payment, contract, mode: "live", ...paid, state: "open", box: away, at: 0, until: 0 } },
  ],
  "change-payment": ["nobody there", { payment, change: { state: "expired" } }],
  "credit-payment": ["nobody there", { payment, ...paid, reason: "Stripe" }],
  "reverse-payment": ["an administrator", { payment, ...person, total: money(100), reason: "Stripe" }],
  "record-payment-finding": [
    "nobody there",
    { finding: { id: "QN2.unknown", kind: "unknown", contract, payment: "QN2" as PaymentId } },
  ],
  "withdraw-payment-finding": ["nobody there", { finding: "QN2.unknown" }],
  "settle-payment-finding": ["an administrator", { finding: "QN2.unknown", reason: "paid back" }],
  "request-refund": [
    "the person",
    {
      ...person,
      request: { reservation: "r", job: "j1", pages: 1, printed: 1, amount: money(100), reason: "a stain" },
    },
  ],
  "decide-refund": [
    "an administrator",
    { ...person, reservation: "r" as never, amount: money(100), reason: "yes" },
  ],
  "pay-out": ["an administrator", { ...paid, reason: "transfer 12" }],
  "settle-debt": ["an administrator", { ...paid, how: "written-off", reason: "gone" }],
  transfer: ["the person", { ...paid, to: ann, reason: "a gift" }],
  "set-transfers": ["an administrator", { open: true }],
  "set-printer": ["an administrator", { printer: hall, uri: "folder:/x" }],
  "report-printer": ["the box", { printer: hall }],
  "remove-printer": ["an administrator", { printer: hall, usedBy: [pages] }],
  "set-queue": [
    "an administrator",
    { queue: { name: pages, mode: "pull", printers: [hall] }, makeDefault: true },
  ],
  "remove-queue": ["an administrator", { queue: pages }],
  "set-price": ["an administrator", { profile: { name: "default" as never, mono: money(1), sizes: {} } }],
  "remove-price": ["an administrator", { price: "default" as never, usedBy: [] }],
  "set-terminal": ["the box", { terminal: { name: "t" as TerminalName, printers: [hall] } }],
  "clear-overrun": ["an administrator", { job: "j1" as JobId }],
  "set-reader-profile": ["an administrator", { profile: "office", form: {} }],
  "remove-terminal": ["an administrator", { terminal: "t" as TerminalName, screens: [] }],
  "add-screen": ["an administrator", { terminal: "t" as TerminalName, hash: "s" }],
  "remove-screen": ["an administrator", { hash: "s" }],
  "accept-job": ["the box", { job: { ...jobOf("j2", facts(1)), spoolBox: away } }],
  "describe-document": ["the box", { job: "j1" as JobId, document: jobOf("j1", facts(1)).document as never }],
  "change-job": ["the box", { job: "j1" as JobId, ticket: plainTicket }],
  "claim-job": ["the box", { job: "j1" as JobId, sender: jobOf("j1", facts(1)).sender }],
  "approve-charge": ["an administrator", { job: "j1" as JobId }],
  "assign-job": ["an administrator", { job: "j1" as JobId, user: ann, reason: "hers" }],
  "move-job": ["an administrator", { job: "j1" as JobId, queue: pages }],
  "set-copier": ["an administrator", { copier: { name: "c" as CopierName, address: "192.0.2.30" } }],
  "remove-copier": ["an administrator", { copier: "c" as CopierName }],
  "report-copier": ["the box", { copier: "c" as CopierName, version: 1, found: { features: ["copies"] } }],
  "give-copier-codes": ["an administrator", { people: [{ user: ann, indexes: ["i"] }] }],
  "book-copies": [
    "the box",
    {
      copier: "c" as CopierName,
      job: "c1" as JobId,
      number: 1,
      service: "copy",
      title: "Copies",
      sides: [{ color: false, size: "a4", count: 1 }],
    },
  ],
  "keep-copy": ["the box", { job: "j1" as JobId }],
  "cancel-job": ["the box", { job: "j1" as JobId, reason: "unwanted" }],
  "warn-expiry": ["the box", { job: "j1" as JobId, until: 1 }],
  "count-prints": ["the box", { printer: hall, prints: [] }],
  "delete-later": ["the box", { job: "j1" as JobId, ms: 10_000 }],
  reserve: ["the box", { job: "j1" as JobId, printer: hall, settler: away }],
  settle: ["the box", { reservation, evidence: printed(1) }],
  void: ["the box", { reservation, job: "j1" as JobId, reason: "none" }],
  "grant-allowance": ["the box", { box: away, account: `user.${amelie}` as never, wanted: money(1) }],
  "recall-allowance": ["the box", { box, account: `user.${amelie}` as never }],
  drain: ["the box", { box: away, entries: [] }],
  "declare-dead": ["the box", { box: away, epoch: 1, reason: "copied", reservations: [], accounts: [] }],
};

/** World with two boxes, of which the second observes; Ann administers them, and she and Amélie are signed in at the first. */
function founded(): World {
  const world = school();
  const by = { kind: "operator", name: "ann" } as const;
  world.must({ name: "report-box", by, box, role: "voter" });
  world.must({ name: "claim-box", by, user: ann, login: "ann", displayName: "Ann", password: "hash" });
  for (const [user, hash] of [
    [ann, "of-ann"],
    [amelie, "of-amelie"],
  ] as const)
    world.must({ name: "open-session", by, user, hash, address: "", agent: "" });
  world.must({ name: "add-join-token", by, hash: "secret" });
  const facts = {
    boxName: "away",
    fingerprint: "f",
    serial: "2",
    addresses: [],
    version: "1",
    level: ownLevel,
  };
  world.must({ name: "join-box", by, hash: "secret", box: away, ...facts });
  return world;
}

interface Origin {
  readonly from: BoxId;
  readonly session?: string;
  readonly login?: string;
}

/** Says whether the box was heard: other refusals of a sample do not matter here. */
function isHeard(name: CommandName, { from, session, login = "ann" }: Origin): boolean {
  const world = founded();
  world.from = from;
  world.session = session;
  const by = { kind: "operator", name: login } as const;
  const outcome = world.propose({ name, by, id: "c-1" as CommandId, ...samples[name][1] } as Command);
  return !isRefusal(outcome) || (outcome.refused !== "browser-needed" && outcome.refused !== "box-observes");
}

test("of each command: a box that decides is believed; an observer where it saw for itself, or shows whose wish it is", () => {
  for (const name of Object.keys(samples) as CommandName[]) {
    const [may] = samples[name];
    assert.ok(isHeard(name, { from: box }), `${name}, at a box that decides`);
    const there = {
      alone: isHeard(name, { from: away }),
      amelie: isHeard(name, { from: away, session: "of-amelie", login: "amelie" }),
      ann: isHeard(name, { from: away, session: "of-ann" }),
    };
    const told = {
      alone: may === "the box",
      amelie: may === "the box" || may === "the person",
      ann: may !== "nobody there",
    };
    assert.deepEqual(there, told, `${name} is for ${may}`);
  }
});

test("a session proves whose it is, and no more: not another's name, not another's account, not once it is over, nor one the box opened itself", () => {
  assert.ok(!isHeard("top-up", { from: away, session: "of-ann", login: "amelie" }), "under another's name");
  assert.ok(!isHeard("top-up", { from: away, session: "of-nobody" }));
  const world = founded();
  world.from = away;
  const asAnn = { kind: "operator", name: "ann" } as const;
  const topUp = {
    name: "top-up",
    by: asAnn,
    id: "c-1" as CommandId,
    user: amelie,
    amount: money(100),
    reason: "cash",
  } as const;
  world.must({ name: "open-session", by: asAnn, user: ann, hash: "forged", address: "", agent: "" });
  world.session = "forged";
  assert.deepEqual(world.propose(topUp), { refused: "browser-needed" });
  world.session = "of-amelie";
  const asAmelie = { kind: "user", name: "amelie" } as const;
  assert.deepEqual(
    world.propose({ name: "change-user", by: asAmelie, user: ann, change: { password: "x" } }),
    {
      refused: "browser-needed",
    },
  );
  assert.deepEqual(
    world.propose({ name: "change-user", by: asAmelie, user: amelie, change: { roles: ["administrator"] } }),
    {
      refused: "browser-needed",
    },
  );
  world.session = "of-ann";
  world.must(topUp);
  world.now += 13 * 60 * 60_000;
  assert.deepEqual(
    world.propose({ ...topUp, id: "c-2" as CommandId }),
    { refused: "browser-needed" },
    "a browser left alone",
  );
});

test("a cashier adds credit at an observer, in their own browser, and does nothing else there", () => {
  const world = founded();
  const by = { kind: "operator", name: "test" } as const;
  const user = "u-carl" as UserId;
  world.must({ name: "add-user", by, user, login: "carl", displayName: "Carl", limited: true });
  world.must({ name: "change-user", by, user, change: { roles: ["cashier"] } });
  world.must({ name: "open-session", by, user, hash: "of-carl", address: "", agent: "" });
  world.from = away;
  const asCarl = { kind: "operator", name: "carl" } as const;
  const credit = { by: asCarl, user: amelie, amount: money(100), reason: "cash" } as const;
  assert.deepEqual(world.propose({ name: "top-up", id: "c-1" as CommandId, ...credit }), {
    refused: "browser-needed",
  });
  world.session = "of-carl";
  world.must({ name: "top-up", id: "c-2" as CommandId, ...credit });
  assert.deepEqual(world.propose({ name: "adjust", id: "c-3" as CommandId, ...credit }), {
    refused: "account-authorization-failed",
  });
});

test("an observer takes so much money a day; what another box takes is not counted", () => {
  const world = founded();
  const by = { kind: "operator", name: "ann" } as const;
  let n = 0;
  const pay = (amount: number) =>
    world.propose({
      name: "top-up",
      by,
      id: `c-${n++}` as CommandId,
      user: amelie,
      amount: money(amount),
      reason: "cash",
    });
  assert.ok(!isRefusal(pay(2 * mostTakenADay)), "the first box decides");
  world.from = away;
  world.session = "of-ann";
  assert.ok(!isRefusal(pay(mostTakenADay - 100)));
  assert.deepEqual(pay(101), { refused: "box-takes-no-more", with: { most: mostTakenADay, left: 100 } });
  assert.ok(!isRefusal(pay(100)));
  const gift = {
    name: "adjust",
    by,
    id: "c-gift" as CommandId,
    user: amelie,
    amount: money(1),
    reason: "error",
  } as const;
  assert.equal((world.propose(gift) as { refused?: string }).refused, "box-takes-no-more");
  assert.ok(
    !isRefusal(world.propose({ ...gift, amount: money(-1) })),
    "what goes out is bounded by what is there",
  );
  world.now += 6 * 60 * 60_000;
  assert.ok(!isRefusal(pay(mostTakenADay / 4)), "a quarter of a day later");
  assert.ok(isRefusal(pay(1)));
  assert.deepEqual(world.breaches(), []);
});

test("what a cut-off box says it took is booked for a week's measure; beyond that it is in suspense, and somebody is told", () => {
  const world = founded();
  const chain = new Chain(world, away);
  const balance = (): number => (world.get(`/q/account/user.${amelie}`) as { balance: number }).balance;
  const before = balance();
  for (let day = 0; day < 8; day++) chain.pay(`c-${day}`, mostTakenADay);
  chain.drain();
  assert.equal(balance() - before, 7 * mostTakenADay);
  const last = world.rows.filter(isMoneyRow).at(-1);
  assert.deepEqual([last?.suspense, last?.login, last?.legs.length], ["box-takes-no-more", "amelie", 2]);
  assert.deepEqual(world.get("/q/suspense"), { rows: 1, amount: mostTakenADay, at: world.now });
  chain.drain();
  assert.equal(balance() - before, 7 * mostTakenADay, "told again it is the same");
  assert.deepEqual(world.breaches(), []);
});

test("a journal that somebody made up makes no money: an amount below nothing is no fact, and somebody is told", () => {
  const world = founded();
  const account = (): unknown => world.get(`/q/account/user.${amelie}`);
  world.from = away;
  world.must({
    name: "grant-allowance",
    by: byBox,
    box: away,
    account: userAccount(amelie),
    wanted: money(10_000),
  });
  world.must({ name: "accept-job", by: byBox, job: { ...jobOf("j1", facts(3)), spoolBox: away } });
  world.from = box;
  const chain = new Chain(world, away);
  const reservation = chain.reserve("j1");
  chain.drain();
  const before = account();
  const less = money(-1_000_000);
  chain.pay("c-1", less);
  chain.giveBack(less);
  const forged = {
    evidence: printed(3),
    lines: [],
    charges: [{ account: userAccount(amelie), amount: less }],
  } as never;
  const command = { name: "settle", by: byBox, reservation: reservation.id, evidence: printed(3) } as const;
  chain.write({ kind: "settled", command, settlement: forged, of: { job: reservation.job, by: byBox } });
  const [hold] = reservation.holds;
  const holds = [{ ...hold, amount: less }] as never;
  chain.write({
    kind: "reserved",
    command: {} as never,
    reservation: { ...reservation, id: "other" as never, holds },
    instead: "none" as never,
  });
  assert.equal((chain.drain() as DrainPosition).drained, 5, "none holds up what is behind it");
  assert.deepEqual(account(), before);
  assert.equal((world.get("/q/suspense") as { rows: number }).rows, 4);
  assert.deepEqual(world.breaches(), []);
});
