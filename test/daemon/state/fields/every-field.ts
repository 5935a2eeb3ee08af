// Commands that, one after the other, change every field that an operator can edit. Secrets and personal data,
// which no audit row may hold, contain the word "private".

import { fieldsOfKind, freeTextFields, mapFields, switchFields } from "#domain/people/person-fields.ts";
import type { CommandName } from "#state/commands.ts";
import { frenchBookkeeping } from "../limits/budget-fixtures.ts";
import { amelie, colorCapabilities, desk, hall, reportMail } from "../school.ts";
import { box } from "../world.ts";

/** A command's name and input. Its ids and amounts are plain strings and numbers. */
export type Step = readonly [CommandName, object];

const within = { sites: ["North"], departments: ["maths"] };
const hours = { from: "08:00", to: "18:30", days: [1, 2] };
const zone = "UTC";

const annex = { printer: "annex", uri: "ipp://annex.example/ipp/print" };
const queue = { name: "exam", mode: "pull", printers: [hall] };
const driver = {
  name: "Maker PS",
  language: "application/postscript",
  colors: "black",
  commands: [{ means: "gray", code: "private" }],
  printers: [{ name: hall, makeModel: "" }],
};
const copier = { name: "library", address: "192.0.2.30", interface: "counters" };
const form = { cutStart: 1, cutEnd: 2, written: "hex", bits: 32, reverse: true, dropParity: true };

const printerSteps: readonly Step[] = [
  ["set-price", { profile: { name: "special", mono: 100, color: 200, sizes: {} } }],
  ["set-printer", annex],
  [
    "set-printer",
    {
      ...annex,
      price: "special",
      title: "Annex",
      place: "Attic",
      comment: "Call Zoe Quartz",
      site: "North",
      groups: ["upstairs"],
      open: { hours: [hours], zone },
      cleared: true,
      pinNeeded: true,
      outOfService: true,
      snmp: { user: "reader", authentication: "sha256", encrypts: true, keys: "private" },
      accounting: { make: "ricoh", payers: true, sealed: "private" },
      format: "image/urf",
      login: { user: "office", sealed: "private" },
    },
  ],
  ["report-printer", { printer: hall, capabilities: { ...colorCapabilities, trays: ["main", "manual"] } }],
  ["set-queue", { queue, makeDefault: false }],
  [
    "set-queue",
    {
      makeDefault: true,
      queue: {
        ...queue,
        title: "Exams",
        closed: true,
        confidential: true,
        pausedSince: 0,
        trustedComputers: ["192.0.2.0/24"],
        release: "automatic",
        tell: "held",
        location: "Room 4",
        notice: "Papers only",
        defaults: { color: "monochrome", sides: "one-sided", options: { tray: "manual" } },
        driver,
      },
    },
  ],
  [
    "set-queue",
    { queue: { ...queue, mode: "direct", driver: false, defaults: {}, raw: true }, makeDefault: false },
  ],
  ["set-terminal", { terminal: { name: "hall", printers: [hall] } }],
  ["set-copier", { copier }],
  [
    "set-copier",
    {
      copier: {
        ...copier,
        title: "Library",
        terminal: "hall",
        printer: hall,
        profile: "ricoh",
        module: "192.0.2.31",
        price: "special",
        box,
        ignoreScans: true,
        sitePaysRunOn: true,
      },
    },
  ],
  [
    "set-copier-panel",
    { copier: copier.name, panel: { secretHash: "private", make: "other", cards: "hex" } },
  ],
  ["set-reader-profile", { profile: "office", form: { ...form, keepBits: 24, write: "decimal", digits: 8 } }],
];

const prices = (by: "area" | "length", n: number) => ({
  mono: 300 * n,
  color: 900 * n,
  sheet: 100,
  finishing: 500,
  duplex: 800,
  sizes: { a3: 2_000, a5: 500, a2: 4_000 },
  tariff: { "a3-color": 3_000 },
  largeFormat: { by, mono: 10_000, color: 20_000 },
  vat: 200,
  finishes: { staple: 200 },
  paperTypes: { cardstock: 700 },
  copier: { mono: 100, color: 200, scan: 300, fax: 400 },
  groups: { staff: 500 },
});
const contract = { name: "cards", provider: "stripe" };
const offer = {
  title: "Card",
  site: "North",
  mode: "live",
  fields: { shop: "17" },
  amounts: [50_000],
  offered: true,
};

