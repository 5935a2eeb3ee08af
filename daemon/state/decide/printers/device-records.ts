// Deletes what the extras keep about a printer or a copier that is removed.
import type { Key } from "#state/storage/keys.ts";
import { extraRecords } from "#state/storage/record-list.ts";
import type { View } from "#state/storage/transaction-view.ts";

/** `device` is a printer's name, or `copier:NAME`. */
export function deleteDeviceRecords(view: View, device: string): void {
  for (const [prefix, { endsWithDevice }] of extraRecords)
    if (endsWithDevice) view.delete(`${prefix}${device}` as Key);
}
