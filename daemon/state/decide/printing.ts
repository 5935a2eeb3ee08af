// Printers, queues, prices and terminals, as the operator sets them up. Each change raises /q/config, which every priced decision compares.
import { defined } from "../../domain/defined.ts";
import { isName, type PriceName } from "../../domain/ids.ts";
import { type Refusal, refuse } from "../../domain/refusal.ts";
import { zero } from "../../domain/money.ts";
import { isPool } from "../../domain/pool.ts";
import { comingAfter, type PriceProfile, type Prices, pricesAt } from "../../domain/price.ts";
import { plainPaper } from "../../domain/print-options.ts";
import {
  type Capabilities,
  isSameModel,
  type Printer,
  type Queue,
  type Terminal,
} from "../../domain/printing.ts";
import { mostProfiles, type ReaderProfiles } from "../../domain/reader-profile.ts";
import type { Command } from "../commands.ts";
import { keys } from "../keys.ts";
import { accountingCodesFrom, levelOf, poolsFrom, printOptionsFrom, profiledFrom } from "../levels.ts";
import type { View } from "../view.ts";
import { endAlerts } from "./alerts.ts";
import { checkQueueDefaults } from "./print-options.ts";
import { checkOriginals, originalsNote, tiedDriver } from "./originals.ts";
import { audit } from "./users.ts";
import { isStale, nextVersion } from "./versions.ts";
import { withoutEmpty } from "./emptied.ts";

const done = { done: true } as const;
type PrintingOutcome = typeof done | Refusal;
export const defaultPrice = "default" as PriceName;
/** The widest share a size may cost: a hundred times A4. */
const mostPermille = 100_000;
/** Most names in one sentence. */
const mostNamed = 5;

const badName = (field: string): Refusal => refuse("bad-input", { field, detail: "name" });
const unknown = (kind: string, name: string): Refusal => refuse("no-such-thing", { kind, name });
/** A new thing under a taken name is refused with that reason. */
const stale = (command: { readonly version?: number }, kind: string, name: string): Refusal =>
  refuse(command.version === 0 ? "already-exists" : "changed-meanwhile", { kind, name });

function changed(view: View, command: Command, act: string, subject: string, detail?: string): typeof done {
  view.put(keys.config, (view.get(keys.config) ?? 0) + 1);
  audit(view, command, act, subject, detail);
  return done;
}

/** Adds or changes a printer. With another address its capabilities and its way of counting are forgotten. */
export function setPrinter(command: Command<"set-printer">, view: View): PrintingOutcome {
  if (!isName(command.printer)) return badName("printer");
  if (
    [command.open, command.cleared, command.site, command.groups, command.pinNeeded].some(
      (given) => given !== undefined,
    ) &&
    levelOf(view.get(keys.meta)) < profiledFrom
  )
    return refuse("upgrade-under-way");
  if (typeof command.accounting === "object" && levelOf(view.get(keys.meta)) < accountingCodesFrom)
    return refuse("upgrade-under-way");
  const before = view.get(keys.printer(command.printer));
  if (isStale(command, before)) return stale(command, "printer", command.printer);
  const price = command.price ?? before?.price ?? defaultPrice;
  if (price !== defaultPrice && !view.get(keys.price(price))) return unknown("price", price);
  // Another address is another device: what the old one could do, and how it counted, says nothing of it.
  const {
    snmp: reader,
    capabilities,
    evidence: _1,
    countsNothing: _2,
    open: openBefore,
    accounting: coded,
    ...known
  }: Partial<Printer> = before ?? {};
  for (const field of ownFields) delete (known as Partial<Record<OwnField, unknown>>)[field];
  const isThere = before?.uri === command.uri;
  const measured = {
    ...(isThere && capabilities ? { capabilities } : {}),
    ...countedBy(isThere ? before : command),
  };
  const own = ownSettings(command, before);
  const snmp = command.snmp ?? reader ?? "none";
  const accounting = command.accounting === "none" ? undefined : (command.accounting ?? coded);
  const hours = command.open ?? openBefore;
  const open = hours?.hours.length === 0 ? undefined : hours;
  // A printer that is asked again what it can do is still the same printer.
  const isSame =
    before?.uri === command.uri &&
    before.price === price &&
    JSON.stringify([openBefore, coded, ownSettings(before)]) === JSON.stringify([open, accounting, own]) &&
    snmp === (reader ?? "none");
  view.put(keys.printer(command.printer), {
    ...known,
    ...measured,
    name: command.printer,
    uri: command.uri,
    price,
    version: isSame ? (before?.version ?? 1) : nextVersion(before),
    ...own,
    ...(snmp === "none" ? {} : { snmp }),
    ...defined({ open, accounting }),
  });
  return changed(view, command, "printer set", command.printer, command.uri);
}

/** Settings of a printer that are left out where they are empty. */
const ownFields = ["comment", "title", "cleared", "site", "groups", "pinNeeded"] as const;
type OwnField = (typeof ownFields)[number];
type OwnSettings = Pick<Printer, OwnField>;

