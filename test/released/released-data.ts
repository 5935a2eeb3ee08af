// Describes the contents of a past release's data directory, and the settings that it was made with.
import { hallConfig } from "../e2e/box-process.ts";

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

export const releasedConfig = `${hallConfig}spool:\n  holdHours: 8760\n`;
