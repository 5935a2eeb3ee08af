// Parses and builds eSCL messages (Mopria Alliance, eSCL Technical Specification): scanner capabilities,
// scanner status and scan settings.
import { defined } from "#domain/defined.ts";
import type { ScanSize } from "#domain/jobs/scans/scan.ts";
import { readXml, type XmlElement } from "#runtime/formats/xml.ts";

export type ScanColor = "color" | "grey";

/** The scan options that the user chose at the terminal. */
export interface ScanOptions {
  readonly color: ScanColor;
  /** Whether to scan both sides, if the feeder supports it. */
  readonly duplex: boolean;
  /** The paper size to scan. Defaults to `any`, the whole glass or feeder area. */
  readonly size?: ScanSize | undefined;
}

export interface ScanSource {
  /** Largest area, in 300ths of an inch. */
  readonly width: number;
  readonly height: number;
  readonly colors: readonly ScanColor[];
  /** Dots per inch. */
  readonly resolutions: readonly number[];
}

export interface ScannerAbilities {
  readonly model?: string;
  readonly platen?: ScanSource;
  readonly feeder?: ScanSource;
  readonly duplex?: ScanSource;
  /** How the feeder aligns narrow paper: Left, Center or Right. */
  readonly feederPosition?: string;
}

export interface ScannerStatus {
  readonly isBusy: boolean;
  /** Whether there is paper in the feeder. Absent if there is no feeder or it does not say. */
  readonly isLoaded?: boolean;
  readonly isJammed: boolean;
  /** The feeder reports that it is running. Kyocera models do so even after the last page. */
  readonly isFeeding: boolean;
  /** The scanner's recent jobs, if it lists them. */
  readonly jobs: readonly ScanJobStatus[];
}

export interface ScanJobStatus {
  /** The last segment of the job's URI. */
  readonly id: string;
  /** Pending, Processing, Completed, Canceled or Aborted. */
  readonly state: string;
  readonly pagesToTransfer: number;
}

/** The settings sent to start a scan. */
export interface ScanTicket {
  readonly xml: string;
  readonly isFromFeeder: boolean;
}

/** Parses XML and returns the root element if it has this name. */
function parseRoot(text: string, name: string): XmlElement | undefined {
  const root = readXml(text, { lenient: true });
  return root?.name === name ? root : undefined;
}

/** Returns all descendants at a path of element names. */
const elementsAt = (element: XmlElement, ...path: readonly string[]): readonly XmlElement[] =>
  path.reduce(
    (found, step) => found.flatMap(({ children }) => children.filter(({ name }) => name === step)),
    [element],
  );

const textAt = (element: XmlElement, ...path: readonly string[]): string | undefined =>
  elementsAt(element, ...path)[0]?.text.trim() || undefined;

const colorModes = { RGB24: "color", Grayscale8: "grey" } as const;
/** Defaults to A4 if a scanner does not report its scan area. */
const defaultWidth = 2480;
const defaultHeight = 3508;

function sourceOf(caps: XmlElement | undefined): ScanSource | undefined {
  if (caps === undefined) return undefined;
  const profile = ["SettingProfiles", "SettingProfile"] as const;
  const modes = elementsAt(caps, ...profile, "ColorModes", "ColorMode");
  const discrete = elementsAt(
    caps,
    ...profile,
    "SupportedResolutions",
    "DiscreteResolutions",
    "DiscreteResolution",
    "XResolution",
  );
  const colors = modes.flatMap(({ text }) => colorModes[text.trim() as keyof typeof colorModes] ?? []);
  return {
    width: Number(textAt(caps, "MaxWidth") ?? defaultWidth),
    height: Number(textAt(caps, "MaxHeight") ?? defaultHeight),
    colors: [...new Set(colors)],
    resolutions: discrete.map(({ text }) => Number(text)).filter((dpi) => dpi > 0),
  };
}

/**
 * Parses ScannerCapabilities: the model, and what the glass, feeder and duplex feeder support. Returns
 * undefined for any other document.
 */
export function parseScannerCapabilities(text: string): ScannerAbilities | undefined {
  const caps = parseRoot(text, "ScannerCapabilities");
  if (caps === undefined) return undefined;
  const platen = sourceOf(elementsAt(caps, "Platen", "PlatenInputCaps")[0]);
  const feeder = sourceOf(elementsAt(caps, "Adf", "AdfSimplexInputCaps")[0]);
  const duplex = sourceOf(elementsAt(caps, "Adf", "AdfDuplexInputCaps")[0]);
  const model = textAt(caps, "MakeAndModel");
  const feederPosition = textAt(caps, "Adf", "Justification", "XImagePosition");
  return defined({ model, platen, feeder, duplex, feederPosition });
}

