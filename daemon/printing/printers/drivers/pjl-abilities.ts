// Reads a printer's capabilities from its PJL answers. Pure. Where it reports nothing, the options of its address count.
import { defined } from "../../../domain/defined.ts";
import { mostCopies } from "../../../domain/document.ts";
import type { Capabilities } from "../../../domain/printing.ts";
import type { PjlEntries } from "./pjl-answers.ts";
import { capabilitiesOf, type PjlOptions, readPjlOptions } from "./pjl-options.ts";
import { mediaOf } from "./pjl-paper.ts";
import { cut } from "./printer-text.ts";

export interface PjlAbilities {
  readonly capabilities: Capabilities;
  /** Format → the printer's own name for it; empty: it named none. */
  readonly languages: ReadonlyMap<string, string>;
  /** Command that makes copies: QTY whole ones, COPIES each page several times. */
  readonly quantity?: "QTY" | "COPIES";
  readonly binding: boolean;
  /** Absent: it listed no variables. */
  readonly options?: PjlOptions;
}

const formats: Readonly<Record<string, string>> = {
  PDF: "application/pdf",
  POSTSCRIPT: "application/postscript",
  PS: "application/postscript",
  PCL: "application/vnd.hp-PCL",
  PCL5: "application/vnd.hp-PCL",
  PCLXL: "application/vnd.hp-PCLXL",
  PCLM: "application/PCLm",
  URF: "image/urf",
  PWGRASTER: "image/pwg-raster",
  JPEG: "image/jpeg",
};

/** The format behind a printer's word for a language. */
export const languageOf = (name: string): string | undefined =>
  Object.hasOwn(formats, name) ? formats[name] : undefined;

/**
 * Capabilities of a printer that reports none: PDF and what every printer does, as for one that was never asked
 * (`daemon/domain/printing.ts`).
 */
export const believed: PjlAbilities = {
  capabilities: {
    makeModel: "",
    formats: ["application/pdf"],
    color: true,
    duplex: true,
    copies: mostCopies,
    media: [],
    askedAt: 0,
  },
  languages: new Map(),
  quantity: "COPIES",
  binding: true,
};

export interface PjlReport {
  readonly model?: string;
  readonly config?: PjlEntries;
  readonly variables?: PjlEntries;
}

/** Reads capabilities from a printer's PJL report. `known`: those believed before it said anything. */
export function abilitiesOf(
  { model = "", config = new Map(), variables = new Map() }: PjlReport,
  askedAt: number,
  known: PjlAbilities = believed,
): PjlAbilities {
  const makeModel = cut(model, 127) || known.capabilities.makeModel;
  // Some name their languages in one place only, and AUTO is none.
  const named = [
    ...(config.get("LANGUAGES")?.options ?? []),
    ...(variables.get("PERSONALITY")?.options ?? []),
  ];
  const languages = new Map(
    named
      .map((name) => name.toUpperCase())
      .flatMap((name) => {
        const format = languageOf(name);
        return format === undefined ? [] : [[format, name] as const];
      }),
  );
  const says = named.some((name) => name.toUpperCase() !== "AUTO");
  // Without variables nothing is known of copies, sides and colour.
  if (variables.size === 0) {
    const { formats } = known.capabilities;
    const learnt = {
      makeModel,
      formats: says ? [...languages.keys()] : formats,
      media: mediaIn(config),
      askedAt,
    };
    return { ...known, capabilities: { ...known.capabilities, ...learnt }, languages };
  }
  const modes = variables.get("RENDERMODE")?.options.map((mode) => mode.toUpperCase()) ?? [];
  const color = modes.includes("COLOR") || (modes.length === 0 && /colou?r/i.test(model));
  // PCL 5 says itself how often a page comes, which only QTY multiplies.
  const isOld = languages.size === 1 && languages.has("application/vnd.hp-PCL");
  const mediaDefault = mediaOf(variables.get("PAPER")?.value ?? "");
  const quantities = (["QTY", ...(isOld ? [] : (["COPIES"] as const))] as const).filter((name) =>
    variables.has(name),
  );
  const [quantity] = quantities;
  const options = readPjlOptions(variables);
  return {
    capabilities: {
      makeModel,
      formats: says ? [...languages.keys()] : known.capabilities.formats,
      color,
      duplex: variables.get("DUPLEX")?.options.some((option) => option.toUpperCase() === "ON") ?? false,
      copies: quantity === undefined ? 1 : mostOf(variables.get(quantity)?.options[1]),
      media: mediaIn(config, variables),
      ...defined({ mediaDefault }),
      ...(color && modes.includes("GRAYSCALE") ? { colorModes: ["auto", "monochrome", "color"] } : {}),
      ...capabilitiesOf(options),
      ...(quantity
        ? { collations: quantities.map((name) => (name === "QTY" ? "collated" : "uncollated")) }
        : {}),
      askedAt,
    },
    languages,
    options,
    binding: variables.has("BINDING"),
    ...defined({ quantity }),
  };
}

const mostOf = (told: string | undefined): number =>
  Math.max(1, Math.min(mostCopies, /^\d{1,9}$/.test(told ?? "") ? Number(told) : 1));

const mediaIn = (config: PjlEntries, variables?: PjlEntries): readonly string[] => {
  const papers = [...(config.get("PAPERS")?.options ?? []), ...(variables?.get("PAPER")?.options ?? [])];
  return [...new Set(papers.flatMap((paper) => mediaOf(paper) ?? []))];
};
