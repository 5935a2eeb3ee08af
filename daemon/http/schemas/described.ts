// Shapes of answers that the box does not check as it sends them, for the description of the API: rows of the ledger and screens of
// terminals.
import { z } from "zod";
import { alertCauses } from "../../domain/alert.ts";
import { layouts } from "../../domain/document.ts";
import { finishings } from "../../domain/finishes.ts";
import { paymentMeans } from "../../domain/movement.ts";
import { noticeEvents } from "../../domain/message.ts";
import { leftOuts } from "../../domain/printing.ts";
import { closingSpans, tillActs } from "../../domain/till.ts";
import { priceLine } from "./price-line.ts";
import { moneyOut, optionName, time } from "./shapes.ts";

const yes = z.literal(true).exactOptional();
const words = z.string().exactOptional();
const some = z.int().exactOptional();
const money = moneyOut.exactOptional();

const actor = z.object({ kind: z.enum(["user", "operator", "box"]), name: z.string() });

const rowBase = {
  id: z.string(),
  at: time,
  by: actor,
  box: z.string(),
};

const leg = z.object({
  account: z.string(),
  currency: z.enum(["money", "impressions"]),
  amount: z.int(),
  n: some,
  balance: some,
});

const totals = { receipts: z.int(), taken: moneyOut, back: moneyOut };
const amounts = z.object({ cash: moneyOut, cheque: moneyOut, card: moneyOut });
const session = z.object({ at: time, first: z.int(), float: moneyOut, totals: z.object(totals) });
const tillLine = z.object({
  name: z.string(),
  line: z.int(),
  act: z.enum(tillActs),
  receipt: words,
  forms: amounts.partial().exactOptional(),
  late: yes,
  closing: z
    .object({
      span: z.enum(closingSpans),
      start: z.string(),
      first: z.int(),
      last: z.int(),
      ...totals,
      forms: amounts,
      ever: z.object(totals),
    })
    .exactOptional(),
  session: session.exactOptional(),
  unclaimed: z.object({ at: time, amount: money, coins: some }).exactOptional(),
});

const moneyRow = z.object({
  ...rowBase,
  kind: z.enum(["charge", "refund", "top-up", "adjustment"]),
  legs: z.array(leg),
  user: z.string(),
  login: z.string(),
  department: words,
  reason: words,
  corrects: words,
  reservation: words,
  job: words,
  lines: z.array(priceLine).exactOptional(),
  vat: z.object({ permille: z.int(), net: moneyOut, amount: moneyOut }).exactOptional(),
  means: z.enum(paymentMeans).exactOptional(),
  payment: words,
  suspense: words,
  till: tillLine.exactOptional(),
  voucher: words,
});

const tillRow = z.object({
  ...rowBase,
  kind: z.literal("till"),
  legs: z.array(leg),
  user: words,
  login: z.string(),
  reason: words,
  till: tillLine,
});

const evidence = z.object({
  source: z.enum(["ipp", "pjl", "snmp", "paper-log", "quote"]),
  final: z.enum(["completed", "aborted", "canceled", "unknown"]),
  impressions: some,
  sheets: some,
  reasons: z.array(z.string()).exactOptional(),
  sent: z.boolean(),
  keeps: yes,
  stoppedBy: actor.exactOptional(),
});

const jobRow = z.object({
  ...rowBase,
  kind: z.literal("job"),
  job: z.string(),
  number: z.int(),
  spoolBox: z.string(),
  queue: z.string(),
  printer: words,
  user: words,
  login: words,
  named: z.string(),
  strength: z.enum(["none", "named", "bound", "proven"]),
  title: z.string(),
  activity: words,
  ended: z.enum(["completed", "aborted", "canceled"]),
  impressions: z.int(),
  impressionsColor: z.int(),
  expected: some,
  sheets: z.int(),
  blankBacks: z.enum(["lone", "drawn"]).exactOptional(),
  uncounted: z.literal(true).exactOptional(),
  lockedPrint: z.literal(true).exactOptional(),
  coverSheetAt: words,
  charged: moneyOut,
  price: money,
  refunded: money,
  service: z.enum(["print", "copy", "scan", "fax"]).exactOptional(),
  evidence: evidence.exactOptional(),
  stopper: words,
  verified: z.boolean().exactOptional(),
  review: words,
  reservation: words,
  reason: words,
});