const ownSettings = (changed: OwnSettings, before: OwnSettings = {}): OwnSettings =>
  withoutEmpty(Object.fromEntries(ownFields.map((field) => [field, changed[field] ?? before[field]])));

const countedBy = ({
  evidence,
  countsNothing,
}: Pick<Printer, "evidence" | "countsNothing">): Partial<Printer> =>
  evidence ? { evidence } : countsNothing ? { countsNothing } : {};

/** Says whether another printer was put in the place of the old one, at its address. */
const isAnotherModel = ({ capabilities: before }: Printer, now: Capabilities | undefined): boolean =>
  !isSameModel(before?.makeModel ?? "", now?.makeModel ?? "");

/** Records what a printer can do and how it counts. Another model loses the way of counting that was measured before. */
export function reportPrinter(command: Command<"report-printer">, view: View): PrintingOutcome {
  const before = view.get(keys.printer(command.printer));
  if (!before) return unknown("printer", command.printer);
  const { capabilities } = command;
  const { evidence: _1, countsNothing: _2, ...rest } = before;
  const isMeasured = command.evidence !== undefined || command.countsNothing !== undefined;
  const measured = countedBy(isMeasured || isAnotherModel(before, capabilities) ? command : before);
  view.put(keys.printer(command.printer), {
    ...rest,
    ...(capabilities ? { capabilities } : {}),
    ...measured,
  });
  view.put(keys.config, (view.get(keys.config) ?? 0) + 1);
  return done;
}

/** Removes a printer and ends its alerts. Refused while a queue of `usedBy` has it. */
export function removePrinter(command: Command<"remove-printer">, view: View): PrintingOutcome {
  if (!view.get(keys.printer(command.printer))) return unknown("printer", command.printer);
  for (const name of command.usedBy) {
    if (view.get(keys.queue(name))?.printers.includes(command.printer))
      return refuse("still-in-use", { kind: "queue", name });
  }
  view.delete(keys.printer(command.printer));
  endAlerts(view, { kind: "printer", name: command.printer });
  return changed(view, command, "printer removed", command.printer);
}

/** Adds or changes a queue. It becomes the default one where there is none. */
export function setQueue(command: Command<"set-queue">, view: View): Queue | Refusal {
  const before = view.get(keys.queue(command.queue.name));
  if (isStale(command, before)) return stale(command, "queue", command.queue.name);
  const version = nextVersion(before);
  const driver = command.queue.driver ? { driver: tiedDriver(view, command.queue.driver) } : {};
  const queue: Queue = {
    leastStrength: "named",
    tell: "auto",
    ...before,
    ...command.queue,
    ...driver,
    version,
  };
  if (!isName(queue.name)) return badName("queue");
  if (queue.printers.length === 0) return refuse("bad-input", { field: "printers", detail: "too-few", n: 1 });
  if (isPool(queue) && levelOf(view.get(keys.meta)) < poolsFrom) return refuse("upgrade-under-way");
  for (const name of queue.printers) if (!view.get(keys.printer(name))) return unknown("printer", name);
  const problem = checkQueueDefaults(view, queue, before) ?? checkOriginals(view, queue, command.queue);
  if (problem) return problem;
  view.put(keys.queue(queue.name), queue);
  if (command.makeDefault || !view.get(keys.defaultQueue)) view.put(keys.defaultQueue, queue.name);
  changed(
    view,
    command,
    "queue set",
    queue.name,
    `${queue.mode} ${queue.printers.join(" ")}${originalsNote(queue)}`,
  );
  return queue;
}

/** Removes a queue. If it was the default one, there is none afterwards. */
export function removeQueue(command: Command<"remove-queue">, view: View): PrintingOutcome {
  if (!view.get(keys.queue(command.queue))) return unknown("queue", command.queue);
  view.delete(keys.queue(command.queue));
  if (view.get(keys.defaultQueue) === command.queue) view.delete(keys.defaultQueue);
  return changed(view, command, "queue removed", command.queue);
}

/** Adds or changes a price profile, at once or from a later time. */
export function setPrice(command: Command<"set-price">, view: View): PriceProfile | Refusal {
  const { name, from, ...change } = command.profile;
  if (!isName(name)) return badName("price");
  const kept = view.get(keys.price(name));
  const before = kept && pricesAt(kept, view.at);
  if (isStale(command, before)) return stale(command, "price", name);
  const isLater = typeof from === "number" && from > view.at;
  /** Prices in force when this change begins. */
  const basis = kept && pricesAt(kept, isLater ? from : view.at);
  const { mono = basis?.mono, color = basis?.color } = change;
  if (mono === undefined || color === undefined || (isLater && !before))
    return refuse("bad-input", { field: "price", detail: "new-price", name });
  const prices: Prices = {
    ...pricesOf(basis),
    ...change,
    mono,
    color,
    sizes: { ...basis?.sizes, ...change.sizes },
  };
  const problem = priceProblem(prices) ?? checkOptionPrices(view, prices);
  if (problem) return problem;
  const planned = from !== "never" && kept?.next && kept.next.from > view.at ? kept.next : undefined;
  const coming = isLater ? { ...prices, from } : planned && before && comingAfter(before, prices, planned);
  const profile: PriceProfile = {
    name,
    ...(isLater && before ? pricesOf(before) : prices),
    version: nextVersion(before),
    ...(coming ? { next: coming } : {}),
  };
  view.put(keys.price(profile.name), profile);
  changed(view, command, "price set", profile.name);
  return profile;
}

