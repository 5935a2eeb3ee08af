// Routes for personal data: retention periods, and the export or erasure of one person's data.

import { z } from "zod";
import { defineRoutes, usualSafeguards } from "#http/route.ts";
import { time, typedLogin } from "#http/schemas/shapes.ts";

const params = z.object({ login: typedLogin });
const days = z.int().min(1).max(36_525);

const retentionFields = {
  titles: days.describe("Days for which the titles of printed documents are kept."),
  history: days.describe("Days for which names stay in the history of jobs."),
  log: days.describe("Days for which names stay in the log and in the audit trail."),
  money: days.describe("Days for which names stay in payments and charges."),
  backups: days.describe("Days for which backups, and data that a restore replaced, are kept."),
};

export const privacyView = z
  .object({
    ...retentionFields,
    clear: z
      .object({ rows: z.int(), last: time.exactOptional() })
      .describe("Lines of the ledger from which no name can be deleted."),
  })
  .meta({ id: "Privacy" });
export type PrivacyView = z.output<typeof privacyView>;

export const routes = defineRoutes("people", {
  "GET /api/v1/privacy": {
    summary: {
      en: "How many days each kind of personal data is kept",
      fr: "Pendant combien de jours chaque type de données personnelles est conservé",
    },
    permission: "settings.change",
    answer: privacyView,
  },
  "PATCH /api/v1/privacy": {
    summary: {
      en: "Change how long personal data is kept. What is older is deleted within six hours, on every box",
      fr: "Changer la durée de conservation des données personnelles. Ce qui est plus ancien est supprimé sous six heures, sur chaque boîtier",
    },
    permission: "settings.change",
    ...usualSafeguards,
    body: z.strictObject({
      titles: days.exactOptional(),
      history: days.exactOptional(),
      log: days.exactOptional(),
      money: days.exactOptional(),
      backups: days.exactOptional(),
    }),
    answer: privacyView,
  },
  "GET /api/v1/users/{login}/data": {
    summary: {
      en: "Everything that is known about a person, as one HTML page with the same data as JSON in it",
      fr: "Tout ce qui est connu d'une personne, en une page HTML qui contient aussi les données en JSON",
    },
    permission: "people.change",
    audit: { act: "personal data exported", when: "after" },
    params,
    answer: z.unknown(),
    file: true,
  },
  "DELETE /api/v1/users/{login}/data": {
    summary: {
      en: "Erase a person permanently, keeping anonymous page counts and amounts. `backupsEnd`: until when backups may still hold their data",
      fr: "Effacer définitivement une personne ; pages et montants restent sans nom. `backupsEnd` : jusque-là, une sauvegarde peut encore la contenir",
    },
    permission: "people.change",
    ...usualSafeguards,
    params,
    answer: z.object({ backupsEnd: time }),
  },
  "GET /api/v1/me/data": {
    summary: {
      en: "Everything that is known about me, as one HTML page with the same data as JSON in it",
      fr: "Tout ce qui est connu de moi, en une page HTML qui contient aussi les données en JSON",
    },
    subject: "me",
    who: "person",
    answer: z.unknown(),
    file: true,
  },
  "GET /api/v1/me/privacy": {
    summary: {
      en: "For how many days titles of my documents are kept",
      fr: "Pendant combien de jours les titres de mes documents sont conservés",
    },
    subject: "me",
    who: "person",
    answer: z.object({ titles: z.int() }),
  },
});
