// The dependencies that the network and certificate handlers need in addition to `Core`.

import type { Core } from "#core.ts";
import type { Addresses } from "#runtime/network/addresses.ts";
import type { Certificates } from "./certificates/certificate-selection.ts";
import type { SiteNetwork } from "./network-api-adapter.ts";
import type { PlainDevices } from "./plain-devices.ts";

export interface NetworkService {
  readonly certificates: Pick<
    Certificates,
    | "state"
    | "authority"
    | "isOwnName"
    | "hasExternalCertificate"
    | "externalUntil"
    | "isCertifiable"
    | "publicName"
    | "proof"
    | "preview"
    | "upload"
    | "backToOwn"
    | "order"
    | "orderAgain"
  >;
  readonly network: SiteNetwork;
  /** Whether other machines can reach the encrypted pages, and so must use them. */
  readonly demandsTls: boolean;
  /** Whether the encrypted pages listen at every address of the plain ones. */
  readonly isHttpsReachable: boolean;
  readonly plainDevices: Pick<
    PlainDevices,
    "listAllowed" | "listRefused" | "admit" | "noteEncrypted" | "allow" | "remove" | "inherit" | "follow"
  >;
  /**
   * Returns the addresses at which people reach this box's listeners, using the public host name if one is
   * configured. `unnamed` asks for the listeners' own hosts, which lead to this box alone.
   */
  readonly addresses: (form?: "unnamed") => Readonly<Addresses>;
}

export type NetworkContext = Core & NetworkService;
