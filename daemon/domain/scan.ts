// Scans: the scanners that they come from, where they go, and why one has not arrived there yet.
import type { ScannerName, TerminalName } from "./ids.ts";
import { plain } from "./plain.ts";
import { type GroupedPrinter, judgeRight, type PrinterFunction, type Rights } from "./right.ts";

/** Destination of a scan: its owner's page, their mail address, or their folder on a file server. */
export const scanTargets = ["portal", "mail", "folder"] as const;
export type ScanTarget = (typeof scanTargets)[number];

export interface Scanner {
  /** That of the copier, where the same machine copies. */
  readonly name: ScannerName;
  /** Name for people. */
  readonly title?: string;
  /** Host name or address from which it sends scans; from elsewhere none is taken. */
  readonly address?: string;
  /** Terminal beside it: a scan belongs to the person who is signed in there. */
  readonly terminal?: TerminalName;
  /** Address of its eSCL service, such as http://192.0.2.9/eSCL: the terminal can start a scan there. */
  readonly escl?: string;
  /** Hash of the password with which it signs in by FTP, under its name. */
  readonly ftpHash?: string;
  /** Address from which its mail comes, where a mailbox receives it. */
  readonly mail?: string;
  /** Sends Internet faxes through this box: a TIFF that it mails to another address than that for documents is one. */
  readonly ifax?: true;
}

/** Account and folder on a file server. */
export interface ScanFolder {
  /** `//server/share/folder/{login}` */
  readonly path: string;
  /** `DOMAIN\name`, or a name alone. */
  readonly user: string;
  /** Sealed password. */
  readonly secret?: string;
}

/** The whole set-up: one record, so that all boxes deliver alike. */
export interface Scanning {
  readonly scanners: readonly Scanner[];
  /** Destination for people in none of the groups below. */
  readonly to: ScanTarget;
  readonly groups?: Readonly<Record<string, ScanTarget>>;
  readonly folder?: ScanFolder;
  /** The largest scan that is mailed. */
  readonly mailBytes: number;
  readonly version?: number;
}

export const mostScanners = 500;
const MB = 1_000_000;
export const noScanning: Scanning = { scanners: [], to: "portal", mailBytes: 10 * MB };

/** Column of the matrix of rights for each destination. */
export const functionOf: Readonly<Record<ScanTarget, PrinterFunction>> = {
  portal: "scan-efile",
  mail: "scan-mail",
  folder: "scan-file",
};

/** Sizes of originals. `any`: all of the glass or the feeder, up to A3 and Ledger. */
export const scanSizes = ["any", "a4", "a3", "letter", "legal"] as const;
export type ScanSize = (typeof scanSizes)[number];

/** Reason why the end of a scan is missing. */
export const cutReasons = [
  "jam",
  "scanner", // it stopped, or no longer answers
  "stopped", // by its owner, at the terminal
  "limit", // of pages, or of room on the box
  "transfer", // only a part of the scanner's file came
] as const;
export type CutReason = (typeof cutReasons)[number];

/** Reason why a scan has not arrived. */
export const scanProblems = [
  "folder-away", // the server does not answer
  "folder-password", // it refuses the account
  "folder-full",
  "folder-missing", // there is no such share or folder
  "folder-denied", // the account may not write there
  "folder-login", // a login that cannot be the name of a folder
  "folder-failed",
  "folder-off", // no folder is set up
  "folder-program", // smbclient is not installed
  "mail-off", // no mail server is set up
  "mail-missing", // the person has no address
  "mail-large",
  "mail-failed",
  "fax-refused", // the mail server refuses an Internet fax for good
  "right-missing",
] as const;
export type ScanProblem = (typeof scanProblems)[number];

/** Problems that time alone does not mend: the scan waits on its owner's page. */
const lasting: ReadonlySet<ScanProblem> = new Set<ScanProblem>([
  "folder-login",
  "mail-missing",
  "mail-large",
  "fax-refused",
  "right-missing",
]);
/** Says whether time alone does not mend the problem. */
export const isLasting = (problem: ScanProblem): boolean => lasting.has(problem);

/** Destinations that a person may choose: set up, and not ticked away. `printer`: the same machine as the scanner. */
export function targetsOf(
  scanning: Scanning,
  rights: Rights,
  groups: readonly string[] = [],
  printer?: GroupedPrinter,
): readonly ScanTarget[] {
  const isSetUp = (target: ScanTarget): boolean => target !== "folder" || scanning.folder !== undefined;
  return scanTargets.filter(
    (target) => isSetUp(target) && judgeRight(rights, groups, functionOf[target], printer).allowed,
  );
}

/** Destination of a scan whose owner chose none, among those that are allowed; undefined: their groups may not scan. */
export function usualTarget(
  scanning: Scanning,
  allowed: readonly ScanTarget[],
  groups: readonly string[] = [],
): ScanTarget | undefined {
  const theirs = new Set(groups.map(plain));
  const [, named] = Object.entries(scanning.groups ?? {}).find(([group]) => theirs.has(plain(group))) ?? [];
  return (
    [named, scanning.to].find((target) => target !== undefined && allowed.includes(target)) ?? allowed[0]
  );
}

/** Folder of one person; undefined: their login cannot be the name of a folder. */
export function folderOf(
  { path }: Pick<ScanFolder, "path">,
  login: string,
): { readonly share: string; readonly port: number; readonly folder: string } | undefined {
  if (path.includes("{login}") && !/^(?!\.+$)[^\\/:*?"<>|;\p{Cc}]{1,64}$/u.test(login)) return undefined;
  const [, server, port = "445", share, folder = ""] = folderPath.exec(path) ?? [];
  if (server === undefined) return undefined;
  return {
    share: `//${server}/${share?.replaceAll("{login}", login)}`,
    port: Number(port),
    folder: folder.replaceAll("{login}", login),
  };
}

/** `//server/share`, where a port may follow the server, and folders below it. */
export const folderPath =
  /^\/\/([A-Za-z0-9][A-Za-z0-9.-]{0,252})(?::(\d{1,5}))?\/([^\\/:*?"<>|;\p{Cc}]{1,80})((?:\/(?!\.+(?:\/|$))[^\\/:*?"<>|;\p{Cc}]{1,120})*)\/?$/u;

/** People copy paths from Windows: `\\server\share`. */
export const typedFolder = (text: string): string => text.trim().replaceAll("\\", "/");

/** Server of such a path, with its port. */
export const serverOf = (path: string): string => (/^\/\/([^/]*)/.exec(path)?.[1] ?? "").toLowerCase();
