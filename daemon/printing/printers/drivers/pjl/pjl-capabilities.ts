// Derives a printer's capabilities from its PJL responses. Pure. For anything it does not report, the options
// in its URI apply.
import { defined } from "#domain/defined.ts";
import { maxTicketCopies } from "#domain/jobs/document.ts";
import { type Capabilities, toColorSupport } from "#domain/printers/printer-capabilities.ts";
import { truncateToBytes } from "../printer-text.ts";
import { hasColorByName, type PjlColor, readPjlColor, usualGrayCommand } from "./pjl-color.ts";
import type { PjlEntries } from "./pjl-messages.ts";
import { type PjlOptions, readPjlOptions, toOptionCapabilities } from "./pjl-options.ts";
import { fromPjlPaper } from "./pjl-paper.ts";

export interface PjlAbilities {
  readonly capabilities: Capabilities;
  /** The printer's language name for each format; empty if it listed none. */
  readonly languages: ReadonlyMap<string, string>;
  /** The PJL variable that sets copies: QTY repeats the whole document, COPIES each page. */
  readonly quantity?: "QTY" | "COPIES";
  readonly binding: boolean;
  /** Trays, bins and other options; absent if the printer listed no variables. */
  readonly options?: PjlOptions;
  readonly color?: PjlColor;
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

/** The MIME type for a PJL language name. */
export const formatOfPjlLanguage = (name: string): string | undefined =>
  Object.hasOwn(formats, name) ? formats[name] : undefined;

/**
 * The capabilities assumed for a printer that reports none: PDF and the common features, as for one never
 * queried (`daemon/domain/printers/printing.ts`).
 */
export const defaultPjlAbilities: PjlAbilities = {
  capabilities: {
    makeModel: "",
    formats: ["application/pdf"],
    color: true,
    duplex: true,
    copies: maxTicketCopies,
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

/** Derives capabilities from a printer's PJL report. `fallback` supplies whatever the report omits. */
export function readPjlAbilities(
  { model = "", config = new Map(), variables = new Map() }: PjlReport,
  askedAt: number,
  fallback: PjlAbilities = defaultPjlAbilities,
): PjlAbilities {
  const makeModel = truncateToBytes(model, 127) || fallback.capabilities.makeModel;
  // Some printers list their languages in only one of these places. AUTO is not a language.
  const languageNames = [
    ...(config.get("LANGUAGES")?.options ?? []),
    ...(variables.get("PERSONALITY")?.options ?? []),
  ];
  const languages = new Map(
    languageNames
      .map((name) => name.toUpperCase())
      .flatMap((name) => {
        const format = formatOfPjlLanguage(name);
        return format === undefined ? [] : [[format, name] as const];
      }),
  );
  const listsLanguages = languageNames.some((name) => name.toUpperCase() !== "AUTO");
  // If the printer listed no PJL variables, nothing is known about its support for copies, duplex and colour.
  if (variables.size === 0) {
    const { formats } = fallback.capabilities;
    const reported = {
      makeModel,
      formats: listsLanguages ? [...languages.keys()] : formats,
      media: listMedia(config),
      askedAt,
    };
    return { ...fallback, capabilities: { ...fallback.capabilities, ...reported }, languages };
  }
  const color = readPjlColor(variables);
  const grayCommands = color.grayCommands.filter((command) => command !== usualGrayCommand);
  // PCL 5 documents set their own page copies, so only QTY has any effect on them.
  const isPcl5Only = languages.size === 1 && languages.has("application/vnd.hp-PCL");
  const mediaDefault = fromPjlPaper(variables.get("PAPER")?.value ?? "");
  const quantities = (["QTY", ...(isPcl5Only ? [] : (["COPIES"] as const))] as const).filter((name) =>
    variables.has(name),
  );
  const [quantity] = quantities;
  const options = readPjlOptions(variables);
  return {
    capabilities: {
      makeModel,
      formats: listsLanguages ? [...languages.keys()] : fallback.capabilities.formats,
      ...toColorSupport(color.hasColor ?? hasColorByName(makeModel)),
      duplex: variables.get("DUPLEX")?.options.some((option) => option.toUpperCase() === "ON") ?? false,
      copies: quantity === undefined ? 1 : parseMaxCopies(variables.get(quantity)?.options[1]),
      media: listMedia(config, variables),
      ...defined({ mediaDefault }),
      ...(grayCommands.length > 0 ? { grayCommands } : {}),
      ...(color.rendersGray ? { colorModes: ["auto", "monochrome", "color"] } : {}),
      ...toOptionCapabilities(options),
      ...(quantity
        ? { collations: quantities.map((name) => (name === "QTY" ? "collated" : "uncollated")) }
        : {}),
      askedAt,
    },
    languages,
    options,
    color,
    binding: variables.has("BINDING"),
    ...defined({ quantity }),
  };
}

const parseMaxCopies = (text: string | undefined): number =>
  Math.max(1, Math.min(maxTicketCopies, /^\d{1,9}$/.test(text ?? "") ? Number(text) : 1));

const listMedia = (config: PjlEntries, variables?: PjlEntries): readonly string[] => {
  const papers = [...(config.get("PAPERS")?.options ?? []), ...(variables?.get("PAPER")?.options ?? [])];
  return [...new Set(papers.flatMap((paper) => fromPjlPaper(paper) ?? []))];
};