const moneySteps: readonly Step[] = [
  ...(["area", "length"] as const).map(
    (by, n): Step => [
      "set-price",
      { profile: { name: by, ...prices(by, n + 1), within, next: { ...prices(by, 3), from: 9e12 } } },
    ],
  ),
  ["set-grant-plan", { group: "staff", plan: { amount: 10_000, span: "month", zone, adds: true } }],
  ["set-till", { till: { ...desk, title: "Desk", mostHeld: 90_000, paysOut: true, within } }],
  ["set-till", { till: { ...desk, name: "coins", automatic: true } }],
  ["set-payment-contract", { contract, secrets: { key: "private 1" } }],
  ["set-payment-contract", { contract: { ...contract, ...offer }, secrets: { key: "private 2" } }],
  [
    "learn-payment-statuses",
    { contract: contract.name, statuses: { waiting: ["0"], unpaid: ["2"], paid: "1" } },
  ],
  ["set-vat", { vat: { due: "payment", permille: 200 } }],
  ["set-bookkeeping", { settings: { ...frenchBookkeeping, siren: "123456789" } }],
];

const quota = { limits: { pages: 9, color: 5, amount: 900 }, span: "month", zone, sheets: true, now: true };
const letters = { kind: "department", name: "letters" };
const refill = { amount: 10_000, ceiling: 90_000, span: "month", zone };
const share = { amount: 500, span: "week", zone };
const terms = {
  pays: true,
  groups: ["staff"],
  code: "L1",
  unlimited: true,
  share,
  lastDay: "2030-06-30",
  warnBelow: 100,
  within,
};
const paidByLetters = { pays: "department:letters", forbidsCredit: true };
const when = {
  groups: ["staff"],
  departments: ["maths"],
  logins: ["private"],
  queues: ["exam"],
  printers: [hall],
  pagesOver: 4,
  colorPagesOver: 2,
  costOver: 10_000,
  color: false,
  twoSided: true,
  size: "a3",
  format: "application/pdf",
  title: "exam",
  hours,
  sources: ["mail"],
  label: "none",
  pagesLeftUnder: 10,
  colorPagesLeftUnder: 5,
  amountLeftUnder: 5_000,
};
const actions = [
  { do: "watermark", message: "Draft", diagonal: true },
  { do: "approve", approver: { kind: "person", name: "private" } },
  { do: "suggest", printer: hall },
  { do: "activity", activity: "drama" },
  { do: "price", permille: 500 },
  { do: "mail", to: "office@school.example" },
];
const rules = [
  { id: "large", title: "Large jobs", off: true, when, action: { do: "black" } },
  ...actions.map((action, n) => ({ id: `r${n}`, when: {}, action })),
];

const limitSteps: readonly Step[] = [
  ...[
    { kind: "user", name: amelie },
    { kind: "group", name: "staff" },
  ].map((owner): Step => ["set-quota", { quota: { owner, ...quota, offered: { beyond: "credit" } } }]),
  ["set-budget", { owner: letters, change: { ...terms, refill: { way: "add", ...refill } } }],
  [
    "set-budget",
    { owner: letters, change: { refill: { way: "fill-up", amount: 20_000, span: "month", zone } } },
  ],
  ["set-payer", { owner: { kind: "user", name: amelie }, setting: paidByLetters }],
  ["set-payer", { owner: { kind: "group", name: "staff" }, setting: paidByLetters }],
  ["set-right", { group: "staff", ticks: { print: true } }],
  ["set-right", { group: "staff", printer: hall, ticks: { "print-color": false } }],
  ["set-right", { group: "staff", printerGroup: "upstairs", ticks: { fax: "never" } }],
  ["add-user", { user: "u-approver", login: "private", displayName: "private", limited: false }],
  ["set-rules", { rules, zone }],
];

