// The API handlers of the network feature.
import { carriesLogins, findClientNetwork, openNetworks } from "#domain/access/place-networks.ts";
import { defined } from "#domain/defined.ts";
import { isRefusal, type Refusal } from "#domain/refusal.ts";
import type { Handlers } from "#http/handler.ts";
import type { Language } from "#words/say.ts";
import { boxOrigin } from "./box-origin.ts";
import { buildCertificateView, describeStoppedComputers } from "./certificate-view.ts";
import { validateAcmeSettings } from "./certificates/acme-settings.ts";
import type { CertificateChange } from "./certificates/certificate-selection.ts";
import { buildConfirmationAddress, networkView, toClockView } from "./network-view.ts";
import type { CertificateView } from "./routes/certificate.ts";
import type { routes } from "./routes.ts";
import type { NetworkContext } from "./service.ts";
import { describeUncoveredHosts } from "./uncovered-hosts.ts";

export const handlers: Handlers<typeof routes, NetworkContext> = {
  // Shows, imports and orders the certificate of the box.

  "GET /api/v1/certificate": (context, { language }) => buildCertificateView(context, language),

  "POST /api/v1/certificate/preview": async (context, { body: { hosts, change }, language }) => {
    const outside = describeUncoveredHosts(context, hosts, language);
    if (!change) return { outside };
    const stopping = await context.certificates.preview(
      change.source === "uploaded" ? toUpload(change) : change,
    );
    return isRefusal(stopping)
      ? stopping
      : { outside, stoppedComputers: describeStoppedComputers(stopping, language) };
  },

  "PUT /api/v1/certificate": (context, { body, by, language }) => {
    const { certificates } = context;
    const upload = toUpload(body);
    return changeCertificate(context, language, upload, () =>
      certificates.upload(upload.files, upload.passphrase, by),
    );
  },

  "DELETE /api/v1/certificate": (context, { by, language }) =>
    changeCertificate(context, language, { source: "own" }, () => context.certificates.backToOwn(by)),

  "PUT /api/v1/certificate/acme": (context, { body: { agreed: _yes, ...settings }, by, language }) =>
    validateAcmeSettings(context, settings) ??
    changeCertificate(context, language, { source: "acme", names: settings.names }, () =>
      context.certificates.order(settings, by),
    ),

  "POST /api/v1/certificate/acme/order": async (context, { by, language }) =>
    (await context.certificates.orderAgain(by)) ?? buildCertificateView(context, language),

  "GET /api/v1/trust": async (context) => {
    const { source, authority } = context.certificates.state();
    const { name } = context.config.box;
    const { https } = context.addresses();
    return { box: name, source, ...defined({ https }), ...(authority ? { authority } : {}) };
  },

  "GET /api/v1/establishment/networks": (context, { browser: { address } }) => {
    const { networks = openNetworks, version = 0 } =
      context.accounting.query({ name: "establishment" }) ?? {};
    return {
      named: networks.named.map((network) => ({
        ...network,
        ranges: [...network.ranges],
        logins: carriesLogins(networks, network) ?? false,
      })),
      elsewhere: networks.elsewhere,
      loginsElsewhere: carriesLogins(networks, {}) ?? false,
      here: { address, ...defined({ name: findClientNetwork(networks, address).name }) },
      links: boxOrigin(context, "site"),
      version,
    };
  },

  // Show the box's network and clock, and change them where the machine allows it.

  "GET /api/v1/network": (context) => networkView(context),

  "PUT /api/v1/network": async (context, { body, browser }) => {
    const applied = await context.network.apply({
      ...body,
      ...defined({ vlan: body.vlan ?? body.fixed?.vlan }),
    });
    if (isRefusal(applied)) return applied;
    const { confirm } = applied;
    if (confirm === undefined) return { done: true };
    const page = buildConfirmationAddress(context, confirm, browser.origin);
    return { done: true, confirm: { page, withinMs: confirm.withinMs } };
  },

  "POST /api/v1/network/confirmation": async (context, { body }) =>
    (await context.network.confirm(body.token)) ?? { done: true },

  "POST /api/v1/clock/confirmation": async (context, { body }) =>
    (await context.time.confirm(body.now)) ?? toClockView(context.time.trust()),
};

const toUpload = ({ files, passphrase }: { files: string[]; passphrase: string }) =>
  ({ source: "uploaded", files: files.map((file) => Buffer.from(file, "base64")), passphrase }) as const;

/** Applies a change. The answer names the computers that it stops, for a caller who asked for no preview. */
async function changeCertificate(
  context: NetworkContext,
  language: Language,
  change: CertificateChange,
  apply: () => Promise<Refusal | undefined>,
): Promise<CertificateView | Refusal> {
  const stopping = await context.certificates.preview(change);
  if (isRefusal(stopping)) return stopping;
  return (await apply()) ?? buildCertificateView(context, language, stopping);
}
