// Adds, changes and removes printers, and records what they report.

import {
  isSamePrinterHost,
  maySendJobSecrets,
  refuseWithoutSecret,
} from "#domain/access/secret-destination.ts";
import { defined } from "#domain/defined.ts";
import { type CopierName, isName, type PrinterName } from "#domain/ids.ts";
import { type CalibrationRecord, isContradicted } from "#domain/printers/calibration-record.ts";
import { compareDevices, type DeviceIdentity, identityOf } from "#domain/printers/device-identity.ts";
import { counterRetentionMs, type JobPaper } from "#domain/printers/lifetime-counter.ts";
import type { Capabilities } from "#domain/printers/printer-capabilities.ts";
import { applyHabits, asAnnounced, changeHabits, type HabitChange } from "#domain/printers/printer-habits.ts";
import { deviceOf, isSameModel, type Printer, protocolOf } from "#domain/printers/printing.ts";
import { badInput, notFound, type Refusal, refuse } from "#domain/refusal.ts";
import { isEveryBoxUpdated } from "#state/feature-levels.ts";
import { namesNewField, withoutEdited } from "#state/fields/field-facts.ts";
import { type PrinterChange, toStoredSettings } from "#state/fields/printer-settings.ts";
import { printerFields } from "#state/fields/printers.ts";
import { keys } from "#state/storage/keys.ts";
import type { SeenVersion } from "#state/storage/seen-version.ts";
import type { View } from "#state/storage/transaction-view.ts";
import { findLimitedReach } from "../access/limited-reach.ts";
import { type CommandOf, type CommandTable, type Done, done, usualRules } from "../command-table.ts";
import { defaultPrice } from "../jobs/price-profiles.ts";
import { isStale, nextVersion } from "../optimistic-locking.ts";
import { endAlerts } from "../reports/alerts.ts";
import { auditChange, versionConflict } from "./setup-changes.ts";

export interface PrinterCommands {
  /**
   * Adds or changes a printer; omitted fields keep their value. When a removed printer is added again, the
   * caller passes what was learnt of it earlier.
   */
  "set-printer": {
    input: {
      printer: PrinterName;
      uri: string;
      /**
       * The device that answers at `uri` now. If it is the printer's own, a new address keeps the calibration.
       * Another one is accepted in its place by a command that changes no setting. Empty if the
       * device does not say which it is.
       */
      answering?: DeviceIdentity;
      /** Accepts no other device or model, even if no setting changes. */
      keepsDevice?: boolean;
      /** The copiers that are the same machine, and move with it. */
      copiers?: readonly CopierName[];
    } & PrinterChange &
      PageEvidence &
      Pick<Printer, "calibration" | "habits"> &
      SeenVersion;
    answer: Done;
  };
  "report-printer": {
    /**
     * `found` gives an identity to a printer that has none and is still at that address. `habits` too count only
     * at their address.
     */
    input: {
      printer: PrinterName;
      capabilities?: Capabilities;
      found?: { uri: string; identity: DeviceIdentity };
      habits?: { uri: string } & HabitChange;
      /** Replaces the record of the last calibration. */
      calibration?: CalibrationRecord | "none";
      /** Paper that the box has just used without a job. */
      ownPrint?: JobPaper;
    } & PageEvidence;
    answer: Done;
  };
  "remove-printer": {
    input: {
      printer: PrinterName;
      /** Takes it out of its queues, which otherwise refuse the removal. */
      leavesQueues?: true;
      /** With `leavesQueues`: the printer that takes its place, where the table of references says so. */
      successor?: PrinterName;
    };
    answer: Done;
  };
}

/**
 * The result of a printer's calibration: how it counts pages, or that it reports none. At most one of the two
 * fields is set.
 */
type PageEvidence = Pick<Printer, "evidence" | "countsNothing">;

export const printerCommands: CommandTable<PrinterCommands> = {
  "set-printer": { decide: setPrinter, ...usualRules.operator("printers.change") },
  // Any box may send this, because it observes its own printers' counters.
  "report-printer": { decide: reportPrinter, ...usualRules.anyBox("printers.change") },
  "remove-printer": {
    decide: removePrinter,
    ...usualRules.operator("printers.change"),
    // A successor gets rights and rules, which a technician may not give.
    permission: ({ successor }) => (successor === undefined ? "printers.change" : "settings.change"),
  },
};