const auditRow = z.object({
  ...rowBase,
  kind: z.literal("audit"),
  act: z.string(),
  subject: z.string(),
  reason: words,
  detail: words,
});

const facts = z.record(z.string(), z.union([z.string(), z.number()]));
const refusal = z.object({ refused: z.string(), with: facts.exactOptional() });

const attemptRow = z.object({
  ...rowBase,
  kind: z.literal("attempt"),
  user: z.string(),
  job: words,
  queue: words,
  printer: words,
  refusal: refusal.exactOptional(),
  reason: words,
  legs: z.array(leg),
});

const alertRow = z.object({
  ...rowBase,
  kind: z.literal("alert"),
  device: z.object({ kind: z.enum(["printer", "box"]), name: z.string() }),
  cause: z.enum(alertCauses),
  supply: words,
  keywords: words,
  since: time,
  until: time.exactOptional(),
  legs: z.array(leg),
});

const problem = z.union([refusal, z.object({ fault: z.string() })]);

const listed = z.object({
  job: z.string(),
  title: z.string(),
  chosen: z.boolean(),
  impressions: some,
  color: z.boolean(),
  copies: z.int(),
  printer: words,
  price: money,
  refusal: refusal.exactOptional(),
  stopped: z.array(z.string()).exactOptional(),
  leavesOut: z.array(z.enum(leftOuts)).exactOptional(),
  away: z.object({ box: z.string(), seenAt: time.exactOptional() }).exactOptional(),
  ruled: z.array(z.enum(["black", "two-sided", "confidential"])).exactOptional(),
  ruledActivity: z.string().exactOptional(),
  nearest: z.object({ printer: z.string(), price: moneyOut, here: z.boolean() }).exactOptional(),
  checking: z.boolean(),
  sentTwice: yes,
  lock: z.enum(["document", "pin"]).exactOptional(),
});

const choiceEntry = z.object({ option: optionName, value: z.string(), chosen: yes });

const options = z.object({
  copies: z.int(),
  offers: z.enum(["color", "black"]).exactOptional(),
  color: z.enum(["auto", "monochrome", "color"]).exactOptional(),
  sides: z.enum(["one-sided", "two-sided-long-edge", "two-sided-short-edge"]).exactOptional(),
  otherPrinter: z.boolean(),
  finishing: z.enum(finishings).exactOptional(),
  pages: words,
  layout: z.enum(layouts).exactOptional(),
  printOptions: z.array(choiceEntry).exactOptional(),
});

const ended = z.object({
  title: z.string(),
  printer: z.string(),
  expected: z.int(),
  impressions: some,
  charged: money,
  refunded: money,
  waits: z.boolean(),
  reasons: z.array(z.string()).exactOptional(),
  review: words,
  problem: problem.exactOptional(),
});

const progress = {
  title: z.string(),
  printer: z.string(),
  place: z.int(),
  of: z.int(),
  expected: z.int(),
  impressions: some,
  progress: z.enum(["waiting", "sending", "printing", "stopped"]).exactOptional(),
  ahead: some,
  reasons: z.array(z.string()),
  stopping: z.boolean(),
  keeps: yes,
};

const message = z.object({
  id: z.string(),
  at: time,
  event: z.enum(noticeEvents),
  notice: z.enum(["info", "confirm"]),
  title: words,
  job: words,
  credited: yes,
  impressions: some,
  amount: money,
  refunded: money,
  problem: words,
  facts: facts.exactOptional(),
});

const behind = z.object({
  printer: z.string(),
  impressions: z.int(),
  expected: z.int(),
  stopped: z.boolean(),
});
const atPrinters = { printers: z.array(z.string()), behind: z.array(behind).exactOptional() };
const coins = z.object({ amount: moneyOut, returnable: z.boolean() });
const copied = z.object({ pages: z.int(), amount: moneyOut });
const person = {
  person: z.string(),
  credit: money,
  coins: coins.exactOptional(),
  cards: yes,
  copied: copied.exactOptional(),
};
const titled = { ...person, title: z.string() };
const state = <const S extends string>(name: S) => ({ state: z.literal(name) });
const covered = z.object({ count: z.int(), impressions: z.int(), total: moneyOut });

