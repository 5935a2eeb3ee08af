// Writes what LIST, NLST and MDTM answer.
import { posix } from "node:path";
import type { FtpEntry, FtpFolder } from "./ftp-folder.ts";
import { matchesPattern, resolvePath } from "./ftp-names.ts";

/** Lists what the argument names: the current folder, another one, a file, or a pattern. `isLong`: as `ls -l` does, which clients parse. */
export function writeListing(
  folder: FtpFolder,
  currentPath: string,
  argument: string,
  isLong: boolean,
): Buffer {
  const path = resolvePath(currentPath, argument.replace(/^-[a-zA-Z]+( |$)/, ""));
  const name = posix.basename(path);
  const entry = folder.find(path);
  let entries = folder.list(path);
  if (entry && entry.kind !== "folder") entries = [[name, entry]];
  else if (name.includes("*"))
    entries = folder.list(posix.dirname(path)).filter(([each]) => matchesPattern(each, name));
  return Buffer.from(
    entries.map(([each, about]) => `${isLong ? describeEntry(about) : ""}${each}\r\n`).join(""),
    "latin1",
  );
}

const isoTime = new Intl.DateTimeFormat("sv-SE", {
  dateStyle: "short",
  timeStyle: "medium",
  timeZone: "UTC",
});
const monthName = new Intl.DateTimeFormat("en-US", { month: "short", timeZone: "UTC" });

function describeEntry({ kind, bytes, at }: FtpEntry): string {
  const mode = kind === "folder" ? "drwxr-xr-x" : "-rw-r--r--";
  const dayAndMinute = isoTime.format(at).slice(8, 16);
  return `${mode} 1 scan scan ${String(bytes).padStart(10)} ${monthName.format(at)} ${dayAndMinute} `;
}

/** YYYYMMDDHHMMSS in UTC (RFC 3659 §2.3). */
export const writeTime = (at: number): string => isoTime.format(at).replace(/\D/g, "");
