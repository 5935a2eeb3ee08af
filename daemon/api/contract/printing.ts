// Printers, queues, prices and terminals as the operator sets them up.
import { z } from "zod";
import { codeMakes } from "../../domain/accounting-code.ts";
import { paperStates } from "../../domain/paper-level.ts";
import { queueDriver, queueDriverIn } from "./drivers.ts";
import { hours } from "./limits.ts";
import { isOneSite } from "./networks.ts";
import { finishPrices, loadedTray, optionName, paperTypePrices, queueDefaults } from "./print-options.ts";
import { routes } from "./route.ts";
import {
  amount,
  cardNumber,
  done,
  groupName,
  moneyOut,
  priceName,
  printerName,
  queueName,
  terminalName,
  time,
  version,
  yes,
} from "./shapes.ts";

const operator = { who: "operator" as const };

/** Toner, ink, a drum, a waste box, as the printer tells of it. `level`: percent; absent where it does not say. `some`: not empty. */
const supply = z.object({
  name: z.string(),
  level: z.int().min(0).max(100).exactOptional(),
  some: z.literal(true).exactOptional(),
  low: z.literal(true).exactOptional(),
  waste: z.literal(true).exactOptional(),
  colors: z.array(z.string()),
});
export type SupplyView = z.output<typeof supply>;

/** Paper in a tray, as the printer reports it. */
const paperLevel = z.object({
  name: z.string(),
  state: z.enum(paperStates).describe("some: not empty; other: the tray has no level to report"),
  level: z.int().min(0).max(100).exactOptional().describe("percent"),
  sheets: z.int().exactOptional(),
});

const authentication = z.enum(["sha256", "sha1", "md5"]);

/** The name that people read; empty: the one of addresses. */
const title = z.string().meta({ description: "name for people" });
const titleIn = z
  .string()
  .trim()
  .max(64)
  .exactOptional()
  .meta({ description: "name for people; empty: the one of its address" });

const trustedComputer = z.union([z.ipv4(), z.ipv6(), z.cidrv4(), z.cidrv6()]).refine(isOneSite);

export const printerView = z
  .object({
    name: z.string(),
    uri: z.string(),
    price: z.string(),
    title: title.exactOptional(),
    comment: z.string().exactOptional(),
    /** Site of the printer. */
    site: z.string().exactOptional(),
    /** Times at which it prints. Absent: always. */
    hours: z.array(hours).exactOptional(),
    /** Prints confidential documents. */
    cleared: z.literal(true).exactOptional(),
    /** Groups of printers that it is in. */
    groups: z.array(z.string()).exactOptional(),
    /** A card prints nothing at its terminals without its owner's PIN or password. */
    pinNeeded: z.literal(true).exactOptional(),
    /** Its jobs carry an accounting code: its own, or with `payers` that of the person who pays. */
    accounting: z
      .object({ make: z.enum(codeMakes), payers: z.literal(true).exactOptional() })
      .exactOptional(),
    version,
    makeModel: z.string().exactOptional(),
    formats: z.array(z.string()).exactOptional(),
    color: z.boolean().exactOptional(),
    duplex: z.boolean().exactOptional(),
    askedAt: time.exactOptional(),
    /** Staples or punches. */
    finishes: z.literal(true).exactOptional(),
    /** Its trays, paper types, bins, finishes and other options, as IPP's keywords. */
    options: z.partialRecord(optionName, z.array(z.string())).exactOptional(),
    /** Paper that it reports in its trays. */
    loaded: z.array(loadedTray).exactOptional(),
    /** A print server, which never knows what came out. */
    passesOn: z.literal(true).exactOptional(),
    /** Its own user for SNMP version 3. */
    snmp: z
      .object({
        user: z.string(),
        authentication: authentication.exactOptional(),
        encrypts: z.literal(true).exactOptional(),
      })
      .exactOptional(),
    evidence: z
      .object({ perCopy: z.boolean(), countsBlankBacks: z.boolean(), calibratedAt: time })
      .exactOptional(),
    /** Its calibration did not see a second copy come out: the box makes all copies. */
    singleCopies: z.literal(true).exactOptional(),
    /** Calibrated, it told of no page: what is sent is charged. */
    countsNothing: z.literal(true).exactOptional(),
    state: z.enum(["idle", "processing", "stopped", "unreachable", "unknown"]),
    reasons: z.array(z.string()),
    supplies: z.array(supply),
    /** Absent where it reports no trays. */
    paperLevels: z.array(paperLevel).exactOptional(),
  })
  .meta({ id: "Printer" });
export type PrinterView = z.output<typeof printerView>;

const snmpPassword = z.union([z.literal(""), z.string().min(8).max(64)]).default("");

const printer = z.object({ printer: printerName });
/** Measurements and SNMP user, sealed, to be sent back when the printer is set up again. */
const removed = done.extend({ kept: z.string() });