const plainScreens = [
  z.object({ ...state("idle"), ...atPrinters, terminal: z.string(), cutOff: yes, sellsCards: money }),
  z.object({ ...state("identify"), ...atPrinters, queue: z.string() }),
  z.object({ ...state("code"), digits: z.int() }),
  z.object(state("checking")),
  z.object({ ...state("pin"), digits: z.int(), problem: problem.exactOptional() }),
  z.object({ ...state("message"), problem }),
  z.object({ ...state("opening"), ...person }),
  z.object({
    ...state("told"),
    ...person,
    message,
    place: z.int(),
    of: z.int(),
    busy: z.boolean(),
    jobs: z.int(),
  }),
  z.object({
    ...state("list"),
    ...person,
    rows: z.array(listed),
    jobs: z.int(),
    unlisted: z.int(),
    chosen: z.int(),
    choosable: z.int(),
    total: moneyOut,
    page: z.int(),
    pages: z.int(),
    unchosen: yes,
  }),
  z.object({
    ...state("job"),
    ...person,
    row: listed,
    options,
    more: yes,
    missing: money,
    repriced: z.boolean(),
    takesCard: yes,
  }),
  z.object({ ...state("copies"), ...titled, now: z.int(), digits: z.string() }),
  z.object({ ...state("pages"), ...titled, now: z.int(), digits: z.string(), from: some }),
  z.object({
    ...state("choices"),
    ...person,
    option: optionName.exactOptional(),
    entries: z.array(choiceEntry),
    page: z.int(),
    pages: z.int(),
    price: money,
  }),
  z.object({
    ...state("secret"),
    ...titled,
    lock: z.enum(["document", "pin"]),
    digits: z.int(),
    busy: z.boolean(),
    problem: problem.exactOptional(),
  }),
  z.object({
    ...state("basket"),
    ...person,
    rows: z.array(listed),
    total: moneyOut,
    impressions: z.int(),
    missing: money,
    covered: covered.exactOptional(),
    otherPrinter: z.boolean(),
    repriced: z.boolean(),
    takesCard: yes,
    digitsChoose: yes,
  }),
  z.object({ ...state("change"), ...person, code: words, amount: money, problem: problem.exactOptional() }),
  z.object({
    ...state("card-sale"),
    ...person,
    price: moneyOut,
    ready: z.boolean(),
    busy: z.boolean(),
    login: words,
    balance: money,
  }),
  z.object({ ...state("paying"), ...person, amount: moneyOut }),
  z.object({ ...state("deleting"), ...person, titles: z.array(z.string()), busy: z.boolean() }),
  z.object({ ...state("notice"), ...person, problem, jobs: z.int() }),
  z.object({ ...state("releasing"), ...person, ...progress }),
  z.object({ ...state("stopped"), ...person, ...progress, mayStop: z.boolean() }),
  z.object({
    ...state("question"),
    ...titled,
    text: z.string(),
    copies: yes,
    choices: z.array(z.string()).exactOptional(),
    total: some,
    search: words,
  }),
  z.object({
    ...state("price-changed"),
    ...titled,
    printer: z.string(),
    before: moneyOut,
    total: moneyOut,
    effect: z
      .object({
        becomes: z.array(z.enum(["black", "two-sided", "confidential"])),
        activity: z.string().exactOptional(),
      })
      .exactOptional(),
  }),
  z.object({
    ...state("result"),
    ...person,
    ended: z.array(ended),
    impressions: z.int(),
    charged: moneyOut,
    refunded: moneyOut,
    waiting: z.int(),
    copies: yes,
    sealed: yes,
  }),
] as const;

/** Nothing counts down to the end of another countdown. */
const countdown = z.object({ ...state("countdown"), seconds: z.int(), under: z.union(plainScreens) });

/** Fields of every row, repeated beside its kinds: programs that know no unions read them there. */
const anyRow = {
  type: "object",
  properties: { id: { type: "string" }, at: { type: "integer" }, kind: { type: "string" } },
  required: ["id", "at", "kind"],
};

/** The shapes, by their names in the description. */
export const described = {
  Row: z.union([moneyRow, tillRow, jobRow, auditRow, attemptRow, alertRow]).meta(anyRow),
  KioskScreen: z.union([...plainScreens, countdown]),
} as const;
