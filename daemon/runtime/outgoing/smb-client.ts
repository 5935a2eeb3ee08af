// Delivers a scan or a backup to a folder on a file server using Samba's smbclient. The document is piped, so
// it never lies unencrypted on the box's disk.
import { type ChildProcess, spawn } from "node:child_process";
import { createHash } from "node:crypto";
import { Readable } from "node:stream";
import { pipeline } from "node:stream/promises";
import { classifyConnectionError, formatConnectionFailure } from "#domain/boxes/connection-failure.ts";
import type { ScanProblem } from "#domain/jobs/scans/scan.ts";
import type { Clock } from "../clock.ts";
import { findProgram } from "../sandbox.ts";

export interface SharedFolderAccess {
  /** `//server/share` */
  readonly share: string;
  readonly port: number;
  /** The path within the share, or "" for its root. */
  readonly folder: string;
  /** `DOMAIN\name`, or a name alone. */
  readonly user: string;
  readonly password: string;
}

export interface FolderFile {
  /** The file name, limited to letters, digits, spaces and `.-_()`; see `toSafeFileName`. */
  readonly name: string;
  /** Names the temporary file. Keep it the same on retries, so that a partial upload is overwritten. */
  readonly id: string;
  readonly bytes: number;
  /**
   * The SHA-256 in hex. If given, the file gets its final name only after it has been read back and verified.
   */
  readonly sha256?: string;
  readonly open: () => AsyncIterable<Uint8Array>;
}

interface FolderRefusal {
  readonly problem: ScanProblem;
  readonly response: string;
}

export type FolderOutcome = { readonly name: string } | FolderRefusal;

/** Kills smbclient after this long without progress, as when a server hangs mid-transfer. */
const idleTimeoutMs = 60_000;
/** An error message of smbclient fits in this many bytes. */
const maxErrorBytes = 500;
/** The most files with the same base name that one folder may hold. */
const maxSameNameFiles = 99;

/**
 * Uploads a file and returns the name it got. An existing file is never overwritten; the new one gets a
 * number.
 */
export async function deliverToFolder(
  account: SharedFolderAccess,
  file: FolderFile,
  clock: Clock,
): Promise<FolderOutcome> {
  const program = await findProgram("smbclient");
  if (program === undefined) return { problem: "folder-program", response: "" };
  const run = (commands: readonly string[], document?: () => AsyncIterable<Uint8Array>): Promise<string> =>
    runClient({ program, account, commands, clock, document });
  const partial = `.quoin-${file.id}.part`;
  // List the folder in a separate call of smbclient, because smbclient runs no more commands after reading a
  // file from stdin.
  const sent = await run([`put - "${partial}"`], file.open);
  const listed = /NT_STATUS|no answer/.test(sent) ? "" : await run([`ls "${partial}"`]);
  if (!listedBytes(listed, partial).includes(file.bytes)) {
    const failure = toFailure(account, `${sent}\n${listed}`);
    // Delete the partial file only after these failures. Deleting needs a new connection, and after a
    // rejected password that would count as another failed login.
    if (failure.problem === "folder-full" || failure.problem === "folder-failed")
      await run([`del "${partial}"`]);
    return failure;
  }
  if (file.sha256 !== undefined && (await hashRemoteFile(account, partial, clock)) !== file.sha256) {
    await run([`del "${partial}"`]);
    return { problem: "folder-failed", response: "what was read back differs from what was written" };
  }
  for (let n = 1; n <= maxSameNameFiles; n++) {
    const name = n === 1 ? file.name : file.name.replace(/(\.\w+)?$/, ` (${n})$1`);
    // Without -f, the server refuses to rename onto an existing file.
    const renamed = await run([`rename "${partial}" "${name}"`, `ls "${name}"`]);
    if (/OBJECT_NAME_COLLISION/.test(renamed)) continue;
    return listedBytes(renamed, name).includes(file.bytes) && !/NT_STATUS/.test(renamed)
      ? { name }
      : toFailure(account, renamed);
  }
  await run([`del "${partial}"`]);
  return { problem: "folder-failed", response: `${maxSameNameFiles} files are called ${file.name}` };
}

async function hashRemoteFile(account: SharedFolderAccess, name: string, clock: Clock): Promise<string> {
  const hash = createHash("sha256");
  await runIfInstalled({
    account,
    commands: [`get "${name}" -`],
    clock,
    received: (piece) => void hash.update(piece),
  });
  return hash.digest("hex");
}

