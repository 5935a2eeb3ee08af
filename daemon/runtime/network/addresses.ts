// Turns listening addresses into addresses that other machines can use. A box that listens on every interface
// is addressed by its host name or IP address.
import { hostname, networkInterfaces } from "node:os";

/**
 * Builds a print URI: "ipp://0.0.0.0:8631/ipp/print" becomes "ipp://192.0.2.7:8631/ipp/print". `segments`
 * appends a queue and a token. The machine's name is used only if it has a domain, since no other device resolves a
 * bare one.
 */
export function printAddress(listening: string, ...segments: readonly string[]): string {
  return [withHostName(listening), ...segments].join("/");
}

/**
 * Returns the URL of the web pages for other machines. If the box listens on every interface, uses its first
 * external IPv4 address.
 */
export function pageAddress(listening: string, host: string): string {
  if (host !== "0.0.0.0" && host !== "::") return listening;
  const url = new URL(listening);
  url.hostname = findOwnAddress();
  return url.origin;
}

const findOwnAddress = (): string =>
  Object.values(networkInterfaces())
    .flatMap((addresses) => addresses ?? [])
    .find(({ family, internal }) => family === "IPv4" && !internal)?.address ?? hostname();

const withHostName = (listening: string): string =>
  listening
    .replace(
      /^(ipps?:\/\/)(0\.0\.0\.0|\[::\])(?=[:/])/,
      (_, scheme: string) => scheme + (hostname().includes(".") ? hostname() : findOwnAddress()),
    )
    .replace(/\/$/, "");

export interface Addresses {
  ipp: string;
  http: string;
  https?: string;
  ipps?: string;
}

/** Returns a URI's port, defaulting to 443 for https and 80 otherwise. */
export const portOf = (uri: string): number => {
  const { protocol, port } = new URL(uri.replace(/^ipps?:/, "http:"));
  return Number(port || (protocol === "https:" ? 443 : 80));
};
