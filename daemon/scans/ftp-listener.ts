// Receives scans by FTP (RFC 959, 2428) from scanners that are set up. A scanner can only send: it sees no folders, no files and no other
// scanner's documents. Data connections are passive, so that the box opens none to an address that a client names.
import { once } from "node:events";
import { type AddressInfo, createServer, type Server, type Socket } from "node:net";
import type { Listen } from "../../config/index.ts";
import type { ScanId, ScannerName } from "../domain/ids.ts";
import { isRefusal, type Refusal } from "../domain/refusal.ts";
import type { Clock } from "../runtime/clock.ts";
import type { Log } from "../runtime/log.ts";

export interface FtpListenerParts {
  /** First and last port for data connections; 0: any free one. */
  readonly passivePorts: readonly [first: number, last: number];
  /** Says whether a scanner has this address. */
  readonly isKnown: (address: string) => Promise<boolean>;
  /** undefined: no scanner of that name there, or another password. */
  readonly signIn: (name: string, password: string, address: string) => Promise<ScannerName | undefined>;
  /** Resolves once the document is durable. */
  readonly take: (scanner: ScannerName, name: string, document: AsyncIterable<Uint8Array>) => Promise<ScanId | Refusal>;
  /** Some scanners send under one name and then give another. */
  readonly rename: (scan: ScanId, name: string) => Promise<void>;
  readonly clock: Clock;
  readonly log: Log;
}

const mostClients = 40;
/** Longest silence of a scanner. One that feeds a long stack says nothing until it is done. */
const idleMs = 5 * 60_000;
const dataMs = 30_000;
const longestLine = 1024;
const mostTries = 3;

export async function startFtpListener(
  { host, port }: Listen,
  parts: FtpListenerParts,
): Promise<{ readonly port: number; close(): Promise<void> }> {
  const clients = new Set<Socket>();
  const server = createServer((socket) => {
    clients.add(socket);
    socket.once("close", () => clients.delete(socket));
    socket.on("error", () => undefined);
    socket.setTimeout(idleMs, () => socket.destroy());
    void new FtpSession(socket, parts).greet().catch((error: unknown) => {
      parts.log.error("an FTP connection failed", { error });
      socket.destroy();
    });
  });
  server.maxConnections = mostClients;
  server.listen(port, host);
  await once(server, "listening");
  return {
    port: (server.address() as AddressInfo).port,
    close: async () => {
      const closed = once(server, "close");
      server.close();
      for (const client of clients) client.destroy();
      await closed;
    },
  };
}

const bare = (address: string | undefined): string => (address ?? "").replace(/^::ffff:/, "");

class FtpSession {
  readonly #socket: Socket;
  readonly #parts: FtpListenerParts;
  readonly #address: string;
  #read = "";
  /** Commands are carried out one after the other, as RFC 959 has it. */
  #last: Promise<void> = Promise.resolve();
  #user = "";
  #tries = 0;
  #scanner: ScannerName | undefined;
  #folder = "/";
  #passive: { readonly server: Server; readonly connected: Promise<Socket | undefined> } | undefined;
  #data: Socket | undefined;
  /** Scans of this session by the name they were sent under. */
  readonly #sent = new Map<string, ScanId>();
  #renaming: string | undefined;

  constructor(socket: Socket, parts: FtpListenerParts) {
    this.#socket = socket;
    this.#parts = parts;
    this.#address = bare(socket.remoteAddress);
    socket.once("close", () => {
      this.#data?.destroy();
      this.#dropPassive();
    });
  }

  async greet(): Promise<void> {
    if (!(await this.#parts.isKnown(this.#address))) {
      this.#parts.log.warn("an unknown address wanted to send scans", { address: this.#address });
      this.#socket.end("421 No scanner is set up at this address\r\n");
      return;
    }
    this.#socket.on("data", (chunk: Buffer) => this.#heard(chunk.toString()));
    this.#say(220, "Quoin takes scans");
  }

  #say(code: number, text: string): void {
    if (this.#socket.writable) this.#socket.write(`${code} ${text}\r\n`);
  }

  #heard(text: string): void {
    const lines = (this.#read + text).split("\n");
    this.#read = lines.pop() ?? "";
    if (this.#read.length > longestLine || lines.some((line) => line.length > longestLine)) return void this.#socket.destroy();
    for (const line of lines) {
      // Telnet signs may come before ABOR.
      const [, verb = "", rest = ""] = /([A-Za-z]{3,4})(?: (.*))?$/.exec(line.trim()) ?? [];
      if (verb.toUpperCase() === "ABOR") this.#data?.destroy();
      this.#last = this.#last
        .then(() => this.#command(verb.toUpperCase(), rest))
        .catch((error: unknown) => {
          this.#parts.log.error("an FTP command failed", { error, command: verb });
          this.#say(451, "The box failed; try again later");
        });
    }
  }

  async #command(verb: string, rest: string): Promise<void> {
    const plain = plainAnswers[verb];
    if (plain) return this.#say(...plain);
    if (verb === "QUIT") return void this.#socket.end("221 Goodbye\r\n");
    if (verb === "USER") {
      this.#user = rest;
      this.#scanner = undefined;
      return this.#say(331, "Password, please");
    }
    if (verb === "PASS") return this.#signIn(rest);
    const act = this.#acts[verb];
    if (!act) return this.#say(502, "Not known here");
    return this.#scanner === undefined ? this.#say(530, "Sign in first") : act(rest, this.#scanner);
  }

  readonly #acts: Readonly<Record<string, (rest: string, scanner: ScannerName) => void | Promise<void>>> = {
    // Folders are names only: whatever a scanner was told to look for is there.
    CWD: (folder) => this.#enter(folder),
    CDUP: () => this.#enter("/"),
    MKD: (folder) => this.#say(257, `"${folder.replaceAll('"', '""')}" is there`),
    PWD: () => this.#say(257, `"${this.#folder.replaceAll('"', '""')}"`),
    TYPE: (kind) => this.#say(/^[IAL]/i.test(kind) ? 200 : 504, "Bytes are taken as they come"),
    SIZE: () => this.#say(550, "No such file"),
    MDTM: () => this.#say(550, "No such file"),
    DELE: (name) => this.#say(this.#sent.has(baseOf(name)) ? 550 : 250, "Nothing is deleted here"),
    RNFR: (name) => {
      this.#renaming = baseOf(name);
      this.#say(this.#sent.has(this.#renaming) ? 350 : 550, "To which name?");
    },
    RNTO: (name) => this.#rename(baseOf(name)),
    PASV: () =>
      this.#listen((port) => this.#say(227, `Entering Passive Mode (${[...this.#own().split("."), port >> 8, port & 255].join(",")})`)),
    EPSV: () => this.#listen((port) => this.#say(229, `Entering Extended Passive Mode (|||${port}|)`)),
    PORT: () => this.#say(502, "Use passive mode"),
    EPRT: () => this.#say(502, "Use passive mode"),
    LIST: () => this.#list(),
    NLST: () => this.#list(),
    STOR: (name, scanner) => this.#store(name, scanner),
    STOU: (_, scanner) => this.#store("scan", scanner),
  };

  #own = (): string => bare(this.#socket.localAddress);

  #enter(folder: string): void {
    this.#folder = folder.startsWith("/") ? folder : `${this.#folder.replace(/\/$/, "")}/${folder}`;
    this.#say(250, "Here");
  }

