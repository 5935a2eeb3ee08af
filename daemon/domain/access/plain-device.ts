// The devices that may send documents without TLS, each by its IP address.

/** When each address was allowed, in ms since 1970. */
export type PlainDeviceList = Readonly<Record<string, number>>;

export const maxPlainDevices = 2_000;
