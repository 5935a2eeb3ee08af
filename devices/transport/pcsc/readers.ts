// Matches the card slots that pcscd reports with the USB devices that the kernel reports. The result is a
// list of physical card readers, each with one or more slots. Pure.
import { DeviceFault } from "#devices/faults.ts";
import type { FoundPort } from "../port.ts";

export interface UsbReader {
  /** Stable name of the USB socket that the reader is plugged into, such as usb-0000:00:14.0-2. */
  readonly socket: string;
  readonly bus: number;
  readonly address: number;
  readonly vendorId: number;
  readonly productId: number;
  /** Empty if the device has none; the same goes for the next three fields. */
  readonly serialNumber: string;
  readonly maker: string;
  readonly product: string;
  readonly kernelDriver: string;
}

export interface Slot {
  /** pcscd's name, which ends with the numbers of reader and slot: ACS ACR122U PICC Interface 00 00. */
  readonly name: string;
  /** `SCARD_ATTR_CHANNEL_ID`, if the reader's driver reports it. */
  readonly channel: number | undefined;
}

/**
 * A physical PC/SC reader. For a USB reader, `path` names the USB socket that it is plugged into. For any
 * other reader, `path` is the name that pcscd gives it, and the vendor and product ids are 0000:0000.
 */
export interface FoundPcscReader extends FoundPort {
  readonly slots: readonly string[];
  /** Reason why a reader that is plugged in has no slots. */
  readonly fault?: DeviceFault;
}

const channelOf = ({ bus, address }: UsbReader): number => (0x20 << 16) | (bus << 8) | address;

/** Assigns slots to USB readers. `serviceFault` is set if pcscd could not be asked for its slots. */
export function joinReaders(
  usb: readonly UsbReader[],
  slots: readonly Slot[],
  serviceFault?: DeviceFault,
): readonly FoundPcscReader[] {
  const ownerOf = ({ name, channel }: Slot): UsbReader | undefined => {
    if (channel !== undefined) return usb.find((reader) => channelOf(reader) === channel);
    const [only, second] = usb.filter(({ product }) => product !== "" && name.includes(product));
    return second === undefined ? only : undefined;
  };
  const namesOf = (owner: UsbReader | undefined): string[] =>
    slots.filter((slot) => ownerOf(slot) === owner).map(({ name }) => name);
  const others = Map.groupBy(namesOf(undefined), (name) => name.replace(/ [0-9A-F]{2}$/, ""));
  return [
    ...usb.map((reader) => toFoundReader(reader, namesOf(reader), serviceFault)),
    ...[...others].map(([path, names]) => ({ path, name: path, vendorId: 0, productId: 0, slots: names })),
  ];
}

function toFoundReader(
  reader: UsbReader,
  slots: readonly string[],
  serviceFault: DeviceFault | undefined,
): FoundPcscReader {
  const { socket: path, vendorId, productId, serialNumber, maker, product, kernelDriver } = reader;
  const name = `${maker} ${product}`.trim() || path;
  const found = { path, vendorId, productId, name, slots, ...(serialNumber === "" ? {} : { serialNumber }) };
  if (slots.length > 0) return found;
  // "usbfs" only means that a program has opened the device; any other kernel driver has seized it.
  if (kernelDriver !== "" && kernelDriver !== "usbfs")
    return { ...found, fault: new DeviceFault("reader-seized", kernelDriver) };
  return { ...found, fault: serviceFault ?? new DeviceFault("reader-unserved", name) };
}
