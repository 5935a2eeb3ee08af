// The demo school's quotas, budget, free credit, rights and print rules, as examples for their admin pages.
import type { CommandId, PrinterName, UserId } from "#domain/ids.ts";
import type { Rule } from "#domain/limits/print-rule.ts";
import type { Quota } from "#domain/limits/quota.ts";
import type { Actor } from "#domain/money/ledger.ts";
import { money } from "#domain/money/money.ts";
import type { PastBox } from "./past-box.ts";
import { type School, schoolZone as zone } from "./school.ts";

/** Group of printers to which the pupils have fewer rights. */
const adultsOnly = "Salles des adultes";
export const groupsByPrinter: Readonly<Record<string, readonly string[]>> = { profs: [adultsOnly] };

/** The activities (projects) that teachers print for. A teacher with several is asked to choose each time. */
export const activitiesByLogin: Readonly<Record<string, readonly string[]>> = {
  "o.faure": ["Fête de la science", "Club robotique"],
  "d.riviere": ["Fête de la science"],
};

const quotas: readonly Omit<Quota, "zone">[] = [
  { owner: { kind: "group", name: "élèves" }, limits: { color: 60 }, span: "month" },
  { owner: { kind: "department", name: "Sciences" }, limits: { pages: 3_000 }, span: "month" },
  { owner: { kind: "department", name: "Lettres" }, limits: { pages: 3_000, color: 400 }, span: "month" },
  { owner: { kind: "activity", name: "Fête de la science" }, limits: { pages: 3_000 }, span: "year" },
];

export const schoolRules: readonly Rule[] = [
  {
    id: "recto-verso",
    title: "Longs documents recto verso",
    when: { pagesOver: 9 },
    action: { do: "two-sided" },
  },
  {
    id: "circulaires",
    title: "Circulaires en noir",
    when: { title: "Circulaire*", color: true },
    action: { do: "black" },
  },
  {
    id: "gros-tirages",
    title: "Gros tirages au CDI",
    when: { pagesOver: 200, color: false },
    action: { do: "suggest", printer: "cdi" as PrinterName },
  },
  {
    id: "menus",
    title: "Pas de menus en couleur",
    off: true,
    when: { title: "Menu*", color: true },
    action: { do: "refuse", message: "Le menu est sur le site du lycée." },
  },
];

/** Sets the school's quotas, the rights of pupils and teachers, and the print rules. */
export function setSchoolLimits(
  past: Pick<PastBox, "must">,
  at: number,
  by: Actor,
  { quotaFactor }: School,
): void {
  for (const quota of quotas) {
    const factor = quota.owner.kind === "group" ? 1 : quotaFactor;
    const limits = Object.fromEntries(
      Object.entries(quota.limits).map(([unit, limit]) => [unit, limit * factor]),
    );
    past.must(at, { name: "set-quota", by, quota: { ...quota, limits, zone } });
  }
  const pupils = {
    print: true,
    "print-color": true,
    copy: true,
    "copy-color": false,
    "scan-mail": true,
    fax: false,
  };
  const teachers = { ...pupils, "copy-color": true, "scan-file": true, fax: true };
  past.must(at, { name: "set-right", by, group: "élèves", ticks: pupils });
  past.must(at, {
    name: "set-right",
    by,
    group: "élèves",
    ticks: { "print-color": false },
    printerGroup: adultsOnly,
  });
  past.must(at, { name: "set-right", by, group: "professeurs", ticks: teachers });
  past.must(at, { name: "set-rules", by, zone, rules: schoolRules });
}

/** Sets up the pupils' monthly free credit, granted with their first print of the month. */
export const setPupilGrantPlan = (past: Pick<PastBox, "must">, at: number, by: Actor): unknown =>
  past.must(at, {
    name: "set-grant-plan",
    by,
    group: "élèves",
    plan: { amount: money(10_000), span: "month", zone },
  });

/** Gives the department of letters a budget that pays, with its teacher as the head. */
export function openLettersBudget(past: Pick<PastBox, "must">, at: number, by: Actor, manager: UserId): void {
  const owner = { kind: "department", name: "Lettres" } as const;
  past.must(at, { name: "set-unit", by, unit: { ...owner, manager } });
  const id = "demo.budget" as CommandId;
  past.must(at, {
    name: "open-budget",
    id,
    by,
    owner,
    amount: money(5_000_000),
    reason: "Dotation de l'année",
  });
}
