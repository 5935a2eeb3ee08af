// An rf IDEAS pcProx or WAVE ID, as far as its feature reports go. Follows the protocol notes and the client of micolous/pcprox (RDR-6081AKU), the client
// lectorhid.c by Pedro Farías Lozano (WAVE ID Solo RDR-6082AKU), and rf IDEAS' descriptions of GetActiveID and of the hold and lock-out times.
// No device was recorded.

export interface ProxCard {
  /** All bits that the card sends, with parities. */
  readonly value: bigint;
  readonly bits: number;
}

/** A card in HID's format H10301: even parity, facility code, number, odd parity. */
export function h10301(facility: number, number: number): ProxCard {
  const data = (facility << 16) | number;
  const ones = (part: number): number => part.toString(2).replaceAll("0", "").length;
  return {
    value: BigInt(((ones(data >> 12) % 2) << 25) | (data << 1) | (1 - (ones(data & 0xfff) % 2))),
    bits: 26,
  };
}

const tickMs = 50;

export class PcProx {
  /** `bHaltKBSnd`: the reader types nothing. */
  sdkMode = true;
  holdMs = 1_000;
  lockOutMs = 1_000;
  /** Parity bits that are stripped at each end. */
  parityBits = 1;
  /** The reader stalls every request. */
  stalls = false;
  /** Requests that would change the reader's configuration. */
  changes = 0;
  /** Number of times that the card buffer was asked for. */
  polls = 0;
  readonly #now: () => number;
  #inField: ProxCard | undefined;
  #lastRead: { readonly card: ProxCard; readonly at: number } | undefined;
  #response = Buffer.alloc(8);
  #latchedBits = 0;
  #pageSelected = false;

  constructor(now: () => number) {
    this.#now = now;
  }

  /** Lays a card on the reader, or takes it away. */
  hold(card: ProxCard | undefined): void {
    this.#read();
    this.#inField = card;
    this.#read();
  }

  /** SET_REPORT of eight bytes. A second one after a page was selected writes that page. */
  setFeature(report: Uint8Array): void {
    if (this.stalls || report.length !== 8) throw new Error("ioctl (SFEATURE): Broken pipe");
    const [code = 0] = report;
    if (this.#pageSelected || code === 0x90) this.changes++;
    this.#pageSelected = code >= 0x80 && code <= 0x82;
    this.#response = Buffer.alloc(8);
    this.#response.set(this.#answer(code));
  }

  /** GET_REPORT: the response to the last command. */
  getFeature(): Uint8Array {
    if (this.stalls) throw new Error("ioctl (GFEATURE): Broken pipe");
    this.#pageSelected = false;
    return this.#response;
  }

  #answer(code: number): ArrayLike<number> {
    if (code === 0x80) return [3, 5, this.parityBits * 0x11, 16, 26, 0xb3, 40, this.sdkMode ? 0x84 : 0x04];
    if (code === 0x81) return [0, 25, this.holdMs / tickMs, this.lockOutMs / tickMs, 5, 5, 0, 0];
    // The bit count is set by the reading of the data only.
    if (code === 0x8e) return [this.#latchedBits, this.#latchedBits];
    return code === 0x8f ? this.#cardData() : [];
  }

  #cardData(): Uint8Array {
    this.polls++;
    this.#read();
    const card =
      this.#lastRead && this.#now() - this.#lastRead.at < this.holdMs ? this.#lastRead.card : undefined;
    this.#latchedBits = card ? card.bits - 2 * this.parityBits : 0;
    const data = Buffer.alloc(8);
    if (card)
      data.writeBigUInt64LE(
        BigInt.asUintN(Math.min(64, this.#latchedBits), card.value >> BigInt(this.parityBits)),
      );
    return data;
  }

  /** A card in the field is read whenever the lock-out time is over. */
  #read(): void {
    const isLockedOut = this.#lastRead !== undefined && this.#now() - this.#lastRead.at < this.lockOutMs;
    if (this.#inField && !isLockedOut) this.#lastRead = { card: this.#inField, at: this.#now() };
  }
}
