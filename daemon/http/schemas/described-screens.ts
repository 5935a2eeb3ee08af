// The schema of a kiosk's screens, for the OpenAPI description.
import { z } from "zod";
import { layouts } from "#domain/jobs/document.ts";
import { finishings } from "#domain/jobs/options/finishings.ts";
import { omittedOptions } from "#domain/jobs/options/ticket-adaptation.ts";
import { sizeOutcomes } from "#domain/jobs/paper/size-change.ts";
import { noticeEvents } from "#domain/reports/user-notification.ts";
import {
  facts,
  optionalFlag,
  optionalInt,
  optionalMoney,
  optionalString,
  refusal,
} from "./described-fields.ts";
import { offerView } from "./offered-pages.ts";
import { moneyOut, optionName, purse, purseStanding, time, usableAmount } from "./shapes.ts";
import { coinValues, copyingScreen, copyOffer, receiptScreen } from "./walk-up-screens.ts";

const problem = z.union([refusal, z.object({ fault: z.string() })]);

const payer = z.object({ pays: purseStanding.exactOptional(), keys: optionalString }).exactOptional();

const listedJob = z.object({
  paidBy: purseStanding.exactOptional(),
  job: z.string(),
  title: z.string(),
  chosen: z.boolean(),
  impressions: optionalInt,
  color: z.boolean(),
  copies: z.int(),
  printer: optionalString,
  price: optionalMoney,
  offer: offerView.exactOptional(),
  refusal: refusal.exactOptional(),
  stopped: z.array(z.string()).exactOptional(),
  leavesOut: z.array(z.enum(omittedOptions)).exactOptional(),
  resized: z
    .array(
      z.object({ outcome: z.enum(sizeOutcomes), from: z.string(), to: z.string(), percent: optionalInt }),
    )
    .exactOptional(),
  away: z.object({ box: z.string(), seenAt: time.exactOptional() }).exactOptional(),
  ruled: z.array(z.enum(["black", "two-sided", "confidential", "watermark"])).exactOptional(),
  ruledActivity: z.string().exactOptional(),
  nearest: z.object({ printer: z.string(), price: moneyOut, here: z.boolean() }).exactOptional(),
  checking: z.boolean(),
  twoSided: optionalFlag,
  sentTwice: optionalFlag,
  colorEstimated: optionalFlag,
  lock: z.enum(["document", "pin"]).exactOptional(),
});

const order = z
  .object({
    rows: z.array(listedJob),
    count: z.int(),
    impressions: z.int(),
    total: moneyOut,
    missing: optionalMoney,
    repriced: z.boolean(),
    printers: z.array(
      z.object({ printer: z.string(), price: optionalMoney, refusal: refusal.exactOptional() }),
    ),
  })
  .exactOptional();

const choiceEntry = z.object({ option: optionName, value: z.string(), chosen: optionalFlag });

const options = z.object({
  copies: z.int(),
  offers: z.enum(["color", "black"]).exactOptional(),
  color: z.enum(["auto", "monochrome", "color"]).exactOptional(),
  sides: z.enum(["one-sided", "two-sided-long-edge", "two-sided-short-edge"]).exactOptional(),
  otherPrinter: z.boolean(),
  finishing: z.enum(finishings).exactOptional(),
  pages: optionalString,
  layout: z.enum(layouts).exactOptional(),
  printOptions: z.array(choiceEntry).exactOptional(),
});

const endedJob = z.object({
  title: z.string(),
  printer: z.string(),
  expected: z.int(),
  impressions: optionalInt,
  charged: optionalMoney,
  refunded: optionalMoney,
  waits: z.boolean(),
  reasons: z.array(z.string()).exactOptional(),
  review: optionalString,
  problem: problem.exactOptional(),
});

const progress = {
  title: z.string(),
  printer: z.string(),
  place: z.int(),
  of: z.int(),
  expected: z.int(),
  impressions: optionalInt,
  progress: z.enum(["waiting", "sending", "printing", "stopped"]).exactOptional(),
  ahead: optionalInt,
  reasons: z.array(z.string()),
  stopping: z.boolean(),
  keeps: optionalFlag,
};

const message = z.object({
  id: z.string(),
  at: time,
  event: z.enum(noticeEvents),
  notice: z.enum(["info", "confirm"]),
  title: optionalString,
  job: optionalString,
  credited: optionalFlag,
  impressions: optionalInt,
  amount: optionalMoney,
  refunded: optionalMoney,
  problem: optionalString,
  facts: facts.exactOptional(),
});

const backgroundJob = z.object({
  printer: z.string(),
  impressions: z.int(),
  expected: z.int(),
  stopped: z.boolean(),
});
const atPrinters = { printers: z.array(z.string()), behind: z.array(backgroundJob).exactOptional() };
const coins = z.object({ amount: moneyOut, returnable: z.boolean() });
const copied = z.object({
  pages: z.int(),
  amount: moneyOut,
  offered: optionalFlag,
  left: optionalMoney,
  missing: optionalMoney,
  missingForColor: optionalMoney,
});
const person = {
  person: z.string(),
  at: z.array(z.string()).exactOptional(),
  credit: optionalMoney,
  usable: usableAmount,
  debt: optionalMoney,
  coins: coins.exactOptional(),
  cards: optionalFlag,
  slot: coinValues.exactOptional(),
  takesPhones: optionalFlag,
  visitor: optionalFlag,
  visitorLanguage: z.string().exactOptional(),
  takesCoins: z.literal(true).exactOptional(),
  copied: copied.exactOptional(),
};
const personAndTitle = { ...person, title: z.string() };
const stateField = <const S extends string>(name: S) => ({ state: z.literal(name) });
const covered = z.object({ count: z.int(), impressions: z.int(), total: moneyOut });