/** Passes a file's content to `received`, and returns the problem if the file cannot be read. */
export async function readFromFolder(
  account: SharedFolderAccess,
  { name, received }: { name: string; received: (piece: Buffer) => void },
  clock: Clock,
): Promise<FolderRefusal | undefined> {
  const commands = [`get "${toSafeFileName(name)}" -`];
  // smbclient prints some errors, such as a refused password, to stdout, where the file's content goes too.
  let ending = "";
  const receive = (piece: Buffer): void => {
    ending = (ending + piece.subarray(-maxErrorBytes).toString("latin1")).slice(-maxErrorBytes);
    received(piece);
  };
  const errors = await runIfInstalled({ account, commands, clock, received: receive });
  if (errors === undefined) return { problem: "folder-program", response: "" };
  const output = `${errors}\n${/NT_STATUS_\w+/.exec(ending)?.[0] ?? ""}`;
  return /NT_STATUS|no answer/.test(output) ? toFailure(account, output) : undefined;
}

/** Deletes a file and returns whether it no longer exists. */
export async function deleteFromFolder(
  account: SharedFolderAccess,
  name: string,
  clock: Clock,
): Promise<boolean> {
  const output = await runIfInstalled({ account, commands: [`del "${toSafeFileName(name)}"`], clock });
  return (
    output !== undefined &&
    (!/NT_STATUS|no answer/.test(output) || /NO_SUCH_FILE|OBJECT_NAME_NOT_FOUND/.test(output))
  );
}

/** Writes a text file. An existing one is replaced only once the new one has arrived whole. */
export async function replaceInFolder(
  account: SharedFolderAccess,
  { name, text }: { name: string; text: string },
  clock: Clock,
): Promise<FolderRefusal | undefined> {
  const content = Buffer.from(text);
  const document = async function* (): AsyncGenerator<Uint8Array> {
    yield content;
  };
  const partial = `.${name}.part`;
  const sent = await runIfInstalled({ account, commands: [`put - "${partial}"`], clock, document });
  if (sent === undefined) return { problem: "folder-program", response: "" };
  if (/NT_STATUS|no answer/.test(sent)) return toFailure(account, sent);
  const listed = (await runIfInstalled({ account, commands: [`ls "${partial}"`], clock })) ?? "";
  if (!listedBytes(listed, partial).includes(content.length)) return toFailure(account, listed);
  const commands = [`rename "${partial}" "${name}" -f`];
  const renamed = (await runIfInstalled({ account, commands, clock })) ?? "";
  return /NT_STATUS|no answer/.test(renamed) ? toFailure(account, renamed) : undefined;
}

/** Lists those names in the folder that consist of ASCII letters, digits and `.-_`. */
export async function listFolder(
  account: SharedFolderAccess,
  clock: Clock,
): Promise<readonly string[] | FolderRefusal> {
  const listed = await runIfInstalled({ account, commands: ["ls"], clock });
  if (listed === undefined) return { problem: "folder-program", response: "" };
  if (/NT_STATUS|no answer/.test(listed)) return toFailure(account, listed);
  return Array.from(listed.matchAll(/^ {2}([\w.-]+) +[A-Z]* +\d+ /gm), ([, name = ""]) => name);
}

/** Runs smbclient and returns its output, or undefined if it is not installed. */
async function runIfInstalled(run: Omit<ClientRun, "program">): Promise<string | undefined> {
  const program = await findProgram("smbclient");
  return program === undefined ? undefined : runClient({ program, ...run });
}

/**
 * Sanitises a file name so that it cannot inject smbclient commands and is valid on Windows. Letters and
 * digits of any language are kept.
 */
export const toSafeFileName = (name: string): string =>
  name
    .normalize("NFC")
    .replaceAll(/[^\p{L}\p{M}\p{N} ()._-]+/gu, "-")
    .replace(/^[. -]+/, "")
    .replace(/[. ]+$/, "")
    .slice(-120) || "scan";

const listedBytes = (listing: string, name: string): readonly number[] =>
  listing.split("\n").flatMap((line) => {
    const rest = line.startsWith(`  ${name} `) ? line.slice(name.length + 3) : "";
    const [, bytes] = /^\s*[A-Z]*\s+(\d+)\s/.exec(rest) ?? [];
    return bytes === undefined ? [] : [Number(bytes)];
  });

/** Maps the NTSTATUS names that smbclient prints to problems. The first match wins. */
const failures: readonly (readonly [words: RegExp, problem: ScanProblem])[] = [
  [
    /LOGON_FAILURE|WRONG_PASSWORD|NO_SUCH_USER|PASSWORD_EXPIRED|PASSWORD_MUST_CHANGE|ACCOUNT_\w+|LOGON_TYPE/,
    "folder-password",
  ],
  [/DISK_FULL|QUOTA_EXCEEDED/, "folder-full"],
  [
    /BAD_NETWORK_NAME|OBJECT_NAME_NOT_FOUND|OBJECT_PATH_NOT_FOUND|NOT_A_DIRECTORY|NO_SUCH_FILE/,
    "folder-missing",
  ],
  [/ACCESS_DENIED|MEDIA_WRITE_PROTECTED|NETWORK_ACCESS_DENIED/, "folder-denied"],
  [
    /CONNECTION|HOST_UNREACHABLE|NETWORK_UNREACHABLE|IO_TIMEOUT|UNSUCCESSFUL|PIPE_BROKEN|NOT_FOUND|UNEXPECTED_NETWORK_ERROR|NETWORK_NAME_DELETED|USER_SESSION_DELETED|no answer/,
    "folder-away",
  ],
];

