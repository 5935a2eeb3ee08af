// A finding before it is put into words, and what the findings of all subjects share.
import type { FindingView } from "../routes/status.ts";

export interface FindingFacts {
  readonly level: FindingView["level"];
  readonly code: string;
  readonly subject?: string;
  readonly facts?: Readonly<Record<string, string | number>>;
  readonly command?: string;
}

/** Named in one sentence; the others show when these are done. */
export const mostNamed = 5;

/** Command that installs a package on Debian, which the appliance is. */
export const install = (name: string): string => `apt install ${name}`;
