// Samples of every terminal screen with the longest texts, for tests of the code that renders screens.

import type { JobId, PrinterName, QueueName, TerminalName } from "#domain/ids.ts";
import { layouts } from "#domain/jobs/document.ts";
import { finishings } from "#domain/jobs/options/finishings.ts";
import { money } from "#domain/money/money.ts";
import { type RefusalCode, refuse } from "#domain/refusal.ts";
import { noticeEvents } from "#domain/reports/user-notification.ts";
import type { EndedView, Header, RowView, Screen } from "#terminals/screen.ts";
import type { Problem } from "#terminals/states-and-timeouts.ts";
import { en } from "#words/en.ts";
import { faults } from "#words/problems/faults.ts";
import { refusals } from "#words/problems/refusals.ts";

const copyPayer = {
  purse: "department:Histoire-géographie",
  amount: money(99_999_900),
  canPay: true,
} as const;

export const problems: readonly Problem[] = [
  ...(Object.keys(refusals) as RefusalCode[]).flatMap((code) => [
    { refused: code },
    {
      refused: code,
      with: {
        missing: 12_345_678,
        total: money(9_876_543),
        until: 0,
        other: "copieur-du-deuxième-étage",
        kind: "printer",
        name: "x",
        field: "copies",
        detail: "1–999",
      },
    },
  ]),
  ...(Object.keys(faults) as (keyof typeof faults)[]).map((fault) => ({ fault })),
];
const reasons = Object.keys(en)
  .filter((key) => key.startsWith("reason."))
  .map((key) => `${key.slice(7)}-error`);
const reviews = Object.keys(en)
  .filter((key) => key.startsWith("review."))
  .map((key) => key.slice(7));

export const sampleHeader: Header = { person: "Amélie", credit: money(12_345_678) };
const printer = "copieur-1" as PrinterName;
export const buildRowView = (change: Partial<RowView> = {}): RowView => ({
  job: "j" as JobId,
  title: "Rapport",
  chosen: true,
  impressions: 9_999,
  color: true,
  copies: 999,
  printer,
  price: money(99_999_900),
  checking: false,
  ...change,
});
const buildEndedView = (change: Partial<EndedView>): EndedView => ({
  title: "Rapport",
  printer,
  expected: 9_999,
  waits: false,
  ...change,
});
const printing = {
  title: "Rapport",
  printer,
  place: 100,
  of: 100,
  expected: 9_999,
  impressions: 9_998,
  reasons: [],
  stopping: false,
  ...sampleHeader,
};

