// Tells an administrator, before a name or address is set, that the box's authority does not permit it.
import { isIP } from "node:net";
import { type Language, say } from "#words/index.ts";
import { isDnsName } from "./certificates/host-names.ts";
import type { NetworkService } from "./service.ts";

export interface UncoveredHost {
  readonly host: string;
  /** What follows from setting it, and what to do. */
  readonly sentence: string;
}

/**
 * Describes the names and addresses in `typed` that devices would not accept. `typed` is a list as a setting
 * takes it. What is neither a name nor an address is left to the validation of that setting.
 */
export function describeUncoveredHosts(
  { certificates }: Pick<NetworkService, "certificates">,
  typed: string,
  language: Language,
): UncoveredHost[] {
  return [...new Set(typed.toLowerCase().split(/[\s,;"'[\]]+/))]
    .filter((host) => (isIP(host) !== 0 || isDnsName(host)) && !certificates.isCertifiable(host))
    .map((host) => ({
      host,
      sentence: say(language, `certificate.outside.${isIP(host) === 0 ? "name" : "address"}`, { host }),
    }));
}
