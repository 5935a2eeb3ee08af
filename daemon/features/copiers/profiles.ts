// Profiles of all interfaces, with what each counts and what proves it; and the same for one copier.
import {
  type Copier,
  type CopierInterface,
  type CounterFeature,
  counterFeatures,
  largeStepsOf,
  type Proof,
} from "../../domain/copier.ts";
import { codeMakerNamed, codeMakers } from "./codes/registry.ts";
import type { CounterLayout } from "./makers/contract.ts";
import { layoutNamed, makerNamed, makers } from "./makers/registry.ts";
import { wirings } from "./meters/coin-box.ts";

/** Evidence for a way of counting as a whole, and for each thing that it counts. */
export interface CounterSupport {
  readonly proof: Proof;
  readonly counters: Readonly<Record<CounterFeature, Proof | "unknown">>;
}

export interface CopierProfile extends CounterSupport {
  readonly interface: CopierInterface;
  readonly name: string;
  /** Absent for a wiring, which has its words. */
  readonly title?: string;
  readonly brands: readonly string[];
}

type Evidence = Pick<CounterLayout, "proof" | "proofs">;
type Setup = Pick<Copier, "interface" | "profile" | "found" | "trial" | "ignoreScans">;

function evidenceOf({ interface: way, profile, found }: Setup): Evidence {
  if (way === "codes") return codeMakerNamed(profile);
  if (way === "none") return { proof: "none", proofs: {} };
  if (way === "coin-box") {
    const hasColor = wirings.find(({ name }) => name === profile)?.inputs.includes("copy-color");
    return { proof: "none", proofs: hasColor ? { copies: "none", color: "none" } : { copies: "none" } };
  }
  const { layouts, usual = layouts[0] } = makerNamed(profile);
  return layoutNamed(found?.layout) ?? usual;
}

/** Tells what a copier counts: as it was found in the machine, or until then what its profile counts on most models. */
export function supportOf(copier: Setup): CounterSupport {
  const { proof, proofs } = evidenceOf(copier);
  const { found, trial, ignoreScans } = copier;
  const stateOf = (feature: CounterFeature): Proof | "unknown" => {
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
  way: CopierInterface,
  all: readonly { readonly name: string; readonly title?: string; readonly brands?: readonly string[] }[],
): readonly CopierProfile[] =>
  all.map(({ name, title, brands = [] }) => ({
    interface: way,
    name,
    ...(title === undefined ? {} : { title }),
    brands,
    ...supportOf({ interface: way, profile: name }),
  }));

export const copierProfiles: readonly CopierProfile[] = [
  ...listProfiles(
    "counters",
    makers.toSorted(
      (a, b) => Number(a.name === "standard") - Number(b.name === "standard") || a.name.localeCompare(b.name),
    ),
  ),
  ...listProfiles("codes", codeMakers),
  ...listProfiles("coin-box", wirings),
];

/** Finds a profile by its name, or by a brand that shares it, in any capitals. */
export function findProfile(way: CopierInterface, text: string): CopierProfile | undefined {
  const slug = (name: string): string => name.toLowerCase().replaceAll(" ", "-");
  return copierProfiles.find(
    (each) => each.interface === way && [each.name, ...each.brands].some((name) => slug(name) === slug(text)),
  );
}
