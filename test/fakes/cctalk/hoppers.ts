// Simulated coin hoppers, one profile for each model. No real device was compared with them. Sources: Money
// Controls SCH2 technical manual TSP016 3.0, pages 21, 30, 35 to 43 and appendix G; Suzohapp Flow 18-ccTalk
// manual 0.6, pages 12, 13, 17 and 18. Assumed: the Flow has no header 171, and treats a payout of no coins
// as the SCH2 does.
import { ascii, nextEvent, type Peripheral, type Reply, threeBytes } from "./line.ts";

export interface HopperProfile {
  readonly productCode: string;
  /**
   * The key that must precede the coin count in a payout command. "serial" is the hopper's serial number.
   * "any-eight" is any eight bytes, sent after command 160. "encrypted" is eight bytes that only the hopper's
   * maker can compute.
   */
  readonly key: "serial" | "any-eight" | "encrypted";
  /** Reply to header 171; if undefined, the hopper does not answer that header. */
  readonly coinName?: string;
  readonly pin?: readonly number[];
  readonly pinProtects: "payout" | "everything";
}

export const hoppers = {
  "Money Controls SCH2-NOENCRYPT": {
    productCode: "SCH2-NOENCRYPT",
    key: "any-eight",
    coinName: "------",
    pinProtects: "payout",
  },
  "Money Controls SCH2": { productCode: "SCH2", key: "encrypted", coinName: "------", pinProtects: "payout" },
  "Suzohapp Flow": { productCode: "Payout", key: "serial", pinProtects: "everything" },
  "Suzohapp Flow with switch 8 on": { productCode: "Payout", key: "encrypted", pinProtects: "everything" },
} as const satisfies Record<string, HopperProfile>;

const serialNumber = [0x21, 0x43, 0x06];
const flags = { overCurrent: 1, timeout: 2, powerUp: 64, disabled: 128 } as const;
const coinMs = 150;

export class CoinHopper implements Peripheral {
  readonly address: number;
  readonly checksum = "sum";
  coins = 40;
  /** If true, the disc is stuck, and the next payout reports motor overcurrent. */
  isJammed = false;
  hasLevelSensor = false;
  readonly #profile: HopperProfile;
  readonly #now: () => number;
  #dispensed = 0;
  #status: number = flags.powerUp | flags.disabled;
  #isUnlocked = false;
  #hasCipherKey = false;
  #counter = 0;
  #payout = { remaining: 0, paid: 0, unpaid: 0, startedAt: 0 };

  constructor(profile: HopperProfile, now: () => number, address = 3) {
    this.#profile = profile;
    this.#now = now;
    this.address = address;
  }

  get given(): number {
    this.#runMotor();
    return this.#dispensed;
  }

  powerUp(): void {
    this.#reset();
    this.#status |= flags.powerUp;
  }

  reply(header: number, data: readonly number[]): Reply {
    this.#runMotor();
    const { pin, pinProtects, coinName, productCode } = this.#profile;
    if (header === 218) {
      this.#isUnlocked = String(data) === String(pin);
      return this.#isLocked && pinProtects === "everything" ? undefined : [];
    }
    if (this.#isLocked && pinProtects === "everything") return undefined;
    const { remaining, paid, unpaid } = this.#payout;
    const values: Record<number, Reply> = {
      254: [],
      244: ascii(productCode),
      242: serialNumber,
      217: [this.hasLevelSensor ? 16 | Number(this.coins < 5) : 0],
      171: coinName === undefined ? undefined : ascii(coinName),
      168: threeBytes(this.#dispensed),
      166: [this.#counter, remaining, paid, unpaid],
      163: [this.#status, pin ? 128 : 0],
    };
    return values[header] ?? this.#act(header, data);
  }

  get #isLocked(): boolean {
    return this.#profile.pin !== undefined && !this.#isUnlocked;
  }

  #act(header: number, data: readonly number[]): Reply {
    if (header === 167) return this.#dispense(data.slice(0, -1), data.at(-1) ?? 0);
    if (header === 160) {
      this.#hasCipherKey = true;
      return [9, 250, 17, 4, 88, 131, 60, 7];
    }
    if (header === 164)
      this.#status = data[0] === 165 ? this.#status & ~flags.disabled : this.#status | flags.disabled;
    if (header === 1) this.#reset();
    return header === 164 || header === 1 ? [] : undefined;
  }

  #dispense(key: readonly number[], count: number): Reply {
    this.#counter = nextEvent(this.#counter);
    const fits = {
      serial: String(key) === String(serialNumber),
      "any-eight": this.#hasCipherKey && key.length === 8,
      encrypted: false,
    };
    this.#hasCipherKey = false;
    const isBlocked =
      (this.#status & (flags.disabled | flags.overCurrent)) !== 0 || this.#payout.remaining > 0;
    if (!fits[this.#profile.key] || this.#isLocked || isBlocked) return "nak";
    this.#status &= ~flags.timeout;
    this.#payout = { remaining: count, paid: 0, unpaid: 0, startedAt: this.#now() };
    return [this.#counter];
  }

  #runMotor(): void {
    const payout = this.#payout;
    while (payout.remaining > 0 && this.#now() >= payout.startedAt + (payout.paid + 1) * coinMs) {
      if (this.isJammed || this.coins === 0) {
        this.#status |= this.isJammed ? flags.overCurrent : flags.timeout;
        this.#stopMotor();
        return;
      }
      payout.remaining--;
      payout.paid++;
      this.coins--;
      this.#dispensed++;
    }
  }

  #stopMotor(): void {
    if (this.#payout.remaining > 0) this.#payout.unpaid = this.#payout.remaining;
    this.#payout.remaining = 0;
  }

  #reset(): void {
    this.#stopMotor();
    this.#status = flags.disabled;
    this.#counter = 0;
    this.#isUnlocked = false;
    this.#hasCipherKey = false;
  }
}
