// The network and the clock of the box: shown, tested, changed where the machine allows it.
import { parseCertificates } from "../../../../config/index.ts";
import { nameIn } from "../certificates/bundle.ts";
import type { ClockTrust } from "../../../domain/clock-trust.ts";
import { defined } from "../../../domain/defined.ts";
import { isRefusal } from "../../../domain/refusal.ts";
import { formatDuration } from "../../../words/format.ts";
import { fill, type Key, type Language } from "../../../words/index.ts";
import type { NetworkTestResult } from "../../../runtime/network-test.ts";
import type { ClockView, networkRoutes } from "../routes/network.ts";
import type { Handlers } from "../../../http/handler.ts";
import type { NetworkContext } from "../service.ts";

export const networkHandlers: Handlers<typeof networkRoutes, NetworkContext> = {
  "GET /api/v1/network": async (deps) => {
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
  },

  "PUT /api/v1/network": async (deps, { body, browser }) => {
    const applied = await deps.network.apply({
      ...body,
      ...defined({ vlan: body.vlan ?? body.fixed?.vlan }),
    });
    if (isRefusal(applied)) return applied;
    const { confirm } = applied;
    if (confirm === undefined) return { done: true };
    const { protocol, hostname, port } = new URL(browser.origin ?? deps.addresses().http);
    // An address of DHCP is not known yet; the name that the box announces follows it.
    const host = confirm.address ?? deps.certificates.state().local ?? hostname;
    const page = `${protocol}//${host}${port === "" ? "" : `:${port}`}/admin/here#${confirm.token}`;
    return { done: true, confirm: { page, withinMs: confirm.withinMs } };
  },

  "POST /api/v1/network/confirmation": async (deps, { body }) =>
    (await deps.network.confirm(body.token)) ?? { done: true },

  "POST /api/v1/network/trial": async (deps, { body, language }) => {
    const { network, accounting } = deps;
    const boxAddresses = (): string[] =>
      accounting.ask({ name: "boxes" }).flatMap(({ addresses = [], removed }) => (removed ? [] : addresses));
    const tried = await {
      name: () => network.tryName(body.what, body.server),
      time: () => network.tryTime(body.what),
      proxy: () => network.tryProxy(body.what),
      syslog: () => network.trySyslog(body.what),
      "box-name": () => network.tryBoxName(body.what, boxAddresses()),
    }[body.try]();
    return { ok: tried.ok, sentence: sentenceOf(language, tried) };
  },

  "POST /api/v1/clock/confirmation": async (deps, { body }) =>
    (await deps.time.confirm(body.now)) ?? clockView(deps.time.trust()),
};

function sentenceOf(language: Language, { said, facts = {} }: NetworkTestResult): string {
  if (said !== "time-off") return fill(language, `network.test.${said}`, facts);
  // The server's clock is ahead of ours where the offset is above 0.
  const offsetMs = Number(facts["offset"] ?? 0);
  const key: Key = offsetMs > 0 ? "network.test.time-behind" : "network.test.time-ahead";
  return fill(language, key, { ...facts, offset: formatDuration(language, Math.abs(offsetMs)) });
}

/** Converts the trust in the clock to its form in the API. */
export const clockView = (trust: ClockTrust): ClockView =>
  trust.trusted ? { trusted: true, by: trust.by } : { trusted: false, why: trust.why };
