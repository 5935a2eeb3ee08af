// Delivers a scan, or a backup, into a folder on a file server by Samba's smbclient: the document goes through a pipe, so that no disk holds
// it in clear.
import { type ChildProcess, spawn } from "node:child_process";
import { createHash } from "node:crypto";
import { Readable } from "node:stream";
import { pipeline } from "node:stream/promises";
import type { ScanProblem } from "../../domain/scan.ts";
import type { Clock } from "../clock.ts";
import { findProgram } from "../sandbox.ts";

export interface FolderAccount {
  /** `//server/share` */
  readonly share: string;
  readonly port: number;
  /** Below the share; empty: the share itself. */
  readonly folder: string;
  /** `DOMAIN\name`, or a name alone. */
  readonly user: string;
  readonly password: string;
}

export interface FolderFile {
  /** Letters, digits, spaces and `.-_()`: see `fileName`. */
  readonly name: string;
  /** The same at each try, so that one takes the place of what the last left half-written. */
  readonly id: string;
  readonly bytes: number;
  /** Checksum in hexadecimal digits. Where it is given, the file gets its name only after it was read back as it was written. */
  readonly sha256?: string;
  readonly open: () => AsyncIterable<Uint8Array>;
}

export type FolderOutcome =
  | { readonly name: string }
  | { readonly problem: ScanProblem; readonly told: string };

/** A server that is off is noticed sooner; this ends one that hangs in the middle. */
const silenceMs = 60_000;
/** Files of one name in one folder. */
const mostAlike = 99;

/** Answers the name of the file there. A file that is there already is never replaced: the new one is numbered. */
export async function deliverToFolder(
  account: FolderAccount,
  file: FolderFile,
  clock: Clock,
): Promise<FolderOutcome> {
  const program = await findProgram("smbclient");
  if (program === undefined) return { problem: "folder-program", told: "" };
  const run = (commands: readonly string[], document?: () => AsyncIterable<Uint8Array>): Promise<string> =>
    runClient({ program, account, commands, clock, document });
  const partial = `.quoin-${file.id}.part`;
  // After a document from its standard input smbclient does no further command.
  const sent = await run([`put - "${partial}"`], file.open);
  const listed = /NT_STATUS|no answer/.test(sent) ? "" : await run([`ls "${partial}"`]);
  if (!listedBytes(listed, partial).includes(file.bytes)) {
    const failure = failureOf(`${sent}\n${listed}`);
    // After a refused password another connection would be one more wrong try.
    if (failure.problem === "folder-full" || failure.problem === "folder-failed")
      await run([`del "${partial}"`]);
    return failure;
  }
  if (file.sha256 !== undefined && (await hashThere(account, partial, clock)) !== file.sha256) {
    await run([`del "${partial}"`]);
    return { problem: "folder-failed", told: "what was read back differs from what was written" };
  }
  for (let n = 1; n <= mostAlike; n++) {
    const name = n === 1 ? file.name : file.name.replace(/(\.\w+)?$/, ` (${n})$1`);
    // Without -f a name that is taken is refused by the server itself.
    const renamed = await run([`rename "${partial}" "${name}"`, `ls "${name}"`]);
    if (/OBJECT_NAME_COLLISION/.test(renamed)) continue;
    return listedBytes(renamed, name).includes(file.bytes) && !/NT_STATUS/.test(renamed)
      ? { name }
      : failureOf(renamed);
  }
  await run([`del "${partial}"`]);
  return { problem: "folder-failed", told: `${mostAlike} files are called ${file.name}` };
}

async function hashThere(account: FolderAccount, name: string, clock: Clock): Promise<string> {
  const hash = createHash("sha256");
  await inFolder({
    account,
    commands: [`get "${name}" -`],
    clock,
    received: (piece) => void hash.update(piece),
  });
  return hash.digest("hex");
}

/** Says whether no such file is there any more. */
export async function deleteFromFolder(account: FolderAccount, name: string, clock: Clock): Promise<boolean> {
  const output = await inFolder({ account, commands: [`del "${fileName(name)}"`], clock });
  return (
    output !== undefined &&
    (!/NT_STATUS|no answer/.test(output) || /NO_SUCH_FILE|OBJECT_NAME_NOT_FOUND/.test(output))
  );
}

/** Writes a small file, also in the place of one that is there. */
export async function replaceInFolder(
  account: FolderAccount,
  { name, text }: { name: string; text: string },
  clock: Clock,
): Promise<void> {
  const document = async function* (): AsyncGenerator<Uint8Array> {
    yield Buffer.from(text);
  };
  await inFolder({ account, commands: [`put - "${name}"`], clock, document });
}

/** undefined: smbclient is missing. */
async function inFolder(run: Omit<ClientRun, "program">): Promise<string | undefined> {
  const program = await findProgram("smbclient");
  return program === undefined ? undefined : runClient({ program, ...run });
}

/** Letters and digits of any language, and a few signs: no name is a command to smbclient, or forbidden on Windows. */
export const fileName = (name: string): string =>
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

/** Names of NTSTATUS as smbclient prints them; the first that fits counts. */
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

function failureOf(output: string): { readonly problem: ScanProblem; readonly told: string } {
  const told =
    output.split("\n").find((line) => /NT_STATUS|no answer/.test(line)) ??
    output.trim().split("\n").at(-1) ??
    "";
  return {
    problem: failures.find(([words]) => words.test(output))?.[1] ?? "folder-failed",
    told: told.slice(0, 300),
  };
}

interface ClientRun {
  readonly program: string;
  readonly account: FolderAccount;
  readonly commands: readonly string[];
  readonly document?: (() => AsyncIterable<Uint8Array>) | undefined;
  /** Takes what the client writes to its standard output: the content of a file. */
  readonly received?: ((piece: Buffer) => void) | undefined;
  readonly clock: Clock;
}

/** Answers everything that it printed. The password goes through a pipe: arguments and environments are read by others. */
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
  return outputOf(child, { clock, document, received });
}

async function outputOf(
  child: ChildProcess,
  { clock, document, received }: Pick<ClientRun, "clock" | "document" | "received">,
): Promise<string> {
  let output: string = "";
  let broken: unknown;
  let stop = (): void => undefined;
  const heard = (): void => {
    stop();
    stop = clock.after(silenceMs, () => {
      output += "\nno answer";
      child.kill("SIGKILL");
    });
  };
  heard();
  for (const stream of [child.stdout, child.stderr])
    stream?.on("data", (text: Buffer) => {
      heard();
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
      heard();
      yield piece;
    }
  };
  await pipeline(Readable.from(pieces(), { objectMode: false }), stdin).catch(
    (error: NodeJS.ErrnoException) => {
      // A client that gave up says why itself; a document that cannot be read is the box's own trouble.
      if (error.code === "EPIPE" || error.code === "ERR_STREAM_PREMATURE_CLOSE") return;
      broken = error;
      child.kill("SIGKILL");
    },
  );
  await ended;
  stop();
  if (broken !== undefined) throw broken;
  return output;
}
