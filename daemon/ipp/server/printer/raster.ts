// Printer attributes for clients that render to raster themselves: phones and other driverless systems. They
// list the colour types and resolutions that all of the queue's printers accept.
import { attribute, keyword, setOf } from "#ipp-protocol/build.ts";
import { type Attribute, type Resolution, tags } from "#ipp-protocol/message.ts";
import {
  declareDescription,
  declareTemplate,
  type PrinterAttribute,
  type PrinterSubject,
} from "./attribute-types.ts";

/**
 * The default resolution, if the printers support it: 300 dpi gives the smallest spool file that still looks
 * good.
 */
const preferredDpi = 300;

const toResolution = (dpi: number): Resolution => ({ x: dpi, y: dpi, units: 3 });
const resolutionsAttribute = (name: string, { offer }: PrinterSubject): Attribute | undefined =>
  setOf(name, tags.resolution, offer.raster.dpi.map(toResolution));
const ifPwg = (subject: PrinterSubject, compute: () => Attribute | undefined): Attribute | undefined =>
  subject.offer.formats.includes("image/pwg-raster") ? compute() : undefined;

export const rasterAttributes: readonly PrinterAttribute[] = [
  declareTemplate(
    "printer-resolution-default",
    ({
      offer: {
        raster: { dpi },
      },
    }) =>
      attribute(
        "printer-resolution-default",
        tags.resolution,
        toResolution(dpi.includes(preferredDpi) ? preferredDpi : (dpi[0] ?? preferredDpi)),
      ),
  ),
  declareTemplate("printer-resolution-supported", (subject) =>
    resolutionsAttribute("printer-resolution-supported", subject),
  ),
  declareDescription("pwg-raster-document-resolution-supported", (subject) =>
    ifPwg(subject, () => resolutionsAttribute("pwg-raster-document-resolution-supported", subject)),
  ),
  declareDescription("pwg-raster-document-sheet-back", (subject) =>
    ifPwg(subject, () => keyword("pwg-raster-document-sheet-back", "normal")),
  ),
  declareDescription("pwg-raster-document-type-supported", (subject) =>
    ifPwg(subject, () =>
      setOf("pwg-raster-document-type-supported", tags.keyword, subject.offer.raster.types),
    ),
  ),
  declareDescription("urf-supported", ({ offer }) =>
    offer.formats.includes("image/urf")
      ? setOf("urf-supported", tags.keyword, listUrfValues(offer))
      : undefined,
  ),
];

/**
 * Lists the values of `urf-supported`, which describe the accepted Apple raster: version, copies, resolution,
 * gray and colour, duplex. iOS does not show a printer that lacks this attribute.
 */
export const listUrfValues = ({ color, duplex }: PrinterSubject["offer"]): readonly string[] => [
  "V1.4",
  "CP999",
  "RS300",
  "W8",
  ...(color ? ["SRGB24"] : []),
  ...(duplex ? ["DM1"] : []),
  "PQ4",
  "IS1",
  "MT1",
  "OB1",
];
