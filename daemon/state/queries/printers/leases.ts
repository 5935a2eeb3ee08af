// Queries about leases.
import type { PrinterName } from "../../../domain/ids.ts";
import type { Lease } from "../../../domain/printers/lease.ts";
import { keys } from "../../keys.ts";
import { findLeasedDevice, type LeasedDevice } from "../../leased-device.ts";
import type { StateReader } from "../../reader.ts";
import { isCopierInScope } from "./copiers.ts";
import type { OperatorScope, QueryTable } from "../query-table.ts";

export interface LeaseOfDevice {
  readonly lease: Lease;
  /** Undefined once the device was removed. */
  readonly device: LeasedDevice | undefined;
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
      const lease = state.get(keys.lease(query.device));
      return lease && addDevice(state, lease);
    },
    scope: { filter: (found, scope) => (found && isLeaseInScope(found, scope) ? found : undefined) },
  },
};

const addDevice = (state: StateReader, lease: Lease): LeaseOfDevice => ({
  lease,
  device: findLeasedDevice(state, lease.printer),
});

function isLeaseInScope({ device }: LeaseOfDevice, scope: OperatorScope): boolean {
  if (!device) return false;
  return device.copier
    ? isCopierInScope(device.copier, scope)
    : scope.includesPrinter(device.name as PrinterName);
}
