// Simulates an ELATEC TWN4 card reader with the "Simple Protocol" firmware. Follows ELATEC's "TWN4 Simple
// Protocol" DocRev17 (1.1 to 1.3, GetVersionString, Beep, API RF), the tag types of ELATEC's twn4.sys.h, and
// the clients c3rebro/Elatec.NET and thenewwazoo/elatec-twn4-simple. No device was recorded.
import { spawn } from "node:child_process";
import { once } from "node:events";
import type { Serial } from "#devices/transport/serial.ts";
import { toolPath } from "#test/setup/tools.ts";

export interface Twn4Tag {
  /** 0x40 EM4102, 0x49 HID Prox, 0x80 ISO 14443 A, 0x81 ISO 14443 B, 0x87 NFC peer to peer. */
  readonly type: number;
  readonly bits: number;
  readonly id: string;
}

const errors = {
  unknownFunction: "01",
  missingParameter: "02",
  unusedParameters: "03",
  parser: "05",
} as const;
const byte = (value: number): string => value.toString(16).toUpperCase().padStart(2, "0");

/** Computes CRC-CCITT with the reversed polynomial and initial value 0xFFFF, low byte first. */
function crcOf(hex: string): string {
  let crc = 0xffff;
  for (const value of Buffer.from(hex, "hex")) {
    crc ^= value;
    for (let bit = 0; bit < 8; bit++) crc = crc & 1 ? (crc >> 1) ^ 0x8408 : crc >> 1;
  }
  return byte(crc & 0xff) + byte(crc >> 8);
}

export class Twn4 {
  /**
   * The reader's protocol mode. In `silent` mode it never responds. That simulates a reader in binary mode
   * that receives text commands, or firmware that only sends a line of text per card.
   */
  mode: "ascii" | "ascii-crc" | "silent" = "ascii";
  version = "TWN4/B1.06/CCF4.51/PRS1.04/P";
  /** Tags on the reader. With several, each search finds the next one. */
  tags: readonly Twn4Tag[] = [];
  /** Bit masks of the supported low- and high-frequency tag types, low byte first. */
  supported = "2FFE0700F7000000";
  enabled = this.supported;
  /** Characters received of an incomplete command. */
  pending = "";
  beeps = 0;
  searches = 0;

  /** Takes bytes from the host, and returns those that the reader sends back. */
  receive(bytes: Uint8Array): string {
    if (this.mode === "silent") return "";
    const commands = (this.pending + Buffer.from(bytes).toString("latin1")).split("\r");
    this.pending = commands.pop() ?? "";
    return commands.map((command) => `${this.#framed(command)}\r`).join("");
  }

  #framed(command: string): string {
    if (this.mode === "ascii") return this.#execute(command);
    const body = command.slice(0, -4);
    const response = crcOf(body) === command.slice(-4) ? this.#execute(body) : errors.parser;
    return response + crcOf(response);
  }

  #execute(command: string): string {
    if (!/^([0-9A-F]{2}){2,}$/i.test(command)) return errors.parser;
    const parameters = Buffer.from(command.slice(4), "hex");
    const functions: Record<string, readonly [parameterBytes: number, run: () => string]> = {
      "0004": [1, () => byte(this.version.length) + Buffer.from(this.version).toString("hex").toUpperCase()],
      "0407": [7, () => this.#beep()],
      "0500": [1, () => this.#search(parameters[0] ?? 0)],
      "0501": [0, () => ""],
      "0502": [8, () => this.#enable(parameters)],
      "0503": [0, () => this.enabled],
      "0504": [0, () => this.supported],
    };
    const [length, run] = functions[command.slice(0, 4)] ?? [];
    if (length === undefined || !run) return errors.unknownFunction;
    if (parameters.length !== length)
      return parameters.length < length ? errors.missingParameter : errors.unusedParameters;
    return `00${run()}`;
  }

  #beep(): string {
    this.beeps++;
    return "";
  }

  #enable(masks: Buffer): string {
    const supported = Buffer.from(this.supported, "hex");
    this.enabled = [...masks].map((mask, at) => byte(mask & (supported[at] ?? 0))).join("");
    return "";
  }

  #search(maxIdBytes: number): string {
    const masks = Buffer.from(this.enabled, "hex");
    const searched = this.tags.filter(
      ({ type }) => (masks.readUInt32LE(type < 0x80 ? 0 : 4) >>> (type & 0x1f)) & 1,
    );
    const tag = searched[this.searches++ % searched.length];
    if (!tag || tag.id.length / 2 > maxIdBytes) return "00";
    return `01${byte(tag.type)}${byte(tag.bits)}${byte(tag.id.length / 2)}${tag.id}`;
  }
}

/**
 * Exposes the reader as a machine's only serial device, in-process. `send` writes unsolicited text, as
 * line-writing firmware does.
 */
export function twn4OnUsb(reader: Twn4): Serial & { send(text: string): void } {
  let toHost = (_bytes: Uint8Array): void => undefined;
  const send = (text: string): void => toHost(Buffer.from(text, "latin1"));
  return {
    send,
    devices: async () => [
      {
        path: "/dev/ttyACM0",
        vendorId: 0x09d8,
        productId: 0x0420,
        name: `OEM ${reader.version.replaceAll("/", " ")}`,
      },
    ],
    open: async (_path, _settings, onData) => {
      toHost = onData;
      return {
        write: async (bytes) => {
          // USB delivers a response in pieces.
          for (const piece of reader.receive(bytes).match(/.{1,5}/gs) ?? [])
            queueMicrotask(() => send(piece));
        },
        close: async () => undefined,
      };
    },
  };
}

/** Exposes the reader as a pseudo-terminal at `path`. Returns a function that unplugs it. */
export function twn4OnLine(reader: Twn4, path: string): () => Promise<void> {
  const socat = spawn(toolPath("socat") ?? "socat", [`pty,raw,echo=0,link=${path}`, "stdio"], {
    stdio: ["pipe", "pipe", "ignore"],
  });
  const exited = once(socat, "exit");
  socat.stdin.on("error", () => undefined);
  socat.stdout.on("data", (bytes: Buffer) => socat.stdin.write(reader.receive(bytes)));
  return async () => {
    socat.kill();
    await exited;
  };
}
