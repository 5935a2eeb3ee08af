// Ends an upgrade: new features begin some minutes after the last box has them. Until then any box can go back to its former version; from
// then on none can.
import type { FollowedProjection } from "../../cluster/index.ts";
import type { Accounting } from "../accounting.ts";
import { upgradeOf } from "../domain/box.ts";
import type { BoxId } from "../domain/ids.ts";
import { isRefusal } from "../domain/refusal.ts";
import { newerThanThis } from "../identity.ts";
import type { Clock } from "../runtime/clock.ts";
import type { Log } from "../runtime/log.ts";
import { keys } from "../state/keys.ts";

/** Time in which a person who upgrades sees whether everything works. */
const mayGoBackMs = 10 * 60_000;

interface UpgradeParts {
  readonly box: BoxId;
  readonly accounting: Pick<Accounting, "query" | "execute">;
  /** Commands are decided on this box now. */
  readonly decides: () => boolean;
  readonly clock: Pick<Clock, "monotonic">;
  readonly log: Pick<Log, "info">;
}

/** Creates the check that raises the cluster's feature level once every box can do it. The answer is to be called regularly. */
export function endingUpgrades({ box, accounting, decides, clock, log }: UpgradeParts): () => Promise<void> {
  let since: number | undefined;
  return async () => {
    const { newest, late } = upgradeOf(accounting.query({ name: "boxes" }));
    if (!decides() || late.length > 0 || newest <= accounting.query({ name: "level" })) {
      since = undefined;
      return;
    }
    since ??= clock.monotonic();
    if (clock.monotonic() - since < mayGoBackMs) return;
    const raised = await accounting.execute({ name: "raise-level", by: { kind: "box", name: box } });
    if (!isRefusal(raised)) log.info("every box is upgraded: what is new begins", raised);
  };
}

/**
 * Calls `failed`, which must end the box, once the cluster's feature level is beyond its own: a box back from a drawer hears that only now.
 */
export function endWhenOutdated(
  replica: Pick<FollowedProjection, "follow">,
  failed: (error: Error) => void,
): void {
  replica.follow(({ changes }) => {
    const meta = changes.find(({ key }) => key === keys.meta)?.value;
    const problem = meta === undefined ? undefined : newerThanThis(JSON.parse(meta));
    if (problem) failed(problem);
  });
}
