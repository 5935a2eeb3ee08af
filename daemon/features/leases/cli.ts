// The `lease` commands: the terms of leases, the true cost of a page, and the check of invoices.
import { noun } from "#cli/declare.ts";
import { invoiceVerbs } from "./cli/invoices.ts";
import { termsVerbs } from "./cli/terms.ts";

export const leaseCommands = noun({ name: "lease", alias: "leases" }, [...termsVerbs, ...invoiceVerbs]);
