// Sample commands for `kept-fields.test.ts`. A new command without one does not compile.

import { boxOutOfUseMs } from "#domain/boxes/box.ts";
import type {
  CommandId,
  JobId,
  OrderId,
  PriceName,
  ProviderName,
  RowId,
  SourceName,
  UserId,
} from "#domain/ids.ts";
import type { PrintRoomOrder } from "#domain/jobs/print-room-order.ts";
import { money } from "#domain/money/money.ts";
import { scimKeys } from "#features/scim/records.ts";
import type { ScimResource } from "#features/scim/rules/scim.ts";
import type { CommandName } from "#state/commands.ts";
import { keys } from "#state/storage/keys.ts";
import {
  account,
  annex,
  by,
  cas,
  copier,
  counts,
  debtor,
  document,
  exam,
  firstOrder,
  j1,
  j2,
  joinCommand,
  last,
  nobody,
  open,
  price,
  runNow,
  type Samples,
  second,
  terminal,
  third,
  visitor,
} from "./kept-fields-fixtures.ts";
import { meterSamples } from "./kept-fields-meters.ts";
import { moneySamples } from "./kept-fields-money.ts";
import { patronSamples } from "./kept-fields-patrons.ts";
import { senderSamples } from "./kept-fields-senders.ts";
import { settingsSamples } from "./kept-fields-settings.ts";
import { upkeepSamples } from "./kept-fields-upkeep.ts";
import {
  amelie,
  asAmelie,
  buildDocumentFacts,
  byBox,
  directory,
  hall,
  jobOf,
  nextcloud,
  owner,
  pages,
  printedEvidence,
  reportMail,
} from "./school.ts";
import { listMailOrders } from "./stored-world.ts";
import { box } from "./world.ts";

export const pushedGroup = { source: "okta" as SourceName, type: "Group", id: "g" } as const;

