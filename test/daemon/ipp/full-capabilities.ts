// Capabilities of a fully featured printer, for tests.
import type { Capabilities } from "#domain/printers/printer-capabilities.ts";

export const fullCapabilities: Capabilities = {
  makeModel: "Able Laser 9000",
  formats: ["application/pdf", "image/jpeg", "image/pwg-raster", "image/urf"],
  color: true,
  duplex: true,
  copies: 99,
  media: ["iso_a4_210x297mm", "na_letter_8.5x11in", "iso_a3_297x420mm", "na_index-4x6_4x6in"],
  colorModes: ["auto", "monochrome", "color"],
  numberUp: [1, 2, 4],
  pageRanges: true,
  qualities: [3, 4, 5],
  raster: { types: ["black_1", "sgray_8", "srgb_8", "srgb_16", "cmyk_8"], dpi: [150, 300, 600] },
  askedAt: 1,
};

export const toner = { name: "Black Toner", level: 64, colors: ["#000000"] } as const;
