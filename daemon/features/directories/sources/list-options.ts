// The settings of a file from which users are synchronised regularly: the file's name in the box's folder for
// user lists, and how it is read. Pure.
import { z } from "zod";
import { creditOrigins } from "#domain/money/credit-origin.ts";
import { importFields, readingQuery } from "#features/lists/routes.ts";

const { same: _same, ...readingOptions } = readingQuery;

export const maxListColumns = 200;

export const listOptions = z.strictObject({
  box: z.string().max(64).exactOptional().describe("The box that has the file. No other box reads it."),
  file: z
    .string()
    .trim()
    .max(120)
    .regex(/^[\p{L}\p{N}_][\p{L}\p{M}\p{N} ._()+-]*$/u)
    .describe("Name of the file, without a folder."),
  holds: z.literal("activities").exactOptional().describe("What the list holds. If absent, people."),
  columns: z
    .array(z.union([z.enum(importFields), z.literal("")]))
    .max(maxListColumns)
    .exactOptional()
    .describe("The field of each column, in order. If absent, the headers decide."),
  creditAs: z
    .enum(creditOrigins)
    .exactOptional()
    .describe("What the column of credit is. If absent, it is booked as a correction."),
  ...readingOptions,
});
export type ListOptions = z.output<typeof listOptions>;

/** The operator's answers for rows in doubt. They hold for one run, and are never stored. */
export type RowAnswers = ReadonlyMap<number, string>;
