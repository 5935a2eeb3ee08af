// One scanner's FTP control connection (RFC 959, 2428, 3659): authenticates it and executes its commands. A
// scanner can list its own recent files but cannot download any scan.
import { isIPv4, type Socket } from "node:net";
import type { ScannerName } from "#domain/ids.ts";
import type { Log } from "#runtime/logs/log.ts";
import { type PaceLimits, SenderPace } from "#runtime/network/sender-pace.ts";
import {
  type DataAddress,
  FtpData,
  type FtpDataParts,
  parseExtendedPort,
  parsePort,
  stripIpv4Prefix,
} from "./ftp-data.ts";
import type { FtpEntry, FtpFolder, StoreOutcome } from "./ftp-folder.ts";
import { formatFtpListing, formatFtpTime } from "./ftp-listing.ts";
import { decodeArgument, mustBeCreated, resolveFtpPath } from "./ftp-names.ts";

export interface FtpSessionParts extends FtpDataParts {
  /** Says whether a scanner has this address. */
  readonly isKnown: (address: string) => Promise<boolean>;
  /** Returns the scanner with this name, password and address, or undefined if there is none. */
  readonly signIn: (name: string, password: string, address: string) => Promise<ScannerName | undefined>;
  readonly folderOf: (scanner: ScannerName) => FtpFolder;
  readonly log: Log;
}

type Reply = readonly [code: number, text: string];
type Command = (argument: string, folder: FtpFolder) => Reply | Promise<Reply>;

/** The idle timeout. A scanner feeding a long stack sends nothing until it is done. */
const idleMs = 5 * 60_000;
const transferPace: PaceLimits = { idleMs, minBytesPerSecond: 512, maxLagMs: 2 * idleMs };
/**
 * The idle timeout for a transfer whose control connection has closed. Some clients disconnect without
 * waiting for the reply.
 */
const orphanIdleMs = 3_000;
const maxLineBytes = 1024;
const maxWaitingCommands = 100;
const maxUnreadBytes = 64 * 1024;
const maxSignInAttempts = 3;

const noSuchFile: Reply = [550, "No such file"];
const transferBroken: Reply = [426, "The transfer broke off"];

/** Commands that need no sign-in and change nothing. */
const fixedReplies: Readonly<Record<string, Reply>> = {
  NOOP: [200, "Yes"],
  SYST: [215, "UNIX Type: L8"],
  OPTS: [200, "Yes"],
  ALLO: [202, "Not needed"],
  ACCT: [202, "Not needed"],
  SITE: [202, "Not needed"],
  MODE: [200, "Stream"],
  STRU: [200, "File"],
  ABOR: [226, "Stopped"],
  AUTH: [502, "Without TLS here"],
};

const features = ["EPRT", "EPSV", "MDTM", "REST STREAM", "SIZE", "UTF8"];

/** Older names of the commands for folders (RFC 775). */
const aliases: Readonly<Record<string, string>> = {
  XCWD: "CWD",
  XCUP: "CDUP",
  XMKD: "MKD",
  XRMD: "RMD",
  XPWD: "PWD",
};

export class FtpSession {
  /** Resolves when the connection has closed and its last command is done. */
  readonly ended: Promise<void>;
  readonly #socket: Socket;
  readonly #parts: FtpSessionParts;
  readonly #address: string;
  readonly #data: FtpData;
  #unfinishedLine = "";
  /** The tail of the command queue. Commands run one at a time. */
  #lastCommand: Promise<void> = Promise.resolve();
  #waitingCommands = 0;
  #isAborted = false;
  #user = "";
  #signInAttempts = 0;
  #folder: FtpFolder | undefined;
  #currentPath = "/";
  #transfer: Socket | undefined;
  #renamedPath: string | undefined;
  #restartAt = 0;

  constructor(socket: Socket, parts: FtpSessionParts) {
    this.#socket = socket;
    this.#parts = parts;
    this.#address = stripIpv4Prefix(socket.remoteAddress);
    this.#data = new FtpData(socket, parts);
    socket.on("error", () => undefined);
    socket.setTimeout(idleMs, () => socket.destroy());
    this.ended = new Promise<void>((resolve) => socket.once("close", () => resolve())).then(async () => {
      this.#transfer?.setTimeout(orphanIdleMs);
      await this.#lastCommand;
      this.#data.reset();
    });
  }

