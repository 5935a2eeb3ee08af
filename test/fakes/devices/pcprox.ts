// Simulates the feature reports of an rf IDEAS pcProx or WAVE ID card reader. Follows the protocol notes and
// the client of micolous/pcprox (RDR-6081AKU), the client lectorhid.c by Pedro Farías Lozano (WAVE ID Solo
// RDR-6082AKU), and rf IDEAS' descriptions of GetActiveID and of the hold and lock-out times. No device was
// recorded.

export interface ProxCard {
  /** All bits that the card sends, including parity bits. */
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
  /** The `bHaltKBSnd` setting: the reader does not type card numbers as a keyboard. */
  sdkMode = true;
  holdMs = 1_000;
  lockOutMs = 1_000;
  /** Parity bits that are stripped at each end. */
  parityBits = 1;
  /** If true, the reader answers every request with a USB stall. */
  stalls = false;
  /** Number of requests that would change the reader's configuration. */
  changes = 0;
  /** Number of times that the card buffer was polled. */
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

  /** Places a card on the reader; undefined removes it. */
  hold(card: ProxCard | undefined): void {
    this.#read();
    this.#inField = card;
    this.#read();
  }

  /**
   * Handles an eight-byte SET_REPORT. If the previous report selected a configuration page, this report is
   * written to that page.
   */
  setFeature(report: Uint8Array): void {
    if (this.stalls || report.length !== 8) throw new Error("ioctl (SFEATURE): Broken pipe");
    const [code = 0] = report;
    if (this.#pageSelected || code === 0x90) this.changes++;
    this.#pageSelected = code >= 0x80 && code <= 0x82;
    this.#response = Buffer.alloc(8);
    this.#response.set(this.#answer(code));
  }

  /** Handles GET_REPORT, which returns the response to the last command. */
  getFeature(): Uint8Array {
    if (this.stalls) throw new Error("ioctl (GFEATURE): Broken pipe");
    this.#pageSelected = false;
    return this.#response;
  }

  #answer(code: number): ArrayLike<number> {
    if (code === 0x80) return [3, 5, this.parityBits * 0x11, 16, 26, 0xb3, 40, this.sdkMode ? 0x84 : 0x04];
    if (code === 0x81) return [0, 25, this.holdMs / tickMs, this.lockOutMs / tickMs, 5, 5, 0, 0];
    // Command 0x8e returns the card's bit count, which is updated only when command 0x8f reads the card's
    // data.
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

  /** Reads the card on the reader, unless the lock-out time since the last read is still running. */
  #read(): void {
    const isLockedOut = this.#lastRead !== undefined && this.#now() - this.#lastRead.at < this.lockOutMs;
    if (this.#inField && !isLockedOut) this.#lastRead = { card: this.#inField, at: this.#now() };
  }
}
