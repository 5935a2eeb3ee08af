// The schema of a kiosk's screens, for the OpenAPI description.
import { z } from "zod";
import { ruledChanges } from "#domain/jobs/charges/price.ts";
import { layouts } from "#domain/jobs/document.ts";
import { finishings } from "#domain/jobs/options/finishings.ts";
import { omittedOptions } from "#domain/jobs/options/ticket-adaptation.ts";
import { sizeOutcomes } from "#domain/jobs/paper/size-change.ts";
import { wayNames } from "#domain/jobs/release-step.ts";
import { noticeEvents } from "#domain/reports/user-notification.ts";
import { optionalInt, optionalMoney, optionalString } from "./described-fields.ts";
import { offerView } from "./offered-pages.ts";
import {
  colorMode,
  facts,
  jobLock,
  moneyOut,
  optionalFlag,
  optionName,
  purse,
  purseStanding,
  refusal,
  sides,
  time,
  usableAmount,
} from "./shapes.ts";
import { coinValues, copyingScreen, copyOffer, receiptScreen } from "./walk-up-screens.ts";

const problem = z.union([refusal, z.object({ fault: z.string() })]);

const payer = z
  .object({
    pays: purseStanding.exactOptional(),
    keys: optionalString.describe("The keys that change the payer."),
  })
  .exactOptional();

const changes = z.array(z.enum(ruledChanges));

const rest = z
  .object({
    printer: z.string(),
    page: optionalInt,
    copy: optionalInt,
    suggested: optionalFlag.describe(
      "Set until a person has chosen the page, if the printer did not prove it.",
    ),
    mayComeOut: optionalFlag.describe("Set if the first printer did not confirm the cancellation."),
  })
  .describe("Where a print stopped, and the page and copy at which its rest begins.");

const reflow = z
  .object({
    pages: z.object({ stated: z.int(), counted: z.int() }).exactOptional(),
    replacedFont: optionalFlag,
    linkedPicture: optionalFlag,
    unprintedMarkup: optionalFlag,
  })
  .describe("Why a printed document may look different from its original.");

const listedJob = z
  .object({
    paidBy: purseStanding.exactOptional(),
    job: z.string(),
    title: z.string(),
    chosen: z.boolean(),
    owner: optionalString.describe("Set for somebody else's document."),
    impressions: optionalInt,
    color: z.boolean(),
    copies: z.int(),
    printer: optionalString,
    price: optionalMoney,
    offer: offerView.exactOptional(),
    refusal: refusal.exactOptional(),
    obstacles: z
      .array(refusal)
      .exactOptional()
      .describe("All that keeps the document from printing, if `refusal` does not say it alone."),
    stopped: z
      .array(z.string())
      .exactOptional()
      .describe("Why its printer cannot print now, as IPP keywords."),
    leavesOut: z
      .array(z.enum(omittedOptions))
      .exactOptional()
      .describe("Options that its printer will not apply."),
    resized: z
      .array(
        z.object({ outcome: z.enum(sizeOutcomes), from: z.string(), to: z.string(), percent: optionalInt }),
      )
      .exactOptional(),
    away: z
      .object({ box: z.string(), seenAt: time.exactOptional() })
      .exactOptional()
      .describe("The box that holds the document is unreachable."),
    ruled: changes.exactOptional().describe("Changes that the print rules make to the job at this printer."),
    activity: optionalString.describe(
      "The activity that the document counts for, if its owner has a choice.",
    ),
    ruledActivity: optionalString.describe(
      "The activity (a project or cost centre) to which a print rule charges the job.",
    ),
    nearest: z
      .object({ printer: z.string(), price: moneyOut, here: z.boolean(), inPart: optionalFlag })
      .exactOptional()
      .describe("Another printer for the job. `here`: at this terminal. `inPart`: it omits an option."),
    checking: z.boolean().describe("The document is still being inspected."),
    pageSizes: optionalString.describe(
      "The sizes of the document's pages, such as `A1`, unless all have the usual one.",
    ),
    impressionsColor: z
      .int()
      .exactOptional()
      .describe("How many of the quote's sides are in colour, if any."),
    twoSided: optionalFlag,
    sentTwice: optionalFlag,
    unverified: optionalFlag,
    colorEstimated: optionalFlag,
    reflow: reflow.exactOptional(),
    rest: rest.exactOptional(),
    lock: jobLock,
  })
  .meta({ id: "KioskJob" });

