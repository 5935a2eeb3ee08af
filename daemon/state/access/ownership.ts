// Says whether a queue, terminal, copier, till, price, group, activity or rule lies wholly within some sites and
// departments. Decisions, routes and the console all go by this answer.

import {
  isClaimedBy,
  isSubScope,
  isWithinReach,
  mayChangePrinter,
  maySeePrinter,
} from "#domain/access/role-permissions.ts";
import { defined } from "#domain/defined.ts";
import type {
  BoxId,
  CopierName,
  PriceName,
  PrinterName,
  QueueName,
  TerminalName,
  TillName,
} from "#domain/ids.ts";
import type { PriceProfile } from "#domain/jobs/charges/price.ts";
import { approverOf, listConditionPeople, type NamedPerson } from "#domain/limits/people-in-rules.ts";
import type { Rule } from "#domain/limits/print-rule.ts";
import type { BudgetOwner } from "#domain/limits/purse.ts";
import type { Till } from "#domain/money/till.ts";
import { includesGroup } from "#domain/people/group-nesting.ts";
import type { Copier } from "#domain/printers/copier.ts";
import type { Printer, Queue, Terminal } from "#domain/printers/printing.ts";
import type { LimitedReach } from "../decide/access/limited-reach.ts";
import { defaultPrice } from "../decide/jobs/price-profiles.ts";
import { userOfLogin } from "../decide/users.ts";
import { isBudgetWithin } from "../money/budgets.ts";
import { listStoredUnits } from "../people/units.ts";
import { deriveFrom } from "../storage/kept-records.ts";
import { keys } from "../storage/keys.ts";
import type { StateReader } from "../storage/reader.ts";
import type { KeyReader } from "../storage/transaction-view.ts";
import type { NamedThing, OwnedThings } from "./owned-things.ts";
import { UnitOwnership } from "./unit-ownership.ts";

/** The answers hold for one moment, so an instance serves one request or decision. */
export class Ownership implements OwnedThings {
  readonly #state: StateReader;
  readonly #reach: LimitedReach;
  readonly #units: UnitOwnership;
  #devices: SplitDevices | undefined;
  #printerNames: ReadonlySet<string> | undefined;

  constructor(state: StateReader, reach: LimitedReach) {
    this.#state = state;
    this.#reach = reach;
    this.#units = new UnitOwnership(state, reach);
  }

  /** False for what does not exist. A decision passes its view as `records`, to judge what it has written. */
  has({ kind, name }: NamedThing, records: KeyReader = this.#state): boolean {
    switch (kind) {
      case "queue":
        return this.#hasQueue(records.get(keys.queue(name as QueueName)));
      case "terminal":
        return this.#hasTerminal(records.get(keys.terminal(name as TerminalName)));
      case "copier":
        return this.#hasCopier(records.get(keys.copier(name as CopierName)));
      case "till":
        return this.hasTill(records.get(keys.till(name as TillName)));
      case "price":
        return this.#hasPrice(records.get(keys.price(name as PriceName)));
      case "group":
      case "activity":
        return this.#units.has(kind, name, records);
    }
  }

