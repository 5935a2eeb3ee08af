// Runs Debian's pcscd with virtual readers (vsmartcard-vpcd), in its own mount and network namespaces.
// Sources: the cards answer as in ACS's "ACR122T Application Programming Interface" 2.02 (3.1 ATR, 4.1 Get
// Data), which follows PC/SC part 3; the ATRs of Omnikey's proximity readers follow smartcard_list.txt of
// pcsc-tools and RFIDIOt's hidprox.py; the socket frames follow vsmartcard's vpcd.c.
import { execFileSync, spawn } from "node:child_process";
import { once } from "node:events";
import { existsSync } from "node:fs";
import { copyFile, mkdir, mkdtemp, rm, writeFile } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { setTimeout as sleep } from "node:timers/promises";
import { needs, toolPath } from "#test/setup/tools.ts";

export interface VirtualCard {
  readonly atr: string;
  /**
   * Response to Get Data for the UID, including the status word. If unset, the card rejects the command's
   * class.
   */
  readonly getUid?: string;
}

/** Appends the ATR's check byte: the XOR of all bytes but the first. */
function appendCheckByte(atr: string): string {
  const check = Buffer.from(atr.slice(2), "hex").reduce((sum, byte) => sum ^ byte, 0);
  return atr + check.toString(16).toUpperCase().padStart(2, "0");
}

const storageAtr = (standard: string, name: string): string =>
  appendCheckByte(`3B8F8001804F0CA000000306${standard}${name}00000000`);

export const cards = {
  mifareClassic: (uid: string): VirtualCard => ({ atr: storageAtr("03", "0001"), getUid: `${uid}9000` }),
  iso15693: (uid: string): VirtualCard => ({ atr: storageAtr("0B", "0014"), getUid: `${uid}9000` }),
  desfire: (uid: string): VirtualCard => ({ atr: appendCheckByte("3B81800180"), getUid: `${uid}9000` }),
  /** A phone: an ISO 14443-4 card without historical bytes, with a random UID that begins with 08. */
  phone: (random: string): VirtualCard => ({ atr: appendCheckByte("3B808001"), getUid: `08${random}9000` }),
  pulledAway: { atr: storageAtr("03", "0001"), getUid: "6300" },
  contact: { atr: "3B6500002063CB6A00" },
  /** Omnikey readers put an H10301 card's facility code and number into the ATR, as decimal digits. */
  hidProx: (facility: number, number: number): VirtualCard => ({
    atr: `3B0601${`${facility}`.padStart(4, "0")}${`${number}`.padStart(6, "0")}`,
  }),
} as const;

export interface Pcscd {
  readonly socket: string;
  /** Places a card on a reader's slot, and returns a handle that can remove it again. */
  present(card: VirtualCard, reader?: number, slot?: number): PresentedCard;
  start(): Promise<void>;
  stop(): Promise<void>;
  signal(signal: NodeJS.Signals): void;
  close(): Promise<void>;
}

export interface PresentedCard {
  /** Commands that reached the card. */
  readonly commands: readonly string[];
  /** Returns how many times pcscd has checked that the card is still present. */
  countPresenceChecks(): number;
  remove(): Promise<void>;
}

const driver = "/usr/lib/pcsc/drivers/serial/libifdvpcd.so";
const portOf = (reader: number, slot = 0): number => 35_963 + 10 * reader + slot;

export const needsPcscd = (): string | false =>
  needs("root", "pcscd", "vpcd-config", "unshare", "ip", "socat");

/** Shell commands that hide the machine's own readers and pcscd. */
const confined = `ip link set lo up && mount -t tmpfs none /run && mkdir /run/pcscd && mount --bind "$0/run" /run/pcscd &&
  { [ ! -d /dev/bus/usb ] || mount -t tmpfs none /dev/bus/usb; } && exec "$@"`;

