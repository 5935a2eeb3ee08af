// Attributes for rasters that clients draw themselves: phones, and every system without a driver. Colours and resolutions are those that
// all printers of the queue take.
import { attribute, keyword, setOf } from "../../../ipp-protocol/build.ts";
import { type Attribute, type Resolution, tags } from "../../../ipp-protocol/message.ts";
import { description, type PrinterAttribute, type PrinterSubject, template } from "./line.ts";

/** Among what its printers take: 300 dpi where they do, for it is the smallest spool that looks well. */
const usual = 300;

const inDots = (dpi: number): Resolution => ({ x: dpi, y: dpi, units: 3 });
const resolutions = (name: string, { offer }: PrinterSubject): Attribute | undefined =>
  setOf(name, tags.resolution, offer.raster.dpi.map(inDots));
const ifPwg = (subject: PrinterSubject, tell: () => Attribute | undefined): Attribute | undefined =>
  subject.offer.formats.includes("image/pwg-raster") ? tell() : undefined;

export const raster: readonly PrinterAttribute[] = [
  template(
    "printer-resolution-default",
    ({
      offer: {
        raster: { dpi },
      },
    }) =>
      attribute(
        "printer-resolution-default",
        tags.resolution,
        inDots(dpi.includes(usual) ? usual : (dpi[0] ?? usual)),
      ),
  ),
  template("printer-resolution-supported", (subject) => resolutions("printer-resolution-supported", subject)),
  description("pwg-raster-document-resolution-supported", (subject) =>
    ifPwg(subject, () => resolutions("pwg-raster-document-resolution-supported", subject)),
  ),
  description("pwg-raster-document-sheet-back", (subject) =>
    ifPwg(subject, () => keyword("pwg-raster-document-sheet-back", "normal")),
  ),
  description("pwg-raster-document-type-supported", (subject) =>
    ifPwg(subject, () =>
      setOf("pwg-raster-document-type-supported", tags.keyword, subject.offer.raster.types),
    ),
  ),
  description("urf-supported", ({ offer }) =>
    offer.formats.includes("image/urf") ? setOf("urf-supported", tags.keyword, urf(offer)) : undefined,
  ),
];

/** Lists the values of `urf-supported`: version, copies, resolution, gray and colour, duplex. iOS lists no printer without it. */
export const urf = ({ color, duplex }: PrinterSubject["offer"]): readonly string[] => [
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