  async #signIn(password: string): Promise<void> {
    this.#scanner = await this.#parts.signIn(this.#user, password, this.#address);
    if (this.#scanner !== undefined) return this.#say(230, "Welcome");
    this.#parts.log.warn("a scanner did not sign in", { address: this.#address });
    this.#say(530, "Wrong name or password");
    if (++this.#tries >= mostTries) this.#socket.end();
  }

  async #rename(name: string): Promise<void> {
    const scan = this.#renaming === undefined ? undefined : this.#sent.get(this.#renaming);
    if (scan === undefined) return this.#say(503, "Which file?");
    await this.#parts.rename(scan, name);
    this.#sent.set(name, scan);
    this.#say(250, "Renamed");
  }

  /** Ends a data connection that no command came for: nothing reads it, so its end would never be seen. */
  #dropPassive(): void {
    this.#passive?.server.close();
    void this.#passive?.connected.then((data) => data?.destroy());
    this.#passive = undefined;
  }

  /** Waits for the one data connection, from the same address as this one. */
  async #listen(tell: (port: number) => void): Promise<void> {
    this.#dropPassive();
    const [first, last] = this.#parts.passivePorts;
    for (let port = first; port <= last; port++) {
      const server = createServer({ pauseOnConnect: true });
      const opened = await new Promise<boolean>((resolve) => {
        server.once("error", () => resolve(false)).listen(port, this.#own(), () => resolve(true));
      });
      if (!opened) continue;
      server.on("error", () => undefined);
      this.#passive = { server, connected: this.#dataFrom(server) };
      return tell((server.address() as AddressInfo).port);
    }
    this.#say(425, "No port is free");
  }

  #dataFrom = (server: Server): Promise<Socket | undefined> =>
    new Promise((resolve) => {
      const stop = this.#parts.clock.after(dataMs, () => server.close());
      server.on("connection", (data) => {
        data.on("error", () => undefined);
        if (bare(data.remoteAddress) !== this.#address) return void data.destroy();
        resolve(data);
        server.close();
      });
      server.once("close", () => {
        stop();
        resolve(undefined);
      });
    });

  /** The data connection that was agreed on; without one, the client hears so. */
  async #connected(): Promise<Socket | undefined> {
    const passive = this.#passive;
    this.#passive = undefined;
    this.#data = await passive?.connected;
    if (this.#data) this.#say(150, "Go on");
    else this.#say(425, "Use passive mode first");
    return this.#data;
  }

  async #list(): Promise<void> {
    (await this.#connected())?.end(() => this.#say(226, "There is nothing to see"));
  }

  async #store(name: string, scanner: ScannerName): Promise<void> {
    const data = await this.#connected();
    if (!data) return;
    data.setTimeout(idleMs, () => data.destroy());
    // Nothing is read from this connection while a document arrives, and it is no reason to close it.
    this.#socket.setTimeout(0);
    const scan = await this.#parts.take(scanner, baseOf(name), data);
    this.#socket.setTimeout(idleMs);
    data.destroy();
    this.#data = undefined;
    if (isRefusal(scan)) return this.#say(552, "There is no room for this document");
    this.#sent.set(baseOf(name), scan);
    this.#say(226, "Taken");
  }
}

const baseOf = (path: string): string => path.split(/[\\/]/).at(-1) ?? "";

const plainAnswers: Readonly<Record<string, readonly [code: number, text: string]>> = {
  NOOP: [200, "Yes"],
  SYST: [215, "UNIX Type: L8"],
  OPTS: [200, "Yes"],
  ALLO: [202, "Not needed"],
  MODE: [200, "Stream"],
  STRU: [200, "File"],
  REST: [502, "Send it from its beginning"],
  ABOR: [226, "Stopped"],
  FEAT: [211, "No features"],
  AUTH: [502, "Without TLS here"],
};