const source = {
  name: "office",
  kind: "directory",
  options: { address: "ldaps://a.example", startTls: true },
};
/** The state does not look at which options belong to which kind of source. */
const sourceOptions = {
  preset: "openldap",
  fallbacks: [{ address: "ldaps://b.example" }],
  authority: "a".repeat(2_000),
  fingerprint: "AA:BB",
  clientCertificate: "c".repeat(2_000),
  account: "cn=reader",
  base: "dc=example",
  filter: "(uid=*)",
  groupBase: "ou=groups",
  groupNames: "staff*",
  attributes: { login: "uid", cards: "" },
  schedule: { at: "02:00", everyHours: 4 },
  tenant: "school.example",
  clientId: "quoin",
  secretEndsOn: "2030-01-31",
  administrator: "admin@school.example",
  only: ["Staff"],
  except: ["Guests"],
  box: "attic",
  file: "staff.csv",
  sheet: 2,
  headerRow: 3,
  columns: ["login", "", "name"],
  logins: "email",
  dates: "day-first",
  group: "staff",
  creditAs: "offered",
};
const provider = { name: "sso", kind: "saml", address: "https://sso.example/in" };

const peopleSteps: readonly Step[] = [
  [
    "change-user",
    {
      user: amelie,
      change: {
        roles: ["cashier"],
        scope: within,
        groups: ["choir"],
        department: "letters",
        site: "North",
        activities: ["drama"],
        optionalActivities: ["drama"],
        ...mapFields(switchFields, () => true),
        ...mapFields(fieldsOfKind("limit"), () => 1),
        overdraft: 10_000,
        endsAt: 9e12,
        suspension: { reason: "private", lastDay: "2999-01-01", zone: "UTC" },
        kind: "guest",
        release: "automatic",
        language: "fr",
        titlesHidden: true,
        moreTime: true,
        logins: ["private.alias"],
        name: "private",
        email: "private@school.example",
        ...mapFields(freeTextFields, () => "private"),
        password: "private",
        pin: "private",
      },
    },
  ],
  ["change-user", { user: amelie, change: { login: "renamed", limited: false } }],
  [
    "set-unit",
    { unit: { kind: "site", name: "North", title: "North wing", zone: "Europe/Paris", boxes: [box] } },
  ],
  [
    "set-unit",
    { unit: { kind: "activity", name: "drama", comment: "Mondays", manager: "u-approver", within } },
  ],
  ["set-unit", { unit: { kind: "activity", name: "chess", source: "office", closed: true } }],
  ["set-unit", { unit: { kind: "activity", name: "chess", code: "2421", client: "Town hall" } }],
  [
    "set-unit",
    { unit: { kind: "group", name: "5B", parents: ["choir"], department: "maths", audience: "pupils" } },
  ],
  ["set-source", { source }],
  ["set-source", { source: { ...source, title: "Office", order: 2, domains: ["OFFICE"], paused: true } }],
  [
    "set-source",
    {
      source: {
        ...source,
        options: { ...source.options, ...sourceOptions },
        secret: "private",
        sealedKey: "private",
      },
    },
  ],
  ["set-source", { source: { name: "projects", kind: "list", options: { holds: "activities" } } }],
  ["set-source", { source: { name: "pushed", kind: "scim" } }],
  ["set-scim-token", { source: "pushed", hash: "private" }],
  ["set-source", { source: { name: "pushed", kind: "list" } }],
  ["set-provider", { provider }],
  [
    "set-provider",
    {
      provider: {
        ...provider,
        title: "School",
        client: "quoin",
        secret: "private",
        issuer: "https://sso.example",
        certificate: "private",
        signOut: "https://sso.example/out",
        signOutAnswer: "https://sso.example/answer",
        signsRequests: true,
        metadataAddress: "https://sso.example/metadata",
        metadataCertificate: "private",
        attribute: "uid",
        finds: "email",
        domain: "school.example",
        fence: "on",
        otherDomains: ["town.example"],
        groupsAttribute: "memberOf",
        departmentAttribute: "ou",
        addsPeople: true,
        offered: true,
        operators: "trusted",
      },
    },
  ],
];

