// The parts of requests and answers that say how a list of people is read, for an import and a new school year.
import { z } from "zod";
import { normalizeLogin } from "#domain/people/login.ts";
import { note } from "#http/route.ts";
import { groupName } from "#http/schemas/shapes.ts";
import { dateOrders } from "#runtime/sheets/cells.ts";
import { exportLayouts } from "../reading/export-layouts.ts";
import { loginOrigins } from "../reading/import-fields.ts";

const parseAnswers = (text: string): ReadonlyMap<number, string> =>
  new Map(
    text.split(",").map((answer) => {
      const [row, login = ""] = answer.split("=");
      return [Number(row), normalizeLogin(login)];
    }),
  );

export const readingQuery = {
  group: groupName
    .exactOptional()
    .meta(note("A group that everybody in the list joins", "un groupe où entre toute la liste")),
  logins: z
    .enum(loginOrigins)
    .exactOptional()
    .meta(note("How missing logins are generated", "comment générer les identifiants manquants")),
  same: z
    .string()
    .max(8000)
    .regex(/^\d{1,7}=[^,=]*(,\d{1,7}=[^,=]*)*$/)
    .transform(parseAnswers)
    .exactOptional()
    .meta(
      note(
        "Maps rows to existing accounts, such as `12=lea.martin,13=`. No login: a new user",
        "le compte d'une ligne, comme `12=lea.martin,13=`. Sans identifiant : une nouvelle personne",
      ),
    ),
  headerRow: z.coerce
    .number()
    .int()
    .min(0)
    .max(1000)
    .exactOptional()
    .meta(note("The row with the column names; 0: none", "la ligne des titres de colonnes ; 0 : aucune")),
  sheet: z.coerce
    .number()
    .int()
    .min(1)
    .max(1000)
    .exactOptional()
    .meta(note("The number of the workbook's sheet", "le numéro de la feuille du classeur")),
  dates: z.enum(dateOrders).exactOptional(),
};

const person = { name: z.string(), department: z.string().exactOptional() };

export const readingAnswer = {
  /** The product whose export was recognised. */
  layout: z.enum(exportLayouts).exactOptional(),
  headerRow: z.int().exactOptional(),
  /** The sheets of a workbook that has several, and the number of the one that was read. */
  sheets: z.array(z.string()).exactOptional(),
  sheet: z.int().exactOptional(),
  needsColumns: z
    .boolean()
    .exactOptional()
    .meta(
      note(
        "No column identifies the users: pass `columns`",
        "aucune colonne n'identifie les personnes : indiquez `columns`",
      ),
    ),
  /** Ignored columns that seem to say who has left. */
  unreadEnds: z.array(z.string()).exactOptional(),
  /** The logins of listed people whose account keeps an end that the list does not give. */
  keptEnds: z.array(z.string()).exactOptional(),
  loginsFrom: z.enum(loginOrigins).exactOptional(),
  made: z
    .array(z.object({ row: z.int(), login: z.string(), ...person }))
    .exactOptional()
    .meta(note("The first thousand new logins", "les mille premiers nouveaux identifiants")),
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
    .meta(
      note(
        "The first thousand rows that match an existing name. A `doubt` is skipped until `same` resolves it",
        "les mille premières lignes qui ont un homonyme. Un `doubt` est ignoré tant que `same` n'y répond pas",
      ),
    ),
};
export type ReadingView = z.output<z.ZodObject<typeof readingAnswer>>;
