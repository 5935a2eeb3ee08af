// Tells a loopback address, which leads every machine to itself, from one that may be handed to others.

/** Says whether any other machine can reach the address. */
export const isExternalHost = (host: string): boolean => !/^(localhost|127\..*|::1|\[::1\])$/.test(host);
