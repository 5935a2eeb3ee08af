// Hands requests to this box's root-owned updater, and reads what became of them.
import { existsSync } from "node:fs";
import { link, readFile, rm } from "node:fs/promises";
import { dirname, join } from "node:path";
import { type Refusal, refuse } from "#domain/refusal.ts";
import { isFault } from "#runtime/faults.ts";
import { makeDirectory, replaceFile } from "#runtime/files.ts";
import { readJsonFile } from "#runtime/formats/json-file.ts";
import { readBootId } from "#runtime/machine.ts";
import { type BundleHeader, findReleaseProblem, type Release } from "#update-format/bundle.ts";
import { listInnerDisks } from "./inner-disks.ts";
import type { DiskView, InnerDisk } from "./routes/disk.ts";
import {
  checkUpdateFile,
  type FileProblem,
  loadUpdateKeys,
  refuseFile,
  saveUpdateFile,
} from "./update-files.ts";
import {
  installationMark,
  type MachineAct,
  parseMachineRequest,
  readRelease,
  type UpdateRequest,
  type UpdateState,
  updateRequestFile,
  updateState,
  updateStateFile,
} from "./updater-requests.ts";

export interface Updates {
  /**
   * Returns the release of the running appliance image. Returns undefined if this machine is not an
   * appliance; the host operating system then takes care of updates.
   */
  running(): Promise<Release | undefined>;
  /** The progress or result of the latest update. */
  state(): Promise<UpdateState | undefined>;
  /** Verifies an update file and requests its installation. The box reboots a few minutes later. */
  take(document: AsyncIterable<Uint8Array>): Promise<Release | Refusal>;
  innerDisks(): Promise<InnerDisk[]>;
  /** The state of an installation on an inner disk. One that has succeeded leaves none. */
  installation(): Promise<DiskView["installation"]>;
  request(act: MachineAct): Promise<Refusal | undefined>;
}

type Permit = () => Promise<Refusal | undefined>;
/** Writes a request into the updater's folder, unless the updater is busy or a permit refuses. */
type Order = (
  write: (directory: string) => Promise<void>,
  ...permits: (Permit | undefined)[]
) => ReturnType<Permit>;

/** What a rollout needs in addition. */
export interface Installer extends Updates {
  check(file: string): Promise<BundleHeader | FileProblem>;
  /** Requests the installation of a checked file, which stays where it is. `takeTurn` has the last word. */
  install(file: string, takeTurn: Permit): Promise<Refusal | undefined>;
  /** True from before the other voters are asked until the new system is kept or rolled back. */
  isInstalling(): Promise<boolean>;
}

export interface UpdateParts {
  /** The folder for update files and install requests. Undefined if this machine is not an appliance. */
  readonly directory: string | undefined;
  readonly trialMinutes: () => number;
  readonly architecture: string;
  /** Refuses while the cluster cannot do without this box. */
  readonly checkVoters?: Permit;
  /** Folder with the image's `release.json`, and the keys that it trusts. */
  readonly system?: string;
  readonly stateFile?: string;
  readonly innerDisks?: Updates["innerDisks"];
}

/** The updater makes each new file readable only after it has written it. */
const readUpdateState = (file: string): Promise<UpdateState | undefined> =>
  readJsonFile(file, updateState).catch((error: unknown) =>
    isFault(error) ? Promise.reject(error) : undefined,
  );

/** Says whether this machine runs a new system that the updater has not confirmed yet. */
export const isOnTrial = async (): Promise<boolean> =>
  (await readUpdateState(updateStateFile))?.state === "trying";