  /**
   * A rule must be confined to their printers or to their people. One that tells of a document, or chooses its
   * account, must be confined to their people, because visitors also use their printers.
   */
  hasRule(rule: Rule): boolean {
    const { when, action } = rule;
    const isAll = (names: readonly string[] | undefined, isOwn: (name: string) => boolean): boolean =>
      names?.every(isOwn) ?? false;
    const hasGroup = (name: string): boolean => this.has({ kind: "group", name });
    const namesOnlyOwn = listConditionPeople(rule).every((person) => this.#hasPerson(person));
    const isAtOwnPrinters =
      isAll(when.printers, (name) => this.hasPrinterName(name)) ||
      isAll(when.queues, (name) => this.has({ kind: "queue", name }));
    const isForOwnPeople =
      (when.logins !== undefined && namesOnlyOwn) ||
      isAll(when.groups, hasGroup) ||
      isAll(when.departments, (name) => this.#units.hasDepartment(name));
    // Whoever has a rule reads the names in it.
    const named = [...(when.printers ?? []), ...("printer" in action ? [action.printer] : [])];
    if (!namesOnlyOwn || !named.every((name) => this.#seesPrinter(name))) return false;
    switch (action.do) {
      case "price":
        return isAtOwnPrinters;
      case "mail":
        return isForOwnPeople;
      case "activity":
        return isForOwnPeople && this.has({ kind: "activity", name: action.activity });
      case "approve": {
        const { approver } = action;
        if (!("name" in approver)) return isAtOwnPrinters || isForOwnPeople;
        const person = approverOf(rule);
        return isForOwnPeople && (person ? this.#hasPerson(person) : hasGroup(approver.name));
      }
      default:
        return isAtOwnPrinters || isForOwnPeople;
    }
  }

  /** Rules and rights also reach a copier by its name, and rules ignore capitals. */
  hasPrinterName(name: string): boolean {
    if (!this.#printerNames) {
      const { own, foreign } = this.#splitDevices();
      const names = new Set(own.map((each) => each.name.toLowerCase()));
      for (const each of foreign) names.delete(each.name.toLowerCase());
      this.#printerNames = names;
    }
    return this.#printerNames.has(name.toLowerCase());
  }

  hasBudget(owner: BudgetOwner): boolean {
    return isBudgetWithin(this.#state, this.#reach, owner);
  }

  isPaidByOthers(group: string): boolean {
    const budgets = [...this.#state.scan("/q/budget/")];
    return budgets.some(({ owner, groups }) => includesGroup(groups, group) && !this.hasBudget(owner));
  }

  /** Whether every document in a queue belongs to one of their people. */
  hasJobsOf(queue: QueueName): boolean {
    return [...this.#state.jobs.all()].every(
      ({ queue: name, sender: { user } }) =>
        name !== queue || isWithinReach(this.#reach, (user && this.#state.get(keys.user(user))) ?? {}),
    );
  }

  /** At a box that several sites use, a till belongs to whoever added it. */
  hasTill(till: Pick<Till, "box" | "within"> | undefined): boolean {
    if (!till) return false;
    return this.#hasBox(till.box) || (this.#mayUseBox(till.box) && isSubScope(till.within, this.#reach));
  }

  #hasPerson({ login, user }: NamedPerson): boolean {
    const person = user ? this.#state.get(keys.user(user)) : userOfLogin(this.#state, login);
    return (
      isWithinReach(this.#reach, person ?? {}) &&
      (user !== undefined || !this.#units.isLikeLoginOutside(login))
    );
  }

  #listSitesOf(box: BoxId | undefined): readonly string[] {
    return listStoredUnits(this.#state, "site").flatMap(({ name, boxes }) =>
      box && boxes?.includes(box) ? [name] : [],
    );
  }

  #hasBox(box: BoxId | undefined): boolean {
    return isSubScope({ sites: this.#listSitesOf(box) }, this.#reach);
  }

  #mayUseBox(box: BoxId | undefined): boolean {
    const sites = this.#listSitesOf(box);
    return sites.length === 0 || sites.some((site) => maySeePrinter(this.#reach, { site }));
  }

  #seesPrinter(name: PrinterName): boolean {
    const printer = this.#state.get(keys.printer(name));
    return printer ? maySeePrinter(this.#reach, printer) : this.hasPrinterName(name);
  }

  #hasPrinters(names: readonly PrinterName[] = []): boolean {
    const isOwn = (name: PrinterName) =>
      mayChangePrinter(this.#reach, this.#state.get(keys.printer(name)) ?? {});
    return names.length > 0 && names.every(isOwn);
  }

  /** Everybody prints to the default queue, and clients find a queue whatever its capitals. */
  #hasQueue(queue: Queue | undefined): boolean {
    if (!queue || !this.#hasPrinters(queue.printers)) return false;
    const namesakes = groupQueuesByName(this.#state).get(queue.name.toLowerCase()) ?? [];
    return namesakes.every(
      ({ name, printers }) => name !== this.#state.get(keys.defaultQueue) && this.#hasPrinters(printers),
    );
  }

  /** A terminal also unlocks the copiers that name it. */
  #hasTerminal(terminal: Terminal | undefined): boolean {
    if (!terminal || !this.#hasPrinters(terminal.printers)) return false;
    return [...this.#state.scan("/q/copier/")].every(
      (copier) => copier.terminal !== terminal.name || this.#standsWithin(copier),
    );
  }

  /** A copier stands where its printer and its terminal do, or else where its box does. */
  #standsWithin({ printer, terminal, box }: Pick<Copier, "printer" | "terminal" | "box">): boolean {
    if (printer === undefined && terminal === undefined) return this.#hasBox(box);
    const beside = (terminal && this.#state.get(keys.terminal(terminal))?.printers) ?? [];
    return this.#mayUseBox(box) && this.#hasPrinters([...beside, ...(printer ? [printer] : [])]);
  }

  /** With the name or the address of another's machine, a copier would lock it, or set the price of its pages. */
  #hasCopier(copier: Copier | undefined): boolean {
    if (!copier || !this.#standsWithin(copier)) return false;
    const scanner = this.#state
      .get(keys.scanning)
      ?.scanners.find(({ name }) => name === (copier.name as string));
    const isNew = !this.#state.get(keys.copier(copier.name));
    if (
      scanner &&
      (isNew || scanner.terminal) &&
      !this.#standsWithin(defined({ terminal: scanner.terminal }))
    )
      return false;
    const marks = listMarks(copier);
    return !this.#splitDevices().foreign.some((other) =>
      listMarks(other).some((mark) => marks.includes(mark)),
    );
  }

  /** The default prices apply to every machine that names no others. */
  #hasPrice(profile: PriceProfile | undefined): boolean {
    if (!profile || profile.name === defaultPrice) return false;
    const { own, foreign } = this.#splitDevices();
    const usesIt = ({ price }: Device): boolean => price === profile.name;
    return !foreign.some(usesIt) && isClaimedBy(this.#reach, profile, own.some(usesIt));
  }

  #splitDevices(): SplitDevices {
    this.#devices ??= {
      own: [],
      foreign: [],
      ...Object.groupBy([...this.#state.scan("/q/printer/"), ...this.#state.scan("/q/copier/")], (device) =>
        ("uri" in device ? mayChangePrinter(this.#reach, device) : this.#standsWithin(device))
          ? "own"
          : "foreign",
      ),
    };
    return this.#devices;
  }
}

type Device = Printer | Copier;
type SplitDevices = Readonly<Record<"own" | "foreign", readonly Device[]>>;

/** Lists a machine's name, and a copier's addresses. Printers of several sites can share a print server's. */
const listMarks = (device: Device): readonly string[] =>
  [device.name, ...("uri" in device ? [] : [device.address, device.module])].flatMap((mark) =>
    mark ? [mark.toLowerCase()] : [],
  );

const groupQueuesByName = deriveFrom("/q/queue/", (queues) =>
  Map.groupBy(queues, ({ name }) => name.toLowerCase()),
);
