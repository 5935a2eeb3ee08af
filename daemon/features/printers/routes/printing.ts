// Printers, queues, prices and terminals as the operator sets them up.
import { z } from "zod";
import { codeMakes } from "../../../domain/accounting-code.ts";
import { paperStates } from "../../../domain/paper-level.ts";
import { queueDriver, queueDriverIn } from "./drivers.ts";
import { hours } from "../../limits/routes/limits.ts";
import { isOneSite } from "./networks.ts";
import { finishPrices, loadedTray, optionName, paperTypePrices, queueDefaults } from "./print-options.ts";
import { note, defineRoutes } from "../../../http/route.ts";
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
} from "../../../http/schemas/shapes.ts";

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
  state: z
    .enum(paperStates)
    .meta(
      note(
        "some: not empty; other: the tray has no level to report",
        "some : pas vide ; other : le bac ne mesure pas de niveau",
      ),
    ),
  level: z.int().min(0).max(100).exactOptional().meta(note("percent", "pour cent")),
  sheets: z.int().exactOptional(),
});

const authentication = z.enum(["sha256", "sha1", "md5"]);

/** The name that people read; empty: the one of addresses. */
const title = z.string().meta(note("name for people", "nom affiché"));
const titleIn = z
  .string()
  .trim()
  .max(64)
  .exactOptional()
  .meta(note("name for people; empty: the one of its address", "nom affiché ; vide : celui de son adresse"));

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

export const printerRoutes = defineRoutes({
  "GET /api/v1/printers": {
    summary: { en: "Every printer, and how it is", fr: "Toutes les imprimantes, et comment elles vont" },
    subject: "printers",
    who: "operator",
    permission: "printers.see",
    freshProof: "never",
    approval: "never",
    repeat: "runs-again",
    answer: z.object({ printers: z.array(printerView) }),
  },
  "GET /api/v1/printers/{printer}": {
    summary: { en: "One printer", fr: "Une imprimante" },
    subject: "printers",
    who: "operator",
    permission: "printers.see",
    freshProof: "never",
    approval: "never",
    repeat: "runs-again",
    params: printer,
    answer: printerView,
  },
  "PUT /api/v1/printers/{printer}": {
    summary: {
      en: "Add or change a printer, and ask it what it can do",
      fr: "Ajouter ou modifier une imprimante, et lui demander ce qu'elle sait faire",
    },
    subject: "printers",
    who: "operator",
    permission: "printers.change",
    freshProof: "never",
    approval: "never",
    repeat: "runs-again",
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
        .meta(note("site where it stands; empty: none", "site où elle se trouve ; vide : aucun")),
      hours: z
        .array(hours)
        .max(20)
        .exactOptional()
        .meta(
          note("times at which it prints; empty: always", "heures auxquelles elle imprime ; vide : toujours"),
        ),
      cleared: z
        .boolean()
        .exactOptional()
        .meta(note("it prints confidential documents", "elle imprime les documents confidentiels")),
      groups: z
        .array(z.string().trim().min(1).max(64))
        .max(20)
        .exactOptional()
        .meta(
          note(
            "groups of printers that it is in, to which access rights apply",
            "ses groupes d'imprimantes, auxquels les droits s'appliquent",
          ),
        ),
      pinNeeded: z
        .boolean()
        .exactOptional()
        .meta(
          note(
            "a card prints nothing here without its owner's PIN or password",
            "une carte n'y imprime rien sans le PIN ou le mot de passe de son propriétaire",
          ),
        ),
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
        .meta(
          note(
            "code that it wants with each job; with `payers`, people's jobs carry their copier code. No answer tells a code",
            "code qu'elle exige avec chaque impression ; avec `payers`, celles des personnes portent leur code de copieur. Aucune réponse ne donne un code",
          ),
        ),
      snmp: z
        .strictObject({
          user: z.string().trim().max(32),
          authentication: authentication.default("sha256"),
          password: snmpPassword,
          encryption: snmpPassword,
        })
        .exactOptional()
        .meta(
          note(
            "as whom it is read by SNMP version 3; without a user as the settings say. No answer tells the passwords",
            "sous quel nom elle est lue par SNMP version 3 ; sans utilisateur, comme le disent les réglages. Aucune réponse ne dit les mots de passe",
          ),
        ),
      kept: z.string().max(10_000).exactOptional(),
      version: version.exactOptional(),
    }),
    answer: z.object({ printer: printerView, reached: z.boolean(), sentence: z.string().exactOptional() }),
  },
  "GET /api/v1/printers/{printer}/unexplained": {
    summary: {
      en: "Pages of the last week that came out of a printer and that no job explains, by day; `counted`: whether the printer tells its count",
      fr: "Les pages de la dernière semaine sorties d'une imprimante et qu'aucune impression n'explique, par jour ; counted : si elle donne son compteur",
    },
    subject: "printers",
    who: "operator",
    permission: "printers.see",
    freshProof: "never",
    approval: "never",
    repeat: "runs-again",
    params: printer,
    answer: z.object({
      counted: z.boolean(),
      /** Newest first; days without any are left out. `amount`: what they would have cost at least. */
      days: z.array(z.object({ day: z.string(), pages: z.int(), amount: moneyOut })),
    }),
  },
  "GET /api/v1/printers/{printer}/ways-in": {
    summary: {
      en: "Ports at which a printer takes documents beside the one this box uses: whoever reaches them prints past it",
      fr: "Les ports où une imprimante prend des documents, à part celui de ce boîtier : qui les atteint imprime sans passer par lui",
    },
    subject: "printers",
    who: "operator",
    permission: "printers.see",
    freshProof: "never",
    approval: "never",
    repeat: "runs-again",
    params: printer,
    answer: z.object({ open: z.array(z.object({ port: z.int(), protocol: z.enum(["IPP", "LPD", "RAW"]) })) }),
  },
  "DELETE /api/v1/printers/{printer}": {
    summary: {
      en: "Remove a printer no queue uses",
      fr: "Retirer une imprimante dont aucune file ne se sert",
    },
    subject: "printers",
    who: "operator",
    permission: "printers.change",
    freshProof: "never",
    approval: "never",
    repeat: "runs-again",
    params: printer,
    answer: removed,
  },
  "POST /api/v1/printers/{printer}/test-page": {
    summary: {
      en: "Print one page, charged to nobody; answers when it came out",
      fr: "Imprimer une page, débitée à personne ; répond quand elle est sortie",
    },
    subject: "printers",
    who: "operator",
    permission: "printers.change",
    freshProof: "never",
    approval: "never",
    repeat: "runs-again",
    params: printer,
    answer: done,
  },
  "POST /api/v1/printers/{printer}/calibration": {
    summary: {
      en: "Print the calibration pages and learn how the printer counts",
      fr: "Imprimer les pages d'étalonnage et apprendre comment l'imprimante compte",
    },
    subject: "printers",
    who: "operator",
    permission: "printers.change",
    freshProof: "never",
    approval: "never",
    repeat: "runs-again",
    params: printer,
    answer: printerView,
  },
});

