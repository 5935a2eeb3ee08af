// The offline journal's auxiliary files. The checkpoint file records where the journal starts. The witness
// file records how far the journal is known to have been written to disk. A third file records why the
// journal was taken out of use (quarantined), if it was.
import { type ChainPosition, hashText } from "./journal-lines.ts";

export const checkpointName = "checkpoint.json";
export const witnessName = "witness.json";
export const quarantineName = "quarantine.json";

/** The position up to which journal entries were deleted, and the running totals of those deleted entries. */
export interface Checkpoint extends ChainPosition {
  readonly sum: unknown;
}

export interface Quarantine {
  /**
   * `damaged`: the files are inconsistent. `shorter`: the cluster has booked more entries than exist here.
   * `forked`: the cluster has a different entry at the same position. `forgotten`: a restored cluster needs
   * entries that were deleted.
   */
  readonly why: "damaged" | "shorter" | "forked" | "forgotten";
  /** Number of the entry at which the damage shows. */
  readonly sequence: number;
  /** Sequence number of the journal's last entry. */
  readonly last: number;
}

/** Encodes a checkpoint as JSON, with its hash. */
export const encodeCheckpoint = (checkpoint: Checkpoint): string => {
  const text = JSON.stringify(checkpoint);
  return JSON.stringify({ checkpoint, hash: hashText(text) });
};

/** Decodes a checkpoint, or returns undefined if it is damaged. */
export function readCheckpoint(text: string): Checkpoint | undefined {
  try {
    const { checkpoint, hash } = JSON.parse(text) as { checkpoint: Checkpoint; hash: string };
    return hashText(JSON.stringify(checkpoint)) === hash ? checkpoint : undefined;
  } catch {
    return undefined;
  }
}

/**
 * Reads the sequence number that the journal is known to have reached. Returns 0 if the file is empty or was
 * torn by a power cut.
 */
export function readWitness(text: string): number {
  try {
    const { sequence } = JSON.parse(text) as { sequence?: unknown };
    return Number.isSafeInteger(sequence) ? (sequence as number) : 0;
  } catch {
    return 0;
  }
}
