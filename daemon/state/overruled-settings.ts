// Compares what is set for each of a person's groups with what the decisions of their sample jobs did. It never works
// out which setting wins: it reads that from the decision.
import { defined } from "#domain/defined.ts";
import { pricesAt, pricesFor } from "#domain/jobs/charges/price.ts";
import {
  defaultRightsGroup,
  type GroupRights,
  hasLocalTick,
  hasTick,
  judgeByRows,
  type PrinterFunction,
  printerFunctions,
  tickOf,
} from "#domain/limits/access-right.ts";
import type { Overruling } from "#domain/limits/print-terms.ts";
import { budgetOwnerOf, namesBudget } from "#domain/limits/purse.ts";
import { limitsIn, type UserLimit } from "#domain/limits/quota.ts";
import { includesGroup } from "#domain/people/group-nesting.ts";
import { foldForSearch } from "#domain/search-text.ts";
import { quotaOf } from "./limits/remaining-quota.ts";
import type { SamplePrints } from "./release/sample-prints.ts";
import type { SampleSite } from "./release/sample-site.ts";
import type { StateReader } from "./storage/reader.ts";
import { readTable } from "./storage/tables.ts";

/** Thousands of kinds of people share their rows of the rights, and with them their list of sample printers. */
const comparedRights = new WeakMap<SamplePrints["printers"], Map<string, readonly Overruling[]>>();

function compareAllRights(site: SampleSite, samples: SamplePrints): readonly Overruling[] {
  const known = comparedRights.get(samples.printers) ?? new Map<string, readonly Overruling[]>();
  const key = printerFunctions.filter((name) => isRuledOut(name, samples)).join();
  const compare = (name: PrinterFunction) => compareRights(site.readRights(samples.groups), name, samples);
  const overrulings = known.get(key) ?? printerFunctions.flatMap(compare);
  comparedRights.set(samples.printers, known.set(key, overrulings));
  return overrulings;
}

export function listOverrulings(site: SampleSite, samples: SamplePrints): Overruling[] {
  return [
    ...compareAllRights(site, samples),
    ...compareQuotas(site.state, samples),
    ...comparePayers(site.state, samples),
    ...comparePrices(site.state, samples),
  ];
}

/** Keeps one overruling for each winner. `parts` has undefined for each part of the setting that holds. */
function joinParts(parts: readonly (Overruling | undefined)[]): Overruling[] {
  const byWinner = new Map(parts.flatMap((part) => (part ? [[part.winner, part] as const] : [])));
  return Array.from(byWinner.values(), (part) => ({ ...part, isPartial: parts.includes(undefined) }));
}

/** Whether rules leave nothing of a right to print. */
function isRuledOut(name: PrinterFunction, samples: SamplePrints): boolean {
  const ink = name === "print" ? "black" : name === "print-color" ? "color" : undefined;
  if (!ink || samples.listAllowed(ink).some(() => true)) return false;
  return samples
    .decide(ink)
    .some(
      ({ refusal, print }) =>
        refusal?.refused === "rule-refuses" ||
        (ink === "color" && print?.ruled.applied.some(({ action }) => action.do === "black")),
    );
}

function compareRights(
  rows: readonly (readonly [string, GroupRights])[],
  name: PrinterFunction,
  samples: SamplePrints,
): Overruling[] {
  const speaking = rows.filter(([, row]) => hasTick(row, name, true, false, "never"));
  if (speaking.length === 0) return [];
  const isLocal = speaking.some(([, row]) => hasLocalTick(row, name));
  const printers = isLocal ? samples.printers.map(({ printer }) => printer) : [undefined];
  const verdicts = printers.map((printer) => judgeByRows(speaking, name, printer));
  const isLiftable = !isLocal && speaking.filter(([, row]) => row.all[name] === "never").length === 1;
  const hasRule = isRuledOut(name, samples);
  return speaking.flatMap(([group, row]) => {
    const setting = { group, about: "right", function: name } as const;
    const parts = verdicts.flatMap(({ allowed, group: winner, never }, n): (Overruling | undefined)[] => {
      const tick = tickOf(row, name, printers[n]);
      if (tick === undefined || group === defaultRightsGroup) return [];
      if (allowed === (tick === true)) return [allowed && hasRule ? { ...setting, by: "rule" } : undefined];
      return [{ ...setting, by: "group", isLiftable, ...defined({ winner, never }) }];
    });
    return joinParts(parts);
  });
}

const describeLimit = ({ limit, quota }: UserLimit): string =>
  [limit, quota.span, quota.sheets, !quota.offered].join();

function compareQuotas(state: StateReader, samples: SamplePrints): Overruling[] {
  const personal = samples.listLimits().filter(({ owner }) => owner.kind === "user");
  return samples.groups.flatMap((group) => {
    const quota = quotaOf(state, { kind: "group", name: group });
    const setting = { group, about: "quota" } as const;
    const compare = (set: UserLimit): Overruling | undefined => {
      const applied = personal.find(({ unit }) => unit === set.unit);
      if (applied && describeLimit(applied) === describeLimit(set))
        return applied.isIdle ? { ...setting, by: "payer" } : undefined;
      if (applied?.quota.owner.kind !== "group") return { ...setting, by: "user" };
      const offers = applied.quota.offered && !set.quota.offered;
      return { ...setting, by: "group", winner: applied.quota.owner.name, ...(offers ? { offers } : {}) };
    };
    return quota ? joinParts(limitsIn(quota).map(compare)) : [];
  });
}

function comparePayers(state: StateReader, samples: SamplePrints): Overruling[] {
  const payers = readTable(state, "group-payers");
  if (payers.isEmpty) return [];
  const { purse, because, group: winner } = samples.choice;
  const { pays, title } = samples.describePurse(purse);
  const owner = budgetOwnerOf(purse);
  const by = because === "group" || because === "user" ? because : owner ? "budget" : "no-budget";
  return samples.groups.flatMap((group) => {
    const set = payers.get(foldForSearch(group));
    if (!set || set.pays === pays || (owner && namesBudget(set, owner))) return [];
    return { group, about: "payer", by, ...defined({ winner: by === "budget" ? title : winner }) };
  });
}

function comparePrices(state: StateReader, samples: SamplePrints): Overruling[] {
  return [...state.scan("/q/price/")].flatMap((profile) =>
    Object.entries(pricesAt(profile, state.at).groups ?? {}).flatMap(([group, permille]) => {
      if (!includesGroup(samples.groups, group)) return [];
      const setting = { group, about: "price", price: profile.name } as const;
      const applied = pricesFor(profile, state.at, samples.groups).group;
      if (applied && applied.permille !== permille)
        return [{ ...setting, by: "group", winner: applied.name }];
      const parts = samples
        .listAllowed("black")
        .filter(({ at }) => at.printer.price === profile.name)
        .map(({ priced, print }): Overruling | undefined =>
          priced.profile.group?.permille === permille
            ? undefined
            : { ...setting, by: print?.ruled.permille === undefined ? "free" : "rule" },
        );
      return joinParts([...parts]);
    }),
  );
}