export const printerRoutes = routes({
  "GET /api/v1/printers": {
    ...operator,
    summary: "Every printer, and how it is",
    answer: z.object({ printers: z.array(printerView) }),
  },
  "GET /api/v1/printers/{printer}": {
    ...operator,
    summary: "One printer",
    params: printer,
    answer: printerView,
  },
  "PUT /api/v1/printers/{printer}": {
    ...operator,
    summary: "Add or change a printer, and ask it what it can do",
    params: printer,
    body: z.strictObject({
      uri: z.string().trim().min(1).max(1000),
      price: priceName.exactOptional(),
      title: titleIn,
      comment: z.string().trim().max(200).exactOptional(),
      site: z
        .string()
        .trim()
        .max(200)
        .exactOptional()
        .meta({ description: "site where it stands; empty: none" }),
      hours: z
        .array(hours)
        .max(20)
        .exactOptional()
        .meta({ description: "times at which it prints; empty: always" }),
      cleared: z.boolean().exactOptional().meta({ description: "it prints confidential documents" }),
      groups: z
        .array(z.string().trim().min(1).max(64))
        .max(20)
        .exactOptional()
        .meta({ description: "groups of printers that it is in, to which access rights apply" }),
      pinNeeded: z
        .boolean()
        .exactOptional()
        .meta({ description: "a card prints nothing here without its owner's PIN or password" }),
      accounting: z
        .strictObject({
          make: z.enum([...codeMakes, "none"]),
          payers: z.boolean().exactOptional(),
          code: z.string().trim().max(32).exactOptional(),
          account: z
            .string()
            .trim()
            .regex(/^[\w .@-]{0,32}$/)
            .exactOptional(),
        })
        .exactOptional()
        .meta({
          description:
            "code that it wants with each job; with `payers`, people's jobs carry their copier code. No answer tells a code",
        }),
      snmp: z
        .strictObject({
          user: z.string().trim().max(32),
          authentication: authentication.default("sha256"),
          password: snmpPassword,
          encryption: snmpPassword,
        })
        .exactOptional()
        .meta({
          description:
            "as whom it is read by SNMP version 3; without a user as the settings say. No answer tells the passwords",
        }),
      kept: z.string().max(10_000).exactOptional(),
      version: version.exactOptional(),
    }),
    answer: z.object({ printer: printerView, reached: z.boolean(), sentence: z.string().exactOptional() }),
  },
  "GET /api/v1/printers/{printer}/unexplained": {
    ...operator,
    summary:
      "Pages of the last week that came out of a printer and that no job explains, by day; `counted`: whether the printer tells its count",
    params: printer,
    answer: z.object({
      counted: z.boolean(),
      /** Newest first; days without any are left out. `amount`: what they would have cost at least. */
      days: z.array(z.object({ day: z.string(), pages: z.int(), amount: moneyOut })),
    }),
  },
  "GET /api/v1/printers/{printer}/ways-in": {
    ...operator,
    summary:
      "Ports at which a printer takes documents beside the one this box uses: whoever reaches them prints past it",
    params: printer,
    answer: z.object({ open: z.array(z.object({ port: z.int(), protocol: z.enum(["IPP", "LPD", "RAW"]) })) }),
  },
  "DELETE /api/v1/printers/{printer}": {
    ...operator,
    summary: "Remove a printer no queue uses",
    params: printer,
    answer: removed,
  },
  "POST /api/v1/printers/{printer}/test-page": {
    ...operator,
    summary: "Print one page, charged to nobody; answers when it came out",
    params: printer,
    answer: done,
  },
  "POST /api/v1/printers/{printer}/calibration": {
    ...operator,
    summary: "Print the calibration pages and learn how the printer counts",
    params: printer,
    answer: printerView,
  },
});

const release = z.enum(["manual", "automatic"]).meta({
  description: "what a card does for users who leave it to the queue: list their documents, or print them",
});

export const queueView = z
  .object({
    name: z.string(),
    mode: z.enum(["direct", "pull", "tracked"]),
    printers: z.array(z.string()),
    title: title.exactOptional(),
    trustedComputers: z
      .array(z.string())
      .meta({ description: "addresses and networks whose user names are trusted" }),
    release,
    least: z.enum(["none", "named", "bound", "proven"]),
    tell: z.enum(["auto", "held", "completed"]),
    closed: z.boolean().meta({ description: "takes nothing until it is opened again" }),
    paused: z
      .boolean()
      .meta({ description: "nothing of it, or nothing that came lately, is printed until it goes on" }),
    driver: queueDriver.exactOptional(),
    raw: z.boolean().exactOptional(),
    default: z.boolean(),
    defaults: queueDefaults.meta({ description: "options that its jobs start from" }),
    uri: z.string(),
    version,
  })
  .meta({ id: "Queue" });
