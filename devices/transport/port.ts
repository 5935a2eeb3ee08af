// Describes a device that a transport (serial, HID or PC/SC) has found on this computer.

export interface FoundPort {
  /** The device's current path, valid until it is unplugged. */
  readonly path: string;
  readonly vendorId?: number;
  readonly productId?: number;
  readonly serialNumber?: string;
  /** A lasting path that names the USB socket of a serial adapter. */
  readonly socket?: string;
  /** The product name that its maker gave it. */
  readonly name?: string;
}
