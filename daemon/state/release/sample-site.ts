// The site in which sample jobs are decided. It is the real one without what passes by itself or depends on the
// document: opening hours, pauses, a cut, a printer's trays and formats, and the rules about such things.
import { maySeePrinter, type Reach } from "#domain/access/role-permissions.ts";
import { defined } from "#domain/defined.ts";
import type { PriceName, PrinterName, QueueName } from "#domain/ids.ts";
import { judgeByRows, selectRightRows } from "#domain/limits/access-right.ts";
import type { Budget } from "#domain/limits/budget.ts";
import { isKnownTo, type Rule } from "#domain/limits/print-rule.ts";
import { budgetAccount } from "#domain/limits/purse.ts";
import { type Account, openAccount } from "#domain/money/account.ts";
import { money, zero } from "#domain/money/money.ts";
import { entryOf } from "#domain/people/group-nesting.ts";
import type { Unit } from "#domain/people/organisational-unit.ts";
import { mayPrintColor } from "#domain/printers/printer-capabilities.ts";
import type { Printer, Queue } from "#domain/printers/printing.ts";
import { foldForSearch } from "#domain/search-text.ts";
import { pickDeciding } from "../fields/deciding-fields.ts";
import { readRightsOf } from "../limits/rights.ts";
import { readRuleBook } from "../limits/rule-books.ts";
import { calendarOf } from "../place-time.ts";
import { deriveFrom } from "../storage/kept-records.ts";
import { type Key, keys, type RecordOf } from "../storage/keys.ts";
import type { StateReader } from "../storage/reader.ts";
import { listNamingRules } from "./alike-printers.ts";
import { mapUsualQueues } from "./trial-job.ts";

/** Printers that only a right for a single printer can tell apart. */
interface PrinterSet {
  readonly all: readonly Printer[];
  readonly queue: Queue;
  /** False if no job can reach them through the box, while jobs can reach others. */
  readonly isReachable: boolean;
  /** Whether the operator who asks may see them. */
  readonly isSeen: boolean;
  /** Equal for sets that differ only in their groups of printers, which matter only to rights. */
  readonly likeness: string;
}

/** The printer at which a sample job is decided. The result holds for every printer in `all`. */
export interface SamplePrinter extends PrinterSet {
  readonly printer: Printer;
}

/** The printers as the same rows of the rights divide them. */
export interface PrinterDivision {
  /** One printer for those of a set that have the same ticks in every row. */
  readonly printers: readonly SamplePrinter[];
  /** One printer for all those at which a sample is decided alike. */
  readonly standIns: readonly SamplePrinter[];
  /** Equal for divisions whose stand-ins are alike, and have the same verdicts. */
  readonly variant: number;
}

/** A made-up department with a budget that pays only where a setting says so. */
export const anyDepartment = "";

const noQueue: Queue = {
  name: "" as QueueName,
  mode: "pull",
  printers: [],
  leastStrength: "named",
  tell: "auto",
};
const noPrinter: Printer = { name: "" as PrinterName, uri: "", price: "" as PriceName };

const readQueues = deriveFrom("/q/queue/", (queues) => queues);

/** A rule that refuses one-sided pages, or one size, keeps nobody from printing. */
const appliesToSamples = ({ off, when, action }: Rule): boolean =>
  !off && isKnownTo("samples", when) && (action.do !== "refuse" || isKnownTo("sample-refusals", when));

const hasColor = ({ capabilities }: Printer): boolean => !capabilities || mayPrintColor(capabilities);

/** Leaves out what passes, how the person signs in, and the equipment. */
function pickLasting(printer: Printer) {
  const { open, outOfService, pinNeeded, capabilities, formerModel, countsNothing, ...lasting } =
    pickDeciding.printer(printer);
  return lasting;
}

