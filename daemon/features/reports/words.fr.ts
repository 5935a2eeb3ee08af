// Tous les textes français des rapports.

import { audit } from "./words/audit.fr.ts";
import { auditActs } from "./words/audit-acts.fr.ts";
import { bookkeeping } from "./words/bookkeeping.fr.ts";
import { meters } from "./words/meters.fr.ts";
import { overview } from "./words/overview.fr.ts";
import { reports } from "./words/reports.fr.ts";
import { statements } from "./words/statements.fr.ts";

export const words = {
  ...audit,
  ...auditActs,
  ...bookkeeping,
  ...meters,
  ...overview,
  ...reports,
  ...statements,
};
