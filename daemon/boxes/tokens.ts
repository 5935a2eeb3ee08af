// Ends join tokens after their time: by the wall clock, by which a box is let in, and by this box's own count since it made them, which
// cannot be set. Tokens of an earlier run cannot be counted, and end before a clock that is set back makes them valid again.
import type { Accounting } from "../accounting.ts";
import { isGoodToken, joinTokenMs } from "../domain/box.ts";
import type { BoxId } from "../domain/ids.ts";
import type { Actor } from "../domain/ledger.ts";
import type { Clock } from "../runtime/clock.ts";
import type { Log } from "../runtime/log.ts";

export interface JoinTokensParts {
  readonly box: BoxId;
  readonly accounting: Pick<Accounting, "query" | "execute">;
  readonly clock: Pick<Clock, "after" | "now">;
  readonly log: Pick<Log, "warn">;
}

export interface JoinTokens {
  /** Made in this life. */
  scheduleExpiry(hash: string, by: Actor): void;
  /** Ends the tokens of earlier runs. */
  endStaleTokens(): Promise<void>;
}

/** Creates the timers that end this box's join tokens, and the clean-up of those from an earlier run. */
export function joinTokens({ box, accounting, clock, log }: JoinTokensParts): JoinTokens {
  const ours = new Set<string>();
  const end = (hash: string, by: Actor) => accounting.execute({ name: "end-join-token", by, hash });
  return {
    scheduleExpiry: (hash, by) => {
      ours.add(hash);
      clock.after(joinTokenMs, () => {
        ours.delete(hash);
        end(hash, by).catch((error: unknown) => log.warn("a join token was not ended", { error }));
      });
    },
    endStaleTokens: async () => {
      for (const token of accounting.query({ name: "join-tokens" })) {
        const { hash, madeBy, invited } = token;
        // A box from a list comes weeks later, after restarts: the wall clock is all there is.
        const isOver = invited ? !isGoodToken(token, clock.now()) : !ours.has(hash);
        if (madeBy === box && isOver) await end(hash, { kind: "box", name: box });
      }
    },
  };
}
