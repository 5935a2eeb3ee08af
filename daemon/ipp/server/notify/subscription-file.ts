// Stores IPP subscriptions in a small local file, so that they survive a restart of the box (RFC 3995). A
// subscription made just before a crash may be lost; its client gets "not found" and subscribes again.
import { z } from "zod";
import { isName, type QueueName, type UserId } from "#domain/ids.ts";
import { writeBehind } from "#runtime/files.ts";
import { readDispensableFile, type Stored, storedText } from "#runtime/formats/json-file.ts";
import type { Log } from "#runtime/logs/log.ts";
import { eventNames } from "./events.ts";

const storedSubscriptionSchema = z.object({
  id: z.int(),
  queue: z.custom<QueueName>((name) => typeof name === "string" && isName(name)),
  /** The job's number, if the subscription is to one job. */
  job: z.int().exactOptional(),
  events: z.array(z.enum(eventNames)),
  language: z.string(),
  /** The client's `notify-user-data`, in base64. */
  userData: z.string().exactOptional(),
  userAgent: z.string().exactOptional(),
  by: z.object({
    address: z.string(),
    named: z.string(),
    tokenHash: z.string().exactOptional(),
    user: storedText<UserId>().exactOptional(),
  }),
  granted: z.int(),
  /** When the subscription expires, in ms since 1970. */
  endsAt: z.number(),
  /**
   * A number higher than the sequence number of any event notification issued so far for this subscription.
   */
  sequence: z.int(),
});
export type StoredSubscription = Stored<typeof storedSubscriptionSchema>;

export interface SubscriptionStorage {
  /** The subscriptions that were stored before the box last restarted. */
  readonly earlier: readonly StoredSubscription[];
  save(getSubscriptions: () => readonly StoredSubscription[]): void;
  close(): Promise<void>;
}

/**
 * Opens the file of IPP subscriptions. Loads those that were saved before the box restarted, and writes later
 * changes in the background.
 */
export async function openSubscriptionStorage(path: string, log: Log): Promise<SubscriptionStorage> {
  const file = writeBehind(path, (error) => log.warn("subscriptions cannot be written", { error }));
  return {
    earlier: (await readDispensableFile(path, z.array(storedSubscriptionSchema), log)) ?? [],
    save: (getSubscriptions) => file.write(() => JSON.stringify(getSubscriptions())),
    close: () => file.written(),
  };
}
