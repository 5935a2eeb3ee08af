// Imports of users: read, previewed, applied, and undone.
import { z } from "zod";
import { importFields } from "../../people/import/columns.ts";
import { spans } from "../../domain/calendar.ts";
import { accountFields, accountUnits } from "../../people/import/shared-accounts.ts";
import { priceFields } from "../../people/import/price-list.ts";
import { routes } from "./route.ts";
import { moneyOut, time, typedLogin } from "./shapes.ts";

const operator = { who: "operator" as const };

const field = z.enum(importFields);
export type ImportFieldName = z.output<typeof field>;

export const refusedRow = z.object({
  /** Row number in the spreadsheet. */
  row: z.int(),
  /** A sentence. */
  why: z.string(),
});

export const ignored = z.array(z.string()).describe("Filled columns that are left aside, by head or number");

const credit = z
  .object({ listed: moneyOut, before: moneyOut, after: moneyOut })
  .exactOptional()
  .describe("Sums of the people who bring a credit: in the list, and on their accounts before and after");

export const importPreview = z
  .object({
    columns: z.array(z.object({ head: z.string(), field: field.exactOptional(), example: z.string() })),
    added: z.int(),
    changed: z.int(),
    unchanged: z.int(),
    /** The first thousand. */
    refused: z.array(refusedRow),
    refusedInAll: z.int(),
    ignored,
    credit,
  })
  .meta({ id: "ImportPreview" });
export type ImportPreview = z.output<typeof importPreview>;

/** Contents of the columns, from the first, with commas between: `login,name,,card`. Absent: by the heads. */
export const importQuery = z.strictObject({
  columns: z
    .string()
    .max(1000)
    .regex(/^[A-Za-z]*(,[A-Za-z]*)*$/)
    .transform((text) => text.split(",").map((each) => field.safeParse(each).data))
    .exactOptional(),
  from: z
    .enum(["list", "gespage", "papercut"])
    .default("list")
    .describe("Product of the credit: each person is given it once for each of them"),
});

const accountField = z.enum(accountFields);
export type AccountFieldName = z.output<typeof accountField>;

const accountsQuery = z.strictObject({
  columns: z
    .string()
    .max(1000)
    .regex(/^[a-z]*(,[a-z]*)*$/)
    .transform((text) => text.split(",").map((each) => accountField.safeParse(each).data))
    .exactOptional(),
  kind: z.enum(accountUnits).default("activity").describe("What each account becomes"),
  span: z.enum(spans).default("year").describe("Period after which its budget begins anew"),
});

const accountCounts = {
  added: z.int(),
  changed: z.int().describe("Known ones that get a budget"),
  unchanged: z.int(),
  members: z.int().describe("People who join one of them"),
  unlimited: z.int().describe("Accounts without a limit: they get no budget"),
  /** Also of rows that were taken in without a part. */
  refused: z.array(refusedRow),
  ignored,
  credit: z
    .object({ listed: moneyOut, before: moneyOut, after: moneyOut })
    .describe("Sums of the limited accounts: in the list, and of their budgets before and after"),
};

export const accountsPreview = z
  .object({
    columns: z.array(
      z.object({ head: z.string(), field: accountField.exactOptional(), example: z.string() }),
    ),
    ...accountCounts,
  })
  .meta({ id: "SharedAccountsPreview" });
export type AccountsPreview = z.output<typeof accountsPreview>;

const document = ["application/octet-stream"] as const;

const priceField = z.enum(priceFields);
export type PriceFieldName = z.output<typeof priceField>;

export const priceListPreview = z
  .object({
    columns: z.array(z.object({ head: z.string(), field: priceField.exactOptional(), example: z.string() })),
    /** Fields of `PUT /api/v1/prices/{price}`; `a3` is the factor of its sizes. */
    prices: z.array(
      z.object({
        name: z.string(),
        mono: moneyOut,
        color: moneyOut,
        a3: z.int().exactOptional().describe("permille of the price of A4"),
        sheet: moneyOut.exactOptional(),
        vat: z.int().exactOptional().describe("VAT in the prices, in permille"),
      }),
    ),
    refused: z.array(refusedRow),
  })
  .meta({ id: "PriceListPreview" });
export type PriceListPreview = z.output<typeof priceListPreview>;

export const importRoutes = routes({
  "POST /api/v1/imports/preview": {
    ...operator,
    summary:
      "Read a list of people (CSV or XLSX; the body is the file itself) and say what it would do. Changes nothing",
    query: importQuery,
    answer: importPreview,
    document,
  },
  "POST /api/v1/imports": {
    ...operator,
    summary: "Add and change people by a list. Nobody is removed, and an empty cell takes nothing away",
    query: importQuery,
    answer: z.object({
      id: z.string(),
      added: z.int(),
      changed: z.int(),
      unchanged: z.int(),
      refused: z.array(refusedRow),
      ignored,
      pins: z.int().describe("PINs that are set in the background, a fifth of a second each"),
      credit,
    }),
    document,
  },
  "POST /api/v1/imports/accounts/preview": {
    ...operator,
    summary: "Read a list of shared accounts, such as PaperCut's, and say what it would do. Changes nothing",
    query: accountsQuery,
    answer: accountsPreview,
    document,
  },
  "POST /api/v1/imports/accounts": {
    ...operator,
    summary:
      "Make a department or an activity of each shared account, with its credit as a budget and its people as members",
    query: accountsQuery,
    answer: z.object({ id: z.string(), ...accountCounts }),
    document,
  },
  "POST /api/v1/prices/preview": {
    ...operator,
    summary:
      "Read a list of prices (CSV or XLSX; the body is the file itself), one profile a row. Changes nothing",
    query: z.strictObject({
      columns: z
        .string()
        .max(1000)
        .regex(/^[A-Za-z0-9]*(,[A-Za-z0-9]*)*$/)
        .transform((text) => text.split(",").map((each) => priceField.safeParse(each).data))
        .exactOptional(),
    }),
    answer: priceListPreview,
    document,
  },
  "GET /api/v1/imports": {
    ...operator,
    summary: "The last imports, newest first, as long as they can be taken back",
    answer: z.object({
      imports: z.array(
        z.object({
          id: z.string(),
          at: time,
          added: z.int(),
          changed: z.int(),
          units: z
            .int()
            .exactOptional()
            .describe("Departments or activities, where it brought shared accounts"),
          partial: z.boolean().describe("It broke off, and a part of the list was taken in"),
        }),
      ),
      pins: z.int().describe("PINs that are not set yet"),
    }),
  },
  "DELETE /api/v1/imports/{import}": {
    ...operator,
    summary:
      "Take one of the last five imports back. `kept`: people who printed, have credit or were changed since, and stay as they are",
    params: z.object({ import: z.uuid() }),
    query: z.strictObject({
      login: typedLogin.exactOptional().describe("Only of this person; the rest can still be taken back"),
    }),
    answer: z.object({ undone: z.int(), kept: z.int() }),
  },
});
