// The names by which printers' manuals know the formats that a box can send. They are the same in every language.
import type { TargetFormat } from "#domain/jobs/conversion-plan.ts";

export const formatNames: Readonly<Record<TargetFormat, string>> = {
  "application/pdf": "PDF",
  "image/pwg-raster": "PWG Raster",
  "image/urf": "Apple Raster (AirPrint)",
  "application/vnd.hp-PCLXL": "PCL 6 (PCL XL)",
  "application/postscript": "PostScript",
  "application/PCLm": "PCLm",
  "application/vnd.hp-PCL": "PCL 5",
};

/** Any other format goes by its media type. */
export const nameFormat = (format: string): string =>
  Object.entries(formatNames).find(([type]) => type.toLowerCase() === format.toLowerCase())?.[1] ?? format;
