// Reads printed slips with poppler and ZBar.
import { execFileSync } from "node:child_process";

export const readText = (file: string): string =>
  execFileSync("pdftotext", ["-raw", file, "-"], { encoding: "utf8", maxBuffer: 1 << 24 });

/** Decodes the QR code of the first slip, or of the whole first page. */
export function readQrCode(file: string, part: "slip" | "whole" = "slip"): string {
  const crop = part === "slip" ? ["-r", "150", "-H", "500", "-W", "620"] : ["-r", "50"];
  const picture = execFileSync("pdftoppm", [...crop, "-l", "1", "-gray", file]);
  return execFileSync("zbarimg", ["-q", "--raw", "--nodbus", "pgm:-"], {
    input: picture,
    encoding: "utf8",
  }).trim();
}
