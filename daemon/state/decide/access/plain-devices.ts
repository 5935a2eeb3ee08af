// Keeps the list of the devices that may send documents without TLS.
import { parseAddressRange } from "#domain/access/address-range.ts";
import { maxPlainDevices } from "#domain/access/plain-device.ts";
import type { BoxId } from "#domain/ids.ts";
import { badInput, type Refusal } from "#domain/refusal.ts";
import { keys } from "#state/storage/keys.ts";
import type { View } from "#state/storage/transaction-view.ts";
import {
  type CommandHeader,
  type CommandOf,
  type CommandTable,
  type Done,
  done,
  usualRules,
} from "../command-table.ts";
import { auditChange } from "../printers/setup-changes.ts";

export interface PlainDeviceCommands {
  "set-plain-device": { input: { address: string; isAllowed: boolean }; answer: Done };
  /** Adds the devices that a box has allowed alone: at its update, or while it was cut off. */
  "share-plain-devices": { input: { box: BoxId; addresses: readonly string[] }; answer: Done };
}

export const plainDeviceCommands: CommandTable<PlainDeviceCommands> = {
  "set-plain-device": { decide: setPlainDevice, ...usualRules.operator("settings.change"), isNew: true },
  "share-plain-devices": {
    decide: (command, view) => allow(command, command.addresses, view),
    ...usualRules.ownBox("administrator"),
    repeat: "idempotent",
    isNew: true,
  },
};

function setPlainDevice(
  command: CommandOf<PlainDeviceCommands, "set-plain-device">,
  view: View,
): Done | Refusal {
  if (command.isAllowed) return allow(command, [command.address], view);
  const { [command.address]: removed, ...others } = view.get(keys.plainDevices) ?? {};
  if (removed === undefined) return done;
  view.put(keys.plainDevices, others);
  return auditChange(view, command, "plain device removed", command.address);
}

const isOneAddress = (text: string): boolean => !text.includes("/") && parseAddressRange(text) !== undefined;

function allow(command: CommandHeader, addresses: readonly string[], view: View): Done | Refusal {
  if (!addresses.every(isOneAddress)) return badInput("address", "ip-address");
  const before = view.get(keys.plainDevices) ?? {};
  const added = addresses.filter((address) => before[address] === undefined);
  if (added.length === 0) return done;
  if (Object.keys(before).length + added.length > maxPlainDevices)
    return badInput("address", "too-many", { n: maxPlainDevices });
  view.put(keys.plainDevices, {
    ...before,
    ...Object.fromEntries(added.map((address) => [address, view.at])),
  });
  const named = added.length > 3 ? [...added.slice(0, 3), `+${added.length - 3}`] : added;
  return auditChange(view, command, "plain device allowed", named.join(", "));
}