function toPlainPrinter(printer: Printer): Printer {
  const { name, groups } = printer;
  const color = hasColor(printer);
  const capabilities = {
    makeModel: "",
    formats: ["application/pdf"],
    color,
    colorModes: color ? ["auto", "color", "monochrome"] : ["monochrome"],
    duplex: true,
    copies: 1,
    media: [],
    pageRanges: true,
    askedAt: 0,
  };
  return { ...pickLasting(printer), name, uri: "ipp:", capabilities, ...defined({ groups }) };
}

/** What is lent to boxes or promised to a copier counts as left. */
const toWholeAccount = ({ lent: _lent, slices: _slices, planRoom: _room, ...account }: Account): Account => ({
  ...account,
  allowances: zero,
});

/** Returns a state that answers `get` with `read`, at a box that is not cut off. */
export const overlayState = (state: StateReader, read: (key: Key) => unknown): StateReader => ({
  get: <K extends Key>(key: K) => read(key) as RecordOf<K> | undefined,
  scan: (prefix, options) => state.scan(prefix, options),
  at: state.at,
  today: state.today,
  jobs: state.jobs,
  get people() {
    return state.people;
  },
  ...defined({ engines: state.engines }),
});

/** Make a new one for each query. */
export class SampleSite {
  readonly state: StateReader;
  readonly rules: readonly Rule[];
  readonly hasPrinters: boolean;
  readonly #real: StateReader;
  readonly #records = new Map<string, unknown>();
  readonly #variants = new Map<string, number>();
  readonly #divisions = new Map<string, PrinterDivision>();
  /** The most usual come first. */
  readonly #sets: readonly PrinterSet[];