function toFailure({ share, port }: SharedFolderAccess, output: string): FolderRefusal {
  const message =
    output.split("\n").find((line) => /NT_STATUS|no answer/.test(line)) ??
    output.trim().split("\n").at(-1) ??
    "";
  // smbclient has no status of its own for a name that it cannot resolve.
  const isNameUnknown = /Connection to .* failed .*NT_STATUS_(UNSUCCESSFUL|NOT_FOUND)/.test(message);
  const code = isNameUnknown ? "ENOTFOUND" : /NT_STATUS_\w+/.exec(message)?.[0];
  const connection = classifyConnectionError({ code }, `${share.split("/")[2]}:${port}`);
  return {
    problem: failures.find(([pattern]) => pattern.test(output))?.[1] ?? "folder-failed",
    response: connection ? formatConnectionFailure(connection) : message.slice(0, 300),
  };
}

interface ClientRun {
  readonly program: string;
  readonly account: SharedFolderAccess;
  readonly commands: readonly string[];
  readonly document?: (() => AsyncIterable<Uint8Array>) | undefined;
  /** Receives smbclient's stdout, which is the content of a downloaded file. */
  readonly received?: ((piece: Buffer) => void) | undefined;
  readonly clock: Clock;
}

/**
 * Runs smbclient and returns its output. The password is passed through a pipe, because other processes can
 * read arguments and the environment.
 */
async function runClient({
  program,
  account,
  commands,
  document,
  received,
  clock,
}: ClientRun): Promise<string> {
  const { share, port, folder, user, password } = account;
  const options = ["client smb encrypt=desired", "client min protocol=SMB2_02", "unix charset=UTF-8"];
  const child = spawn(
    program,
    [
      share,
      `--user=${user}`,
      "--configfile=/dev/null",
      "--timeout=20",
      `--port=${port}`,
      ...options.map((option) => `--option=${option}`),
      ...(folder === "" ? [] : [`--directory=${folder.replace(/^\//, "")}`]),
      `--command=${commands.join(";")}`,
    ],
    {
      stdio: ["pipe", "pipe", "pipe", "pipe"],
      env: { PATH: "/usr/bin:/bin", LANG: "C.UTF-8", HOME: "/nonexistent", PASSWD_FD: "3" },
    },
  );
  const secret = child.stdio[3] as NodeJS.WritableStream;
  secret.on("error", () => undefined);
  secret.end(`${password}\n`);
  return collectOutput(child, { clock, document, received });
}

async function collectOutput(
  child: ChildProcess,
  { clock, document, received }: Pick<ClientRun, "clock" | "document" | "received">,
): Promise<string> {
  let output: string = "";
  let readError: unknown;
  let stop = (): void => undefined;
  const resetTimeout = (): void => {
    stop();
    stop = clock.after(idleTimeoutMs, () => {
      output += "\nno answer";
      child.kill("SIGKILL");
    });
  };
  resetTimeout();
  for (const stream of [child.stdout, child.stderr])
    stream?.on("data", (text: Buffer) => {
      resetTimeout();
      if (received && stream === child.stdout) received(text);
      else output = (output + text.toString()).slice(-64 * 1024);
    });
  const ended = new Promise<void>((resolve) => {
    child.once("error", (error) => {
      output += String(error);
      resolve();
    });
    child.once("close", () => resolve());
  });
  const stdin = child.stdin as NodeJS.WritableStream;
  const pieces = async function* (): AsyncGenerator<Uint8Array> {
    if (document === undefined) return;
    for await (const piece of document()) {
      resetTimeout();
      yield piece;
    }
  };
  await pipeline(Readable.from(pieces(), { objectMode: false }), stdin).catch(
    (error: NodeJS.ErrnoException) => {
      // If smbclient exited, its output says why. Any other error means that the box could not read the
      // document.
      if (error.code === "EPIPE" || error.code === "ERR_STREAM_PREMATURE_CLOSE") return;
      readError = error;
      child.kill("SIGKILL");
    },
  );
  await ended;
  stop();
  if (readError !== undefined) throw readError;
  return output;
}
