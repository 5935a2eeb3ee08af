// Lists the audit acts and the refusals of the extras. Each extra declares its own in its `codes.ts`, which
// imports nothing, because the core's types are built from these tables.

import { leaseAuditActs } from "#features/leases/codes.ts";
import { libraryRefusals } from "#features/library/codes.ts";
import { scimAuditActs } from "#features/scim/codes.ts";

/** The entries are those of `reports/audit-acts.ts`. */
export const extraAuditActs = {
  ...leaseAuditActs,
  ...scimAuditActs,
} as const;

/** The entries are those of `daemon/words/problems/refusals.ts`, with `facts: {} as Facts` if a code has any. */
export const extraRefusals = {
  ...libraryRefusals,
} as const;