export const samples: Samples<CommandName> = {
  ...moneySamples,
  "init-box": (_, n) => ({ by, box, boxName: "box", incarnation: "i", currency: n % 2 ? "EUR" : "CHF" }),
  "record-executed": () => ({ by, commands: [] }),
  "pass-to-successor": () => ({ by, named: { kind: "group", name: "pupils" }, successor: "staff" }),
  "drop-dangling-name": () => ({ by, named: { kind: "queue", name: exam } }),
  "record-acts": () => ({ by, acts: [{ act: "network set", subject: "" }] }),
  "undo-act": (world) => {
    const act = `a${world.revision}`;
    world.execute({ name: "set-unit", by, unit: { kind: "activity", name: "chess" } });
    world.execute({ name: "remove-unit", by, kind: "activity", unit: "chess", partOf: { id: act } });
    return { by, act };
  },
  "add-join-token": (world, n) => ({
    by,
    hash: `h${world.revision}`,
    ...(n === 1 ? { replaces: second } : {}),
  }),
  "hand-over-post": () => ({ by, box: second, parts: [{ kind: "backup" }] }),
  "end-join-token": (world) => ({ by, hash: last(world, "/q/join/") }),
  "join-box": (world) => joinCommand(`box-${world.revision}`, last(world, "/q/join/")),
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
  ...settingsSamples,
  "raise-level": () => ({ by }),
  ...upkeepSamples,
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
      owner:
        n % 3 === 0
          ? { kind: "department", name: "letters" }
          : n % 2
            ? owner
            : { kind: "group", name: "staff" },
      limits: { pages: 1_000 + n, amount: 1_000_000 },
      span: "month",
      zone: "UTC",
    },
  }),
  "reset-quota": () => ({ by, owner }),
  "set-report-mail": (_, n) => ({ by, mail: { ...reportMail, to: [`${n}@school.example`] } }),
  "remove-report-mail": (_, n) => ({ by, mail: n % 4 ? "none" : reportMail.id }),
  "claim-report-mail": (_, n) => ({ by, mail: reportMail.id, first: `20${10 + (n % 80)}-01-01` }),
  "notice-change": (_, n) => ({ by, change: { id: `c${n % 3}`, causes: [], harms: [], lines: [] } }),
  "dismiss-change": (_, n) => ({ by, change: `c${n % 4}` }),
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
  "take-over-api-key": (_, n) => ({ by, key: `k${n % 5}` }),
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
    ids: listMailOrders(world).map(({ id }) => id),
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
  "choose-visit-printer": () => ({ by, user: visitor, printer: hall }),
  "sell-card": (world) => ({
    by,
    user: visitor,
    login: `card-${world.revision}`,
    displayName: "Card",
    index: `sc-${world.revision}`,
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
  "log-order-download": (world) => ({
    by: asAmelie,
    user: amelie,
    order: last(world, "/q/order/") as OrderId,
  }),
  "set-right-at-printers": (_, n) => ({ by, group: "staff", ticks: { fax: n % 2 > 0 }, printers: [hall] }),
  "set-right": (_, n) => ({
    by,
    group: "staff",
    ticks: { copy: n % 2 > 0 },
    ...(n % 3 ? {} : { printer: hall }),
  }),
  "set-rules": (_, n) => ({
    by,
    rules: [
      { id: `r${n}`, when: { pagesOver: 500 }, action: { do: "two-sided" } },
      {
        id: "ask",
        when: { title: "*poster*" },
        action: { do: "approve", approver: { kind: "person", name: "debtor" } },
      },
    ],
    zone: "UTC",
  }),
  "set-delegation": (world, n) => ({
    by,
    user: amelie,
    to: world.get("/q/login/local/bob") as UserId,
    endsAt: world.now + 2 * boxOutOfUseMs + n,
  }),
  "remove-delegation": (world, n) => ({
    by,
    user: n % 4 ? amelie : ("u-none" as UserId),
    to: world.get("/q/login/local/bob") as UserId,
  }),
  "set-source": (_, n) => ({ by, source: { name: directory, kind: "directory", title: `${n}` } }),
  "remove-source": (_, n) => ({ by, source: n % 4 ? ("other" as SourceName) : directory }),
  "begin-run": (world) => ({ by, source: directory, run: runNow(world) + 1, box, full: true }),
  "continue-run": (world, n) => ({ by, source: directory, run: n % 4 ? runNow(world) : 0 }),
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
  "doubt-entry": (world, n) => ({
    by,
    source: directory,
    run: runNow(world),
    user: n % 2 ? amelie : (`u-${n % 3}` as UserId),
    successor: { id: `new ${n}`, login: "amelie", name: `${n}` },
  }),
  "confirm-entry": (_, n) => ({
    by,
    source: directory,
    user: n % 2 ? amelie : (`u-${n % 3}` as UserId),
    entry: `u-new-${n}` as UserId,
  }),
  "set-scim-token": (_, n) => ({ by, source: pushedGroup.source, ...(n % 3 ? { hash: `${n}` } : {}) }),
  "put-scim-resource": (world, n) => ({
    by,
    resource: pushedGroup,
    sealed: `${n}`,
    lookups: [`name${n}`],
    version: (world.get(scimKeys.resource(pushedGroup)) as ScimResource | undefined)?.version ?? 0,
  }),
  "delete-scim-resource": () => ({ by, resource: pushedGroup }),
  "change-scim-members": () => ({
    by,
    source: pushedGroup.source,
    group: pushedGroup.id,
    added: [{ type: "User", id: "1" }],
    removed: [],
  }),
  "forget-scim-records": () => ({
    by,
    source: pushedGroup.source,
    memberships: [{ group: pushedGroup.id, id: "1" }],
  }),
  "set-provider": (_, n) => ({
    by,
    provider: {
      name: cas,
      kind: "cas",
      address: `https://cas.example/${n}`,
      metadataAddress: "https://a.example",
    },
  }),
  "set-saml-key": (_, n) => ({ by, key: { key: `${n}`, certificate: "c" } }),
  "record-metadata": (world, n) => ({
    by,
    provider: cas,
    version: [...world.scan("/q/provider/")][0]?.version ?? 1,
    outcome: { described: { address: `https://cas.example/${n}`, issuer: "i", certificate: "c" } },
  }),
  "remove-provider": (_, n) => ({ by, provider: n % 9 ? ("other" as ProviderName) : cas }),
  ...patronSamples,
  "record-sign-in": (world) => ({
    by,
    signIn: { id: `s${world.revision}`, proof: "p", provider: cas, named: "amelie" },
    over: [last(world, "/q/sign-in/")],
  }),
  "set-scan-preferences": (_, n) => ({ by, user: amelie, choices: { turnsPages: n % 2 === 0 } }),
  "set-cloud-access": (_, n) => ({ by, user: amelie, access: { ...nextcloud, secret: `${n}` } }),
  "remove-cloud-access": () => ({ by, user: amelie, kind: "nextcloud" }),
  "add-passkey": (_, n) => ({
    by,
    user: amelie,
    passkey: { id: `k${n}`, name: "Phone", host: "print.example", publicKey: `${n}`, counter: 0 },
    recovery: ["r"],
  }),
  "rename-passkey": (world, n) => ({
    by,
    user: amelie,
    passkey: [...world.scan("/q/factor/")].find(({ user }) => user === amelie)?.passkeys?.[0]?.id ?? "",
    title: `${n}`,
  }),
  "remove-passkey": (world) => ({
    by,
    user: amelie,
    passkey: [...world.scan("/q/factor/")].find(({ user }) => user === amelie)?.passkeys?.[0]?.id ?? "",
  }),
  "set-second-factor": (_, n) => ({ by, user: amelie, secret: `${n}`, recovery: ["r"], period: 1 }),
  "sign-out-user": () => ({ by, user: amelie, sessions: [] }),
  "unlink-user": () => ({ by, user: amelie }),
  "unlock-user": () => ({ by, user: amelie }),
  "unlock-place": () => ({ by, kind: "reader", place: "hall" }),
  "remove-second-factor": (_, n) => ({ by, user: n % 9 ? ("u-9" as UserId) : amelie }),
  "spend-second-factor": (_, n) => ({ by, user: amelie, period: 2 + n }),
  "set-cut-plan": (_, n) => ({ by, each: money(n) }),
  "set-establishment": (_, n) => ({ by, title: `Lycée ${n}` }),
  "remember-list": (_, n) => ({ by, list: { columns: { a: "login" }, headerRow: n } }),
  "decline-first-step": (_, n) => ({ by, step: "mail", declined: n % 2 === 0 }),
  "record-zone": (_, n) => ({ by, zone: n % 2 === 0 ? "UTC" : "Europe/Paris", hasPast: true }),
  "set-retention": (_, n) => ({ by, retention: { titles: (n % 90) + 1 } }),
  "join-users": (world) => {
    const other = [...world.scan("/q/user/")].find(({ id, closed }) => closed && id !== amelie);
    return { by, from: other?.id ?? amelie, into: amelie };
  },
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
  "give-slip": (_, n) => ({ by, user: amelie, password: `p${n}`, link: "l", replaces: "password" }),
  "set-recovery-code": (world) => ({ by, user: world.reader.get("/q/claim")?.user ?? amelie, hash: "r" }),
  "accept-stick-code": (world, n) => ({
    by,
    user: world.reader.get("/q/claim")?.user ?? amelie,
    hash: `s${n}`,
  }),
  "recover-account": () => ({ by, hash: "r", password: "p", address: "192.0.2.1" }),
  "give-reset-link": () => ({ by: byBox, user: debtor, link: "r", mailTo: "debtor@school.example" }),
  "spend-slip-link": () => ({ by, user: amelie, link: "l" }),
  "confirm-credentials": (world) => ({ by, user: amelie, cards: [last(world, "/q/card/")], tokens: [] }),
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
  "report-encrypted-screen": (world) => ({ by, hash: last(world, "/q/screen/") }),
  "allow-plain-screen": (world) => ({ by, hash: last(world, "/q/screen/") }),
  "remove-screen": (world) => ({ by, hash: last(world, "/q/screen/") }),
  "count-wrong-try": () => ({
    by,
    subjects: ["reader", "place.hall", `user.${amelie}`].map((subject) => ({
      subject,
      limit: { most: 3, withinMs: 60_000 },
    })),
  }),
  "forgive-tries": () => ({ by, subject: "reader" }),
  "record-restore": () => ({ by, made: "today", rowsLost: 0 }),
  "set-notices": (_, n) => ({ by, notices: { events: {}, lowCredit: money(n) } }),
  "choose-notice": () => ({ by, user: amelie, event: "printed", notice: "info" }),
  "tell-scans": (_, n) => ({ by: byBox, box, user: amelie, scans: 1, until: n, news: "waiting" }),
  "tell-refusal": () => ({ by, user: amelie, title: "Homework", refusal: { refused: "spool-full" } }),
  "record-refusal": () => ({ by, job: j1, printer: hall, refusal: { refused: "account-closed" } }),
  "request-print-approval": () => ({ by, job: "poster5" as JobId, printer: hall, candidates: [] }),
  "answer-print-approval": (_, n) => ({
    by: { kind: "user", name: "debtor" },
    user: debtor,
    job: "poster6" as JobId,
    number: 1,
    approves: n % 2 === 0,
  }),
  "confirm-message": () => ({ by, user: amelie, message: "m" }),
  "set-printer": (_, n) => ({ by, printer: n % 2 ? hall : annex, uri: `folder:/paper/${n % 3}` }),
  "report-printer": () => ({
    by,
    printer: hall,
    evidence: { perCopy: false, countsBlankBacks: false, calibratedAt: 1 },
  }),
  "remove-printer": () => ({ by, printer: annex }),
  "set-queue": (_, n) => ({
    by,
    makeDefault: n % 2 > 0,
    queue: { name: n % 2 ? pages : exam, mode: "pull", printers: [hall] },
  }),
  "remove-queue": () => ({ by, queue: exam }),
  ...meterSamples,
  "set-price": (_, n) => ({
    by,
    profile: { name: n % 2 ? price : ("default" as PriceName), mono: money(n), color: money(n), sizes: {} },
  }),
  "remove-price": () => ({ by, price }),
  "set-terminal": (_, n) => ({ by, terminal: { name: terminal, printers: n % 2 ? [hall] : [] } }),
  "clear-overrun": () => ({ by, job: j1 }),
  "set-plain-device": (_, n) => ({ by, address: `192.0.2.${n % 200}`, isAllowed: true }),
  "share-plain-devices": (_, n) => ({ by, box, addresses: [`198.51.100.${n % 200}`] }),
  "set-reader-profile": (_, n) => ({ by, profile: "office", form: { digits: n } }),
  "set-copier": (_, n) => ({
    by,
    copier: { name: copier, address: "192.0.2.30", interface: "counters", title: `${n}` },
  }),
  "set-copier-panel": (_, n) => ({ by, copier, panel: { secretHash: `h${n}` } }),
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
  "reserve-copies": (_, n) => ({
    by: byBox,
    copier,
    user: amelie,
    purse: "credit",
    amount: money(n),
    made: money(0),
  }),
  "remove-terminal": () => ({ by, terminal }),
  "accept-job": (_, n) => ({
    by: byBox,
    job:
      n % 2
        ? jobOf("j1", buildDocumentFacts(2))
        : { ...jobOf("j2", buildDocumentFacts(2)), sender: nobody, spoolBox: second },
  }),
  "describe-document": () => ({ by: byBox, job: j1, document }),
  "change-job": (_, n) => ({ by: asAmelie, job: j1, title: `title ${n}` }),
  ...senderSamples,
  "assign-job": () => ({ by, job: j1, user: amelie, reason: "hers" }),
  "move-job": (_, n) => ({ by, job: j1, queue: n % 2 ? exam : pages }),
  "cancel-job": (_, n) => ({ by: n % 2 ? by : byBox, job: j2, reason: "old" }),
  "warn-expiry": (_, n) => ({ by: byBox, job: j1, until: n }),
  "count-prints": () => ({ by, printer: hall, prints: [] }),
  "delete-later": (_, n) => ({ by: asAmelie, job: j1, ms: n % 2 ? 0 : 1 }),
  "keep-copy": () => ({ by: byBox, job: j2 }),
  reserve: (_, n) => ({
    by: asAmelie,
    id: `r${n}` as CommandId,
    job: j1,
    printer: hall,
    settler: box,
    ...(n % 4 === 0 ? { ahead: true } : {}),
  }),
  "begin-print": (world) => ({ by: asAmelie, reservation: open(world) }),
  settle: (world, n) => ({ by: byBox, reservation: open(world), evidence: printedEvidence(n % 3) }),
  void: (world) => ({ by: byBox, reservation: open(world), job: j1, reason: "crash" }),
  "grant-allowance": () => ({ by: byBox, box, account, wanted: money(2_000) }),
  "recall-allowance": () => ({ by: byBox, box, account }),
  drain: () => ({ by: byBox, box, entries: [] }),
  "list-lost-rows": (world, n) => ({
    by: byBox,
    box,
    rows: [{ id: `lost-${n}/0` as RowId, box, at: world.now, user: amelie, amount: money(100), paid: {} }],
  }),
  "record-backup": (_, n) => ({ by, boxes: [{ box, held: n, safe: n }] }),
  "declare-dead": () => ({ by, box: third, epoch: 1, reason: "gone", reservations: [], accounts: [] }),
};
