// Shows, imports and orders the certificate of the box.
import { defined } from "../../../domain/defined.ts";
import type { certificateRoutes } from "../routes/certificate.ts";
import type { Handlers } from "../../../http/handler.ts";
import type { NetworkContext } from "../service.ts";
import { view } from "../certificate-view.ts";
import { unfit } from "../certificates/acme-settings.ts";

export const certificateHandlers: Handlers<typeof certificateRoutes, NetworkContext> = {
  "GET /api/v1/certificate": (deps, { language }) => view(deps, language),

  "PUT /api/v1/certificate": async (deps, { body, language }) => {
    const files = body.files.map((file) => Buffer.from(file, "base64"));
    return (await deps.certificates.upload(files, body.passphrase)) ?? view(deps, language);
  },

  "DELETE /api/v1/certificate": async (deps, { language }) =>
    (await deps.certificates.backToOwn()) ?? view(deps, language),

  "PUT /api/v1/certificate/acme": async (deps, { body: { agreed: _yes, ...settings }, language }) =>
    unfit(deps, settings) ?? (await deps.certificates.order(settings)) ?? view(deps, language),

  "POST /api/v1/certificate/acme/order": (deps, { language }) =>
    deps.certificates.orderAgain() ?? view(deps, language),

  "GET /api/v1/trust": async (deps) => {
    const { source, authority } = deps.certificates.state();
    const { name } = deps.config.box;
    const { https } = deps.addresses();
    return { box: name, source, ...defined({ https }), ...(authority ? { authority } : {}) };
  },
};
