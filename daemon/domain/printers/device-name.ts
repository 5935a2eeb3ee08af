// Names a terminal's devices after their drivers, with a number if several share a driver.

/** For example, two serial-line devices are named serial-line and serial-line-2. */
export function buildDeviceNames(devices: readonly { readonly driver: string }[]): string[] {
  const countByDriver = new Map<string, number>();
  return devices.map(({ driver }) => {
    const n = (countByDriver.get(driver) ?? 0) + 1;
    countByDriver.set(driver, n);
    return n === 1 ? driver : `${driver}-${n}`;
  });
}
