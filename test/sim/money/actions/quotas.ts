// Simulated administrators who set, change and reset quotas.
import type { Span } from "#domain/calendar.ts";
import type { Quota, QuotaOwner } from "#domain/limits/quota.ts";
import { activities, admin, departments, euros, zone } from "../school.ts";
import type { Site } from "../site.ts";
import type { Action, Scene } from "./action.ts";

type Terms = Pick<Quota, "limits" | "span" | "sheets">;

/** Owners of the shared quotas. The group `interns` has none on purpose. */
export const sharedOwners: readonly QuotaOwner[] = [
  { kind: "group", name: "pupils" },
  { kind: "group", name: "staff" },
  ...departments.map((name) => ({ kind: "department" as const, name })),
  ...activities.map((name) => ({ kind: "activity" as const, name })),
];

const pickSpan = ({ chance }: Site): Span => chance.pick(["day", "week", "month", "month", "term", "year"]);

function pickUnits({ chance, hasPayers }: Site): Omit<Terms, "span"> {
  // Small offers make jobs that cross their end.
  const pages = chance.pick(hasPayers ? [3, 5, 10, 25, 100] : [10, 40, 100, 200]);
  return chance.pick<Omit<Terms, "span">>([
    { limits: { pages } },
    { limits: { pages }, sheets: true },
    { limits: { pages, color: hasPayers ? 2 : 8 } },
    { limits: { pages, amount: euros(6) } },
    { limits: { amount: euros(hasPayers ? 1 : 4) } },
  ]);
}

export function setQuota(
  site: Site,
  owner: QuotaOwner,
  terms: Terms = { ...pickUnits(site), span: pickSpan(site) },
): Promise<unknown> {
  const now = site.chance.is(0.5) ? { now: true as const } : {};
  const offers =
    site.hasPayers &&
    Object.keys(terms.limits).length > 0 &&
    site.chance.is(owner.kind === "group" ? 0.7 : 0.2);
  const offer = offers
    ? { offered: { beyond: site.chance.pick(["refuse", "credit", "credit"] as const) } }
    : {};
  return site.execute({ name: "set-quota", by: admin, quota: { owner, ...terms, zone, ...now, ...offer } });
}

const pickOwner = ({ site, person }: Scene): QuotaOwner =>
  site.chance.is(0.12) ? { kind: "user", name: person.id } : site.chance.pick(sharedOwners);

function changeQuota(scene: Scene): Promise<unknown> {
  const { site } = scene;
  const owner = pickOwner(scene);
  const before = site.office
    .query({ name: "quotas" })
    .find((each) => each.owner.kind === owner.kind && each.owner.name === owner.name);
  if (!before) return setQuota(site, owner);
  const { limits, span } = before;
  const terms: Terms = { limits, span, ...(before.sheets ? { sheets: true } : {}) };
  const change = site.chance.pick(["period", "period", "unit", "size", "size", "removal"] as const);
  if (change === "removal") return setQuota(site, owner, { limits: {}, span });
  site.events.count(`change of a quota's ${change}`);
  if (change === "period") return setQuota(site, owner, { ...terms, span: pickSpan(site) });
  if (change === "unit") return setQuota(site, owner, { ...pickUnits(site), span });
  const factor = site.chance.pick([0.5, 2]);
  const scaled = Object.entries(limits).map(([unit, limit]) => [unit, Math.ceil(limit * factor)]);
  return setQuota(site, owner, { ...terms, limits: Object.fromEntries(scaled) });
}

function resetQuota(scene: Scene): Promise<unknown> {
  const owner = pickOwner(scene);
  return scene.site.execute({
    name: "reset-quota",
    by: admin,
    owner: owner.kind === "group" ? { kind: "user", name: scene.person.id } : owner,
  });
}

export const quotaActions: readonly Action[] = [
  { weight: 4, run: changeQuota },
  { weight: 1, run: resetQuota },
];
