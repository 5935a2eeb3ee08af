// Callers of IPP, as far as they are known, and the jobs that they may touch.
import { BlockList, isIP } from "node:net";
import type { UserId } from "../../domain/ids.ts";
import { atLeast, type Job } from "../../domain/job.ts";
import type { Queue } from "../../domain/printing.ts";
import type { User } from "../../domain/user.ts";
import type { PrintService } from "./print-service.ts";

export interface Caller {
  readonly address: string;
  /** `requesting-user-name`: worth something at trusted computers only. */
  readonly named: string;
  /** Proven. */
  readonly user?: UserId;
}

/** Queues, users, and the pages that they have open. */
export type KnownCaller = Pick<PrintService, "query" | "present">;

/** Says whether the queue takes the user names of this address for those of people who signed in there. */
export function trustsNamesFrom(
  { trustedComputers = [] }: Pick<Queue, "trustedComputers">,
  address: string,
): boolean {
  if (trustedComputers.length === 0 || isIP(address) === 0) return false;
  const trusted = new BlockList();
  for (const computer of trustedComputers) {
    const [network = "", prefix] = computer.split("/", 2);
    const family = isIP(network) === 6 ? "ipv6" : "ipv4";
    if (prefix === undefined) trusted.addAddress(network, family);
    else trusted.addSubnet(network, Number(prefix), family);
  }
  return trusted.check(address, isIP(address) === 6 ? "ipv6" : "ipv4");
}

/** Finds the user whom a name in a request means; undefined for an empty or unknown name. */
export function userNamed(named: string, ask: KnownCaller["query"]): User | undefined {
  return named === "" ? undefined : ask({ name: "user-by-name", typed: named, present: true });
}

/**
 * Says whether a caller may see and change a job: the proven owner may, or the connection's own address; at a trusted computer, which
 * people share, the owner alone. Others see that a job exists and its state, and may do nothing.
 */
export function mayTouchAs(caller: Caller, job: Job, service: KnownCaller): boolean {
  const { sender } = job;
  if (caller.user !== undefined && sender.user === caller.user) return true;
  if (sender.address !== caller.address) return false;
  const queue = service.query({ name: "queue", queue: job.queue });
  return (
    queue === undefined || !trustsNamesFrom(queue, caller.address) || isSenderThere(caller, job, service)
  );
}

/** Says whether a caller is the job's owner, by the name that a trusted computer gives. A proof of another person outweighs it. */
function isSenderThere({ address, named, user }: Caller, { sender }: Job, service: KnownCaller): boolean {
  if (user !== undefined) return false;
  const person = named === "" ? service.present(address) : userNamed(named, service.query);
  if (sender.user !== undefined && person?.id === sender.user) return true;
  // Without a sure owner it is its sender's, who still has to bring the document.
  return (sender.user === undefined || !atLeast(sender.strength, "bound")) && sender.named === named;
}
