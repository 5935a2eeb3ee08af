// What the handlers of the network and the certificate need besides the core.

import type { Core } from "../../core.ts";
import type { Addresses } from "../../runtime/addresses.ts";
import type { Certificates } from "./certificates/certificates.ts";
import type { SiteNetwork } from "./site-network.ts";

export interface NetworkService {
  readonly certificates: Pick<
    Certificates,
    | "state"
    | "authority"
    | "isOwnName"
    | "hasExternalCertificate"
    | "publicName"
    | "proof"
    | "upload"
    | "backToOwn"
    | "order"
    | "orderAgain"
  >;
  readonly network: SiteNetwork;
  /** The addresses of the listeners as people reach them: by the public name, where there is one. */
  readonly addresses: () => Readonly<Addresses>;
}

export type NetworkContext = Core & NetworkService;