const release = z
  .enum(["manual", "automatic"])
  .meta(
    note(
      "what a card does for users who leave it to the queue: list their documents, or print them",
      "effet d'une carte pour qui laisse la file décider : afficher ses documents, ou les imprimer",
    ),
  );

export const queueView = z
  .object({
    name: z.string(),
    mode: z.enum(["direct", "pull", "tracked"]),
    printers: z.array(z.string()),
    title: title.exactOptional(),
    trustedComputers: z
      .array(z.string())
      .meta(
        note(
          "addresses and networks whose user names are trusted",
          "adresses et réseaux dont les noms d'utilisateur sont fiables",
        ),
      ),
    release,
    least: z.enum(["none", "named", "bound", "proven"]),
    tell: z.enum(["auto", "held", "completed"]),
    closed: z
      .boolean()
      .meta(note("takes nothing until it is opened again", "ne prend rien jusqu'à sa réouverture")),
    paused: z
      .boolean()
      .meta(
        note(
          "nothing of it, or nothing that came lately, is printed until it goes on",
          "rien de ce qu'elle a, ou rien de ce qui vient d'arriver, n'est imprimé avant la reprise",
        ),
      ),
    driver: queueDriver.exactOptional(),
    raw: z.boolean().exactOptional(),
    default: z.boolean(),
    defaults: queueDefaults.meta(
      note("options that its jobs start from", "options par défaut de ses impressions"),
    ),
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

export const queueRoutes = defineRoutes({
  "GET /api/v1/queues": {
    summary: { en: "Every queue, with its address", fr: "Toutes les files, avec leur adresse" },
    subject: "queues",
    who: "operator",
    permission: "printers.see",
    freshProof: "never",
    approval: "never",
    repeat: "runs-again",
    answer: z.object({ queues: z.array(queueView) }),
  },
  "PUT /api/v1/queues/{queue}": {
    summary: {
      en: "Add or change a queue. What is optional stays as it is where it is not given; a new queue has named and auto",
      fr: "Ajouter ou modifier une file. `least` et `tell` restent ce qu'ils sont s'ils ne sont pas donnés ; une nouvelle file a named et auto",
    },
    subject: "queues",
    who: "operator",
    permission: "queues.change",
    freshProof: "never",
    approval: "never",
    repeat: "runs-again",
    params: queue,
    body: z.strictObject({
      mode: z.enum(["direct", "pull", "tracked"]),
      printers: z
        .array(printerName)
        .min(1)
        .max(64)
        .meta(
          note(
            "several make a direct or tracked queue a pool",
            "plusieurs font d'une file directe ou enregistrée un pool d'imprimantes",
          ),
        ),
      title: titleIn,
      trustedComputers: z
        .array(trustedComputer)
        .max(64)
        .exactOptional()
        .meta(
          note(
            "computers that sign people in: the user name they give is trusted as a sign-in",
            "ordinateurs où l'on se connecte : le nom d'utilisateur qu'ils donnent vaut une connexion",
          ),
        ),
      least: z.enum(["none", "named", "bound", "proven"]).exactOptional(),
      tell: z.enum(["auto", "held", "completed"]).exactOptional(),
      release: release.exactOptional(),
      closed: z.boolean().exactOptional(),
      paused: z.boolean().exactOptional(),
      defaults: queueDefaults
        .exactOptional()
        .meta(
          note(
            "all options that its jobs start from; empty: none",
            "toutes les options par défaut de ses impressions ; vide : aucune",
          ),
        ),
      driver: queueDriverIn
        .exactOptional()
        .meta(
          note(
            "the files of this driver pass to its printers unconverted; false: all are converted",
            "les fichiers de ce pilote passent sans conversion à ses imprimantes ; false : tous sont convertis",
          ),
        ),
      raw: z
        .boolean()
        .exactOptional()
        .meta(
          note(
            "documents pass byte for byte, also those that cannot be counted",
            "les documents passent octet pour octet, même ceux qui ne se comptent pas",
          ),
        ),
      makeDefault: z.boolean().default(false),
      version: version.exactOptional(),
    }),
    answer: queueView,
  },
  "GET /api/v1/queues/zone": {
    summary: {
      en: "Lines for the zone file of a name server: by them devices find the queues from networks that multicast does not reach",
      fr: "Des lignes pour le fichier de zone d'un serveur de noms : par elles, les appareils trouvent les files depuis des réseaux que la diffusion n'atteint pas",
    },
    subject: "queues",
    who: "operator",
    permission: "queues.change",
    freshProof: "never",
    approval: "never",
    repeat: "runs-again",
    answer: z.object({ zone: z.string() }),
  },
  "POST /api/v1/queues/zone/check": {
    summary: {
      en: "Ask this network's name server for those lines, in the domain that devices search. Changes nothing",
      fr: "Demander ces lignes au serveur de noms de ce réseau, dans le domaine où cherchent les appareils. Ne modifie rien",
    },
    subject: "queues",
    who: "operator",
    permission: "queues.change",
    freshProof: "never",
    approval: "never",
    repeat: "runs-again",
    body: z.strictObject({ domain: dnsName }),
    answer: z.object({
      found: z.boolean(),
      lines: z.array(z.object({ ok: z.boolean(), sentence: z.string() })),
    }),
  },
  "GET /api/v1/queues/addresses": {
    summary: {
      en: "Addresses to print to, for the page that adds a printer",
      fr: "Les adresses où imprimer, pour la page qui ajoute une imprimante",
    },
    subject: "queues",
    who: "anyone",
    permission: "none",
    freshProof: "never",
    approval: "never",
    repeat: "runs-again",
    answer: z.object({
      queues: z.array(z.object({ name: z.string(), uri: z.string(), default: z.boolean() })),
    }),
  },
  "DELETE /api/v1/queues/{queue}": {
    summary: { en: "Remove a queue", fr: "Retirer une file" },
    subject: "queues",
    who: "operator",
    permission: "queues.change",
    freshProof: "never",
    approval: "never",
    repeat: "runs-again",
    params: queue,
    query: z.object({
      ifEmpty: yes
        .exactOptional()
        .meta(
          note(
            "refuse while documents wait or print there",
            "refuser tant que des documents y attendent ou s'y impriment",
          ),
        ),
    }),
    answer: done,
  },
});

const sizesOf = (size: z.ZodExactOptional<z.ZodInt>) =>
  z
    .object({ a3: size, a4: size, a5: size, letter: size, other: size })
    .meta(note("permille of the price of A4", "pour mille du prix de l'A4"));
/** A size is never free: a page that costs nothing is a price of 0, which lists show. */
const sizesIn = sizesOf(z.int().min(1).max(100_000).exactOptional());
const sizesOut = sizesOf(z.int().min(0).exactOptional());
/** 0: they pay nothing. */
const groups = z
  .record(groupName, z.int().min(0).max(100_000))
  .meta(note("permille of the price, by group", "pour mille du prix, par groupe"));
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

export const priceRoutes = defineRoutes({
  "GET /api/v1/prices": {
    summary: { en: "Every price profile", fr: "Tous les profils de prix" },
    subject: "prices",
    who: "operator",
    permission: "prices.see",
    freshProof: "never",
    approval: "never",
    repeat: "runs-again",
    answer: z.object({ prices: z.array(priceView) }),
  },
  "PUT /api/v1/prices/{price}": {
    summary: {
      en: "Set a price profile. What is not given stays as it is, only a new one needs mono and color; 1000 makes a size cost what A4 costs",
      fr: "Fixer un profil de prix. Ce qui n'est pas donné reste, seul un nouveau profil demande mono et color ; 1000 fait coûter un format autant que l'A4",
    },
    subject: "prices",
    who: "operator",
    permission: "prices.change",
    freshProof: "never",
    approval: "never",
    repeat: "runs-again",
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
    summary: {
      en: "Remove a price profile no printer follows",
      fr: "Retirer un profil de prix qu'aucune imprimante ne suit",
    },
    subject: "prices",
    who: "operator",
    permission: "prices.change",
    freshProof: "never",
    approval: "never",
    repeat: "runs-again",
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

export const terminalRoutes = defineRoutes({
  "GET /api/v1/terminals": {
    summary: {
      en: "Every terminal, with what is plugged in",
      fr: "Tous les terminaux, avec ce qui y est branché",
    },
    subject: "terminals",
    who: "operator",
    permission: "printers.see",
    freshProof: "never",
    approval: "never",
    repeat: "runs-again",
    answer: z.object({ terminals: z.array(terminalView) }),
  },
  "PUT /api/v1/terminals/{terminal}": {
    summary: { en: "Add or change a terminal", fr: "Ajouter ou modifier un terminal" },
    subject: "terminals",
    who: "operator",
    permission: "queues.change",
    freshProof: "never",
    approval: "never",
    repeat: "runs-again",
    params: terminal,
    body: z.strictObject({ printers: z.array(printerName).min(1).max(16), version: version.exactOptional() }),
    answer: terminalView,
  },
  "DELETE /api/v1/terminals/{terminal}": {
    summary: {
      en: "Remove a terminal, with the screens that stand for it",
      fr: "Retirer un terminal, avec les écrans qui en tiennent lieu",
    },
    subject: "terminals",
    who: "operator",
    permission: "queues.change",
    freshProof: "never",
    approval: "never",
    repeat: "runs-again",
    params: terminal,
    answer: done,
  },
  "GET /api/v1/terminals/{terminal}/screen": {
    summary: { en: "What the terminal shows", fr: "Ce que montre le terminal" },
    subject: "terminals",
    who: "operator",
    permission: "queues.change",
    freshProof: "never",
    approval: "never",
    repeat: "runs-again",
    params: terminal,
    answer: screenView,
  },
  "GET /api/v1/terminals/{terminal}/live": {
    summary: {
      en: "What the terminal shows, each time it changes",
      fr: "Ce que montre le terminal, à chaque changement",
    },
    subject: "terminals",
    who: "operator",
    permission: "queues.change",
    freshProof: "never",
    approval: "never",
    repeat: "runs-again",
    params: terminal,
    answer: screenView,
    lines: true,
  },
  "POST /api/v1/terminals/{terminal}/card": {
    summary: { en: "Hold a card to a simulated reader", fr: "Présenter une carte à un lecteur simulé" },
    subject: "terminals",
    who: "operator",
    permission: "queues.change",
    freshProof: "never",
    approval: "never",
    repeat: "runs-again",
    params: terminal,
    body: z.strictObject({ number: cardNumber }),
    answer: screenView,
  },
  "POST /api/v1/terminals/{terminal}/keys": {
    summary: {
      en: "Press keys: 0 to 9, # or * as on the pad",
      fr: "Appuyer sur des touches : 0 à 9, # ou * comme au clavier",
    },
    subject: "terminals",
    who: "operator",
    permission: "queues.change",
    freshProof: "never",
    approval: "never",
    repeat: "runs-again",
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
