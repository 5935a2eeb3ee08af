// Records beside the entries of a journal: where it begins, how far it surely was, and why it is in quarantine.
import { hashText, type ChainPosition } from "./journal-lines.ts";

export const checkpointName = "checkpoint.json";
export const witnessName = "witness.json";
export const quarantineName = "quarantine.json";

/** Entries up to this one are forgotten; what they come to is not. */
export interface Checkpoint extends ChainPosition {
  readonly sum: unknown;
}

export interface Quarantine {
  /**
   * `damaged`: the files contradict themselves. `shorter`: the cluster has more of it. `forked`: it has another entry in the place of one.
   * `forgotten`: it asks for what is no longer kept, since it was restored from an older backup.
   */
  readonly why: "damaged" | "shorter" | "forked" | "forgotten";
  /** Number of the entry at which the damage shows. */
  readonly sequence: number;
  /** The last entry here. */
  readonly last: number;
}

/** Encodes a checkpoint as JSON, with its hash. */
export const checkpointText = (checkpoint: Checkpoint): string => {
  const text = JSON.stringify(checkpoint);
  return JSON.stringify({ checkpoint, hash: hashText(text) });
};

/** Decodes a checkpoint; undefined: it is damaged. */
export function readCheckpoint(text: string): Checkpoint | undefined {
  try {
    const { checkpoint, hash } = JSON.parse(text) as { checkpoint: Checkpoint; hash: string };
    return hashText(JSON.stringify(checkpoint)) === hash ? checkpoint : undefined;
  } catch {
    return undefined;
  }
}

/** Reads the number of the entry that the journal surely reached; 0: none, or unreadable after a power cut. */
export function readWitness(text: string): number {
  try {
    const { sequence } = JSON.parse(text) as { sequence?: unknown };
    return Number.isSafeInteger(sequence) ? (sequence as number) : 0;
  } catch {
    return 0;
  }
}
