// Saves quotas and access rights.
import type { Core } from "#core.ts";
import type { Actor } from "#domain/access/actor.ts";
import { defined } from "#domain/defined.ts";
import type { QuotaOwner } from "#domain/limits/quota.ts";
import { badInput, notFound, refuse } from "#domain/refusal.ts";
import { findPrinterGroup } from "#features/printers/index.ts";
import type { Call } from "#http/handler.ts";
import type { Outcome } from "#state/commands.ts";
import { zoneOf } from "./quota-owner-lookup.ts";
import type { quotaRoutes } from "./routes/quotas.ts";
import type { rightRoutes } from "./routes/rights.ts";

type QuotaChange = Call<(typeof quotaRoutes)["PUT /api/v1/quotas/{kind}/{name}"]>["body"];

export async function saveQuota(
  core: Core,
  owner: QuotaOwner,
  change: QuotaChange,
  by: Actor,
): Promise<Outcome<"set-quota">> {
  const { version, sheets, now, span, offered, beyond, ...limits } = change;
  if (beyond !== undefined && !offered) return refuse("bad-input", { field: "beyond" });
  const quota = {
    owner,
    limits,
    span,
    zone: zoneOf(core, owner),
    ...(sheets ? { sheets } : {}),
    ...(offered ? { offered: { beyond: beyond ?? "refuse" } } : {}),
    ...(now ? { now } : {}),
  };
  return core.accounting.execute({
    name: "set-quota",
    by,
    quota,
    ...defined({ version }),
  });
}

/** Removes a quota, by saving it without limits. */
export const removeQuota = (
  { accounting, zone }: Core,
  owner: QuotaOwner,
  by: Actor,
): Promise<Outcome<"set-quota">> =>
  accounting.execute({ name: "set-quota", by, quota: { owner, limits: {}, span: "month", zone } });

type RightChange = Call<(typeof rightRoutes)["PUT /api/v1/rights/{group}"]>["body"];

/** Saves what a group may do: everywhere, at one or several printers, or at a group of printers. */
export async function saveRight(
  core: Core,
  group: string,
  change: RightChange,
  by: Actor,
): Promise<Outcome<"set-right">> {
  const { printer, printers, printerGroup: typed, ...rest } = change;
  if (printers) {
    if (printer !== undefined || typed !== undefined)
      return badInput("printers", "alone", { name: "printer, printerGroup" });
    return core.accounting.execute({
      name: "set-right-at-printers",
      by,
      group,
      ...rest,
      printers: [...new Set(printers)],
    });
  }
  const printerGroup = typed === undefined ? undefined : findPrinterGroup(core, typed);
  if (typed !== undefined && printerGroup === undefined) return notFound("printer-group", typed);
  const where = defined({ printer, printerGroup });
  return core.accounting.execute({
    name: "set-right",
    by,
    group,
    ...rest,
    ...where,
  });
}
