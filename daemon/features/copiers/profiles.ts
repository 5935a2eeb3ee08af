// Lists the copier profiles for every way of connecting a copier. For each profile, says what it can count
// and how well that has been verified. Also computes this information for a single copier.
import { defined } from "#domain/defined.ts";
import {
  type Copier,
  type CopierInterface,
  type CounterFeature,
  counterFeatures,
  largeStepsOf,
  type ProfileProof,
} from "#domain/printers/copier.ts";
import type { CounterLayout } from "#printing/printers/snmp/makers/maker-interface.ts";
import { copierMakers, findLayoutByName, findMakerByName } from "#printing/printers/snmp/makers/registry.ts";
import { codeMakers, findCodeMaker } from "./codes/registry.ts";
import { coinBoxWirings } from "./meters/coin-box.ts";

/** The evidence that a way of counting a copier's pages is correct, overall and for each kind of counter. */
export interface CounterSupport {
  readonly proof: ProfileProof;
  readonly counters: Readonly<Record<CounterFeature, ProfileProof | "unknown">>;
}

export interface CopierProfile extends CounterSupport {
  readonly interface: CopierInterface;
  readonly name: string;
  /** The display name. Absent for coin-box wirings, whose names are translated instead. */
  readonly title?: string;
  readonly brands: readonly string[];
}

type Evidence = Pick<CounterLayout, "proof" | "proofs">;
type Setup = Pick<Copier, "interface" | "profile" | "found" | "trial" | "ignoreScans">;

function evidenceOf({ interface: interfaceKind, profile, found }: Setup): Evidence {
  if (interfaceKind === "codes") return findCodeMaker(profile);
  if (interfaceKind === "none") return { proof: "none", proofs: {} };
  if (interfaceKind === "coin-box") {
    const hasColor = coinBoxWirings.find(({ name }) => name === profile)?.inputs.includes("copy-color");
    return { proof: "none", proofs: hasColor ? { copies: "none", color: "none" } : { copies: "none" } };
  }
  const { layouts, usual = layouts[0] } = findMakerByName(profile);
  return findLayoutByName(found?.layout) ?? usual;
}

/**
 * Returns what a copier can count. Once the machine's counters have been detected, the answer is based on
 * them. Until then, it is what the copier's profile can count on most models.
 */
export function counterSupportOf(copier: Setup): CounterSupport {
  const { proof, proofs } = evidenceOf(copier);
  const { found, trial, ignoreScans } = copier;
  const stateOf = (feature: CounterFeature): ProfileProof | "unknown" => {
    if (feature === "sizes" && trial?.a3 && !largeStepsOf(trial.a3)) return "unknown";
    if (feature === "scans" && ignoreScans && copier.interface === "counters") return "unknown";
    if (!found) return proofs[feature] ?? "unknown";
    return found.features.includes(feature) ? (proofs[feature] ?? "none") : "unknown";
  };
  return {
    proof,
    counters: Object.fromEntries(
      counterFeatures.map((each) => [each, stateOf(each)]),
    ) as CounterSupport["counters"],
  };
}

const listProfiles = (
  interfaceKind: CopierInterface,
  all: readonly { readonly name: string; readonly title?: string; readonly brands?: readonly string[] }[],
): readonly CopierProfile[] =>
  all.map(({ name, title, brands = [] }) => ({
    interface: interfaceKind,
    name,
    ...defined({ title }),
    brands,
    ...counterSupportOf({ interface: interfaceKind, profile: name }),
  }));

export const copierProfiles: readonly CopierProfile[] = [
  ...listProfiles(
    "counters",
    copierMakers.toSorted(
      (a, b) => Number(a.name === "standard") - Number(b.name === "standard") || a.name.localeCompare(b.name),
    ),
  ),
  ...listProfiles("codes", codeMakers),
  ...listProfiles("coin-box", coinBoxWirings),
];

/** Finds a profile by its name, or by a brand that shares it, in any capitals. */
export function findCopierProfile(interfaceKind: CopierInterface, text: string): CopierProfile | undefined {
  const slug = (name: string): string => name.toLowerCase().replaceAll(" ", "-");
  return copierProfiles.find(
    (each) =>
      each.interface === interfaceKind &&
      [each.name, ...each.brands].some((name) => slug(name) === slug(text)),
  );
}
