// Takes back the departments and activities of an import, with their budgets.
import type { Accounting } from "../../../accounting.ts";
import type { Actor } from "../../../domain/ledger.ts";
import { isRefusal } from "../../../domain/refusal.ts";
import type { UnitStep } from "./import-records.ts";

type StateAccess = Pick<Accounting, "query" | "execute">;

/** false: it has members, prints or another budget since, and stays. undefined: the import never came to it. */
export async function takeBackUnit(
  accounting: StateAccess,
  { kind, name, isNew, quota }: UnitStep,
  by: Actor,
): Promise<boolean | undefined> {
  const found = accounting.query({ name: "unit", kind, unit: name });
  const owner = quota?.after.owner;
  const now =
    owner &&
    accounting
      .query({ name: "quotas" })
      .find((each) => each.owner.kind === owner.kind && each.owner.name === owner.name);
  const isGiven = quota !== undefined && now !== undefined && now.version !== quota.before?.version;
  const isMade = isNew && found?.unit.version !== undefined;
  if (!isGiven && !isMade) return undefined;
  if (isMade && (found.members > 0 || found.unit.version !== 1)) return false;
  if (isGiven) {
    const isUsed = accounting
      .query({ name: "quota-lines", owner: now.owner })
      .some(({ unit, used }) => unit === "amount" && used > 0);
    if (isUsed || now.limits.amount !== quota.after.limits.amount) return false;
    const { version: _version, ...before } = quota.before ?? { ...quota.after, limits: {} };
    if (isRefusal(await accounting.execute({ name: "set-quota", by, quota: { ...before, now: true } })))
      return false;
  }
  return !isMade || !isRefusal(await accounting.execute({ name: "remove-unit", by, kind, unit: name }));
}