type Command<N extends keyof PrinterCommands> = CommandOf<PrinterCommands, N>;

function setPrinter(command: Command<"set-printer">, view: View): Done | Refusal {
  if (!isName(command.printer)) return badInput("printer", "name");
  const before = view.get(keys.printer(command.printer));
  if (isStale(command, before)) return versionConflict(command, "printer", command.printer);
  const price = command.price ?? before?.price ?? defaultPrice;
  if (price !== defaultPrice && !view.get(keys.price(price))) return notFound("price", price);
  const formerUri = before?.uri ?? command.uri;
  if (before?.snmp && command.snmp === undefined && !isSamePrinterHost(formerUri, command.uri))
    return refuseWithoutSecret("snmp.password");
  if (before?.accounting && command.accounting === undefined && !maySendJobSecrets(formerUri, command.uri))
    return refuseWithoutSecret("accounting.code");
  if (before?.login && command.login === undefined && !maySendJobSecrets(formerUri, command.uri))
    return refuseWithoutSecret("login.password");
  const settings = toStoredSettings({ ...before, ...defined(command), price });
  if (namesNewField(printerFields, settings) && !isEveryBoxUpdated(view)) return refuse("upgrade-under-way");
  // Keep the version if no setting changed, as when only the capabilities are refreshed.
  const isSame =
    before !== undefined && JSON.stringify(toStoredSettings(before)) === JSON.stringify(settings);
  // Fields that a later version wrote are kept.
  const unknown = Object.entries(before ?? {}).filter(([field]) => !Object.hasOwn(printerFields, field));
  putPrinter(view, {
    ...Object.fromEntries(unknown),
    ...carryMeasurementsOver(command, before, isSame && !command.keepsDevice),
    name: command.printer,
    uri: command.uri,
    price,
    version: isSame ? (before.version ?? 1) : nextVersion(before),
    ...settings,
  });
  if (before && compareDevices(before.identity, command.answering) === "same")
    moveCopiers(command, view, before);
  return auditChange(view, command, "printer set", command.printer, command.uri);
}

/** Stores a printer with its capabilities narrowed to its habits and its operator's choice of a format. */
function putPrinter(view: View, printer: Printer): void {
  const capabilities = printer.capabilities && applyHabits(printer.capabilities, printer);
  view.put(keys.printer(printer.name), { ...printer, ...defined({ capabilities }) });
}

/** Returns what is known of the printer's device, unless the command means another device. */
function carryMeasurementsOver(
  command: Command<"set-printer">,
  before: Printer | undefined,
  acceptsDevice: boolean,
): Partial<Printer> {
  const restored = {
    ...pickCountingFields(command),
    ...defined({ calibration: command.calibration, habits: command.habits, ownPrints: before?.ownPrints }),
  };
  if (!before) return restored;
  const { formerModel, ...measured } = withoutEdited(before, printerFields);
  const { identity } = measured;
  const device = compareDevices(identity, command.answering);
  // Each protocol has its own capabilities, and its own way to count.
  const isKept =
    before.uri === command.uri
      ? !(acceptsDevice && identity && command.answering && device !== "same")
      : device === "same" && protocolOf(before.uri) === protocolOf(command.uri);
  if (!isKept) return restored;
  return acceptsDevice ? measured : { ...measured, ...defined({ formerModel }) };
}

/** A copier that moves keeps its trial, its panel and its counters. */
function moveCopiers(command: Command<"set-printer">, view: View, before: Printer): void {
  const address = deviceOf(command);
  if (address === deviceOf(before)) return;
  for (const name of command.copiers ?? []) {
    const copier = view.get(keys.copier(name));
    if (copier?.address.toLowerCase() !== deviceOf(before)) continue;
    view.put(keys.copier(name), { ...copier, address, version: nextVersion(copier) });
    auditChange(view, command, "copier set", name, copier.interface);
  }
}

