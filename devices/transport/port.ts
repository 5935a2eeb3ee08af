// Devices that a transport finds.

export interface FoundPort {
  /** The device's current path, valid until it is unplugged. */
  readonly path: string;
  readonly vendorId?: number;
  readonly productId?: number;
  readonly serialNumber?: string;
  /** The product name that its maker gave it. */
  readonly name?: string;
}