const plainScreens = [
  copyingScreen.extend(person),
  receiptScreen.extend(person),
  z.object({
    ...stateField("idle"),
    ...atPrinters,
    terminal: z.string(),
    cutOff: optionalFlag,
    photocopySuspended: optionalFlag,
    sellsCards: optionalMoney,
    photocopy: copyOffer.exactOptional(),
  }),
  z.object({ ...stateField("identify"), ...atPrinters, queue: z.string() }),
  z.object({ ...stateField("code"), digits: z.int(), voucher: optionalMoney, copies: optionalFlag }),
  z.object(stateField("checking")),
  z.object({ ...stateField("pin"), digits: z.int(), problem: problem.exactOptional() }),
  z.object({ ...stateField("message"), problem }),
  z.object({ ...stateField("opening"), ...person }),
  z.object({
    ...stateField("told"),
    ...person,
    message,
    place: z.int(),
    of: z.int(),
    busy: z.boolean(),
    jobs: z.int(),
  }),
  z.object({
    ...stateField("list"),
    ...person,
    rows: z.array(listedJob),
    jobs: z.int(),
    allRows: z.array(listedJob).exactOptional(),
    order,
    unlisted: z.int(),
    payer,
    chosen: z.int(),
    choosable: z.int(),
    total: moneyOut,
    page: z.int(),
    pages: z.int(),
    unchosen: optionalFlag,
  }),
  z.object({
    ...stateField("job"),
    ...person,
    row: listedJob,
    order,
    payer,
    options,
    more: optionalFlag,
    missing: optionalMoney,
    repriced: z.boolean(),
    takesCard: optionalFlag,
  }),
  z.object({ ...stateField("copies"), ...personAndTitle, now: z.int(), digits: z.string() }),
  z.object({
    ...stateField("pages"),
    ...personAndTitle,
    now: z.int(),
    digits: z.string(),
    from: optionalInt,
  }),
  z.object({
    ...stateField("choices"),
    ...person,
    option: optionName.exactOptional(),
    entries: z.array(choiceEntry),
    page: z.int(),
    pages: z.int(),
    price: optionalMoney,
  }),
  z.object({
    ...stateField("secret"),
    ...personAndTitle,
    lock: z.enum(["document", "pin"]),
    digits: z.int(),
    busy: z.boolean(),
    problem: problem.exactOptional(),
  }),
  z.object({
    ...stateField("payer"),
    ...person,
    choices: z.array(purseStanding),
    chosen: purse.exactOptional(),
    copies: optionalFlag,
    page: z.int(),
    pages: z.int(),
  }),
  z.object({
    ...stateField("basket"),
    ...person,
    payer,
    rows: z.array(listedJob),
    total: moneyOut,
    impressions: z.int(),
    missing: optionalMoney,
    order,
    covered: covered.exactOptional(),
    otherPrinter: z.boolean(),
    repriced: z.boolean(),
    takesCard: optionalFlag,
    digitsChoose: optionalFlag,
  }),
  z.object({
    ...stateField("change"),
    ...person,
    code: optionalString,
    amount: optionalMoney,
    problem: problem.exactOptional(),
  }),
  z.object({
    ...stateField("card-sale"),
    ...person,
    price: moneyOut,
    ready: z.boolean(),
    busy: z.boolean(),
    login: optionalString,
    balance: optionalMoney,
  }),
  z.object({ ...stateField("paying"), ...person, amount: moneyOut, forCopies: optionalFlag }),
  z.object({ ...stateField("deleting"), ...person, titles: z.array(z.string()), busy: z.boolean() }),
  z.object({ ...stateField("notice"), ...person, problem, jobs: z.int() }),
  z.object({ ...stateField("releasing"), ...person, ...progress }),
  z.object({ ...stateField("stopped"), ...person, ...progress, mayStop: z.boolean() }),
  z.object({
    ...stateField("question"),
    ...personAndTitle,
    text: z.string(),
    copies: optionalFlag,
    choices: z.array(z.string()).exactOptional(),
    total: optionalInt,
    search: optionalString,
  }),
  z.object({
    ...stateField("price-changed"),
    ...personAndTitle,
    printer: z.string(),
    before: moneyOut,
    cutOff: optionalFlag,
    total: moneyOut,
    effect: z
      .object({
        becomes: z.array(z.enum(["black", "two-sided", "confidential", "watermark"])),
        activity: z.string().exactOptional(),
      })
      .exactOptional(),
  }),
  z.object({
    ...stateField("result"),
    ...person,
    ended: z.array(endedJob),
    offered: optionalFlag,
    impressions: z.int(),
    charged: moneyOut,
    refunded: moneyOut,
    waiting: z.int(),
    copies: optionalFlag,
    sealed: optionalFlag,
  }),
] as const;

/**
 * The schema of a kiosk's countdown screen. It is shown over another screen (`under`), which is never itself
 * a countdown.
 */
const countdown = z.object({ ...stateField("countdown"), seconds: z.int(), under: z.union(plainScreens) });

export const describedScreen = z.union([...plainScreens, countdown]);
