// Routes for the establishment's name and logo.
import { z } from "zod";
import { maxEstablishmentNameLength, maxLogoUploadBytes } from "../../../domain/boxes/establishment.ts";
import { defineRoutes, usualSafeguards } from "../../../http/route.ts";
import { version } from "../../../http/schemas/shapes.ts";

const line = z
  .string()
  .overwrite((typed) =>
    typed
      .toWellFormed()
      .replaceAll(/[\s\p{Cc}]+/gu, " ")
      .trim(),
  )
  .max(maxEstablishmentNameLength);

const establishmentView = z
  .object({
    /** Absent until an administrator has set it. */
    name: z.string().exactOptional(),
    subtitle: z.string().exactOptional(),
    /** `url` changes whenever the picture does. */
    logo: z.object({ url: z.string(), width: z.int(), height: z.int() }).exactOptional(),
    version,
  })
  .meta({ id: "Establishment" });
export type EstablishmentView = z.output<typeof establishmentView>;

export const establishmentRoutes = defineRoutes("settings", {
  "GET /api/v1/establishment": {
    summary: { en: "The establishment's name and logo", fr: "Le nom et le logo de l'établissement" },
    who: "anyone",
    permission: "none",
    answer: establishmentView,
  },
  "GET /api/v1/establishment/logo": {
    summary: { en: "The logo, as a PNG", fr: "Le logo, en PNG" },
    who: "anyone",
    permission: "none",
    query: z.strictObject({ hash: z.string().max(64).exactOptional() }),
    answer: z.unknown(),
    file: true,
  },
  "PUT /api/v1/establishment": {
    summary: {
      en: "Set the name and the logo. `logo`: a PNG in base64, null to remove it, absent to keep it",
      fr: "Régler le nom et le logo. `logo` : un PNG en base64, null pour le retirer, absent pour le garder",
    },
    who: "operator",
    permission: "settings.change",
    ...usualSafeguards,
    maxBodyBytes: (maxLogoUploadBytes * 4) / 3 + 4_096,
    body: z.strictObject({
      name: line.min(1),
      subtitle: line.exactOptional(),
      logo: z.base64().nullable().exactOptional(),
      version: version.exactOptional(),
    }),
    answer: establishmentView,
  },
});
