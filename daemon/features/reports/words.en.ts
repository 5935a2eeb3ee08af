// All English texts of reports.

import { audit } from "./words/audit.en.ts";
import { auditActs } from "./words/audit-acts.en.ts";
import { bookkeeping } from "./words/bookkeeping.en.ts";
import { meters } from "./words/meters.en.ts";
import { overview } from "./words/overview.en.ts";
import { reports } from "./words/reports.en.ts";
import { statements } from "./words/statements.en.ts";

export const words = {
  ...audit,
  ...auditActs,
  ...bookkeeping,
  ...meters,
  ...overview,
  ...reports,
  ...statements,
};
