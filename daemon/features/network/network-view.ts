// The network, the clock and the results of tests as the API shows them.

import { parseCertificates } from "#config/index.ts";
import { type ClockTrust, ownTrustOf } from "#domain/boxes/clock-trust.ts";
import { defined } from "#domain/defined.ts";
import type { HandlerAnswer } from "#http/route.ts";
import type { NetworkTestResult } from "#runtime/network/network-test.ts";
import { formatDuration } from "#words/format.ts";
import { fill, type Key, type Language } from "#words/index.ts";
import { describeFeatureProblem } from "#words/problems/connection-failure.ts";
import { boxOrigin, findPublicAddress } from "./box-origin.ts";
import { commonNameOf } from "./certificates/bundle.ts";
import type { ClockView, networkRoutes } from "./routes/network.ts";
import type { NetworkContext } from "./service.ts";

export function describeTestResult(language: Language, { code, facts = {} }: NetworkTestResult): string {
  if (code === "unreachable")
    return describeFeatureProblem(language, `network.test.${code}`, String(facts["told"]));
  if (code !== "time-off") return fill(language, `network.test.${code}`, facts);
  // A positive offset means that the server's clock is ahead of this box's.
  const offsetMs = Number(facts["offset"] ?? 0);
  const key: Key = offsetMs > 0 ? "network.test.time-behind" : "network.test.time-ahead";
  return fill(language, key, { ...facts, offset: formatDuration(language, Math.abs(offsetMs)) });
}

/** Converts the clock's trust status for the API. */
export function toClockView(trust: ClockTrust): ClockView {
  // That the boxes disagree is a finding. Confirming one clock would not end it.
  const own = ownTrustOf(trust);
  return own.trusted ? { trusted: true, by: own.by } : { trusted: false, why: own.why };
}

export async function networkView(
  context: NetworkContext,
): Promise<HandlerAnswer<(typeof networkRoutes)["GET /api/v1/network"]>> {
  const { interfaces, nameServers, searchDomains, timeServers, ...facts } = await context.network.facts();
  const saved = await context.network.plan();
  const plan = saved && {
    ...defined({ fixed: saved.fixed, vlan: saved.vlan, searchDomains: saved.searchDomains?.slice() }),
    nameServers: [...saved.nameServers],
    timeServers: [...saved.timeServers],
  };
  return {
    ...facts,
    interfaces: interfaces.map((one) => ({ ...one, addresses: [...one.addresses] })),
    nameServers: [...nameServers],
    searchDomains: [...searchDomains],
    timeServers: [...timeServers],
    ...defined({
      proxy: context.network.proxy(),
      proxyUser: context.settings.config.network.proxyUser || undefined,
      authorities: parseCertificates(context.settings.config.network.authority ?? "")?.map(
        ({ subject, validToDate, ca }) => ({
          name: commonNameOf(subject),
          until: validToDate.getTime(),
          ...(!ca && { isServerOnly: true }),
        }),
      ),
      plan,
      unconfirmed: context.network.pending(),
      syslog: context.settings.config.log.syslog,
      publicName: context.certificates.publicName,
    }),
    mayChange: context.network.mayChange,
    now: context.clock.now(),
    zone: context.zone,
    clock: toClockView(context.time.trust()),
  };
}

/** Builds the address of the page on which an administrator confirms a change of the network. */
export function buildConfirmationAddress(
  context: NetworkContext,
  confirm: { readonly address?: string | undefined; readonly token: string },
  origin: string | undefined,
): string {
  // The public address may have a reverse proxy's scheme and port.
  const direct =
    origin !== undefined && origin === findPublicAddress(context) ? boxOrigin(context, "direct") : origin;
  const { protocol, hostname, port } = new URL(direct ?? boxOrigin(context, "direct"));
  // With DHCP the new address is not known yet, so use the box's .local name, which follows the address.
  const host = confirm.address ?? context.certificates.state().local ?? hostname;
  return `${protocol}//${host}${port === "" ? "" : `:${port}`}/admin/here#${confirm.token}`;
}
