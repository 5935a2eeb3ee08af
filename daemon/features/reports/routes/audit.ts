// Routes for auditors: who changed what, and who tried to get in.
import { z } from "zod";
import { auditThings } from "#domain/reports/audit-acts.ts";
import { defineRoutes, usualSafeguards } from "#http/route.ts";
import { count, optionalFlag, time } from "#http/schemas/shapes.ts";

const auditFormats = ["csv", "xlsx"] as const;
const name = z.string().trim().min(1).max(200);

const filter = {
  from: z.iso.date().exactOptional().describe("First day."),
  to: z.iso.date().exactOptional().describe("Last day."),
  by: name.exactOptional().describe("Who did it: a login, `key:NAME`, `api` or `cli`."),
  search: z.string().max(100).exactOptional(),
};
const changeFilter = {
  ...filter,
  about: name.exactOptional().describe("Login of the person concerned."),
  thing: z.enum(auditThings).exactOptional(),
  unit: z
    .string()
    .regex(/^(site|group|department|activity):.{1,200}$/)
    .exactOptional()
    .describe("The unit concerned, such as `department:Physics`."),
};
const signInFilter = { ...filter, outcome: z.enum(["succeeded", "failed"]).exactOptional() };
const paging = {
  before: z.coerce.number().int().min(0).exactOptional().describe("The `next` of the page before."),
  limit: count(1000).default(100),
};
const as = z.enum(auditFormats);

const auditEntry = z
  .object({
    id: z.string(),
    at: time,
    act: z.string().describe("What happened, as a name for programs."),
    by: z
      .string()
      .describe("The name under which it was done. Empty if nobody is known, or if the name was erased."),
    about: z.string().describe('Login of the person concerned, or "".'),
    sentence: z.string(),
    details: z
      .array(z.string())
      .describe("Further facts in the reader's language, such as a value before and after."),
    address: z.string().exactOptional().describe("For a sign-in or an attempt: the client's address."),
    failed: optionalFlag.describe("Marks a failed attempt, a lock or a refusal."),
  })
  .meta({ id: "AuditEntry" });
export type AuditEntry = z.output<typeof auditEntry>;

const auditPage = z.object({
  entries: z.array(auditEntry),
  next: z.int().exactOptional().describe("The cursor for the next page; absent on the last one."),
});
export type AuditPage = z.output<typeof auditPage>;

const changesQuery = z.strictObject({ ...changeFilter, ...paging });
export type ChangeListQuery = z.output<typeof changesQuery>;
const signInsQuery = z.strictObject({ ...signInFilter, ...paging });
export type SignInListQuery = z.output<typeof signInsQuery>;

const access = {
  permission: "audit.see",
  ...usualSafeguards,
} as const;

export const auditRoutes = defineRoutes("books", {
  "GET /api/v1/audit/changes": {
    summary: {
      en: "Who changed what, newest first, each change as a sentence",
      fr: "Qui a modifié quoi, le plus récent d'abord, une phrase par modification",
    },
    ...access,
    query: changesQuery,
    answer: auditPage,
  },
  "GET /api/v1/audit/changes/file": {
    summary: {
      en: "The audit log of changes, as CSV or XLSX",
      fr: "Le journal des modifications, en CSV ou XLSX",
    },
    ...access,
    query: z.strictObject({ ...changeFilter, as }),
    answer: z.any(),
    file: true,
  },
  "GET /api/v1/audit/sign-ins": {
    summary: {
      en: "Sign-ins, failed attempts, lockouts and denied requests on this box, newest first",
      fr: "Connexions, essais erronés, blocages et refus de droit sur ce boîtier, le plus récent d'abord",
    },
    ...access,
    query: signInsQuery,
    answer: auditPage,
  },
  "GET /api/v1/audit/sign-ins/file": {
    summary: {
      en: "The audit log of sign-ins, as CSV or XLSX",
      fr: "Le journal des connexions, en CSV ou XLSX",
    },
    ...access,
    query: z.strictObject({ ...signInFilter, as }),
    answer: z.any(),
    file: true,
  },
});
