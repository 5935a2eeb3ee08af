// The cluster and its boxes as administrators see them from one box.

export interface ClusterBoxView {
  readonly id: string;
  readonly name: string;
  /** Its place, from the list that it was expected from. */
  readonly place?: string;
  readonly role: "alone" | "voter" | "observer";
  /** The box that answers this. */
  readonly here: boolean;
  /** Commands are decided there now. */
  readonly executor: boolean;
  /** silent: it was asked and did not answer. removed: for ever. */
  readonly state: "reached" | "silent" | "removed";
  readonly addresses: string[];
  readonly version?: string;
  /** An upgrade waits for this box. */
  readonly late: boolean;
  /** Since when upgrades go on without it. */
  readonly passedOver?: number;
  /** Halted: the box prints nothing until an administrator lets it go on: its data is an older copy, or its journal is damaged. */
  readonly halt?: "copy" | "damaged";
  /** Revisions it has not seen yet. */
  readonly behind?: number;
  /** Journal entries it has not brought to the ledger yet. */
  readonly undrained?: number;
  /** Amount set aside for it, over all accounts. */
  readonly setAside?: number;
  /** Overdraft that all users together may make there in one outage. */
  readonly overdraft?: number;
  /** Reserved there for releases whose end it has not told. */
  readonly open?: number;
  /** Store of a voter, in bytes: size of the file, its contents, and the limit from which on nothing more is accepted. */
  readonly storage?: { readonly file: number; readonly used: number; readonly limit: number };
  /** Time of its last answer. */
  readonly seenAt?: number;
  readonly joinedAt?: number;
  readonly removed?: { readonly at: number; readonly reason: string };
  /** Sentence that says what works there now. */
  readonly sentence: string;
}

export interface ClusterView {
  /** alone: this box is in no cluster. */
  readonly role: "alone" | "voter" | "observer";
  /** This box hears the voters. */
  readonly linked: boolean;
  readonly cutOffSince?: number;
  /** Feature level that every box has: raised some minutes after the last one is upgraded. */
  readonly level: number;
  /** State of an upgrade, in a sentence. Absent: none is under way. */
  readonly upgrade?: string;
  /** Number of voters that may fail at once while the others go on. */
  readonly mayFail: number;
  /** Sentence that says what works here now and what waits. */
  readonly sentence: string;
  /** Amounts at boxes that do not answer now: credit set aside there, and the largest overdraft, in ten-thousandths. */
  readonly exposure: { readonly setAside: number; readonly overdraft: number };
  readonly boxes: ClusterBoxView[];
}

/** Only a box that is alone or cut off may take over: a page that was left open must not split a cluster whose voters are back. */
export const mayTakeOver = ({ role, cutOffSince }: ClusterView): boolean =>
  role === "alone" || cutOffSince !== undefined;
