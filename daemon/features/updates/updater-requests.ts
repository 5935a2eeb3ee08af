// The files through which the daemon and the root-owned updater communicate: the daemon's request and
// the updater's status.
import { readFile } from "node:fs/promises";
import { join } from "node:path";
import { z } from "zod";
import { parseJsonFile, type Stored, storedObject, storedText } from "#runtime/formats/json-file.ts";
import { type BundleProblem, isOlderRelease, type Release } from "#update-format/bundle.ts";
import type { TrialFailure } from "./boot-health-check.ts";

/** The folder for update files, owned by the daemon. */
export const updateFolder = "/var/lib/quoin/updates";
export const updateRequestFile = "order.json";
/** The updater's status file, owned by root and world-readable. */
export const updateStateFile = "/var/lib/quoin-system/update.json";
/** Lies beside the status file from the beginning of an installation on an inner disk. The copy does not get it. */
export const installationMark = "installation-begun";

/** What the daemon can ask for besides an update. `disk` is the id of an inner disk. */
export type MachineAct = { readonly act: "shut-down" } | { readonly act: "install"; readonly disk: string };
/** Holds only until the machine stops, so that a power cut leaves nothing to be carried out later. */
export type MachineRequest = MachineAct & { readonly bootId: string };

export function parseMachineRequest(text: string): MachineRequest | undefined {
  const request = JSON.parse(text) as MachineRequest | UpdateRequest;
  return "act" in request ? request : undefined;
}

export interface UpdateRequest {
  /** The path of the update file, which is deleted afterwards. */
  readonly file: string;
  readonly trialMinutes: number;
}

/**
 * The longest time, in minutes, that an update is allowed to stay on trial (being checked before it is kept
 * or rolled back). The trial must end while a rollback is still possible. Ten minutes after the last box is
 * updated, the cluster enables the new version's features (it raises its feature level), and from then on no
 * box can roll back.
 */
const maxTrialMinutes = 8;

/**
 * Parses a request to install an update. `trialMinutes`, the time that the new system gets to prove that it
 * works, is clamped to the allowed range. Throws unless the request names a file in the update folder.
 */
export function parseUpdateRequest(text: string): UpdateRequest {
  const { file, trialMinutes } = JSON.parse(text) as Partial<UpdateRequest>;
  if (typeof file !== "string" || !/^\/var\/lib\/quoin\/updates\/[\w-]+\.update$/.test(file))
    throw new Error("the order names no update");
  const minutes = Number(trialMinutes ?? 5);
  return {
    file,
    trialMinutes: Math.min(maxTrialMinutes, Math.max(1, Number.isFinite(minutes) ? minutes : 5)),
  };
}

const release = z.object({ version: z.string(), built: z.number(), edition: z.string().exactOptional() });

/** Reads the release of the image whose own files are in `folder`. */
export const readRelease = async (folder: string): Promise<Release> =>
  parseJsonFile("release.json", await readFile(join(folder, "release.json")), release);

export const updateState = release.exactPartial().extend({
  state: z.enum(["writing", "trying", "installed", "went-back", "refused", "failed"]),
  /** When this state was reached, in ms since 1970. */
  at: z.number(),
  refused: storedText<BundleProblem>().exactOptional(),
  /** Why the update was rolled back. */
  lacks: z.array(storedObject<TrialFailure>()).exactOptional(),
  problem: z.string().exactOptional(),
});
export type UpdateState = Stored<typeof updateState>;

/**
 * Says whether to install an automatic update: only if it is newer than the running release and was not the
 * last one tried.
 */
export function isWorthTrying(release: Release, running: Release, last: UpdateState | undefined): boolean {
  const isLast = last !== undefined && last.version === release.version && last.built === release.built;
  return !isLast && isOlderRelease(running, release);
}
