// Undoes the departments, activities and budgets created by an import.
import type { Accounting } from "../../../accounting.ts";
import type { Actor } from "../../../domain/ledger.ts";
import { isRefusal } from "../../../domain/refusal.ts";
import type { UnitStep } from "./undo-records.ts";

type StateAccess = Pick<Accounting, "query" | "execute">;

/**
 * Undoes the import of one department or activity. Returns false if the department or activity must stay,
 * because it has gained members, prints or a different budget since the import. Returns undefined if the
 * import stopped before creating or changing it.
 */
export async function undoUnitStep(
  accounting: StateAccess,
  { kind, name, isNew, quota }: UnitStep,
  by: Actor,
): Promise<boolean | undefined> {
  const found = accounting.query({ name: "unit", kind, unit: name });
  const owner = quota?.after.owner;
  const currentQuota =
    owner &&
    accounting
      .query({ name: "quotas" })
      .find((each) => each.owner.kind === owner.kind && each.owner.name === owner.name);
  const wasBudgetSet =
    quota !== undefined && currentQuota !== undefined && currentQuota.version !== quota.before?.version;
  const wasCreated = isNew && found?.unit.version !== undefined;
  if (!wasBudgetSet && !wasCreated) return undefined;
  if (wasCreated && (found.members > 0 || found.unit.version !== 1)) return false;
  if (wasBudgetSet) {
    const isUsed = accounting
      .query({ name: "quota-lines", owner: currentQuota.owner })
      .some(({ unit, used }) => unit === "amount" && used > 0);
    if (isUsed || currentQuota.limits.amount !== quota.after.limits.amount) return false;
    const { version: _version, ...before } = quota.before ?? { ...quota.after, limits: {} };
    if (isRefusal(await accounting.execute({ name: "set-quota", by, quota: { ...before, now: true } })))
      return false;
  }
  return !wasCreated || !isRefusal(await accounting.execute({ name: "remove-unit", by, kind, unit: name }));
}
