// The site's network and the certificate of the box.
import { announcedEndpoint, type ListenAddresses } from "../../listen-addresses.ts";
import { type Addresses, isOpen } from "../../runtime/addresses.ts";
import type { StartupCore } from "../../core.ts";
import type { NetworkService } from "./service.ts";
import { Certificates } from "./certificates/certificates.ts";
import { openNetwork } from "./network.ts";
import { siteNetwork } from "./site-network.ts";
import { publicAddresses } from "./public-addresses.ts";

export { handlers } from "./handlers.ts";
export type { NetworkService } from "./service.ts";
export { addStrictness, addTrust } from "./trust.ts";
export type { Certificates } from "./certificates/certificates.ts";
export { CertificateFiles, isKept } from "./certificates/kept.ts";
export { type ServerCertificateParts, ownAuthority } from "./certificates/authority.ts";
export { publicOrigin } from "./public-origin.ts";
export { checkZone, type ExpectedService, type ZoneFinding } from "./zone-check.ts";
export { type Authority, printerProfile } from "./certificates/profile.ts";
export { covers, atName } from "./certificates/names.ts";
export { acmeSentence } from "./certificate-view.ts";
export { clockView } from "./network-view.ts";

interface NetworkNeeds {
  readonly listen: ListenAddresses;
  /** The addresses of the listeners, filled in as each of them starts. */
  readonly listening: Readonly<Addresses>;
}

export async function start(
  core: StartupCore,
  { listen, listening }: NetworkNeeds,
): Promise<NetworkService & { readonly certificates: Certificates }> {
  const { config, settings, clock, random, log, shutdown } = core;
  const network = await openNetwork({
    directory: config.network.directory,
    clock,
    random,
    log: log.child("network"),
  });
  shutdown.add("network", () => network.stop());
  const certificates = await Certificates.open({
    ...core,
    boxName: config.box.name,
    tls: [listen.https, listen.ipps, config.mailToPrint.listen].some((address) => address !== undefined),
    announced: config.listen.announce && isOpen(announcedEndpoint(config, listen).host),
    names: () => config.names,
    log: log.child("certificates"),
  });
  shutdown.add("certificates", () => certificates.close());
  return {
    certificates,
    network: siteNetwork(network, () => settings.wanted, clock),
    addresses: () => publicAddresses(listening, listen, certificates.publicName),
  };
}
