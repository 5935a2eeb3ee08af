// The parts of requests and answers that say how a list of people is read, for an import and a new school year.

import { z } from "zod";
import { normalizeLogin } from "#domain/people/login.ts";
import { unitKinds } from "#domain/people/organisational-unit.ts";
import { groupName, time } from "#http/schemas/shapes.ts";
import { dateOrders } from "#runtime/sheets/cells.ts";
import { exportLayouts } from "../reading/export-layouts.ts";
import { loginOrigins } from "../reading/import-fields.ts";
import { credentialNoteKinds } from "../user-import-plan.ts";

const parseAnswers = (text: string): ReadonlyMap<number, string> =>
  new Map(
    text.split(",").map((answer) => {
      const [row, login = ""] = answer.split("=");
      return [Number(row), normalizeLogin(login)];
    }),
  );

export const readingQuery = {
  group: groupName.exactOptional().describe("A group that everybody in the list joins."),
  logins: z.enum(loginOrigins).exactOptional().describe("How missing logins are generated."),
  same: z
    .string()
    .max(8000)
    .regex(/^\d{1,7}=[^,=]*(,\d{1,7}=[^,=]*)*$/)
    .transform(parseAnswers)
    .exactOptional()
    .describe("Maps rows to existing accounts, such as `12=lea.martin,13=`. No login: a new user."),
  headerRow: z.coerce
    .number()
    .int()
    .min(0)
    .max(1000)
    .exactOptional()
    .describe("The row with the column names; 0: none."),
  sheet: z.coerce
    .number()
    .int()
    .min(1)
    .max(1000)
    .exactOptional()
    .describe("The number of the workbook's sheet."),
  dates: z.enum(dateOrders).exactOptional(),
};

const person = { name: z.string(), department: z.string().exactOptional() };

const namedPeople = z.object({ n: z.int(), names: z.array(z.string()) });

export const readingAnswer = {
  layout: z.enum(exportLayouts).exactOptional().describe("The product whose export was recognised."),
  headerRow: z.int().exactOptional(),
  sheets: z
    .array(z.string())
    .exactOptional()
    .describe("The sheets of a workbook that has several. `sheet` is the number of the one that was read."),
  sheet: z.int().exactOptional(),
  needsColumns: z.boolean().exactOptional().describe("No column identifies the users: pass `columns`."),
  unreadEnds: z.array(z.string()).exactOptional().describe("Ignored columns that seem to say who has left."),
  keptEnds: z
    .array(z.string())
    .exactOptional()
    .describe("The logins of listed people whose account keeps an expiry date that the list does not give."),
  renamed: z
    .array(z.object({ login: z.string(), before: z.string(), after: z.string() }))
    .exactOptional()
    .describe("The first thousand accounts to which the list gives another name."),
  formerlyClosed: z
    .array(z.object({ row: z.int(), name: z.string() }))
    .exactOptional()
    .describe(
      "The first thousand rows that are skipped because they resemble a closed account, with its name.",
    ),
  credentials: z
    .array(
      z.object({
        kind: z.enum(credentialNoteKinds),
        count: z.int(),
        people: z.array(z.object({ login: z.string(), name: z.string(), ends: z.string().exactOptional() })),
      }),
    )
    .exactOptional()
    .describe(
      "Listed cards and codes that are left out because they were removed or replaced, and old cards that end or stay beside a new one. Each kind names its first thousand.",
    ),
  recalled: z
    .object({ at: time, unknown: z.array(z.string()) })
    .exactOptional()
    .describe("When the choices that `recall` applied were made, and the headings that are new since."),
  keptGroups: z
    .array(z.object({ name: z.string(), title: z.string(), staying: z.int(), joining: z.int() }))
    .exactOptional()
    .describe("Groups that people stay in, and newcomers join, although the list does not name them."),
  newUnits: z
    .array(z.object({ kind: z.enum(unitKinds), name: z.string() }))
    .exactOptional()
    .describe("The first thousand sites, groups, departments and activities that the list creates."),
  formerNames: z
    .array(z.object({ name: z.string(), title: z.string() }))
    .exactOptional()
    .describe(
      "Former names of departments and groups that the list uses, with the title of the unit that they mean.",
    ),
  absent: namedPeople
    .exactOptional()
    .describe(
      "The people whom the list lacks, although it has most of their class or group. Names the first 20.",
    ),
  withoutGroup: namedPeople
    .exactOptional()
    .describe("The newcomers who are in no group. Names the first 20."),
  loginsFrom: z.enum(loginOrigins).exactOptional(),
  made: z
    .array(z.object({ row: z.int(), login: z.string(), ...person }))
    .exactOptional()
    .describe("The first thousand new logins."),
  toCheck: z
    .array(
      z.object({
        kind: z.enum(["doubt", "chosen", "namesake", "by-name"]),
        row: z.int(),
        ...person,
        login: z.string().exactOptional(),
        candidates: z.array(z.object({ login: z.string(), ...person })),
      }),
    )
    .exactOptional()
    .describe(
      "The first thousand rows that match an existing name. A `doubt` is skipped until `same` resolves it.",
    ),
};
export type ReadingView = z.output<z.ZodObject<typeof readingAnswer>>;