const printerChoices = z.array(
  z.object({ printer: z.string(), price: optionalMoney, refusal: refusal.exactOptional() }),
);

const order = z
  .object({
    rows: z.array(listedJob),
    count: z.int(),
    impressions: z.int(),
    total: moneyOut,
    missing: optionalMoney,
    repriced: z.boolean(),
    printers: printerChoices,
  })
  .describe("What the print key would print now.")
  .meta({ id: "KioskOrder" })
  .exactOptional();

const ticket = z
  .object({
    tray: optionalString,
    paperType: optionalString,
    outputBin: optionalString,
    orientation: optionalString,
    scaling: optionalString,
    uncollated: optionalFlag,
    finishing: z.enum(finishings).exactOptional(),
    finishes: z.array(z.string()).exactOptional(),
    copies: z.int(),
    sides: z.string(),
    color: z.string(),
    numberUp: z.int(),
    booklet: optionalFlag,
    pageRanges: z.array(z.array(z.int())).exactOptional(),
    media: optionalString,
    quality: optionalInt,
    asSent: optionalFlag,
    confidential: optionalFlag,
    resumeAt: z.object({ copy: z.int(), page: z.int(), suggested: optionalFlag }).exactOptional(),
    pagePapers: z.array(z.object({ from: z.int(), to: z.int(), media: z.string() })).exactOptional(),
  })
  .describe("The job's print options after the change.");

const way = z.object({
  change: z.object({
    way: z.enum(wayNames),
    ticket: ticket.exactOptional(),
    copies: optionalInt,
    pages: optionalInt,
    purse: purse.exactOptional(),
    title: optionalString,
    isOffered: optionalFlag,
    missing: optionalMoney,
    tills: z.array(z.string()).exactOptional(),
    machine: optionalFlag.describe("A terminal takes coins or bank cards."),
    online: z.boolean().exactOptional(),
  }),
  key: optionalString,
  price: moneyOut,
  offer: offerView.exactOptional(),
  impressions: optionalInt,
});

const choiceEntry = z.object({ option: optionName, value: z.string(), chosen: optionalFlag });

const options = z.object({
  copies: z.int(),
  offers: z.enum(["color", "black"]).exactOptional().describe("The change of colour that the screen offers."),
  color: colorMode.exactOptional(),
  sides: sides.exactOptional(),
  imposed: z
    .array(z.enum(["color", "sides"]))
    .exactOptional()
    .describe("The options whose value a rule or the printer has decided."),
  otherPrinter: z.boolean(),
  finishing: z.enum(finishings).exactOptional(),
  finishings: z.array(z.enum(finishings)).exactOptional(),
  otherColorPrice: optionalMoney.describe("The price in black of a job in colour, and the reverse."),
  sheets: optionalInt,
  payers: z.array(purseStanding).exactOptional(),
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
  waits: z.boolean().describe("The job is still held."),
  rest: rest.exactOptional(),
  reasons: z.array(z.string()).exactOptional(),
  review: optionalString,
  problem: problem.exactOptional(),
});

const progress = {
  title: z.string(),
  printer: z.string(),
  place: z.int().describe("Its position, out of `of`."),
  of: z.int(),
  expected: z.int(),
  impressions: optionalInt,
  progress: z.enum(["waiting", "sending", "printing", "stopped"]).exactOptional(),
  ahead: optionalInt.describe("The number of jobs that print first."),
  reasons: z.array(z.string()),
  stopping: z.boolean(),
  keeps: optionalFlag.describe("The printer may still print the rest."),
  resumable: optionalFlag.describe("The print can be finished at another printer."),
};