  async greet(): Promise<void> {
    if (!(await this.#parts.isKnown(this.#address))) {
      this.#parts.log.warn("an unknown address wanted to send scans", { address: this.#address });
      this.#socket.end("421 No scanner is set up at this address\r\n", () => this.#socket.destroy());
      return;
    }
    this.#socket.on("data", (chunk: Buffer) => this.#receive(chunk.toString("latin1")));
    this.#reply([220, "Quoin takes scans"]);
  }

  abort(): void {
    this.#isAborted = true;
    this.#socket.destroy();
    this.#transfer?.destroy();
    this.#data.reset();
  }

  #reply([code, text]: Reply): void {
    if (this.#socket.writableLength > maxUnreadBytes) this.abort();
    if (this.#socket.writable)
      this.#socket.write(`${code}${text.includes("\n") ? "-" : " "}${text}\r\n`, "latin1");
  }

  #receive(text: string): void {
    // Split the input into command lines. Clients send the last byte of the ABOR line as TCP urgent data,
    // which never arrives here, so a bare CR also ends that line.
    const parts = (this.#unfinishedLine + text).split(/\n|(?<=ABOR)\r/);
    this.#unfinishedLine = parts.pop() ?? "";
    const lines = parts.filter((line) => line !== "");
    this.#waitingCommands += lines.length;
    const isTooLong = [this.#unfinishedLine, ...lines].some((line) => line.length > maxLineBytes);
    if (isTooLong || this.#waitingCommands > maxWaitingCommands) return this.abort();
    for (const line of lines) {
      // Skip any Telnet control bytes, which may precede ABOR.
      const [, word = "", argument = ""] =
        /^[^A-Za-z]*([A-Za-z]+) ?(.*)$/.exec(line.replace(/[\0\r]/g, "")) ?? [];
      const verb = word.toUpperCase();
      if (verb === "ABOR") this.#transfer?.destroy();
      this.#lastCommand = this.#lastCommand.then(() => this.#handleCommand(aliases[verb] ?? verb, argument));
    }
  }

  async #handleCommand(verb: string, argument: string): Promise<void> {
    this.#waitingCommands--;
    if (this.#isAborted || this.#signInAttempts >= maxSignInAttempts) return;
    try {
      this.#reply(await this.#execute(verb, argument));
    } catch (error) {
      this.#parts.log.error("an FTP command failed", { error, command: verb });
      this.#reply([451, "The box failed; try again later"]);
    }
    if (verb === "QUIT" || this.#signInAttempts >= maxSignInAttempts) this.#socket.end();
  }

  #execute(verb: string, argument: string): Reply | Promise<Reply> {
    if (verb === "QUIT") return [221, "Goodbye"];
    if (verb === "FEAT")
      return [211, `Features\r\n${features.map((feature) => ` ${feature}\r\n`).join("")}211 End`];
    if (verb === "PASS") return this.#signIn(decodeArgument(argument));
    if (verb === "USER") {
      this.#user = decodeArgument(argument).trim();
      this.#folder = undefined;
      return [331, "Password, please"];
    }
    const command = this.#commands[verb];
    if (!command) return fixedReplies[verb] ?? [502, "Not known here"];
    return this.#folder ? command(argument, this.#folder) : [530, "Sign in first"];
  }

  readonly #commands: Readonly<Record<string, Command>> = {
    TYPE: (kind) => [/^[IAL]/i.test(kind) ? 200 : 504, "Bytes are taken as they come"],
    PWD: () => [257, quotePath(this.#currentPath)],
    CWD: (argument, folder) => this.#changeDirectory(this.#resolve(argument), folder),
    CDUP: (_, folder) => this.#changeDirectory(this.#resolve(".."), folder),
    MKD: (argument, folder) => {
      folder.makeFolder(this.#resolve(argument));
      return [257, `${quotePath(this.#resolve(argument))} is there`];
    },
    RMD: (argument, folder) => {
      folder.removeFolder(this.#resolve(argument));
      return [250, "Removed"];
    },
    // DELE always succeeds: copiers delete a name before using it, and some abort if that fails.
    DELE: async (argument, folder) => {
      await folder.removeFile(this.#resolve(argument));
      return [250, "Deleted"];
    },
    SIZE: (argument, folder) => this.#describeFile(argument, folder, ({ bytes }) => String(bytes)),
    MDTM: (argument, folder) => this.#describeFile(argument, folder, ({ at }) => formatFtpTime(at)),
    RNFR: (argument, folder) => {
      this.#renamedPath = folder.find(this.#resolve(argument)) && this.#resolve(argument);
      return this.#renamedPath === undefined ? noSuchFile : [350, "To which name?"];
    },
    RNTO: (argument, folder) => this.#rename(this.#resolve(argument), folder),
    PORT: (argument) => this.#prepareActive(parsePort(argument)),
    EPRT: (argument) => this.#prepareActive(parseExtendedPort(argument)),
    PASV: () => (isIPv4(this.#data.ownAddress) ? this.#preparePassive(false) : [425, "Use EPSV over IPv6"]),
    EPSV: (argument) => (argument.toUpperCase() === "ALL" ? [200, "Yes"] : this.#preparePassive(true)),
    LIST: (argument, folder) => this.#send(formatFtpListing(folder, this.#currentPath, argument, true)),
    NLST: (argument, folder) => this.#send(formatFtpListing(folder, this.#currentPath, argument, false)),
    // Copiers read their own lock and counter files back.
    RETR: (argument, folder) => {
      const entry = folder.find(this.#resolve(argument));
      return entry?.kind === "service-file" ? this.#send(entry.content) : [550, "No such file to read"];
    },
    REST: (offset) => {
      this.#restartAt = /^\d{1,15}$/.test(offset) ? Number(offset) : Number.NaN;
      return Number.isNaN(this.#restartAt) ? [501, "That is no offset"] : [350, "Send the rest"];
    },
    STOR: (argument, folder) => this.#store(this.#resolve(argument), folder, false),
    APPE: (argument, folder) => this.#store(this.#resolve(argument), folder, true),
    STOU: (argument, folder) => this.#store(this.#resolve(argument || "scan"), folder, false),
  };

  #resolve(argument: string): string {
    return resolveFtpPath(this.#currentPath, argument);
  }

  async #signIn(password: string): Promise<Reply> {
    const scanner = await this.#parts.signIn(this.#user, password, this.#address);
    this.#folder = scanner && this.#parts.folderOf(scanner);
    if (this.#folder) return [230, "Welcome"];
    this.#parts.log.warn("a scanner did not sign in", { address: this.#address });
    this.#signInAttempts++;
    return [530, "Wrong name or password"];
  }

  /**
   * Changes the FTP session's current directory. Almost any folder is treated as existing, so that any path
   * configured on a scanner works.
   */
  #changeDirectory(path: string, folder: FtpFolder): Reply {
    const entry = folder.find(path);
    if (path.length > maxLineBytes || (entry ? entry.kind !== "folder" : mustBeCreated(path)))
      return [550, "No such folder"];
    this.#currentPath = path;
    return [250, "Here"];
  }

  #describeFile(argument: string, folder: FtpFolder, describe: (entry: FtpEntry) => string): Reply {
    const entry = folder.find(this.#resolve(argument));
    return entry === undefined || entry.kind === "folder" ? noSuchFile : [213, describe(entry)];
  }

  async #rename(to: string, folder: FtpFolder): Promise<Reply> {
    const from = this.#renamedPath;
    this.#renamedPath = undefined;
    if (from === undefined) return [503, "Which file?"];
    if (to.length > maxLineBytes || to.startsWith(`${from}/`)) return [553, "That name is not possible"];
    const outcome = await folder.rename(from, to);
    return outcome === "stored" ? [250, "Renamed"] : replyToStore(outcome);
  }

  #prepareActive(address: DataAddress | undefined): Reply {
    if (address === undefined) return [501, "That is no address"];
    return this.#data.prepareActive(address)
      ? [200, "Yes"]
      : [504, "Only to your own address, and a port from 1024 on"];
  }

  async #preparePassive(isExtended: boolean): Promise<Reply> {
    const port = await this.#data.preparePassive();
    if (port === undefined) return [425, "No port is free"];
    if (isExtended) return [229, `Entering Extended Passive Mode (|||${port}|)`];
    return [
      227,
      `Entering Passive Mode (${[...this.#data.ownAddress.split("."), port >> 8, port & 255].join(",")})`,
    ];
  }

  /** Opens the data connection and calls `use` to perform the transfer. */
  async #runTransfer(use: (data: Socket) => Promise<Reply>): Promise<Reply> {
    if (!this.#data.isPrepared) return [425, "Use PORT or PASV first"];
    const data = await this.#data.open(() => this.#reply([150, "Go on"]));
    if (!data) return [425, "No data connection"];
    this.#transfer = data;
    data.setTimeout(this.#socket.destroyed ? orphanIdleMs : idleMs, () => data.destroy());
    // The control connection is idle during a transfer, so suspend its timeout.
    this.#socket.setTimeout(0);
    try {
      return this.#isAborted ? transferBroken : await use(data);
    } finally {
      this.#socket.setTimeout(idleMs);
      this.#transfer = undefined;
      data.destroy();
    }
  }

  #send(content: Buffer): Promise<Reply> {
    return this.#runTransfer(async (data) => {
      const isSent = await new Promise<boolean>((resolve) =>
        data.end(content, (error?: Error) => resolve(!error)),
      );
      return isSent ? [226, "Sent"] : transferBroken;
    });
  }

  async #store(path: string, folder: FtpFolder, isAppended: boolean): Promise<Reply> {
    const offset = this.#restartAt;
    this.#restartAt = 0;
    const entry = folder.find(path);
    if (path === "/" || entry?.kind === "folder") return [553, "That is a folder"];
    if (offset !== 0 && offset !== entry?.bytes)
      return [554, "Resume at the file's end, or send it from its beginning"];
    return this.#runTransfer(async (data) => {
      let isBroken = false;
      const pace = new SenderPace(this.#parts.clock, transferPace, () => data.destroy());
      const pieces = async function* (): AsyncGenerator<Uint8Array> {
        try {
          yield* pace.follow(data);
        } catch (error) {
          isBroken = true;
          throw error;
        }
      };
      try {
        const outcome = await folder.store(path, pieces(), isAppended || offset > 0);
        return isBroken ? transferBroken : replyToStore(outcome);
      } catch (error) {
        if (isBroken) return transferBroken;
        throw error;
      }
    });
  }
}

const quotePath = (path: string): string => `"${path.replaceAll('"', '""')}"`;

function replyToStore(outcome: StoreOutcome): Reply {
  if (outcome === "stored") return [226, "Taken"];
  return outcome === "too-late"
    ? [550, "That scan has been handed over; send a new file"]
    : [552, "There is no room for this document"];
}