const maxPricedPaperTypes = 64;

function checkOptionPrices(view: View, { finishes = {}, paperTypes = {} }: Prices): Refusal | undefined {
  const amounts = [...Object.values(finishes), ...Object.values(paperTypes)];
  if (amounts.some((amount) => amount < 0))
    return refuse("bad-input", { field: "price", detail: "too-small", n: 0 });
  if (Object.keys(paperTypes).length > maxPricedPaperTypes)
    return refuse("bad-input", { field: "paperType", detail: "too-many", n: maxPricedPaperTypes });
  if (Object.hasOwn(paperTypes, plainPaper))
    return refuse("bad-input", { field: "paperType", detail: "plain-paper" });
  return amounts.length > 0 && levelOf(view.get(keys.meta)) < printOptionsFrom
    ? refuse("upgrade-under-way")
    : undefined;
}

function pricesOf<P extends Partial<PriceProfile>>(
  profile: P | undefined,
): Omit<P, "name" | "version" | "next"> {
  const { name: _name, version: _version, next: _next, ...prices } = profile ?? ({} as P);
  return prices;
}

function priceProblem({
  mono,
  color,
  sheet = zero,
  finishing = zero,
  duplex = 1000,
  sizes,
  copier = {},
  groups = {},
  vat = 0,
}: Prices): Refusal | undefined {
  if (mono < 0 || color < 0 || sheet < 0 || finishing < 0)
    return refuse("bad-input", { field: "price", detail: "too-small", n: 0 });
  if (Object.values(copier).some((price) => price < 0))
    return refuse("bad-input", { field: "price", detail: "too-small", n: 0 });
  const isShare = (permille: number): boolean =>
    Number.isSafeInteger(permille) && permille >= 0 && permille <= mostPermille;
  if (!Object.values(groups).every(isShare)) return refuse("bad-input", { field: "groups", detail: "times" });
  if (!isShare(vat) || vat > 1000) return refuse("bad-input", { field: "vat", detail: "percent" });
  const isPrice = (permille: number): boolean => isShare(permille) && permille > 0;
  return [...Object.values(sizes), duplex].every(isPrice)
    ? undefined
    : refuse("bad-input", { field: "size", detail: "times" });
}

/** Removes a price profile. Refused while a printer of `usedBy` has it. */
export function removePrice(command: Command<"remove-price">, view: View): PrintingOutcome {
  if (!view.get(keys.price(command.price))) return unknown("price", command.price);
  const using = command.usedBy.filter((name) => view.get(keys.printer(name))?.price === command.price);
  if (using.length > 0)
    return refuse("still-in-use", { kind: "printer", name: using.slice(0, mostNamed).join(", ") });
  view.delete(keys.price(command.price));
  return changed(view, command, "price removed", command.price);
}

/** Adds a terminal, or changes the printers beside it. */
export function setTerminal(command: Command<"set-terminal">, view: View): Terminal | Refusal {
  const { name, printers } = command.terminal;
  if (!isName(name)) return badName("terminal");
  for (const printer of printers) if (!view.get(keys.printer(printer))) return unknown("printer", printer);
  const before = view.get(keys.terminal(name));
  if (isStale(command, before)) return stale(command, "terminal", name);
  if (before && JSON.stringify(before.printers) === JSON.stringify(printers)) return before;
  const terminal = { ...before, name, printers, version: nextVersion(before) };
  view.put(keys.terminal(name), terminal);
  changed(view, command, "terminal set", name, printers.join(" "));
  return terminal;
}

/** Sets a reader profile, or removes it where the command has no `form`. */
export function setReaderProfile(
  command: Command<"set-reader-profile">,
  view: View,
): ReaderProfiles | Refusal {
  const { profile: name, form } = command;
  if (!isName(name)) return badName("profile");
  const { [name]: before, ...others } = view.get(keys.readerProfiles) ?? {};
  if (!form && !before) return unknown("reader-profile", name);
  if (form && Object.keys(others).length >= mostProfiles)
    return refuse("bad-input", { field: "profile", detail: "too-many", n: mostProfiles });
  const profiles = form ? { ...others, [name]: { ...before, name, form } } : others;
  view.put(keys.readerProfiles, profiles);
  changed(view, command, form ? "reader profile set" : "reader profile removed", name);
  return profiles;
}

/** Removes a terminal, and unbinds its screens. */
export function removeTerminal(command: Command<"remove-terminal">, view: View): PrintingOutcome {
  if (!view.get(keys.terminal(command.terminal))) return unknown("terminal", command.terminal);
  for (const id of command.screens)
    if (view.get(keys.screen(id))?.terminal === command.terminal) view.delete(keys.screen(id));
  view.delete(keys.terminal(command.terminal));
  return changed(view, command, "terminal removed", command.terminal);
}