const pickCountingFields = ({
  evidence,
  countsNothing,
}: Pick<Printer, "evidence" | "countsNothing">): Partial<Printer> =>
  evidence ? { evidence } : countsNothing ? { countsNothing } : {};

/** Whether a different model now answers at the printer's address. */
const isAnotherModel = ({ capabilities: before }: Printer, now: Capabilities | undefined): boolean =>
  !isSameModel(before?.makeModel ?? "", now?.makeModel ?? "");

/** If the printer reports a different model than before, its earlier calibration and its habits are discarded. */
function reportPrinter(command: Command<"report-printer">, view: View): Done | Refusal {
  const before = view.get(keys.printer(command.printer));
  if (!before) return notFound("printer", command.printer);
  const { capabilities } = command;
  const { evidence: _1, countsNothing: _2, formerModel: _3, habits: _4, calibration: _5, ...rest } = before;
  const isMeasured = command.evidence !== undefined || command.countsNothing !== undefined;
  const change = command.habits?.uri === before.uri ? command.habits : {};
  const habits = changeHabits(isAnotherModel(before, capabilities) ? [] : before.habits, change);
  putPrinter(view, {
    ...rest,
    ...(habits.length > 0 ? { habits } : {}),
    ...(capabilities ? { capabilities } : {}),
    ...describeCalibration(command, before),
    ...describeDevice(command, before, isMeasured),
    ...addOwnPrint(command, before, view),
  });
  view.addToCount(keys.config, 1);
  return done;
}

/** Keeps a printer's record small, even if a script prints test pages all day. */
const maxOwnPrints = 100;

function addOwnPrint(
  { ownPrint }: Command<"report-printer">,
  { ownPrints = [] }: Printer,
  view: View,
): Pick<Printer, "ownPrints"> {
  if (!ownPrint) return {};
  const recent = ownPrints.filter(({ at }) => at > view.at - counterRetentionMs);
  return { ownPrints: [...recent, { ...ownPrint, at: view.at }].slice(-maxOwnPrints) };
}

/** A printer that a person has contradicted is no longer calibrated. Any other failure leaves its way of counting. */
function describeCalibration(
  command: Command<"report-printer">,
  before: Printer,
): PageEvidence & Pick<Printer, "calibration"> {
  const earlier = isAnotherModel(before, command.capabilities) ? undefined : before;
  const isMeasured = command.evidence !== undefined || command.countsNothing !== undefined;
  const counting = pickCountingFields(isMeasured ? command : (earlier ?? {}));
  const calibration = command.calibration ?? earlier?.calibration ?? "none";
  if (calibration === "none") return counting;
  return isContradicted(calibration) ? { calibration } : { ...counting, calibration };
}

/** A change of model is remembered until the printer is calibrated, or the former model is back. */
function describeDevice(
  { capabilities: now, found }: Command<"report-printer">,
  before: Printer,
  isCalibrated: boolean,
): Pick<Printer, "identity" | "formerModel"> {
  const known = before.capabilities && asAnnounced(before.capabilities);
  const isChanged =
    known?.askedAt !== 0 &&
    (isAnotherModel(before, now) || (now !== undefined && now.color !== known?.color));
  const former = before.formerModel ?? (isChanged ? known?.makeModel : undefined);
  return defined({
    identity: before.identity ?? (found?.uri === before.uri ? identityOf(found.identity) : undefined),
    formerModel: isCalibrated || former === "" || former === now?.makeModel ? undefined : former,
  });
}

function removePrinter(command: Command<"remove-printer">, view: View): Done | Refusal {
  const removed = view.get(keys.printer(command.printer));
  if (!removed) return notFound("printer", command.printer);
  const { leavesQueues, successor } = command;
  // Its queues may be those of other sites.
  if (leavesQueues && findLimitedReach(command, "printers.change", view))
    return refuse("account-authorization-failed");
  view.delete(keys.printer(command.printer));
  if (successor !== undefined) {
    const next = view.get(keys.printer(successor));
    if (!next) return notFound("printer", successor);
    if (next.site !== removed.site) return badInput("successor", "other-site");
  }
  endAlerts(view, { kind: "printer", name: command.printer });
  return auditChange(view, command, "printer removed", command.printer);
}
