// Runs etcd for this box alone, in steps of a start that need its store before the box runs.
import { startVoter } from "../../cluster/index.ts";
import type { Config } from "../../config/index.ts";
import type { Clock } from "../runtime/clock.ts";
import { Fault } from "../runtime/faults.ts";
import type { Log } from "../runtime/log.ts";
import { memberOf } from "./member.ts";
import type { StoredRole } from "./box-role.ts";
import type { VoterStore } from "./role-transition.ts";

interface Parts {
  readonly data: string;
  readonly config: Config;
  /** The program. */
  readonly etcd: string | undefined;
  readonly clock: Clock;
  readonly log: Log;
  readonly kill: (pid: number) => void;
}

/** etcd starts within a second, and within some more on a busy card. */
const serveMs = 60_000;

export async function serveHere(
  { data, config, etcd, clock, log, kill }: Parts,
  place: StoredRole,
): Promise<VoterStore> {
  if (etcd === undefined)
    throw new Fault("config-invalid", "there is no etcd: npm run etcd, or name one with QUOIN_ETCD", {
      retry: "never",
    });
  const voter = await startVoter({ binary: etcd, member: memberOf(data, config, place), kill, clock, log });
  const late = clock
    .sleep(serveMs)
    .then(() => Promise.reject(new Fault("store-unavailable", "etcd does not serve", { retry: "later" })));
  try {
    await Promise.race([voter.store.ready, late]);
    if (place.step === "alone") await voter.membership.keepOnly(place.node);
    return voter;
  } catch (error) {
    await voter.close();
    throw error;
  }
}