const description = {
  publicAddress: "https://print.school.example",
  streetAddress: "1 High Street",
  networks: {
    named: [{ name: "Office", ranges: ["10.20.0.0/24"], allows: "console", shared: false }],
    elsewhere: "portal",
  },
  kind: "school",
  tabs: ["rules"],
  languages: ["fr", "en"],
  region: "FR",
  chargesNothing: true,
  activityGroups: ["staff"],
  needsActivity: true,
  outsidePrintPort: 443,
};
const calendar = {
  yearStarts: "08-15",
  terms: ["08-15", "01-05"],
  holidays: "france",
  closures: [{ from: "12-24", to: "12-26" }],
  hours: [hours],
  whenClosed: ["staff"],
};
const scanner = {
  name: "hall",
  title: "Hall",
  address: "192.0.2.9",
  terminal: "hall",
  escl: "http://192.0.2.9/eSCL",
};
const scanning = (secret: string) => ({
  to: "mail",
  searchable: true,
  cloudServers: ["https://dav.example"],
  recipients: ["town.example"],
  groups: { staff: "folder" },
  mailBytes: 5_000_000,
  folder: { path: "//files/scans", servers: ["files"], user: "scans", secret },
  scanners: [{ ...scanner, ftpHash: secret, mail: "hall@school.example", ifax: true }],
});
const plan = { at: "02:00", zone, folder: "//files/backups", user: "backup", otherDisk: true, keep: 7 };
const hook = { id: "h1", url: "https://hooks.example/quoin", topics: ["jobs"], upTo: 0 };

const establishmentSteps: readonly Step[] = [
  [
    "set-establishment",
    {
      title: "Westfield",
      subtitle: "North",
      logo: { hash: "abcdef01", width: 2, height: 1, png: "" },
      description,
      calendar: { change: calendar, counted: [] },
    },
  ],
  [
    "set-print-room",
    {
      room: {
        open: true,
        papers: [{ name: "Card", price: 500 }],
        bindings: [{ name: "Spiral", price: 0 }],
        place: "Room 12",
        hours: "8 to 5",
      },
    },
  ],
  ["set-cut-plan", { each: 10_000 }],
  ["set-retention", { retention: { titles: 9, history: 99, log: 98, money: 999, backups: 97 } }],
  ["set-job-fields", { fields: [{ name: "room", title: "Room", required: true, choices: ["A", "B"] }] }],
  ["set-report-mail", { mail: { ...reportMail, roles: ["auditor"], heads: true, within } }],
  [
    "set-report-mail",
    {
      mail: {
        ...reportMail,
        id: "m3",
        report: "costs",
        by: "user",
        site: "North",
        department: "letters",
        activity: "trip",
        group: "staff",
      },
    },
  ],
  ["set-report-mail", { mail: { ...reportMail, id: "m2", report: "meters", printer: hall, heads: false } }],
  ...["private 1", "private 2"].flatMap((secret): Step[] => [
    ["set-scanning", { scanning: scanning(secret) }],
    ["set-nightly-backup", { plan, secrets: { passphrase: secret, password: secret } }],
    ["set-webhook", { hook: { ...hook, secret, sealedUrl: `${secret} url` } }],
  ]),
  ["set-approval-rule", { rule: { amount: 1_000_000, people: 50 } }],
];

const leasePrices = { rent: 900_000, blackPerThousand: 50_000, colorPerThousand: 400_000 };
const leaseTerms = {
  lessor: "Copyrent",
  reference: "C-17",
  machine: "M1",
  starts: "2026-01-01",
  ends: "2030-12-31",
  endSettled: true,
  ...leasePrices,
  blackIncluded: 1_000,
  colorIncluded: 100,
  blackMinimum: 500,
  colorMinimum: 50,
  readingDays: 5,
  trueUpMonths: 12,
  ream: 50_000,
  vat: 200,
  pool: [{ device: "annex", from: "2026-02-01", to: "2027-01-31", black: 10, color: 5 }],
};
const counter = { clicks: 100, charged: 90, oldIndex: 0, newIndex: 100 };
const period = { from: "2026-01-01", to: "2026-03-31" };
const invoice = {
  ...period,
  number: "F1",
  black: counter,
  color: counter,
  ...leasePrices,
  rentFrom: period.from,
  rentTo: period.to,
};

const leaseSteps: readonly Step[] = [
  ["set-lease", { device: hall, terms: leaseTerms }],
  ["set-lease", { device: hall, terms: { rent: 950_000 }, pricesFrom: "2027-01-01" }],
  ["set-lease-invoice", { device: hall, invoice }],
  ["set-lease-invoice", { device: hall, invoice: { ...period, kind: "credit", refund: 10_000 } }],
];

export const steps = [
  ...printerSteps,
  ...moneySteps,
  ...limitSteps,
  ...peopleSteps,
  ...establishmentSteps,
  ...leaseSteps,
];
