// Describes the contents of a past release's data directories, and the settings that they were made with.

import { systemClock } from "#runtime/clock.ts";
import { hallConfig } from "#test/e2e/support/box-process.ts";
import { preloadFaketime } from "#test/setup/tools.ts";

export interface ReleasedData {
  /** Creation time, in ms since 1970. Held documents expire a year later. */
  readonly madeAt: number;
  readonly people: readonly {
    readonly login: string;
    readonly card: string;
    readonly pin: string;
    readonly code: string;
    readonly password: string;
    readonly balance: number;
  }[];
  readonly ended: readonly { readonly number: number; readonly ended: string; readonly charged: number }[];
  readonly waiting: readonly {
    readonly number: number;
    readonly login: string;
    readonly title: string;
    readonly impressions: number;
    readonly price: number;
  }[];
  /** Number of ledger rows. The last row's hash covers all earlier ones. */
  readonly rows: number;
  readonly head: string;
}

export interface ReleasedCluster extends Pick<ReleasedData, "madeAt" | "rows" | "head"> {
  readonly level: number;
  /** The movements in the journal of the box that is cut off. */
  readonly unbooked: readonly { readonly kind: string; readonly login: string; readonly amount: number }[];
  /** Each person's balance once the journal is booked. */
  readonly balances: Readonly<Record<string, number>>;
  readonly secrets: Readonly<Record<"library" | "provider" | "source" | "webhook", string>>;
}

export const releasedConfig = `${hallConfig}spool:\n  holdHours: 8760\n`;

/**
 * Returns an environment that sets the box's clock to the time when the test data was made. With the real
 * time, the held documents in that data would expire once they are a year old.
 */
export function timeOf({ madeAt }: Pick<ReleasedData, "madeAt">): Readonly<Record<string, string>> {
  const seconds = Math.ceil((madeAt - systemClock.now()) / 1000);
  return { ...preloadFaketime(), FAKETIME: `${seconds < 0 ? "" : "+"}${seconds}s` };
}