export type QueueView = z.output<typeof queueView>;

const queue = z.object({ queue: queueName });

const dnsName = z
  .string()
  .trim()
  .toLowerCase()
  .max(200)
  .regex(/^(?:[a-z0-9](?:[a-z0-9-]{0,61}[a-z0-9])?\.)*[a-z0-9](?:[a-z0-9-]{0,61}[a-z0-9])?$/);

export const queueRoutes = routes({
  "GET /api/v1/queues": {
    ...operator,
    summary: "Every queue, with its address",
    answer: z.object({ queues: z.array(queueView) }),
  },
  "PUT /api/v1/queues/{queue}": {
    ...operator,
    summary:
      "Add or change a queue. What is optional stays as it is where it is not given; a new queue has named and auto",
    params: queue,
    body: z.strictObject({
      mode: z.enum(["direct", "pull", "tracked"]),
      printers: z
        .array(printerName)
        .min(1)
        .max(64)
        .meta({ description: "several make a direct or tracked queue a pool" }),
      title: titleIn,
      trustedComputers: z.array(trustedComputer).max(64).exactOptional().meta({
        description: "computers that sign people in: the user name they give is trusted as a sign-in",
      }),
      least: z.enum(["none", "named", "bound", "proven"]).exactOptional(),
      tell: z.enum(["auto", "held", "completed"]).exactOptional(),
      release: release.exactOptional(),
      closed: z.boolean().exactOptional(),
      paused: z.boolean().exactOptional(),
      defaults: queueDefaults
        .exactOptional()
        .meta({ description: "all options that its jobs start from; empty: none" }),
      driver: queueDriverIn
        .exactOptional()
        .describe("the files of this driver pass to its printers unconverted; false: all are converted"),
      raw: z
        .boolean()
        .exactOptional()
        .describe("documents pass byte for byte, also those that cannot be counted"),
      makeDefault: z.boolean().default(false),
      version: version.exactOptional(),
    }),
    answer: queueView,
  },
  "GET /api/v1/queues/zone": {
    ...operator,
    summary:
      "Lines for the zone file of a name server: by them devices find the queues from networks that multicast does not reach",
    answer: z.object({ zone: z.string() }),
  },
  "POST /api/v1/queues/zone/check": {
    ...operator,
    summary:
      "Ask this network's name server for those lines, in the domain that devices search. Changes nothing",
    body: z.strictObject({ domain: dnsName }),
    answer: z.object({
      found: z.boolean(),
      lines: z.array(z.object({ ok: z.boolean(), sentence: z.string() })),
    }),
  },
  "GET /api/v1/queues/addresses": {
    who: "anyone",
    summary: "Addresses to print to, for the page that adds a printer",
    answer: z.object({
      queues: z.array(z.object({ name: z.string(), uri: z.string(), default: z.boolean() })),
    }),
  },
  "DELETE /api/v1/queues/{queue}": {
    ...operator,
    summary: "Remove a queue",
    params: queue,
    query: z.object({ ifEmpty: yes.exactOptional().describe("refuse while documents wait or print there") }),
    answer: done,
  },
});

const sizesOf = (size: z.ZodExactOptional<z.ZodInt>) =>
  z
    .object({ a3: size, a4: size, a5: size, letter: size, other: size })
    .meta({ description: "permille of the price of A4" });
/** A size is never free: a page that costs nothing is a price of 0, which lists show. */
const sizesIn = sizesOf(z.int().min(1).max(100_000).exactOptional());
const sizesOut = sizesOf(z.int().min(0).exactOptional());
/** 0: they pay nothing. */
const groups = z
  .record(groupName, z.int().min(0).max(100_000))
  .meta({ description: "permille of the price, by group" });
/** VAT in the prices, in permille of the net amount: 200 is 20 %. 0: receipts show none. */
const vat = z.int().min(0).max(1000);
const ofCopier = <T extends z.ZodType>(price: T) => {
  const each = price.exactOptional();
  return z.object({ mono: each, color: each, scan: each, fax: each });
};
const pricesOut = {
  mono: moneyOut,
  color: moneyOut,
  sizes: sizesOut,
  duplex: z.int(),
  sheet: moneyOut,
  finishing: moneyOut,
  finishes: finishPrices(moneyOut),
  paperTypes: paperTypePrices(moneyOut),
  /** Prices at copiers, where they are others than those of prints. */
  copier: ofCopier(moneyOut),
  groups,
  vat,
};
const day = z.iso.date();
export const priceView = z
  .object({
    name: z.string(),
    ...pricesOut,
    version,
    /** Prices from the beginning of that day, at the site of the box. */
    next: z.object({ day, ...pricesOut }).exactOptional(),
  })
  .meta({ id: "Price" });
export type PriceView = z.output<typeof priceView>;

