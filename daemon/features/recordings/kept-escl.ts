// Chooses what a recording keeps of a scanner's eSCL documents. Pure.
import { readXml, type XmlElement } from "#runtime/formats/xml.ts";
import type { TextFilter } from "./text-filter.ts";

const containers =
  `ScannerCapabilities ScannerStatus Platen PlatenInputCaps Adf AdfSimplexInputCaps AdfDuplexInputCaps
  AdfOptions SettingProfiles SettingProfile ColorModes ColorSpaces ContentTypes DocumentFormats SupportedResolutions
  DiscreteResolutions DiscreteResolution ResolutionRange XResolutionRange YResolutionRange SupportedIntents
  Justification FeedDirections`.split(/\s+/);

/** Elements that hold one number, or one keyword of the specification. */
const leaves =
  `Version State AdfState AdfOption ColorMode ColorSpace ContentType DocumentFormat DocumentFormatExt
  FeedDirection FeederCapacity Intent Min Max Normal Step MinWidth MaxWidth MinHeight MaxHeight MaxPhysicalWidth
  MaxPhysicalHeight MaxScanRegions MaxOpticalXResolution MaxOpticalYResolution XResolution YResolution
  XImagePosition YImagePosition`.split(/\s+/);

/** Returns the lines of the document, without namespaces and attributes; none if it is no eSCL. */
export function keepEscl(document: string, filter: TextFilter): string[] {
  const root = readXml(document, { lenient: true });
  return root ? keepElement(root, filter) : [];
}

function keepElement({ name, text, children }: XmlElement, filter: TextFilter): string[] {
  const place = `escl ${/^[A-Za-z]{1,64}$/.test(name) ? name : "other"}`;
  const wrap = (content: string): string[] => [`<${name}>${content.replaceAll("&", "&amp;")}</${name}>`];
  if (name === "MakeAndModel") return wrap(filter.keepModel(place, text.trim()));
  if (leaves.includes(name) && /^[\w./-]{0,40}$/.test(text.trim())) return wrap(text.trim());
  if (!containers.includes(name)) return filter.drop(place) ?? [];
  const inner = children.flatMap((child) => keepElement(child, filter));
  return [`<${name}>`, ...inner.map((line) => ` ${line}`), `</${name}>`];
}