  constructor(real: StateReader, within: Reach = "everywhere") {
    const printers = [...real.scan("/q/printer/")];
    const book = readRuleBook(real);
    const department = { kind: "department", name: anyDepartment } as const;
    this.#real = real;
    this.hasPrinters = printers.length > 0;
    this.rules = book?.rules.filter(appliesToSamples) ?? [];
    this.#records
      .set(keys.rules, book && { ...book, rules: this.rules })
      .set(keys.calendar, { ...calendarOf(real), whenClosed: "everybody" })
      .set(keys.price(noPrinter.price), { name: noPrinter.price, mono: money(1), color: money(1), sizes: {} })
      .set(keys.budget(budgetAccount(department)), { owner: department });
    // Every decision reads these, and each reading would parse them.
    for (const key of [keys.meta, keys.config, keys.rights]) this.#records.set(key, real.get(key));
    this.state = overlayState(real, (key) => {
      if (this.#records.has(key)) return this.#records.get(key);
      const record = real.get(key);
      return record && key.startsWith("/q/account/") ? toWholeAccount(record as Account) : record;
    });
    this.#sets = this.#groupPrinters(this.hasPrinters ? printers : [noPrinter], within);
  }

  /** Lists the rows of the rights that decide for a member of these groups. */
  readRights(groups: readonly string[]): ReturnType<typeof selectRightRows> {
    return selectRightRows(readRightsOf(this.#real, groups, "every"), groups);
  }

  /** Divides the printers into sets at which a sample of a member of these groups is decided alike. */
  dividePrinters(groups: readonly string[]): PrinterDivision {
    const rows = this.readRights(groups);
    const key = JSON.stringify(rows.map(([group]) => group));
    const division = this.#divisions.get(key) ?? this.#divideBy(rows);
    this.#divisions.set(key, division);
    return division;
  }

  #divideBy(rows: ReturnType<typeof selectRightRows>): PrinterDivision {
    const cells = rows.flatMap(([, row]) => row.printers ?? []);
    const describeTicks = ({ name }: Printer): string =>
      cells.some((ofRow) => entryOf(ofRow, name))
        ? JSON.stringify(cells.map((ofRow) => entryOf(ofRow, name)))
        : "";
    const judge = ({ printer }: SamplePrinter): string =>
      (["print", "print-color", "free"] as const)
        .map((each) => judgeByRows(rows, each, printer))
        .map(({ allowed, never }) => (never ? "never" : allowed))
        .join();
    const printers = this.#sets.flatMap((set) => {
      const alike = cells.length === 0 ? [set.all] : [...Map.groupBy(set.all, describeTicks).values()];
      return alike
        .sort((a, b) => b.length - a.length)
        .map((all) => ({ ...set, all, printer: all[0] as Printer }));
    });
    const byVerdict = Map.groupBy(printers, (each) => `${judge(each)} ${each.likeness}`);
    const standIns = Array.from(byVerdict.values(), (alike) => ({
      ...(alike[0] as SamplePrinter),
      all: alike.flatMap(({ all }) => all),
    }));
    return { printers, standIns, variant: this.#numberVariant([...byVerdict.keys()]) };
  }

  /** Puts a printer and its queue into the site, as a sample finds them. */
  open({ printer, queue: { name, mode, confidential } }: SamplePrinter): void {
    const key = keys.printer(printer.name);
    if (!this.#records.has(key)) this.#records.set(key, toPlainPrinter(printer));
    const queue: Queue = { ...noQueue, name, mode, printers: [printer.name], ...defined({ confidential }) };
    this.#records.set(keys.queue(name), queue);
  }

  /**
   * Puts an activity that is like this one into the site, with a budget that never runs out. Returns its name, which
   * nobody can type.
   */
  makeUpActivity(number: number, unit: Unit, budget: Budget): string {
    const [traits, terms] = [pickDeciding.unit(unit), pickDeciding.budget(budget)];
    // The key of a budget ignores capitals and accents, so the name cannot hold this text itself.
    const variant = this.#numberVariant([traits, terms]);
    const owner = { kind: "activity", name: `\0${number} ${variant}` } as const;
    const id = budgetAccount(owner);
    this.#records
      .set(keys.budget(id), { owner, ...terms })
      .set(keys.account(id), openAccount(id, false))
      .set(keys.unit(owner.kind, owner.name), { ...owner, ...traits })
      .set(keys.quota(owner.kind, owner.name), undefined);
    return owner.name;
  }

  #numberVariant(facts: object): number {
    const text = JSON.stringify(facts);
    const variant = this.#variants.get(text) ?? this.#variants.size;
    this.#variants.set(text, variant);
    return variant;
  }

  #groupPrinters(printers: readonly Printer[], within: Reach): PrinterSet[] {
    const isSeen = (printer: Printer): boolean => printer !== noPrinter && maySeePrinter(within, printer);
    const queues = mapUsualQueues(readQueues(this.#real), this.#real.get(keys.defaultQueue));
    const queueOf = ({ name }: Printer): Queue => queues.get(name) ?? noQueue;
    const isServed = ({ name, uri }: Printer): boolean => queues.has(name) && !uri.startsWith("counted:");
    const isAnyServed = printers.some(isServed);
    const naming = listNamingRules(this.rules);
    const ruledQueues = new Set(this.rules.flatMap(({ when }) => when.queues ?? []).map(foldForSearch));
    const describe = (printer: Printer): string => {
      const { name, mode, confidential } = queueOf(printer);
      const rules = naming.get(foldForSearch(printer.name));
      if (rules?.includes("target")) return printer.name;
      const way = [
        isServed(printer),
        mode === "tracked",
        confidential === true,
        ruledQueues.has(foldForSearch(name)) && name,
      ];
      return JSON.stringify([way, rules, isSeen(printer), pickLasting(printer), hasColor(printer)]);
    };
    const sets = Map.groupBy(printers, (printer) => [describe(printer), printer.groups].join("\n"));
    const rankOf = ({ queue }: Pick<SamplePrinter, "queue">): number => Number(queue.mode === "tracked");
    return Array.from(sets.values(), (all) => ({
      all,
      queue: queueOf(all[0] as Printer),
      isReachable: !isAnyServed || all.some(isServed),
      isSeen: all.some(isSeen),
      likeness: describe(all[0] as Printer),
    })).sort((a, b) => rankOf(a) - rankOf(b) || b.all.length - a.all.length);
  }
}
