// The transport for readers that pcscd serves. libpcsclite is called in helper processes: one for each open
// reader, and one that lists readers while a search is going on. On a machine without pcscd none is started.
import { access } from "node:fs/promises";
import { connect } from "node:net";
import type { InsertedCard, PcscReader, Timers } from "#devices/driver-interface.ts";
import { DeviceFault, toDeviceFault } from "#devices/faults.ts";
import { LibraryProcess } from "./library-process.ts";
import { pcscCodes, type SlotState } from "./messages.ts";
import { type FoundPcscReader, joinReaders, type Slot, type UsbReader } from "./readers.ts";
import { listUsbReaders } from "./usb-readers.ts";

export interface Pcsc {
  /** Lists the readers. Throws DeviceFault if pcscd cannot be reached and no reader is on USB. */
  devices(): Promise<readonly FoundPcscReader[]>;
  /** Opens one of the listed readers. Throws DeviceFault. */
  open(reader: FoundPcscReader): Promise<PcscReader>;
  close(): void;
}

export interface PcscPlaces {
  /** pcscd's socket. */
  readonly socket?: string | undefined;
  readonly usbDevices?: string;
}

/**
 * Idle time before the helper process that lists readers is stopped. It is longer than the pause between two
 * searches for a missing device, and longer than the pause between two polls by the admin console, so the
 * helper keeps running during both.
 */
const listerIdleMs = 15_000;
/**
 * The longest time that one PC/SC call waits for a card slot to change. This also limits how long a helper
 * process outlives a killed daemon.
 */
const waitMs = 1_000;

const flags = { changed: 0x02, unknown: 0x04, unavailable: 0x08, present: 0x20, exclusive: 0x80 } as const;

export function createPcsc(
  timers: Timers,
  { socket = "/run/pcscd/pcscd.comm", usbDevices = "/sys/bus/usb/devices" }: PcscPlaces = {},
): Pcsc {
  const lister = new SlotLister(socket, timers);
  return {
    devices: async () => {
      const usb = await listUsbReaders(usbDevices);
      try {
        const slots = await lister.list(usb);
        // List the USB readers again, because pcscd may have taken seconds to start. A USB reader that was
        // plugged in during that time would otherwise be mistaken for a non-USB reader.
        return joinReaders(await listUsbReaders(usbDevices), slots);
      } catch (error) {
        if (usb.length === 0) throw error;
        return joinReaders(usb, [], toDeviceFault(error));
      }
    },
    open: async (reader) => {
      if (reader.fault) throw reader.fault;
      return watchSlots(new LibraryProcess(socket, timers), reader);
    },
    close: () => lister.close(),
  };
}

class SlotLister {
  readonly #socket: string;
  readonly #timers: Timers;
  #helper: LibraryProcess | undefined;
  #cancelIdle = (): void => undefined;
  #listing: Promise<readonly Slot[]> | undefined;
  /**
   * Caches the PC/SC channel id of each card slot until a device is plugged in or unplugged. Asking for a
   * channel id blocks while the reader is busy with a card.
   */
  #last: { readonly plugged: string; readonly slots: readonly Slot[] } | undefined;

  constructor(socket: string, timers: Timers) {
    this.#socket = socket;
    this.#timers = timers;
  }

  list(usb: readonly UsbReader[]): Promise<readonly Slot[]> {
    this.#cancelIdle();
    this.#listing ??= this.#list(usb).finally(() => {
      this.#listing = undefined;
      if (this.#helper) this.#cancelIdle = this.#timers.after(listerIdleMs, () => this.close());
    });
    return this.#listing;
  }

  close(): void {
    this.#cancelIdle();
    this.#helper?.close();
    this.#helper = undefined;
  }

  async #list(usb: readonly UsbReader[]): Promise<readonly Slot[]> {
    const last = this.#last;
    this.#last = undefined;
    await access(this.#socket).catch((cause: unknown) =>
      Promise.reject(new DeviceFault("pcscd-stopped", this.#socket, { cause })),
    );
    const helper =
      this.#helper?.hasEnded === false ? this.#helper : new LibraryProcess(this.#socket, this.#timers);
    this.#helper = helper;
    const names = await helper
      .call("list")
      .catch(async (fault: DeviceFault) => Promise.reject(await diagnoseFault(fault, this.#socket)));
    if ("code" in names) throw new DeviceFault("broken", `SCardListReaders: 0x${names.code.toString(16)}`);
    const plugged = JSON.stringify([names.value, usb.map(({ bus, address }) => [bus, address])]);
    if (last?.plugged === plugged) {
      this.#last = last;
      return last.slots;
    }
    const slots: Slot[] = [];
    let isComplete = true;
    for (const name of names.value) {
      const channel = await helper.call("channel", name);
      slots.push({ name, channel: "value" in channel ? channel.value : undefined });
      if ("code" in channel && channel.code === pcscCodes.sharingViolation) isComplete = false;
    }
    if (isComplete) this.#last = { plugged, slots };
    return slots;
  }
}

/**
 * Tells apart two faults: polkit denies us access to pcscd, or pcscd is stopped. libpcsclite's error cannot
 * be trusted for this, because pcscd hangs up on a denied user and the library then reports either fault. So
 * this tests whether pcscd's socket accepts connections.
 */
function diagnoseFault(fault: DeviceFault, socket: string): Promise<DeviceFault> | DeviceFault {
  if (fault.code !== "pcscd-stopped" && fault.code !== "pcscd-refuses") return fault;
  return new Promise((resolve) => {
    const probe = connect(socket, () => {
      probe.destroy();
      resolve(new DeviceFault("pcscd-refuses", socket));
    });
    probe.on("error", ({ code }: NodeJS.ErrnoException) =>
      resolve(new DeviceFault(code === "EACCES" ? "pcscd-refuses" : "pcscd-stopped", socket)),
    );
  });
}

function watchSlots(helper: LibraryProcess, { path, name = path, slots }: FoundPcscReader): PcscReader {
  // Start from state 0, so that the first wait returns at once with the real state.
  let states: readonly SlotState[] = slots.map((slot) => ({ slot, state: 0, atr: "" }));
  return {
    cards: async () => {
      const result = await helper.call("wait", states, waitMs).catch((fault: DeviceFault) => {
        // When a dying pcscd resets the connection, libpcsclite reports that as a refusal.
        throw fault.code === "pcscd-refuses" ? new DeviceFault("gone", path) : fault;
      });
      if ("code" in result || result.value.some(({ state }) => state & flags.unknown))
        throw new DeviceFault("gone", path);
      states = result.value.map((slot) => ({ ...slot, state: (slot.state & ~flags.changed) >>> 0 }));
      if (states.some(({ state }) => state & flags.unavailable)) throw new DeviceFault("reader-silent", name);
      if (states.some(({ state }) => state & flags.exclusive)) throw new DeviceFault("reader-busy", name);
      return states.flatMap(({ slot, state, atr }): InsertedCard[] =>
        state & flags.present ? [{ slot, atr, insertion: state >>> 16 }] : [],
      );
    },
    transmit: async (slot, command) => {
      const result = await helper.call("transmit", slot, command);
      if ("code" in result && result.code === pcscCodes.sharingViolation)
        throw new DeviceFault("reader-busy", name);
      return "value" in result ? result.value : undefined;
    },
    close: async () => helper.close(),
  };
}
