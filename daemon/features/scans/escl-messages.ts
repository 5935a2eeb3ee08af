// Messages of eSCL (Mopria Alliance, eSCL Technical Specification): what a scanner can, what it does now, and the order for a scan.
import { defined } from "../../domain/defined.ts";
import type { ScanSize } from "../../domain/scan.ts";
import { readXml, type XmlElement } from "../../runtime/xml.ts";

export type ScanColor = "color" | "grey";

/** Wishes of the user at the terminal. */
export interface ScanWish {
  readonly color: ScanColor;
  /** Both sides of each sheet, where the feeder can. */
  readonly duplex: boolean;
  /** Default: `any`. */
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
  /** Position of paper that is narrower than the feeder: Left, Center or Right. */
  readonly feederPosition?: string;
}

export interface ScannerStatus {
  readonly isBusy: boolean;
  /** Paper lies in the feeder; undefined: the scanner has none, or does not say. */
  readonly isLoaded?: boolean;
  readonly isJammed: boolean;
  /** The feeder reports to be at work, which Kyocera's do after their last page, too. */
  readonly isFeeding: boolean;
  /** Its last jobs, where it lists them. */
  readonly jobs: readonly ScanJobStatus[];
}

export interface ScanJobStatus {
  /** Last part of the job's address. */
  readonly id: string;
  /** Pending, Processing, Completed, Canceled or Aborted. */
  readonly state: string;
  readonly pagesToTransfer: number;
}

/** A scan as it is ordered. */
export interface ScanTicket {
  readonly xml: string;
  readonly isFromFeeder: boolean;
}

/** The document's element, if it has this name. */
function parse(text: string, name: string): XmlElement | undefined {
  const root = readXml(text, { lenient: true });
  return root?.name === name ? root : undefined;
}

/** All elements at this path, each step a name. */
const at = (element: XmlElement, ...path: readonly string[]): readonly XmlElement[] =>
  path.reduce(
    (found, step) => found.flatMap(({ children }) => children.filter(({ name }) => name === step)),
    [element],
  );

const textAt = (element: XmlElement, ...path: readonly string[]): string | undefined =>
  at(element, ...path)[0]?.text.trim() || undefined;

const colorModes = { RGB24: "color", Grayscale8: "grey" } as const;
/** A4, where a scanner does not say how large its glass is. */
const usualWidth = 2480;
const usualHeight = 3508;

function sourceOf(caps: XmlElement | undefined): ScanSource | undefined {
  if (caps === undefined) return undefined;
  const profile = ["SettingProfiles", "SettingProfile"] as const;
  const modes = at(caps, ...profile, "ColorModes", "ColorMode");
  const discrete = at(
    caps,
    ...profile,
    "SupportedResolutions",
    "DiscreteResolutions",
    "DiscreteResolution",
    "XResolution",
  );
  const colors = modes.flatMap(({ text }) => colorModes[text.trim() as keyof typeof colorModes] ?? []);
  return {
    width: Number(textAt(caps, "MaxWidth") ?? usualWidth),
    height: Number(textAt(caps, "MaxHeight") ?? usualHeight),
    colors: [...new Set(colors)],
    resolutions: discrete.map(({ text }) => Number(text)).filter((dpi) => dpi > 0),
  };
}

/** Reads ScannerCapabilities: the model, and what glass, feeder and duplex feeder can do. undefined: the text is something else. */
export function readAbilities(text: string): ScannerAbilities | undefined {
  const caps = parse(text, "ScannerCapabilities");
  if (caps === undefined) return undefined;
  const platen = sourceOf(at(caps, "Platen", "PlatenInputCaps")[0]);
  const feeder = sourceOf(at(caps, "Adf", "AdfSimplexInputCaps")[0]);
  const duplex = sourceOf(at(caps, "Adf", "AdfDuplexInputCaps")[0]);
  const model = textAt(caps, "MakeAndModel");
  const feederPosition = textAt(caps, "Adf", "Justification", "XImagePosition");
  return defined({ model, platen, feeder, duplex, feederPosition });
}