export function openUpdates(parts: UpdateParts): Installer {
  const {
    directory,
    trialMinutes,
    architecture,
    checkVoters,
    system = "/usr/lib/quoin-system",
    stateFile = updateStateFile,
  } = parts;
  let isReceiving = false;
  let isOrdering = false;
  const running = async (): Promise<Release | undefined> =>
    directory === undefined ? undefined : readRelease(system);
  const state = (): Promise<UpdateState | undefined> => readUpdateState(stateFile);
  const check: Installer["check"] = async (file) =>
    checkUpdateFile(file, directory === undefined ? undefined : await loadUpdateKeys(system));

  const isUpdaterBusy = async (): Promise<boolean> => {
    if (directory === undefined) return false;
    // The request is looked at first, because the updater deletes it only after it has written its status.
    if (existsSync(join(directory, updateRequestFile))) return true;
    const last = await state();
    return last?.state === "writing" || last?.state === "trying";
  };

  const order: Order = async (write, ...permits) => {
    if (directory === undefined) return refuse("update-by-system");
    if (isOrdering) return refuse("update-under-way");
    isOrdering = true;
    try {
      if (await isUpdaterBusy()) return refuse("update-under-way");
      for (const permit of permits) {
        const refusal = await permit?.();
        if (refusal) return refusal;
      }
      await write(directory);
      return undefined;
    } finally {
      isOrdering = false;
    }
  };

  const install = (source: string, takeTurn?: Permit): Promise<Refusal | undefined> =>
    order((folder) => writeRequest(folder, source, trialMinutes()), checkVoters, takeTurn);

  const take: Updates["take"] = async (document) => {
    const current = await running();
    if (directory === undefined || current === undefined) return refuse("update-by-system");
    if ((await isUpdaterBusy()) || isReceiving) return refuse("update-under-way");
    isReceiving = true;
    const file = join(directory, "upload.part");
    try {
      await makeDirectory(directory);
      const header = (await saveUpdateFile(file, document)) ?? (await check(file));
      if (typeof header === "string") return refuseFile(header);
      const problem = findReleaseProblem(header, { ...current, architecture });
      if (problem !== undefined) return refuseFile(problem);
      return (await install(file)) ?? { version: header.version, built: header.built };
    } finally {
      await rm(file, { force: true }).finally(() => (isReceiving = false));
    }
  };

  const isInstalling = async (): Promise<boolean> => isOrdering || isUpdaterBusy();
  const machine = openMachineRequests({ ...parts, stateFile }, order);
  return { running, state, take, check, install, isInstalling, ...machine };
}

function openMachineRequests(
  {
    directory,
    stateFile,
    checkVoters,
    innerDisks = listInnerDisks,
  }: UpdateParts & { readonly stateFile: string },
  order: Order,
): Pick<Updates, "innerDisks" | "installation" | "request"> {
  const installation: Updates["installation"] = async () => {
    if (directory === undefined) return undefined;
    const text = await readFile(join(directory, updateRequestFile), "utf8").catch(() => "{}");
    if (parseMachineRequest(text)?.act === "install") return "running";
    return existsSync(join(dirname(stateFile), installationMark)) ? "failed" : undefined;
  };

  const request: Updates["request"] = async (act) => {
    if (directory === undefined) return refuse("not-an-appliance");
    const write = async (): Promise<void> => {
      await makeDirectory(directory);
      await replaceFile(
        join(directory, updateRequestFile),
        JSON.stringify({ ...act, bootId: await readBootId() }),
      );
    };
    if (act.act === "shut-down") return order(write);
    const checkDisk: Permit = async () =>
      (await innerDisks()).some(({ id, neededBytes }) => id === act.disk && !neededBytes)
        ? undefined
        : refuse("disk-not-offered");
    return order(write, checkDisk, checkVoters);
  };

  return { innerDisks, installation, request };
}

/** The updater deletes the file that it is given, so it gets a link. */
async function writeRequest(directory: string, source: string, trialMinutes: number): Promise<void> {
  const file = join(directory, "quoin.update");
  await rm(file, { force: true });
  await link(source, file);
  await replaceFile(
    join(directory, updateRequestFile),
    JSON.stringify({ file, trialMinutes } satisfies UpdateRequest),
  );
}
