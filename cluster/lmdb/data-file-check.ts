// Checks the data file in a child process before the embedded store opens it, and quarantines it if it is
// damaged.

import { fork } from "node:child_process";
import { existsSync, mkdirSync, readdirSync, renameSync, statSync, writeFileSync } from "node:fs";
import { getCompileCacheDir } from "node:module";
import { join } from "node:path";
import { fileURLToPath } from "node:url";
import { readWitness } from "../members/witness.ts";
import { StoreDamaged, StoreUnavailable } from "../store.ts";
import type { ScanProblem, StoreContents } from "./scan-child.ts";

/** Path of the LMDB file in a store's directory. */
export const dataFilePath = (directory: string): string => join(directory, "store.lmdb");
/** Path of the witness file, which lies beside the data file and records the newest acknowledged revision. */
export const witnessFilePath = (directory: string): string => join(directory, "store.witness");

const remedy = "Restore a backup with: quoin restore FILE";

/** What a data file holds, or what is wrong with it. Undefined if there is no file. */
export type ScanResult = StoreContents | ScanProblem | undefined;

export async function scanDataFile(directory: string): Promise<ScanResult> {
  const [file, witness] = [dataFilePath(directory), witnessFilePath(directory)];
  const isAbsent = !existsSync(file) || (statSync(file).size === 0 && readWitness(witness) === undefined);
  return isAbsent ? undefined : runScan(file, witness);
}

/** The newest revision that the store is known to have acknowledged, also if its file is in quarantine. */
export const readAcknowledged = (directory: string): number =>
  Math.max(
    ...["", ...listQuarantines(directory).slice(-1)].map(
      (folder) => readWitness(witnessFilePath(join(directory, folder))) ?? 0,
    ),
  );

/**
 * Returns the contents of an intact data file, or undefined if there is no file yet. Moves a
 * damaged file into `quarantine-<n>` and throws {@link StoreDamaged}. Every later start throws the same
 * error, because starting with an empty store would hide the loss. That ends when a restore (`restoring` is
 * true) creates a new file. Throws {@link StoreUnavailable} and moves nothing if the check did not finish.
 */
export function acceptScan(
  directory: string,
  result: ScanResult,
  restoring: boolean,
): StoreContents | undefined {
  const file = dataFilePath(directory);
  if (result === undefined) {
    const quarantine = listQuarantines(directory).at(-1);
    if (restoring) return undefined;
    if (quarantine !== undefined)
      throw new StoreDamaged(
        `The data file was damaged and is kept in ${join(directory, quarantine)}. ${remedy}`,
      );
    if (existsSync(witnessFilePath(directory)))
      throw new StoreDamaged(`The data file ${file} is gone, but it once held data. ${remedy}`);
    return undefined;
  }
  if ("unread" in result)
    throw new StoreUnavailable(
      `The data file ${file} could not be checked: ${result.unread}. Nothing was changed; start again`,
    );
  if (!("damaged" in result)) return result;
  const quarantine = quarantineDataFile(directory, result.damaged);
  throw new StoreDamaged(
    `The data file is damaged: ${result.damaged}. It was moved to ${quarantine}. ${remedy}`,
  );
}

function quarantineDataFile(directory: string, reason: string): string {
  const quarantine = join(directory, `quarantine-${listQuarantines(directory).length + 1}`);
  mkdirSync(quarantine);
  for (const file of [dataFilePath(directory), witnessFilePath(directory)])
    if (existsSync(file)) renameSync(file, join(quarantine, file.slice(directory.length + 1)));
  writeFileSync(join(quarantine, "why.txt"), `${reason}\n`);
  return quarantine;
}

export const listQuarantines = (directory: string): string[] =>
  readdirSync(directory)
    .filter((name) => /^quarantine-\d+$/.test(name))
    .sort((a, b) => Number(a.slice(11)) - Number(b.slice(11)));

const scanner = fileURLToPath(new URL("./scan-child.ts", import.meta.url));
/** Checking 100 000 keys takes 0.5 s on two slow cores, so only an unusable disk reaches this timeout. */
const scanTimeoutMs = 120_000;
/**
 * Signals that kill the checking process when the file or its disk is unreadable. Any other signal came from
 * outside and says nothing about the file.
 */
const damageSignals = new Set<NodeJS.Signals | null>(["SIGSEGV", "SIGBUS"]);

/** Scans a data file in a child process. Returns its contents, the damage found, or why the scan failed. */
function runScan(file: string, witness: string): Promise<StoreContents | ScanProblem> {
  return new Promise((resolve) => {
    const cache = getCompileCacheDir();
    const child = fork(scanner, [file, witness], {
      env: cache === undefined ? {} : { NODE_COMPILE_CACHE: cache },
      execArgv: [],
      timeout: scanTimeoutMs,
      // Use a separate process group, so that a Ctrl-C that stops the box does not also kill the check and
      // get reported as a problem with the file.
      detached: true,
      stdio: ["ignore", "ignore", "inherit", "ipc"],
    });
    let result: StoreContents | ScanProblem | undefined;
    child.on("message", (message) => {
      result = message as StoreContents | ScanProblem;
    });
    child.on("error", (error) => resolve({ unread: `the check could not be started (${error.message})` }));
    child.on("close", (code, signal) => resolve(result ?? toScanProblem(code, signal)));
  });
}

const toScanProblem = (code: number | null, signal: NodeJS.Signals | null): ScanProblem =>
  damageSignals.has(signal)
    ? { damaged: `the check of the file crashed (${signal})` }
    : { unread: `the check was ended (${signal ?? `exit ${code}`})` };