/** Reads ScannerStatus: busy, jammed, and paper in the feeder. undefined: the text is something else. */
export function readStatus(text: string): ScannerStatus | undefined {
  const status = parse(text, "ScannerStatus");
  if (status === undefined) return undefined;
  const feeder = textAt(status, "AdfState");
  const isLoaded = feeder === "ScannerAdfLoaded" ? true : feeder === "ScannerAdfEmpty" ? false : undefined;
  return {
    // Testing: HP's warm up.
    isBusy: /^(Processing|Testing)$/.test(textAt(status, "State") ?? ""),
    isJammed: /Jam|Mispick|HatchOpen|DoorOpen|MultipickDetected|InputTrayFailed|DuplexPageToo/.test(
      feeder ?? "",
    ),
    isFeeding: feeder === "ScannerAdfProcessing",
    jobs: at(status, "Jobs", "JobInfo").map((job) => ({
      id: jobIdOf(textAt(job, "JobUri") ?? ""),
      state: textAt(job, "JobState") ?? "",
      pagesToTransfer: Number(textAt(job, "ImagesToTransfer")) || 0,
    })),
    ...defined({ isLoaded }),
  };
}

/** The last part of a job's address. */
export const jobIdOf = (uri: string): string => uri.replace(/\/+$/, "").split("/").at(-1) ?? "";

/** Text is read well at 300 dpi, and a page has under 1 MB. */
const wantedDpi = 300;

/** In 300ths of an inch. */
type Area = readonly [width: number, height: number];

const paperAreas: Readonly<Record<Exclude<ScanSize, "any">, Area>> = {
  a4: [2480, 3508],
  a3: [3508, 4961],
  letter: [2550, 3300],
  legal: [2550, 4200],
};
/** Ledger, the longest sheet. Some feeders take strips of three metres, and would fill them with white. */
const maxLength = 5100;
/** Scanners round their sizes down: A4 is 3507 high on Brother's. */
const roundingSlack = 24;

/** The area to scan; undefined: the paper fits neither upright nor across. */
function chooseArea(size: ScanSize, { width, height }: ScanSource): Area | undefined {
  if (size === "any") return [Math.min(width, maxLength), Math.min(height, maxLength)];
  const [short, long] = paperAreas[size];
  const fits = (across: number, down: number): boolean =>
    across <= width + roundingSlack && down <= height + roundingSlack;
  if (fits(short, long)) return [Math.min(short, width), Math.min(long, height)];
  return fits(long, short) ? [Math.min(long, width), Math.min(short, height)] : undefined;
}

/** Paper in the feeder goes first; else the glass is scanned. Answers why not, where the scanner has neither or the paper is too large. */
export function orderOf(
  wish: ScanWish,
  abilities: ScannerAbilities,
  { isLoaded }: Pick<ScannerStatus, "isLoaded">,
): ScanTicket | "no-source" | "too-large" {
  const fromFeeder =
    (isLoaded ?? abilities.platen === undefined)
      ? (wish.duplex && abilities.duplex) || abilities.feeder
      : undefined;
  const source = fromFeeder ?? abilities.platen;
  if (source === undefined) return "no-source";
  const area = chooseArea(wish.size ?? "any", source);
  if (area === undefined) return "too-large";
  const [width, height] = area;
  const position = fromFeeder && abilities.feederPosition;
  const offset = Math.floor(
    (source.width - width) * (position === "Center" ? 0.5 : position === "Right" ? 1 : 0),
  );
  const dpi =
    source.resolutions.toSorted((a, b) => Math.abs(a - wantedDpi) - Math.abs(b - wantedDpi))[0] ?? wantedDpi;
  const color =
    wish.color === "grey" && source.colors.includes("grey")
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
