// Handlers for the establishment's name and logo.
import { defined } from "../../../domain/defined.ts";
import type { Establishment } from "../../../domain/boxes/establishment.ts";
import { isRefusal, refuse } from "../../../domain/refusal.ts";
import type { Handlers } from "../../../http/handler.ts";
import { buildLogo } from "../logo.ts";
import type { EstablishmentView, establishmentRoutes } from "../routes/establishment.ts";

export const establishmentHandlers: Handlers<typeof establishmentRoutes> = {
  "GET /api/v1/establishment": ({ accounting }) =>
    toEstablishmentView(accounting.query({ name: "establishment" })),

  "GET /api/v1/establishment/logo": ({ accounting }, { query }) => {
    const logo = accounting.query({ name: "letterhead" })?.logo;
    if (!logo) return refuse("no-such-thing");
    const body = Buffer.from(logo.png, "base64");
    return {
      name: "logo.png",
      type: "image/png",
      body,
      isShown: true,
      isImmutable: query.hash === logo.hash,
    };
  },

  "PUT /api/v1/establishment": async ({ accounting }, { body: { name, logo: file, ...rest }, by }) => {
    const logo = typeof file === "string" ? buildLogo(Buffer.from(file, "base64")) : file;
    if (logo && isRefusal(logo)) return logo;
    const saved = await accounting.execute({
      name: "set-establishment",
      by,
      title: name,
      ...rest,
      ...(logo === undefined ? {} : { logo }),
    });
    return isRefusal(saved) ? saved : toEstablishmentView(saved);
  },
};

function toEstablishmentView(establishment: Establishment | undefined): EstablishmentView {
  if (!establishment) return { version: 0 };
  const { name, subtitle, logo, version } = establishment;
  const picture = logo && {
    url: `/api/v1/establishment/logo?hash=${logo.hash}`,
    width: logo.width,
    height: logo.height,
  };
  return { name, ...defined({ subtitle, logo: picture }), version };
}