const message = z.object({
  id: z.string(),
  at: time,
  event: z.enum(noticeEvents),
  notice: z.enum(["info", "confirm"]),
  title: optionalString,
  job: optionalString,
  confidential: optionalFlag.describe("Only its owner may read the title."),
  credited: optionalFlag.describe("The credit that was lacking has been added since."),
  printer: optionalString,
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
const atPrinters = {
  printers: z.array(z.string()),
  behind: z
    .array(backgroundJob)
    .exactOptional()
    .describe("Prints that continue after their users have left."),
};
const coins = z.object({ amount: moneyOut, returnable: z.boolean() });
const copied = z.object({
  pages: z.int(),
  amount: moneyOut,
  shares: z.array(z.object({ purse, pages: z.int(), amount: moneyOut })).exactOptional(),
  offered: optionalFlag,
  hasOffer: optionalFlag,
  obstacle: z.enum(["right", "quota", "credit", "budget", "cut-off", "busy"]).exactOptional(),
  refusal: refusal.exactOptional(),
  only: z.enum(["copy", "copy-color"]).exactOptional(),
  left: optionalMoney,
  paysBeyond: optionalFlag,
  beyondCredit: optionalFlag,
  missing: optionalMoney,
  missingForColor: optionalMoney,
});
const person = {
  person: z.string(),
  at: z.array(z.string()).exactOptional().describe("The printers that the selected jobs would go to."),
  credit: optionalMoney,
  usable: usableAmount,
  debt: optionalMoney,
  coins: coins.exactOptional(),
  cards: optionalFlag.describe("A bank card can pay."),
  slot: coinValues.exactOptional(),
  takesPhones: optionalFlag,
  visitor: optionalFlag,
  visitorLanguage: z.string().exactOptional(),
  inUse: optionalFlag.describe("A card, phone or code was turned away: this session must end first."),
  takesCoins: optionalFlag,
  copied: copied.exactOptional(),
  copier: z
    .object({ key: optionalString, pays: purseStanding.exactOptional() })
    .exactOptional()
    .describe("The key that opens the copier, and who pays there."),
  order,
};
const personAndTitle = { ...person, title: z.string() };
const stateField = <const S extends string>(name: S) => ({ state: z.literal(name) });
const digitCount = z.int().describe("How many digits have been typed.");
const takesCard = optionalFlag.describe("Showing the card again confirms.");
const covered = z.object({ count: z.int(), impressions: z.int(), total: moneyOut });

const copyPayer = z.object({ purse, title: optionalString, amount: moneyOut, canPay: z.boolean() });

const plainScreens = [
  z.object({
    ...stateField("copy-question"),
    ...person,
    pages: z.int(),
    payers: z.array(copyPayer),
    signedOut: optionalFlag,
  }),
  copyingScreen.extend(person),
  receiptScreen.extend(person),
  z.object({
    ...stateField("idle"),
    ...atPrinters,
    terminal: z.string(),
    cutOff: optionalFlag,
    photocopySuspended: optionalFlag,
    ownerlessCopies: optionalFlag,
    confirmsCopies: z.object({ person: z.string(), pages: z.int(), payer: copyPayer }).exactOptional(),
    sellsCards: optionalMoney.describe("The price of a new card."),
    photocopy: copyOffer.exactOptional(),
  }),
  z.object({ ...stateField("identify"), ...atPrinters, queue: z.string() }),
  z.object({ ...stateField("code"), digits: digitCount, voucher: optionalMoney, copies: optionalFlag }),
  z.object(stateField("checking")),
  z.object({
    ...stateField("pin"),
    digits: digitCount,
    takesPassword: optionalFlag,
    problem: problem.exactOptional(),
  }),
  z.object({ ...stateField("message"), problem }),
  z.object({ ...stateField("opening"), ...person }),
  z.object({
    ...stateField("told"),
    ...person,
    message,
    place: z.int().describe("Its position, out of `of`."),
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
    unlisted: z.int().describe("The number of jobs that are too many to list."),
    cutOff: optionalFlag,
    noPrinter: optionalFlag,
    payer,
    chosen: z.int(),
    choosable: z.int(),
    total: moneyOut,
    page: z.int(),
    pages: z.int(),
    unchosen: optionalFlag.describe("Print was pressed with nothing selected."),
    prepays: optionalFlag,
    kept: z
      .object({ key: optionalString, documents: z.array(z.object({ job: z.string(), title: z.string() })) })
      .exactOptional()
      .describe("Printed documents that can be printed again."),
    forCopies: optionalFlag,
    copyPrices: z.object({ mono: moneyOut, color: optionalMoney }).exactOptional(),
    copyPayers: z.object({ choices: z.array(purseStanding), hasOthers: optionalFlag }).exactOptional(),
    ownerlessCopies: optionalFlag,
  }),
  z.object({
    ...stateField("job"),
    ...person,
    row: listedJob,
    payer,
    activityKeys: optionalString.describe("The keys that print the document for another activity."),
    options,
    hasPreview: optionalFlag.describe("The screen may show the sides of the document."),
    more: optionalFlag.describe("Further options do not fit on the screen."),
    ways: z.array(way).exactOptional().describe("Changes after which a refused job would print."),
    missing: optionalMoney,
    repriced: z.boolean(),
    takesCard,
  }),
  z.object({
    ...stateField("copies"),
    ...personAndTitle,
    now: z.int().describe("The number that applies if nothing is typed."),
    digits: z.string(),
  }),
  z.object({
    ...stateField("pages"),
    ...personAndTitle,
    now: z.int().describe("The number that applies if nothing is typed."),
    digits: z.string(),
    from: optionalInt,
    resume: z.object({ asks: z.enum(["copy", "page"]), rest }).exactOptional(),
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
    digits: digitCount,
    busy: z.boolean(),
    problem: problem.exactOptional(),
  }),
  z.object({
    ...stateField("payer"),
    ...person,
    choices: z.array(purseStanding),
    chosen: purse.exactOptional(),
    hasMore: optionalFlag,
    copies: optionalFlag,
    page: z.int(),
    pages: z.int(),
  }),
  z.object({
    ...stateField("basket"),
    ...person,
    stop: z
      .object({ printer: z.string(), expected: z.int(), impressions: z.int(), charged: moneyOut })
      .exactOptional()
      .describe("The stopped print that has left these rows."),
    payer,
    rows: z.array(listedJob),
    total: moneyOut,
    impressions: z.int(),
    missing: optionalMoney,
    covered: covered.exactOptional().describe("The part that the credit covers."),
    otherPrinter: z.boolean(),
    repriced: z.boolean(),
    takesCard,
    digitsChoose: optionalFlag.describe("The digit keys select jobs."),
  }),
  z.object({
    ...stateField("change"),
    ...person,
    returned: optionalMoney.describe("The change that was given in coins."),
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
  z.object({
    ...stateField("releasing"),
    ...person,
    ...progress,
    preparing: optionalFlag.describe("A question may still come, and nothing prints yet."),
    refused: z.object({ title: z.string(), problem }).exactOptional(),
  }),
  z.object({
    ...stateField("stopped"),
    ...person,
    ...progress,
    mayStop: z.boolean(),
    others: z.array(z.string()).exactOptional().describe("The printers at which the print can be finished."),
    restPrices: printerChoices.exactOptional(),
  }),
  z.object({
    ...stateField("question"),
    job: optionalString,
    ...personAndTitle,
    text: z.string(),
    price: optionalMoney,
    copies: optionalFlag,
    doubt: z.object({ account: z.string(), why: z.enum(["unknown", "ambiguous", "closed"]) }).exactOptional(),
    choices: z.array(z.string()).exactOptional(),
    same: optionalString,
    total: optionalInt,
    search: optionalString,
  }),
  z.object({
    ...stateField("price-changed"),
    job: optionalString,
    ...personAndTitle,
    printer: z.string(),
    before: moneyOut,
    cutOff: optionalFlag,
    total: moneyOut,
    paidBy: purseStanding.exactOptional(),
    effect: z
      .object({
        becomes: changes,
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
    seconds: z.int().describe("Seconds until the session ends."),
    sealed: optionalFlag.describe("The waiting documents stay hidden until the card is shown again."),
  }),
] as const;

/** Each has a name such as `PriceChangedScreen`, so that the countdown refers to it instead of repeating it. */
const namedScreens = plainScreens.map((screen) => {
  const name = screen.shape.state.value.replaceAll(/(?:^|-)(.)/g, (_, letter: string) =>
    letter.toUpperCase(),
  );
  return screen.meta({ id: `${name}Screen` });
});

const countdown = z.object({
  ...stateField("countdown"),
  seconds: z.int(),
  under: z.union(namedScreens).describe("The screen that the countdown covers."),
});

export const describedScreen = z
  .union([...namedScreens, countdown])
  .describe(
    "What the terminal shows. It never contains a secret, nor the digits of a code that is being typed.",
  );