/** Parses ScannerStatus: busy, jammed, and paper in the feeder. Returns undefined for any other document. */
export function parseScannerStatus(text: string): ScannerStatus | undefined {
  const status = parseRoot(text, "ScannerStatus");
  if (status === undefined) return undefined;
  const feeder = textAt(status, "AdfState");
  const isLoaded = feeder === "ScannerAdfLoaded" ? true : feeder === "ScannerAdfEmpty" ? false : undefined;
  return {
    // HP scanners report "Testing" while warming up.
    isBusy: /^(Processing|Testing)$/.test(textAt(status, "State") ?? ""),
    isJammed: /Jam|Mispick|HatchOpen|DoorOpen|MultipickDetected|InputTrayFailed|DuplexPageToo/.test(
      feeder ?? "",
    ),
    isFeeding: feeder === "ScannerAdfProcessing",
    jobs: elementsAt(status, "Jobs", "JobInfo").map((job) => ({
      id: jobIdOf(textAt(job, "JobUri") ?? ""),
      state: textAt(job, "JobState") ?? "",
      pagesToTransfer: Number(textAt(job, "ImagesToTransfer")) || 0,
    })),
    ...defined({ isLoaded }),
  };
}

/** Extracts a job's id, the last segment of its URI. */
export const jobIdOf = (uri: string): string => uri.split("/").findLast((part) => part !== "") ?? "";

/** At 300 dpi text is legible and a page stays under 1 MB. */
const preferredDpi = 300;

/** Width and height of a scan area, in 300ths of an inch. */
type Area = readonly [width: number, height: number];

const paperAreas: Readonly<Record<Exclude<ScanSize, "any">, Area>> = {
  a4: [2480, 3508],
  a3: [3508, 4961],
  letter: [2550, 3300],
  legal: [2550, 4200],
};
/**
 * The maximum scan length: that of US Ledger paper (17 inches), the longest sheet. Some feeders accept
 * three-metre strips and would pad each page to that length.
 */
const maxLength = 5100;
/** Tolerance for scanners that round sizes down: Brother reports A4 as 3507 high. */
const roundingSlack = 24;

/** Returns the area to scan, or undefined if the paper fits in neither orientation. */
function chooseArea(size: ScanSize, { width, height }: ScanSource): Area | undefined {
  if (size === "any") return [Math.min(width, maxLength), Math.min(height, maxLength)];
  const [short, long] = paperAreas[size];
  const fits = (across: number, down: number): boolean =>
    across <= width + roundingSlack && down <= height + roundingSlack;
  if (fits(short, long)) return [Math.min(short, width), Math.min(long, height)];
  return fits(long, short) ? [Math.min(long, width), Math.min(short, height)] : undefined;
}

/**
 * Builds the scan settings, using the feeder if it is loaded and otherwise the glass. Returns a reason if
 * there is no source or the paper is too large.
 */
export function buildScanTicket(
  options: ScanOptions,
  abilities: ScannerAbilities,
  { isLoaded }: Pick<ScannerStatus, "isLoaded">,
): ScanTicket | "no-source" | "too-large" {
  const fromFeeder =
    (isLoaded ?? abilities.platen === undefined)
      ? (options.duplex && abilities.duplex) || abilities.feeder
      : undefined;
  const source = fromFeeder ?? abilities.platen;
  if (source === undefined) return "no-source";
  const area = chooseArea(options.size ?? "any", source);
  if (area === undefined) return "too-large";
  const [width, height] = area;
  const position = fromFeeder && abilities.feederPosition;
  const offset = Math.floor(
    (source.width - width) * (position === "Center" ? 0.5 : position === "Right" ? 1 : 0),
  );
  const dpi =
    source.resolutions.toSorted((a, b) => Math.abs(a - preferredDpi) - Math.abs(b - preferredDpi))[0] ??
    preferredDpi;
  const color =
    options.color === "grey" && source.colors.includes("grey")
      ? "Grayscale8"
      : source.colors.includes("color")
        ? "RGB24"
        : "Grayscale8";
  const isDuplex = fromFeeder !== undefined && fromFeeder === abilities.duplex;
  const xml = `<?xml version="1.0" encoding="UTF-8"?>
<scan:ScanSettings xmlns:scan="http://schemas.hp.com/imaging/escl/2011/05/03" xmlns:pwg="http://www.pwg.org/schemas/2010/12/sm">
<pwg:Version>2.0</pwg:Version>
<pwg:ScanRegions pwg:MustHonor="false"><pwg:ScanRegion>
<pwg:ContentRegionUnits>escl:ThreeHundredthsOfInches</pwg:ContentRegionUnits>
<pwg:XOffset>${offset}</pwg:XOffset><pwg:YOffset>0</pwg:YOffset>
<pwg:Width>${width}</pwg:Width><pwg:Height>${height}</pwg:Height>
</pwg:ScanRegion></pwg:ScanRegions>
<pwg:InputSource>${fromFeeder ? "Feeder" : "Platen"}</pwg:InputSource>${fromFeeder ? `\n<scan:Duplex>${isDuplex}</scan:Duplex>` : ""}
<scan:ColorMode>${color}</scan:ColorMode>
<scan:XResolution>${dpi}</scan:XResolution><scan:YResolution>${dpi}</scan:YResolution>
<pwg:DocumentFormat>image/jpeg</pwg:DocumentFormat><scan:DocumentFormatExt>image/jpeg</scan:DocumentFormatExt>
</scan:ScanSettings>
`;
  return { xml, isFromFeeder: fromFeeder !== undefined };
}
