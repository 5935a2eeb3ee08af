// Calls Debian's libpcsclite through koffi. Every call blocks, so this runs in `pcsc-child.ts` only. On Linux
// PC/SC's DWORD and LONG are C's long.
import type Koffi from "koffi";
import { type PcscCalls, pcscCodes, type SlotState } from "./messages.ts";

/** A call that PC/SC refused. */
export class PcscError extends Error {
  override readonly name = "PcscError";
  readonly code: number;

  constructor(code: number) {
    super(`PC/SC error 0x${code.toString(16)}`);
    this.code = code;
  }
}

const systemScope = 2;
const sharing = { shared: 2, direct: 3 } as const;
const anyProtocol = 3;
const leaveCard = 0;
const channelIdAttribute = 0x20110;
const maxAtrBytes = 33;
/** The longest "short" APDU response: 256 bytes and the status word. */
const maxResponseBytes = 258;
/** Room for 256 reader names of at most 128 bytes each. */
const maxListBytes = 128 * 256;

function bind(koffi: typeof Koffi) {
  const library = koffi.load("libpcsclite.so.1");
  koffi.struct("IoRequest", { protocol: "ulong", length: "ulong" });
  const atr = koffi.array("uint8_t", maxAtrBytes, "Typed");
  koffi.struct("ReaderState", {
    slot: "const char *",
    user: "void *",
    known: "ulong",
    state: "ulong",
    atrLength: "ulong",
    atr,
  });
  const declare = (prototype: string, ...tolerated: readonly number[]) => {
    const call = library.func(`long ${prototype}`);
    return (...args: readonly unknown[]): number => {
      const code = Number(call(...args)) >>> 0;
      if (code !== 0 && !tolerated.includes(code)) throw new PcscError(code);
      return code;
    };
  };
  return {
    ioRequestBytes: koffi.sizeof("IoRequest"),
    establish: declare("SCardEstablishContext(ulong, void *, void *, _Out_ long *)"),
    release: library.func("long SCardReleaseContext(long)"),
    list: declare(
      "SCardListReaders(long, const char *, _Out_ uint8_t *, _Inout_ ulong *)",
      pcscCodes.noReaders,
    ),
    wait: declare("SCardGetStatusChange(long, ulong, _Inout_ ReaderState *, ulong)", pcscCodes.timeout),
    connect: declare("SCardConnect(long, const char *, ulong, ulong, _Out_ long *, _Out_ ulong *)"),
    disconnect: library.func("long SCardDisconnect(long, ulong)"),
    attribute: declare("SCardGetAttrib(long, ulong, _Out_ uint8_t *, _Inout_ ulong *)"),
    transmit: declare(
      "SCardTransmit(long, const IoRequest *, const uint8_t *, ulong, void *, _Out_ uint8_t *, _Inout_ ulong *)",
    ),
  };
}

const toHex = (bytes: Uint8Array): string => Buffer.from(bytes).toString("hex").toUpperCase();

/** Gives a call a buffer and its length, and returns the part that the call filled. */
function callWithBuffer(maxBytes: number, call: (buffer: Buffer, length: [number]) => number): Buffer {
  const buffer = Buffer.alloc(maxBytes);
  const length: [number] = [maxBytes];
  return call(buffer, length) === 0 ? buffer.subarray(0, length[0]) : Buffer.alloc(0);
}

export class PcscLibrary implements PcscCalls {
  readonly #api: ReturnType<typeof bind>;
  #contextHandle: number | undefined;

  /** Throws where libpcsclite is not installed. */
  constructor(koffi: typeof Koffi) {
    this.#api = bind(koffi);
  }

  /**
   * Lists the slots. On failure it retries once with a new context, because a context becomes invalid when
   * pcscd restarts.
   */
  list(): readonly string[] {
    const list = (): string[] =>
      callWithBuffer(maxListBytes, (names, length) => this.#api.list(this.#context(), null, names, length))
        .toString()
        .split("\0")
        .filter((name) => name !== "");
    try {
      return list();
    } catch {
      if (this.#contextHandle !== undefined) this.#api.release(this.#contextHandle);
      this.#contextHandle = undefined;
      return list();
    }
  }

  channel(slot: string): number {
    const value = this.#withConnection(slot, "direct", (card) =>
      callWithBuffer(8, (buffer, length) => this.#api.attribute(card, channelIdAttribute, buffer, length)),
    );
    return value.length < 4 ? 0 : value.readUInt32LE();
  }

  wait(known: readonly SlotState[], ms: number): readonly SlotState[] {
    const states = known.map(({ slot, state }) => ({
      slot,
      user: null,
      known: state,
      state: 0,
      atrLength: 0,
      atr: new Uint8Array(maxAtrBytes),
    }));
    if (this.#api.wait(this.#context(), ms, states, states.length) === pcscCodes.timeout) return known;
    return states.map(({ slot, state, atr, atrLength }) => ({
      slot,
      state,
      atr: toHex(atr.subarray(0, atrLength)),
    }));
  }

  transmit(slot: string, command: string): string {
    const bytes = Buffer.from(command, "hex");
    return this.#withConnection(slot, "shared", (card, protocol) => {
      const header = { protocol, length: this.#api.ioRequestBytes };
      return toHex(
        callWithBuffer(maxResponseBytes, (response, length) =>
          this.#api.transmit(card, header, bytes, bytes.length, null, response, length),
        ),
      );
    });
  }

  #context(): number {
    if (this.#contextHandle !== undefined) return this.#contextHandle;
    const context: [number] = [0];
    this.#api.establish(systemScope, null, null, context);
    [this.#contextHandle] = context;
    return this.#contextHandle;
  }

  /**
   * Runs `use` with a connection to a reader's card slot. A "direct" connection talks to the reader itself,
   * and works with or without a card.
   */
  #withConnection<T>(
    slot: string,
    mode: keyof typeof sharing,
    use: (card: number, protocol: number) => T,
  ): T {
    const card: [number] = [0];
    const protocol: [number] = [0];
    this.#api.connect(
      this.#context(),
      slot,
      sharing[mode],
      mode === "direct" ? 0 : anyProtocol,
      card,
      protocol,
    );
    try {
      return use(card[0], protocol[0]);
    } finally {
      this.#api.disconnect(card[0], leaveCard);
    }
  }
}