/** Prepares a pcscd with the named readers, each with two slots. Call `start` to run it. */
export async function createPcscd(readers: readonly string[]): Promise<Pcscd> {
  const folder = await mkdtemp(join(tmpdir(), "quoin-pcscd-"));
  for (const name of ["run", "readers"]) await mkdir(join(folder, name));
  for (const [at, name] of readers.entries()) {
    // Each reader needs its own copy of the driver, which keeps its sockets in global variables.
    const copy = join(folder, `vpcd-${at}.so`);
    await copyFile(driver, copy);
    await writeFile(
      join(folder, "readers", `${at}`),
      `FRIENDLYNAME "${name}"\nDEVICENAME /dev/null:${portOf(at)}\nLIBPATH ${copy}\n`,
    );
  }
  const socket = join(folder, "run/pcscd.comm");
  const program = toolPath("pcscd") ?? "pcscd";
  const polkit = execFileSync(program, ["--help"], { encoding: "utf8" }).includes("--disable-polkit")
    ? ["--disable-polkit"]
    : [];
  const command = [
    "-m",
    "-n",
    "sh",
    "-c",
    confined,
    folder,
    program,
    "--foreground",
    "--config",
    join(folder, "readers"),
    ...polkit,
  ];
  const presented: PresentedCard[] = [];
  let running: { readonly child: ReturnType<typeof spawn>; readonly exited: Promise<unknown> } | undefined;
  const stop = async (): Promise<void> => {
    running?.child.kill("SIGKILL");
    await Promise.all([running?.exited, ...presented.splice(0).map((card) => card.remove())]);
    for (const file of ["pcscd.comm", "pcscd.pid"]) await rm(join(folder, "run", file), { force: true });
  };
  return {
    socket,
    present: (card, reader = 0, slot = 0) => {
      const playing = simulateCard(card, running?.child.pid ?? 0, portOf(reader, slot));
      presented.push(playing);
      return playing;
    },
    start: async () => {
      const child = spawn("unshare", command, { stdio: "ignore" });
      running = { child, exited: once(child, "exit") };
      while (!existsSync(socket)) {
        if (child.exitCode !== null) throw new Error(`pcscd ended with code ${child.exitCode}`);
        await sleep(10);
      }
    },
    stop,
    signal: (signal) => void running?.child.kill(signal),
    close: async () => {
      await stop();
      await rm(folder, { recursive: true, force: true });
    },
  };
}

/**
 * Simulates a card on vpcd's socket. Each frame starts with a two-byte length. One-byte frames mean 0 power
 * off, 1 power on, 2 reset and 4 send the ATR; longer frames are commands.
 */
function simulateCard(card: VirtualCard, pcscd: number, port: number): PresentedCard {
  const relay = [`--net=/proc/${pcscd}/ns/net`, "socat", "stdio", `tcp:127.0.0.1:${port},nodelay`];
  const child = spawn("nsenter", relay, { stdio: ["pipe", "pipe", "ignore"] });
  const exited = once(child, "exit");
  const commands: string[] = [];
  let looks = 0;
  let received = Buffer.alloc(0);
  const respond = (hex: string): void =>
    void child.stdin.write(Uint8Array.of(0, hex.length / 2, ...Buffer.from(hex, "hex")));
  child.stdin.on("error", () => undefined);
  child.stdout.on("data", (bytes: Buffer) => {
    received = Buffer.concat([received, bytes]);
    while (received.length >= 2 && received.length >= 2 + received.readUInt16BE()) {
      const frame = received.toString("hex", 2, 2 + received.readUInt16BE()).toUpperCase();
      received = received.subarray(2 + frame.length / 2);
      if (frame === "04") {
        looks++;
        respond(card.atr);
      } else if (frame.length > 2) {
        commands.push(frame);
        respond(card.getUid === undefined ? "6E00" : frame === "FFCA000000" ? card.getUid : "6A81");
      }
    }
  });
  return {
    commands,
    countPresenceChecks: () => looks,
    remove: async () => {
      child.kill("SIGKILL");
      await exited;
    },
  };
}
