// Formats the responses to the FTP commands LIST, NLST and MDTM.
import { posix } from "node:path";
import type { FtpEntry, FtpFolder } from "./ftp-folder.ts";
import { matchesPattern, resolveFtpPath } from "./ftp-names.ts";

/**
 * Lists the current folder, or the folder, file or pattern named by `argument`. `isLong` selects the `ls -l`
 * format that clients parse.
 */
export function formatFtpListing(
  folder: FtpFolder,
  currentPath: string,
  argument: string,
  isLong: boolean,
): Buffer {
  const path = resolveFtpPath(currentPath, argument.replace(/^-[a-zA-Z]+( |$)/, ""));
  const name = posix.basename(path);
  const entry = folder.find(path);
  let entries = folder.list(path);
  if (entry && entry.kind !== "folder") entries = [[name, entry]];
  else if (name.includes("*"))
    entries = folder.list(posix.dirname(path)).filter(([each]) => matchesPattern(each, name));
  return Buffer.from(
    entries.map(([each, listed]) => `${isLong ? describeEntry(listed) : ""}${each}\r\n`).join(""),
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

/** Formats a time as YYYYMMDDHHMMSS in UTC (RFC 3659 §2.3). */
export const formatFtpTime = (at: number): string => isoTime.format(at).replace(/\D/g, "");
