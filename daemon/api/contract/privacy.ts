// Personal data: how long it is kept, one person's own, and their erasure.
import { z } from "zod";
import { routes } from "./route.ts";
import { time, typedLogin } from "./shapes.ts";

const operator = { who: "operator" as const };
const params = z.object({ login: typedLogin });
const days = z.int().min(1).max(36_525);

const kinds = {
  titles: days.describe("Titles of printed documents"),
  history: days.describe("Names in the history of jobs"),
  log: days.describe("Names in the log and in the record of acts"),
  money: days.describe("Names in payments and charges"),
  backups: days.describe("Backups, and data that a restore replaced"),
};

export const privacyView = z
  .object({
    ...kinds,
    clear: z
      .object({ rows: z.int(), last: time.exactOptional() })
      .describe("Lines of the ledger from which no name can be deleted"),
  })
  .meta({ id: "Privacy" });
export type PrivacyView = z.output<typeof privacyView>;

export const privacyRoutes = routes({
  "GET /api/v1/privacy": {
    ...operator,
    summary: "How many days each kind of personal data is kept",
    answer: privacyView,
  },
  "PATCH /api/v1/privacy": {
    ...operator,
    summary: "Change how long personal data is kept. What is older is deleted within six hours, on every box",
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
    ...operator,
    summary: "Everything that is known about a person, as one HTML page with the same data as JSON in it",
    params,
    answer: z.unknown(),
    file: true,
  },
  "DELETE /api/v1/users/{login}/data": {
    ...operator,
    summary:
      "Erase a person for good; pages and amounts stay without a name. `backupsEnd`: until then a backup may still hold them",
    params,
    answer: z.object({ backupsEnd: time }),
  },
  "GET /api/v1/me/data": {
    who: "person",
    summary: "Everything that is known about me, as one HTML page with the same data as JSON in it",
    answer: z.unknown(),
    file: true,
  },
  "GET /api/v1/me/privacy": {
    who: "person",
    summary: "For how many days titles of my documents are kept",
    answer: z.object({ titles: z.int() }),
  },
});
