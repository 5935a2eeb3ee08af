// The site of a box: its language, its currency, its time zone.
import { z } from "zod";
import { defineRoutes } from "../../../http/route.ts";

const placeView = z
  .object({
    language: z.enum(["fr", "en"]),
    currency: z.string(),
    zone: z.string(),
    /** The currency can no longer change, because money has already been booked in it. */
    currencyFixed: z.boolean(),
  })
  .meta({ id: "Place" });
export type LocaleView = z.output<typeof placeView>;

export const placeRoutes = defineRoutes({
  "GET /api/v1/place": {
    summary: {
      en: "Language, currency and time zone of the place",
      fr: "La langue, la monnaie et le fuseau horaire du lieu",
    },
    subject: "settings",
    who: "operator",
    permission: "settings.change",
    freshProof: "never",
    approval: "never",
    repeat: "runs-again",
    answer: placeView,
  },
  "PUT /api/v1/place": {
    summary: {
      en: "Change them. `restarts`: the box starts again with it. The currency is fixed once money has moved",
      fr: "Les changer. `restarts` : le boîtier redémarre avec cela. La monnaie est fixée dès que de l'argent a bougé",
    },
    subject: "settings",
    who: "operator",
    permission: "settings.change",
    freshProof: "never",
    approval: "never",
    repeat: "runs-again",
    audit: { act: "place set", when: "after" },
    body: z.strictObject({
      language: z.enum(["fr", "en"]),
      currency: z.string().regex(/^[A-Z]{3}$/),
      zone: z.string().min(1).max(64),
    }),
    answer: z.object({ restarts: z.boolean() }),
  },
});
