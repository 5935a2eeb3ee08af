// The driver interface: how a driver is declared, which ports it gets and what it reports. Everything else in
// this folder builds on these types.
import type { z } from "zod";
import type { CardRules } from "./card-number.ts";
import type { CashReports } from "./cash.ts";
import type { CardPayReports, VendingReports } from "./cashless.ts";
import type { DispenserReports } from "./dispenser.ts";
import type { DropReason } from "./drop-reason.ts";
import type { DeviceFault } from "./faults.ts";
import type { PadKey } from "./pad-key.ts";
import type { IoModule } from "./transport/io-module.ts";
import type { FoundPort } from "./transport/port.ts";

/**
 * The kinds of device. `cash` takes coins or notes, and some such devices give change. `card-terminal` takes
 * bank card payments. `vending` is a vending machine that the box pays from a user's credit. `dispenser`
 * hands out cards.
 */
export type DeviceKind = "reader" | "keypad" | "display" | "cash" | "card-terminal" | "vending" | "dispenser";

/** The injected clock; code in devices/ never reads the time itself. */
export interface Timers {
  /** Monotonic time, in ms. */
  monotonic(): number;
  /** Calls `act` once after `ms`. Returns a function that cancels the timer. */
  after(ms: number, act: () => void): () => void;
}

/** The USB ids of hardware that a driver is known to fit. */
export interface Fingerprint {
  readonly vendorId: number;
  readonly productId: number;
}

/** Location of a device, from the settings. */
export interface DeviceLocation {
  /**
   * A path that stays the same after replugging, such as /dev/serial/by-id/…; never ttyUSB0 or hidraw0. For a
   * PC/SC reader, its USB socket or name.
   */
  readonly port?: string;
  readonly vendorId?: number;
  readonly productId?: number;
  readonly serialNumber?: string;
  /** `host:port` of a reader on the network. */
  readonly address?: string;
}

/** One device as the settings configure it. */
export interface DeviceSettings extends DeviceLocation {
  readonly driver: string;
  readonly options: Readonly<Record<string, unknown>>;
}

export interface Closable {
  close(): Promise<void>;
}

/** An open serial line. */
export interface SerialLine extends Closable {
  write(bytes: Uint8Array): Promise<void>;
}

/** An open HID device. Only feature reports without a report id are supported. */
export interface HidDevice extends Closable {
  sendFeature(report: Uint8Array): Promise<void>;
  getFeature(length: number): Promise<Uint8Array>;
}

/** A card in a slot of a PC/SC reader. */
export interface InsertedCard {
  readonly slot: string;
  /** The card's Answer To Reset, in hexadecimal; empty if the card does not respond. */
  readonly atr: string;
  /**
   * A number that differs for each card put on this slot, so that a new card can be distinguished from the previous
   * one.
   */
  readonly insertion: number;
}

/** An open PC/SC reader. Both calls throw DeviceFault. */
export interface PcscReader extends Closable {
  /**
   * Lists the inserted cards. The first call returns at once; later calls wait for a change, for up to a
   * second.
   */
  cards(): Promise<readonly InsertedCard[]>;
  /**
   * Sends a command to a card; command and response are hexadecimal. Returns undefined if the card does not
   * respond or was removed.
   */
  transmit(slot: string, command: string): Promise<string | undefined>;
}

export interface SerialSettings {
  readonly baudRate: number;
  readonly dataBits: 7 | 8;
  readonly parity: "none" | "even" | "odd";
  readonly stopBits: 1 | 2;
}

export interface SimulatedActs {
  /** Simulates a card. Returns the reason if the card was ignored. */
  swipe?(number: string): Promise<DropReason | undefined>;
  press?(key: PadKey): Promise<void>;
  /** Simulates inserting a coin or note. Returns whether the device accepted it. */
  insert?(cents: number): Promise<boolean>;
}

/**
 * The kinds of connection (ports) that a driver can be given. The device supervisor finds the port, and the
 * driver opens it. The supervisor then watches the port, and has the driver reopen it if it is lost.
 */
