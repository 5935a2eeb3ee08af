// The network and the clock of the box: shown, tested, changed where the machine allows it.
import { clockView, networkView, sentenceOf } from "../network-view.ts";
import { defined } from "../../../domain/defined.ts";
import { isRefusal } from "../../../domain/refusal.ts";
import type { networkRoutes } from "../routes/network.ts";
import type { Handlers } from "../../../http/handler.ts";
import type { NetworkContext } from "../service.ts";

export const networkHandlers: Handlers<typeof networkRoutes, NetworkContext> = {
  "GET /api/v1/network": (deps) => networkView(deps),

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
      accounting.query({ name: "boxes" }).flatMap(({ addresses = [], removed }) => (removed ? [] : addresses));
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
