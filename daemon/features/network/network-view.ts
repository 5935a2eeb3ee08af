// The network, the clock and the results of tests as the API shows them.
import { nameIn } from "./certificates/bundle.ts";
import { parseCertificates } from "../../../config/index.ts";
import { defined } from "../../domain/defined.ts";
import type { NetworkContext } from "./service.ts";
import type { ClockView, networkRoutes } from "./routes/network.ts";
import type { HandlerAnswer } from "../../http/route.ts";
import type { ClockTrust } from "../../domain/clock-trust.ts";
import { formatDuration } from "../../words/format.ts";
import { fill, type Key, type Language } from "../../words/index.ts";
import type { NetworkTestResult } from "../../runtime/network-test.ts";

export function sentenceOf(language: Language, { said, facts = {} }: NetworkTestResult): string {
  if (said !== "time-off") return fill(language, `network.test.${said}`, facts);
  // The server's clock is ahead of ours where the offset is above 0.
  const offsetMs = Number(facts["offset"] ?? 0);
  const key: Key = offsetMs > 0 ? "network.test.time-behind" : "network.test.time-ahead";
  return fill(language, key, { ...facts, offset: formatDuration(language, Math.abs(offsetMs)) });
}

/** Converts the trust in the clock to its form in the API. */
export const clockView = (trust: ClockTrust): ClockView =>
  trust.trusted ? { trusted: true, by: trust.by } : { trusted: false, why: trust.why };

export async function networkView(
  deps: NetworkContext,
): Promise<HandlerAnswer<(typeof networkRoutes)["GET /api/v1/network"]>> {
  const { interfaces, nameServers, timeServers, ...facts } = await deps.network.facts();
  const saved = await deps.network.plan();
  const plan = saved && {
    ...saved,
    nameServers: [...saved.nameServers],
    timeServers: [...saved.timeServers],
  };
  return {
    ...facts,
    interfaces: interfaces.map((one) => ({ ...one, addresses: [...one.addresses] })),
    nameServers: [...nameServers],
    timeServers: [...timeServers],
    ...defined({
      proxy: deps.network.proxy(),
      authorities: parseCertificates(deps.settings.config.network.authority ?? "")?.map(
        ({ subject, validToDate }) => ({
          name: nameIn(subject),
          until: validToDate.getTime(),
        }),
      ),
      plan,
      unconfirmed: deps.network.pending(),
      syslog: deps.settings.config.log.syslog,
      publicName: deps.certificates.publicName,
    }),
    mayChange: deps.network.mayChange,
    now: deps.clock.now(),
    zone: deps.zone,
    clock: clockView(deps.time.trust()),
  };
}
