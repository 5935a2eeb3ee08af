// Printing from outside: a place can let networks that may not print reach its people's personal addresses.
import type { User } from "../people/user.ts";
import type { Queue } from "../printers/printing.ts";
import type { ClientNetwork } from "./place-networks.ts";

/** Where personal addresses are published, always with TLS. */
export interface OutsidePrinting {
  /** The host of the public address. */
  readonly host: string;
  readonly port: number;
  /** The origin of the web pages. */
  readonly pages: string;
}

/** A network that the place has named, and allowed nothing, stays shut out. */
export const mayPrintFromOutside = ({ name, allows }: ClientNetwork): boolean =>
  name === undefined || allows !== "nothing";

/** No paper may come out while its sender is away, and anybody can become a visitor. */
export const isOpenToOutside = (queue: Queue | undefined, user: User): boolean =>
  queue?.mode === "pull" && user.visit === undefined;
