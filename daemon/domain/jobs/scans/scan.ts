// Scans: the scanners that they come from, where they go, and why one has not arrived there yet.

import type { ScannerName, TerminalName } from "#domain/ids.ts";
import {
  type GroupedPrinter,
  judgeRight,
  type PrinterFunction,
  type Rights,
} from "#domain/limits/access-right.ts";
import { foldForSearch } from "#domain/search-text.ts";

/** Destination of a scan: its owner's web portal, mail address, folder on a file server, or cloud folder. */
export const scanTargets = ["portal", "mail", "folder", "cloud"] as const;
export type ScanTarget = (typeof scanTargets)[number];

export interface Scanner {
  /** The scanner's name, which is the copier's if the machine also copies. */
  readonly name: ScannerName;
  /** Display name. */
  readonly title?: string;
  /** The host name or address from which the scanner sends. Scans from other addresses are rejected. */
  readonly address?: string;
  /** The terminal beside the scanner. A scan belongs to the user signed in there. */
  readonly terminal?: TerminalName;
  /**
   * URL of the scanner's eSCL service, such as http://192.0.2.9/eSCL, through which the terminal can start
   * scans.
   */
  readonly escl?: string;
  /** Hash of the scanner's FTP password. Its FTP user is the scanner's name. */
  readonly ftpHash?: string;
  /** The scanner's sender address, if its scans arrive by mail. */
  readonly mail?: string;
  /**
   * Set if the scanner sends Internet faxes through this box. A TIFF that it mails then counts as a fax,
   * unless it is addressed to the box's mail address for documents.
   */
  readonly ifax?: true;
}

/** A folder on a file server, and the credentials for it. */
export interface ScanFolder {
  /** Path template such as `//server/share/folder/{login}`, or `{home}/Scans` below each person's home folder. */
  readonly path: string;
  /** With `{home}`: the file servers that may be given the password, in lower case. */
  readonly servers?: readonly string[];
  /** User name for the file server, as `DOMAIN\name` or a plain name. */
  readonly user: string;
  /** The password, encrypted. */
  readonly secret?: string;
}

/** All scan settings. They are kept in one record so that all boxes deliver scans in the same way. */
export interface Scanning {
  readonly scanners: readonly Scanner[];
  /** Default destination for users in none of `groups`. */
  readonly to: ScanTarget;
  readonly groups?: Readonly<Record<string, ScanTarget>>;
  readonly folder?: ScanFolder;
  /** Maximum size of a scan that is sent by mail. */
  readonly mailBytes: number;
  /** Whether the text of scans is recognised. */
  readonly searchable?: boolean;
  /** The WebDAV servers on which people may have their cloud folder, such as `https://dav.example.org`. */
  readonly cloudServers?: readonly string[];
  /** The mail domains and single addresses to which people may send scans, in lower case. */
  readonly recipients?: readonly string[];
  readonly version?: number;
}

/** Days for which an unfetched scan is kept by default. They outlast the longest summer holidays. */
export const unfetchedScanDays = 120;
export const maxScanners = 2_500;
const MB = 1_000_000;
export const noScanning: Scanning = { scanners: [], to: "portal", mailBytes: 10 * MB };

/** The right that each scan destination requires. */
export const rightByScanTarget: Readonly<Record<ScanTarget, PrinterFunction>> = {
  portal: "scan-efile",
  mail: "scan-mail",
  folder: "scan-file",
  cloud: "scan-file",
};

/** Sizes of originals. `any` scans the whole glass or feeder, up to A3 or Ledger. */
export const scanSizes = ["any", "a4", "a3", "letter", "legal"] as const;
export type ScanSize = (typeof scanSizes)[number];

/** Reasons why a scan is incomplete. */
export const cutReasons = [
  "jam",
  "scanner", // the scanner stopped or no longer answers
  "stopped", // the user stopped the scan at the terminal
  "limit", // the page limit or the box's disk space was reached
  "transfer", // only part of the scanner's file arrived
] as const;
export type CutReason = (typeof cutReasons)[number];

/** Reasons why a scan could not be delivered. */
export const scanProblems = [
  "folder-away", // the file server does not answer
  "folder-password", // the file server rejects the credentials
  "folder-full",
  "folder-missing", // there is no such share or folder
  "folder-denied", // the file server denies write access
  "folder-login", // the user's login is not a valid folder name
  "folder-no-home", // the user has no home folder on a file server
  "folder-other-server", // the user's home folder is on a server that is not listed
  "folder-failed",
  "folder-off", // no folder is set up
  "folder-program", // smbclient is not installed
  "cloud-away",
  "cloud-certificate",
  "cloud-password",
  "cloud-full",
  "cloud-missing", // the address is no WebDAV folder, and none can be created there
  "cloud-denied",
  "cloud-failed",
  "cloud-off", // the user has no cloud folder, or has signed out of Nextcloud
  "cloud-server", // the site does not list the server, or the address guard blocks it
  "recipient-denied", // the site does not list the other address
  "recipient-refused", // the mail server permanently rejects the other address
  "mail-off", // no mail server is set up
  "mail-missing", // the user has no mail address
  "mail-large",
  "mail-failed",
  "mail-unconfirmed", // the mail server got the whole mail and gave no answer
  "fax-refused", // the mail server permanently rejects an Internet fax
  "right-missing",
] as const;
export type ScanProblem = (typeof scanProblems)[number];

