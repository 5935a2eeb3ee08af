// The untranslated form of a finding, and helpers shared by the files that produce findings.
import type { FindingView } from "../routes/status.ts";

export interface FindingFacts {
  readonly level: FindingView["level"];
  readonly code: string;
  readonly subject?: string;
  readonly facts?: Readonly<Record<string, string | number>>;
  readonly command?: string;
}

/** The most names that one problem report (finding) lists. The others appear once these are fixed. */
export const maxNamesShown = 5;

/** Returns the command that installs a Debian package. The appliance runs Debian. */
export const buildInstallCommand = (name: string): string => `apt install ${name}`;