export interface Ports {
  readonly serial: {
    open(settings: SerialSettings, onData: (bytes: Uint8Array) => void): Promise<SerialLine>;
    /** Looks up what is known about the hardware at the other end of the serial line. */
    identify?(): Promise<Partial<FoundPort>>;
  };
  readonly hid: {
    /**
     * `onData` receives whole reports. Reports in the first moments are dropped, because the system queued
     * them before the device was opened.
     */
    open(onData: (report: Uint8Array) => void): Promise<HidDevice>;
    readonly found: FoundPort;
  };
  readonly pcsc: { readonly found: FoundPort; open(): Promise<PcscReader> };
  readonly network: {
    open(onData: (bytes: Uint8Array) => void): Promise<Closable>;
  };
  /**
   * Relays and input contacts that are wired to an I/O module. The connection is made on the first request,
   * and one failed request does not count as losing the device.
   */
  readonly contacts: { open(): IoModule };
  /**
   * The port of simulated devices. Commands stand in for a person's actions, such as presenting a card or
   * inserting a coin.
   */
  readonly hand: {
    open(acts: SimulatedActs): Promise<Closable>;
  };
}
export type Transport = keyof Ports;

/**
 * The callbacks through which a driver reports to the box, for each kind of device. Each call resolves when
 * the box has handled the report, but the driver need not wait for that.
 */
export interface DriverReports {
  readonly reader: {
    /**
     * Reports the text that the reader sent, or undefined if it was garbled. Returns the reason if the card
     * was ignored.
     */
    read(text: string | undefined, rules: CardRules): Promise<DropReason | undefined>;
    /** Reports that the driver itself found the presented card unusable. */
    drop(reason: DropReason): void;
    lost(fault: DeviceFault): void;
  };
  readonly keypad: { key(key: PadKey): Promise<void> };
  /** Calls `show` with the current text, then with every change. Returns a function that unsubscribes. */
  readonly display: { follow(show: (lines: readonly [string, string]) => void): () => void };
  readonly cash: CashReports;
  readonly "card-terminal": CardPayReports;
  readonly vending: VendingReports;
  readonly dispenser: DispenserReports;
}

/** A driver as its folder declares it. */
export interface DriverDeclaration<K extends DeviceKind, T extends Transport, O extends z.ZodType> {
  readonly name: string;
  readonly kind: K;
  /** The kind of connection through which the driver reaches its hardware. */
  readonly over: T;
  /**
   * USB ids of the hardware that the driver supports. They are used to find the device if the settings name
   * neither a port nor USB ids. If this list is empty, the settings must name the device.
   */
  readonly fits: readonly Fingerprint[];
  readonly options: O;
  /** Timeout for opening, for a driver that needs more than the default five seconds. */
  readonly openMs?: number;
  open(opening: {
    readonly port: Ports[T];
    readonly options: z.output<O>;
    readonly report: DriverReports[K];
    readonly timers: Timers;
  }): Promise<Closable>;
}

/** A driver as the supervisor sees it, with the driver-specific types hidden. */
export interface Driver {
  readonly name: string;
  readonly kind: DeviceKind;
  readonly over: Transport;
  readonly fits: readonly Fingerprint[];
  readonly openMs?: number | undefined;
  /** Validates the driver's options. */
  prepare(options: unknown): PreparedDriver | OptionProblems;
}

export interface PreparedDriver {
  open(locate: LocatePorts, reports: DriverReports, timers: Timers): Promise<Closable>;
}

/** Finds the port of one device. Throws DeviceFault. */
export type LocatePorts = { readonly [T in Transport]: () => Promise<Ports[T]> };

export interface OptionProblems {
  /** Messages such as "baudRate: must be a number". */
  readonly problems: readonly string[];
}

/** The current status of a device. */
export interface DeviceCondition {
  readonly name: string;
  readonly driver: string;
  readonly kind: DeviceKind;
  /** "absent" means that no matching device is plugged in, or that none has been looked for yet. */
  readonly state: "ready" | "absent" | "failed";
  readonly fault?: DeviceFault;
}
