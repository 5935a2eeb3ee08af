// A new school year: new classes, leavers, credit and a quota in one act.
import { z } from "zod";
import { spans } from "../../domain/calendar.ts";
import { importPreview, importQuery, refusedRow } from "./imports.ts";
import { routes } from "./route.ts";
import { groupName, moneyOut } from "./shapes.ts";

const operator = { who: "operator" as const };
const document = ["application/octet-stream"] as const;
const positive = z.coerce.number().int().min(1);

const query = importQuery.extend({
  group: groupName.describe("Only people of this group leave, and everybody in the list joins it"),
  leave: positive
    .exactOptional()
    .describe("Last moment of those who are not in the list, ms since 1970; absent: nobody leaves"),
  amount: positive
    .max(1e8)
    .exactOptional()
    .describe("Credit for each person of the list, in ten-thousandths; with `until`"),
  until: z.iso.date().exactOptional().describe("Last day of that credit"),
  pages: positive.max(1e6).exactOptional().describe("Pages for each person of the group; with `span`"),
  span: z.enum(spans).default("year"),
});
export type SchoolYearQuery = z.output<typeof query>;

const sums = z.object({ people: z.int(), credit: moneyOut });
const counts = { granted: z.int().describe("People who are given credit"), before: sums, after: sums };

const preview = importPreview
  .extend({
    ...counts,
    leavers: z.int(),
    /** The first hundred. */
    leaving: z.array(z.object({ login: z.string(), name: z.string() })),
  })
  .meta({ id: "SchoolYearPreview" });
export type SchoolYearPreview = z.output<typeof preview>;

const result = z
  .object({
    id: z.string(),
    added: z.int(),
    changed: z.int(),
    unchanged: z.int(),
    refused: z.array(refusedRow),
    pins: z.int(),
    ...counts,
    left: z.int(),
  })
  .meta({ id: "SchoolYear" });
export type SchoolYearResult = z.output<typeof result>;

export const schoolYearRoutes = routes({
  "POST /api/v1/school-year/preview": {
    ...operator,
    summary:
      "Read the list of a new school year and say what it would do, with the sums before and after. Changes nothing",
    query,
    document,
    answer: preview,
  },
  "POST /api/v1/school-year": {
    ...operator,
    summary: "Begin a new school year by a list. `DELETE /api/v1/imports/{import}` takes it back",
    query,
    document,
    answer: result,
  },
});