/** One screen for each state and each message that the state can show. */
export const screens: readonly Screen[] = [
  { state: "idle", terminal: "hall" as TerminalName, printers: [] },
  { state: "idle", terminal: "hall" as TerminalName, printers: [printer, "b" as PrinterName] },
  ...[true, false].map(
    (stopped): Screen => ({
      state: "idle",
      terminal: "hall" as TerminalName,
      printers: [printer],
      behind: [{ printer, impressions: 9_998, expected: 9_999, stopped }],
    }),
  ),
  ...[true, false].map(
    (here): Screen => ({
      state: "job",
      row: buildRowView({
        sentTwice: true,
        rest: { printer, page: 20_000, copy: 999, mayComeOut: true },
        stopped: reasons,
        leavesOut: ["color", "a3"],
        resized: [{ outcome: "reduced", from: "850x2000", to: "A4", percent: 15 }],
        nearest: { printer, price: money(99_999_900), here },
      }),
      options: { copies: 1, otherPrinter: true },
      repriced: false,
      person: "Amélie",
      credit: money(99_999_900),
    }),
  ),
  ...[{ box: "north", seenAt: 0 }, { box: "north" }].map(
    (away): Screen => ({
      state: "basket",
      rows: [buildRowView({ away })],
      total: money(1),
      impressions: 1,
      otherPrinter: false,
      repriced: false,
      ...sampleHeader,
    }),
  ),
  { state: "identify", queue: "ecole-de-musique" as QueueName, printers: [printer] },
  { state: "checking" },
  ...[0, 1, 16].flatMap((digits): Screen[] => [
    { state: "code", digits },
    { state: "pin", digits },
  ]),
  ...problems.flatMap((problem): Screen[] => [
    { state: "message", problem },
    { state: "pin", digits: 0, problem },
    { state: "notice", problem, jobs: 100, ...sampleHeader },
    {
      state: "result",
      seconds: 8,
      ended: [buildEndedView({ problem, waits: true })],
      impressions: 0,
      charged: money(0),
      refunded: money(0),
      waiting: 1,
      sealed: true,
      ...sampleHeader,
    },
  ]),
  { state: "opening", ...sampleHeader },
  ...noticeEvents.flatMap((event) =>
    (["info", "confirm"] as const).map((notice, jobs): Screen => {
      const amount = money(99_999_900);
      const refunded = money(99_999_900);
      const message = {
        id: "m",
        at: 0,
        event,
        notice,
        title: "Rapport",
        impressions: 9_999,
        amount,
        refunded,
        problem: "document-damaged",
      };
      return { state: "told", message, place: 19, of: 20, busy: false, jobs: jobs * 100, ...sampleHeader };
    }),
  ),
  ...[{}, { cutOff: true } as const, { noPrinter: true } as const].map(
    (outage): Screen => ({
      state: "list",
      rows: [],
      jobs: 0,
      unlisted: 0,
      chosen: 0,
      choosable: 0,
      total: money(0),
      page: 1,
      pages: 1,
      ...sampleHeader,
      ...outage,
    }),
  ),
  {
    state: "list",
    rows: [
      buildRowView(),
      buildRowView({ chosen: false }),
      buildRowView({ checking: true }),
      buildRowView({ sentTwice: true }),
    ],
    jobs: 4,
    unlisted: 1,
    chosen: 2,
    choosable: 1,
    total: money(12),
    page: 1,
    pages: 1,
    ...sampleHeader,
  },
  {
    state: "list",
    rows: [buildRowView({ refusal: refuse("printer-not-compatible", { name: "hall" }) })],
    jobs: 100,
    unlisted: 900,
    chosen: 100,
    choosable: 0,
    total: money(99_999_900),
    page: 12,
    pages: 13,
    person: "Amélie",
  },
  ...(["auto", "color", "monochrome"] as const).map(
    (color): Screen => ({
      state: "job",
      row: buildRowView(),
      options: { copies: 999, color, otherPrinter: true },
      repriced: true,
      ...sampleHeader,
    }),
  ),
  ...(["one-sided", "two-sided-long-edge", "two-sided-short-edge"] as const).map(
    (sides): Screen => ({
      state: "job",
      row: buildRowView({ refusal: refuse("document-format-not-supported", { other: "plotter" }) }),
      options: { copies: 1, sides, otherPrinter: false },
      missing: money(99_999_900),
      repriced: false,
      ...sampleHeader,
    }),
  ),
  {
    state: "job",
    row: buildRowView({ lock: "document", refusal: refuse("document-password-error") }),
    options: { copies: 1, otherPrinter: false },
    repriced: false,
    ...sampleHeader,
  },
  ...[0, 16].flatMap((digits) =>
    [true, false].map(
      (busy): Screen => ({
        state: "secret",
        lock: "document",
        title: "Rapport",
        digits,
        busy,
        problem: refuse("password-wrong"),
        ...sampleHeader,
      }),
    ),
  ),
  ...finishings.flatMap((finishing) =>
    layouts.map(
      (layout): Screen => ({
        state: "job",
        row: buildRowView(),
        options: {
          copies: 1,
          otherPrinter: true,
          finishing,
          layout,
          pages: layout === "1" ? "1, 3, 5, 7-9999" : "",
        },
        repriced: false,
        takesCard: true,
        ...sampleHeader,
      }),
    ),
  ),
  { state: "pages", title: "Rapport", now: 1, digits: "", ...sampleHeader },
  {
    state: "choices",
    entries: [
      { option: "paperType", value: "com.hp.glossy-brochure-extraheavyweight" },
      { option: "staple", value: "staple-bottom-right" },
    ],
    page: 1,
    pages: 4,
    price: money(4400),
    ...sampleHeader,
  },
  {
    state: "choices",
    option: "tray",
    entries: [{ option: "tray", value: "tray-2", chosen: true }],
    page: 1,
    pages: 1,
    ...sampleHeader,
  },
  {
    state: "payer",
    choices: [
      {
        purse: "department:Histoire-géographie",
        title: "Histoire-géographie et éducation civique",
        spendable: money(5_000_000),
      },
      { purse: "establishment" },
      { purse: "credit", spendable: money(0) },
    ],
    chosen: "credit",
    hasMore: true,
    page: 1,
    pages: 2,
    ...sampleHeader,
  },
  { state: "pages", title: "Rapport", now: 20_000, from: 20_000, digits: "", ...sampleHeader },
  { state: "copies", title: "Rapport", now: 999, digits: "", ...sampleHeader },
  { state: "copies", title: "Rapport", now: 1, digits: "999", ...sampleHeader },
  {
    state: "basket",
    rows: [buildRowView(), buildRowView({ checking: true })],
    total: money(1),
    impressions: 9,
    otherPrinter: true,
    repriced: true,
    ...sampleHeader,
  },
  {
    state: "basket",
    rows: Array.from({ length: 100 }, () => buildRowView()),
    total: money(99_999_900),
    impressions: 99_999,
    missing: money(99_999_900),
    covered: { count: 99, impressions: 9_999, total: money(99_999_900) },
    otherPrinter: false,
    repriced: false,
    ...sampleHeader,
  },
  { state: "deleting", titles: ["Rapport"], busy: false, ...sampleHeader },
  { state: "deleting", titles: Array.from({ length: 100 }, () => "Rapport"), busy: false, ...sampleHeader },
  { state: "deleting", titles: ["Rapport"], busy: true, ...sampleHeader },
  ...(["waiting", "sending", "printing"] as const).map(
    (progress): Screen => ({ state: "releasing", ...printing, progress }),
  ),
  ...[1, 50].map(
    (ahead): Screen => ({
      state: "releasing",
      ...printing,
      progress: "waiting",
      ahead,
      reasons: ["media-jam-error"],
    }),
  ),
  { state: "releasing", ...printing, stopping: true },
  { state: "releasing", ...printing, preparing: true },
  ...reasons.map((reason): Screen => ({ state: "stopped", mayStop: true, ...printing, reasons: [reason] })),
  { state: "stopped", mayStop: false, ...printing },
  { state: "stopped", mayStop: true, resumable: true, ...printing },
  ...(["copy", "page"] as const).map(
    (asks): Screen => ({
      state: "pages",
      title: "Rapport",
      now: 999,
      digits: "",
      resume: { asks, rest: { printer, page: 999, copy: 999, mayComeOut: true } },
      ...sampleHeader,
    }),
  ),
  { state: "question", title: "Rapport", text: "Plus de dix pages ?", ...sampleHeader },
  { state: "question", title: "Rapport", text: "", ...sampleHeader },
  {
    state: "question",
    title: "Rapport",
    text: "",
    choices: ["Sorties", "Club photo", "Projet Alpes"],
    same: "Club photo",
    total: 3,
    ...sampleHeader,
  },
  {
    state: "question",
    title: "Rapport",
    text: "",
    choices: ["P-26 · Alpes"],
    total: 5000,
    search: "alpes",
    ...sampleHeader,
  },
  { state: "question", title: "Rapport", text: "", choices: [], total: 0, search: "zz", ...sampleHeader },
  { state: "change", ...sampleHeader },
  {
    state: "copying",
    offer: {
      mono: money(1_500),
      color: money(5_000),
      runsOn: 0,
      coins: { taken: [], given: [money(5_000)] },
    },
    left: money(99_999_900),
    change: money(0),
    cardAmounts: [money(1_500)],
    declined: true,
    ...sampleHeader,
  },
  { state: "receipt", seconds: 90, ending: { unsettled: { code: "123456" } }, ...sampleHeader },
  {
    state: "receipt",
    seconds: 90,
    ending: {
      receipt: {
        number: 218,
        pages: 6,
        total: money(9_000),
        returned: money(10_000),
        link: "",
        voucher: { code: "WWWW-WWWW-WWWW", amount: money(499_000) },
      },
    },
    ...sampleHeader,
  },
  { state: "change", problem: { refused: "card-not-given" }, ...sampleHeader },
  ...[0, 99_999_900].flatMap((price): Screen[] => [
    { state: "card-sale", price: money(price), ready: false, busy: false, ...sampleHeader },
    { state: "card-sale", price: money(price), ready: true, busy: false, ...sampleHeader },
  ]),
  { state: "card-sale", price: money(0), ready: false, busy: true, ...sampleHeader },
  {
    state: "card-sale",
    price: money(0),
    ready: false,
    busy: false,
    login: "card-123456",
    balance: money(99_999_900),
    ...sampleHeader,
  },
  { state: "idle", terminal: "hall" as TerminalName, printers: [], sellsCards: money(99_999_900) },
  { state: "change", code: "WWWW-WWWW-WWWW", amount: money(99_999_900), ...sampleHeader },
  {
    state: "paying",
    amount: money(99_999_900),
    cards: true,
    coins: { amount: money(99_999_900), returnable: true },
    ...sampleHeader,
  },
  {
    state: "price-changed",
    title: "Rapport",
    printer,
    before: money(7_600),
    total: money(7_600),
    paidBy: { purse: "activity:ERC Photon" },
    ...sampleHeader,
  },
  {
    state: "price-changed",
    title: "Rapport",
    printer,
    before: money(1),
    total: money(1),
    effect: { becomes: ["black"], activity: "P-1" },
    ...sampleHeader,
  },
  {
    state: "price-changed",
    title: "Rapport",
    printer,
    before: money(1),
    total: money(99_999_900),
    ...sampleHeader,
  },
  ...reviews.map(
    (review): Screen => ({
      state: "result",
      seconds: 8,
      ended: [
        buildEndedView({ impressions: 1, charged: money(99_999_900), refunded: money(1), review }),
        buildEndedView({ waits: true }),
        buildEndedView({ waits: true, impressions: 0 }),
        ...reasons.map((reason) => buildEndedView({ waits: true, impressions: 0, reasons: [reason] })),
      ],
      impressions: 9_999,
      charged: money(99_999_900),
      refunded: money(99_999_900),
      waiting: 0,
      ...sampleHeader,
    }),
  ),
  ...[1, 20].map(
    (lost): Screen => ({
      state: "result",
      seconds: 8,
      ended: Array.from({ length: lost }, () =>
        buildEndedView({ impressions: 0, refunded: money(99), review: "printer-lost" }),
      ),
      impressions: 0,
      charged: money(0),
      refunded: money(99),
      waiting: 0,
      ...sampleHeader,
    }),
  ),
  { state: "copy-question", pages: 9_999, payers: [copyPayer], ...sampleHeader },
  {
    state: "change",
    returned: money(15_000),
    code: "3473-1111-2603",
    amount: money(2_000),
    inUse: true,
    ...sampleHeader,
  },
  {
    state: "idle",
    terminal: "hall" as TerminalName,
    printers: [],
    confirmsCopies: { person: sampleHeader.person, pages: 9_999, payer: copyPayer },
  },
  {
    state: "countdown",
    seconds: 10,
    under: { state: "notice", problem: { refused: "locked" }, jobs: 0, ...sampleHeader },
  },
];
