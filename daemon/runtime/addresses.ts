// Addresses that users can print to: a box that listens on every interface is reached by its name.
import { hostname, networkInterfaces } from "node:os";

/** "ipp://0.0.0.0:8631/ipp/print" → "ipp://corridor:8631/ipp/print"; with a queue, and a token, below it. */
export function printAddress(listening: string, ...below: readonly string[]): string {
  return [named(listening), ...below].join("/");
}

/** Address of the pages for other machines, of a box that listens on `host`: on every interface, one of its own network. */
export function pageAddress(listening: string, host: string): string {
  if (host !== "0.0.0.0" && host !== "::") return listening;
  const own = Object.values(networkInterfaces())
    .flatMap((all) => all ?? [])
    .find(({ family, internal }) => family === "IPv4" && !internal);
  const url = new URL(listening);
  url.hostname = own?.address ?? hostname();
  return url.origin;
}

const named = (listening: string): string =>
  listening
    .replace(/^(ipps?:\/\/)(0\.0\.0\.0|\[::\])(?=[:/])/, (_, scheme: string) => scheme + hostname())
    .replace(/\/$/, "");

/** Says whether any other machine can reach the address. */
export const isOpen = (host: string): boolean => !/^(localhost|127\..*|::1)$/.test(host);

export interface Addresses {
  ipp: string;
  http: string;
  https?: string;
  ipps?: string;
}

/** Port of a URI. Where it names none: 443 for https, else 80. */
export const portOf = (uri: string): number => {
  const { protocol, port } = new URL(uri.replace(/^ipps?:/, "http:"));
  return Number(port || (protocol === "https:" ? 443 : 80));
};
