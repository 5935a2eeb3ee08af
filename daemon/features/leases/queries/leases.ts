// Queries about leases.

import type { Period } from "#domain/calendar.ts";
import type { PrinterName } from "#domain/ids.ts";
import { isCopierInScope } from "#state/queries/printers/copiers.ts";
import type { OperatorScope, QueryTable } from "#state/queries/query-table.ts";
import type { StateReader } from "#state/storage/reader.ts";
import { leaseKey } from "../records.ts";
import { type Lease, listMachines } from "../rules/lease.ts";
import { findLeasedDevice, type LeasedDevice } from "./leased-device.ts";

export interface MachineOfLease {
  /** The name that its readings carry. */
  readonly name: string;
  readonly days: Period;
  readonly device: LeasedDevice | undefined;
}

export interface LeaseOfDevice {
  readonly lease: Lease;
  /** Undefined once the device was removed. */
  readonly device: LeasedDevice | undefined;
  /** That device and the others of its pool. */
  readonly machines: readonly MachineOfLease[];
}

export interface LeaseQueries {
  leases: { input: object; answer: readonly LeaseOfDevice[] };
  lease: { input: { device: string }; answer: LeaseOfDevice | undefined };
}

export const leaseQueries: QueryTable<LeaseQueries> = {
  leases: {
    answer: (state) => [...state.scan("/q/lease/")].map((lease) => addDevice(state, lease)),
    scope: { filter: (leases, scope) => leases.filter((each) => isLeaseInScope(each, scope)) },
  },
  lease: {
    answer: (state, query) => {
      const lease = state.get(leaseKey(query.device));
      return lease && addDevice(state, lease);
    },
    scope: { filter: (found, scope) => (found && isLeaseInScope(found, scope) ? found : undefined) },
  },
};

const addDevice = (state: StateReader, lease: Lease): LeaseOfDevice => ({
  lease,
  device: findLeasedDevice(state, lease.printer),
  machines: listMachines(lease).map(({ device: name, ...days }) => ({
    name,
    days,
    device: findLeasedDevice(state, name),
  })),
});

/** A pool shows the readings of all its machines, so an operator must have them all. */
const isLeaseInScope = ({ device, machines }: LeaseOfDevice, scope: OperatorScope): boolean =>
  device !== undefined && machines.every((each) => !each.device || isDeviceInScope(each.device, scope));

function isDeviceInScope(device: LeasedDevice, scope: OperatorScope): boolean {
  return device.copier
    ? isCopierInScope(device.copier, scope)
    : scope.includesPrinter(device.name as PrinterName);
}