export const priceRoutes = routes({
  "GET /api/v1/prices": {
    ...operator,
    summary: "Every price profile",
    answer: z.object({ prices: z.array(priceView) }),
  },
  "PUT /api/v1/prices/{price}": {
    ...operator,
    summary:
      "Set a price profile. What is not given stays as it is, only a new one needs mono and color; 1000 makes a size cost what A4 costs",
    params: z.object({ price: priceName }),
    body: z.strictObject({
      mono: amount.exactOptional(),
      color: amount.exactOptional(),
      sizes: sizesIn.default({}),
      /** Permille of an impression, where a sheet has two. */
      duplex: z.int().min(1).max(1_000).exactOptional(),
      /** Per sheet of paper. */
      sheet: amount.exactOptional(),
      /** Per copy that is stapled, punched or both. */
      finishing: amount.exactOptional(),
      /** All prices per copy by kind of finish. Staples, holes and booklets without one cost `finishing`. */
      finishes: finishPrices(amount).exactOptional(),
      /** All extras per sheet by paper type, such as `cardstock`. */
      paperTypes: paperTypePrices(amount).exactOptional(),
      /** All prices at copiers: without its own a copy costs what a print does, a scan and a fax nothing. */
      copier: ofCopier(amount).exactOptional(),
      /** All groups with their factors: for a user in several of them the cheapest counts. */
      groups: groups.exactOptional(),
      vat: vat.exactOptional(),
      /** Not before that day. `never`: now, and what was to come later does not. */
      from: z.union([day, z.literal("never")]).exactOptional(),
      version: version.exactOptional(),
    }),
    answer: priceView,
  },
  "DELETE /api/v1/prices/{price}": {
    ...operator,
    summary: "Remove a price profile no printer follows",
    params: z.object({ price: priceName }),
    answer: done,
  },
});

/** A reader, keypad or payment device; its times are of this box's life, and none tells which card or key it was. */
const terminalDevice = z.object({
  name: z.string(),
  kind: z.string(),
  state: z.enum(["ready", "absent", "failed"]),
  /** Fault of the device, in the reader's language. */
  sentence: z.string().exactOptional(),
  /** Reader profile that it follows. */
  profile: z.string().exactOptional(),
  /** Since when it is as it is. */
  changedAt: time.exactOptional(),
  heardAt: time.exactOptional(),
  /** Time at which something was read that is no card of ours. */
  droppedAt: time.exactOptional(),
  droppedAs: z.enum(["unreadable", "payment-card", "random-number", "no-number"]).exactOptional(),
});

export const terminalView = z
  .object({
    name: z.string(),
    printers: z.array(z.string()),
    version,
    screens: z.int(),
    devices: z.array(terminalDevice),
  })
  .meta({ id: "Terminal" });
export type TerminalView = z.output<typeof terminalView>;
/** Current screen of a terminal, rendered by the box in the caller's language. */
export const screenView = z
  .object({
    terminal: z.string(),
    state: z.string(),
    lines: z.array(z.string()),
    twoLines: z.tuple([z.string(), z.string()]),
  })
  .meta({ id: "Screen" });
export type ScreenView = z.output<typeof screenView>;

const terminal = z.object({ terminal: terminalName });

export const terminalRoutes = routes({
  "GET /api/v1/terminals": {
    ...operator,
    summary: "Every terminal, with what is plugged in",
    answer: z.object({ terminals: z.array(terminalView) }),
  },
  "PUT /api/v1/terminals/{terminal}": {
    ...operator,
    summary: "Add or change a terminal",
    params: terminal,
    body: z.strictObject({ printers: z.array(printerName).min(1).max(16), version: version.exactOptional() }),
    answer: terminalView,
  },
  "DELETE /api/v1/terminals/{terminal}": {
    ...operator,
    summary: "Remove a terminal, with the screens that stand for it",
    params: terminal,
    answer: done,
  },
  "GET /api/v1/terminals/{terminal}/screen": {
    ...operator,
    summary: "What the terminal shows",
    params: terminal,
    answer: screenView,
  },
  "GET /api/v1/terminals/{terminal}/live": {
    ...operator,
    summary: "What the terminal shows, each time it changes",
    params: terminal,
    answer: screenView,
    lines: true,
  },
  "POST /api/v1/terminals/{terminal}/card": {
    ...operator,
    summary: "Hold a card to a simulated reader",
    params: terminal,
    body: z.strictObject({ number: cardNumber }),
    answer: screenView,
  },
  "POST /api/v1/terminals/{terminal}/keys": {
    ...operator,
    summary: "Press keys: 0 to 9, # or * as on the pad",
    params: terminal,
    body: z.strictObject({
      keys: z
        .string()
        .min(1)
        .max(64)
        .regex(/^[0-9#*]+$/),
    }),
    answer: screenView,
  },
});
