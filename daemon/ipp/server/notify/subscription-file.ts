// Keeps subscriptions in one small file of this box, so that they outlast its restarts as their leases and jobs do (RFC 3995). A client
// whose subscription was made in the moment of a crash hears that it is gone, and makes a new one.
import { readFile } from "node:fs/promises";
import { z } from "zod";
import { isName, type QueueName, type UserId } from "../../../domain/ids.ts";
import { writeBehind } from "../../../runtime/files.ts";
import type { Log } from "../../../runtime/log.ts";
import { events } from "./events.ts";

const lasting = z.object({
  id: z.int(),
  queue: z.custom<QueueName>((name) => typeof name === "string" && isName(name)),
  /** Its number, of a subscription to one job. */
  job: z.int().exactOptional(),
  events: z.array(z.enum(events)),
  language: z.string(),
  /** The client's `notify-user-data`, in base64. */
  userData: z.string().exactOptional(),
  userAgent: z.string().exactOptional(),
  by: z.object({
    address: z.string(),
    named: z.string(),
    user: z.custom<UserId>((id) => typeof id === "string").exactOptional(),
  }),
  granted: z.int(),
  /** ms since 1970. */
  endsAt: z.number(),
  /** Higher than any that was given. */
  sequence: z.int(),
});
export type StoredSubscription = z.output<typeof lasting>;

export interface SubscriptionStorage {
  /** Subscriptions from before the start. */
  readonly earlier: readonly StoredSubscription[];
  save(all: () => readonly StoredSubscription[]): void;
  close(): Promise<void>;
}

/** Opens the file of subscriptions: reads those of the last run, and writes changes in the background. */
export async function keepSubscriptions(path: string, log: Log): Promise<SubscriptionStorage> {
  const text = await readFile(path, "utf8").catch(() => "[]");
  const file = writeBehind(path, (error) => log.warn("subscriptions cannot be written", { error }));
  return {
    earlier: read(text, log),
    save: (all) => file.write(() => JSON.stringify(all())),
    close: () => file.written(),
  };
}

function read(text: string, log: Log): readonly StoredSubscription[] {
  try {
    return z.array(lasting).parse(JSON.parse(text));
  } catch (error) {
    log.warn("subscriptions cannot be read: their clients make new ones", { error });
    return [];
  }
}
