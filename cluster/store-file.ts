// The file of this box's etcd: its size, its alarms, and giving back what was compacted.
import type { EtcdClient } from "./etcd-client.ts";

/** Sizes of an etcd's file, in bytes. */
export interface StoreSize {
  /** Size of the file in bytes; it counts against the limit. */
  readonly file: number;
  /** Bytes in use; the rest is written over, or given back by a defragmentation. */
  readonly used: number;
  /** etcd accepts nothing more from here on. */
  readonly limit: number;
}

export interface StoreFile {
  /** Last known size; undefined before the first look. */
  size(): StoreSize | undefined;
  /** Looks now. `full`: a member of the cluster has reached its limit, and all refuse what would be written. */
  look(): Promise<StoreSize & { readonly full: boolean }>;
  /** Gives free room back to the disk, and answers the size then. This member answers nothing while it runs, for a second or more. */
  defragment(): Promise<StoreSize>;
  /** Lets the members accept writes again. One that has no room raises its alarm anew. */
  reopen(): Promise<void>;
}

/** etcd's number for "no space" (rpc.proto, AlarmType). */
const noSpace = 1;

/** Gives access to the file of the etcd behind `client`; `limit` is its quota in bytes. */
export function storeFile(client: EtcdClient, limit: number): StoreFile {
  let size: StoreSize | undefined;
  const look = async (): Promise<StoreSize & { full: boolean }> => {
    const { dbSize, dbSizeInUse, errors } = await client.status();
    size = { file: Number(dbSize), used: Number(dbSizeInUse), limit };
    return { ...size, full: errors.some((error) => error.includes("NOSPACE")) };
  };
  return {
    size: () => size,
    look,
    defragment: async () => {
      await client.defragment();
      const { full: _full, ...now } = await look();
      return now;
    },
    reopen: async () => {
      for (const alarm of await client.alarms()) if (alarm.alarm === noSpace) await client.disarm(alarm);
    },
  };
}