/** Problems that retrying cannot fix. The scan then stays in its owner's portal. */
const permanentProblems: ReadonlySet<ScanProblem> = new Set<ScanProblem>([
  "folder-login",
  "folder-no-home",
  "folder-other-server",
  // A server that sees a wrong password again and again slows down or shuts out the whole box.
  "cloud-password",
  "cloud-off",
  "cloud-server",
  "recipient-denied",
  "recipient-refused",
  "mail-missing",
  "mail-large",
  "mail-unconfirmed",
  "fax-refused",
  "right-missing",
]);
/** Whether retrying cannot fix the problem. */
export const isPermanentScanProblem = (problem: ScanProblem): boolean => permanentProblems.has(problem);

/**
 * Lists the destinations that are configured and allowed for these groups. `printer` is the printer that is
 * the same machine as the scanner.
 */
export function listScanTargets(
  scanning: Scanning,
  rights: Rights,
  groups: readonly string[] = [],
  printer?: GroupedPrinter,
  hasCloudFolder = false,
): readonly ScanTarget[] {
  const isSetUp = (target: ScanTarget): boolean =>
    target === "cloud" ? hasCloudFolder : target !== "folder" || scanning.folder !== undefined;
  return scanTargets.filter(
    (target) => isSetUp(target) && judgeRight(rights, groups, rightByScanTarget[target], printer).allowed,
  );
}

/** Picks the default destination among the allowed ones. Returns undefined if none is allowed. */
export function chooseDefaultScanTarget(
  scanning: Scanning,
  allowed: readonly ScanTarget[],
  groups: readonly string[] = [],
): ScanTarget | undefined {
  const userGroups = new Set(groups.map(foldForSearch));
  const [, groupTarget] =
    Object.entries(scanning.groups ?? {}).find(([group]) => userGroups.has(foldForSearch(group))) ?? [];
  return (
    [groupTarget, scanning.to].find((target) => target !== undefined && allowed.includes(target)) ??
    allowed[0]
  );
}

/** Where a folder is. `share` is `//server/share`. */
export interface FolderPlace {
  readonly share: string;
  readonly port: number;
  readonly folder: string;
}

const homePlaceholder = "{home}";

/** Says whether a path template leads into each person's own home folder. */
export const isHomePath = (path: string): boolean => `${path}/`.startsWith(`${homePlaceholder}/`);

/** Says whether a path template has a form that can be used. */
export const isScanPath = (path: string): boolean =>
  folderPathPattern.test(isHomePath(path) ? `//server/share${path.slice(homePlaceholder.length)}` : path);

/** Lists the file servers that the password for scans may be sent to. */
export const listFolderServers = ({
  path,
  servers = [],
}: Pick<ScanFolder, "path" | "servers">): readonly string[] =>
  isHomePath(path) ? servers : [serverOf(path)];

/**
 * Finds the folder for a person's scans, or says why they have none. A home folder counts only on a listed server,
 * because whoever can change it in the directory would otherwise be sent the password.
 */
export function findScanFolder(
  folder: Pick<ScanFolder, "path" | "servers">,
  { login, homeFolder = "" }: { readonly login: string; readonly homeFolder?: string },
): FolderPlace | ScanProblem {
  if (!isHomePath(folder.path)) return resolveScanFolder(folder, login) ?? "folder-login";
  const home = normalizeFolderPath(homeFolder).replace(/\/$/, "");
  if (!folderPathPattern.test(home)) return "folder-no-home";
  if (!listFolderServers(folder).includes(serverOf(home))) return "folder-other-server";
  return (
    resolveScanFolder({ path: home + folder.path.slice(homePlaceholder.length) }, login) ?? "folder-login"
  );
}

/** Resolves the folder template for one user. Returns undefined if their login is not a valid folder name. */
export function resolveScanFolder(
  { path }: Pick<ScanFolder, "path">,
  login: string,
): FolderPlace | undefined {
  if (path.includes("{login}") && !/^(?!\.+$)[^\\/:*?"<>|;\p{Cc}]{1,64}$/u.test(login)) return undefined;
  const [, server, port = "445", share, folder = ""] = folderPathPattern.exec(path) ?? [];
  if (server === undefined) return undefined;
  return {
    share: `//${server}/${share?.replaceAll("{login}", () => login)}`,
    port: Number(port),
    folder: folder.replaceAll("{login}", () => login),
  };
}

/** Matches `//server[:port]/share`, with optional folders below it. */
export const folderPathPattern =
  /^\/\/([A-Za-z0-9][A-Za-z0-9.-]{0,252})(?::(\d{1,5}))?\/([^\\/:*?"<>|;\p{Cc}]{1,80})((?:\/(?!\.+(?:\/|$))[^\\/:*?"<>|;\p{Cc}]{1,120})*)\/?$/u;

/** Normalises a path typed in Windows style, such as `\\server\share`. */
export const normalizeFolderPath = (text: string): string => text.trim().replaceAll("\\", "/");

/** Extracts the server, with its port, from a `//server/share` path. */
export const serverOf = (path: string): string => (/^\/\/([^/]*)/.exec(path)?.[1] ?? "").toLowerCase();
