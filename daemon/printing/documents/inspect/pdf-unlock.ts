// Writes a PDF that opens with a password once more without one, so that the password need not be kept.
import type { PDFiumLibrary } from "@hyzyla/pdfium";

/** The part of WebAssembly that is needed; browsers' types would bring everything else. */
declare const WebAssembly: {
  readonly Module: new (bytes: Uint8Array) => object;
  readonly Instance: new (module: object, imports: object) => { readonly exports: { readonly f: unknown } };
};

/** fpdf_save.h, FPDF_SaveAsCopy. */
const removeSecurity = 3;

/** FPDF_FILEWRITE: a version number and the function that takes the bytes. */
const fileWriteBytes = 8;

/** `(func (import "e" "f") (export "f") (param i32 i32 i32) (result i32))`: WebAssembly calls only functions of its own kind. */
const wrapper = new WebAssembly.Module(
  Uint8Array.from([
    0x00, 0x61, 0x73, 0x6d, 1, 0, 0, 0, 1, 8, 1, 0x60, 3, 0x7f, 0x7f, 0x7f, 1, 0x7f, 2, 7, 1, 1, 0x65, 1,
    0x66, 0, 0, 7, 5, 1, 1, 0x66, 0, 0,
  ]),
);

/** The library names neither in its types. */
interface PdfiumExports {
  readonly _FPDF_SaveAsCopy: (document: number, to: number, flags: number) => number;
  readonly wasmExports: { readonly __indirect_function_table: { set(place: number, call: unknown): void } };
}

/** Writes the open copy. Says whether all of it was written. */
export function writeOpen(
  module: PDFiumLibrary["module"],
  opened: number,
  write: (piece: Uint8Array) => void,
): boolean {
  const { _FPDF_SaveAsCopy: save, wasmExports } = module as unknown as PdfiumExports;
  const table = wasmExports.__indirect_function_table;
  const take = (_to: number, at: number, length: number): number => {
    write(module.HEAPU8.slice(at, at + length));
    return 1;
  };
  const to = module.wasmExports.malloc(fileWriteBytes);
  if (to === 0) return false;
  const view = new DataView(module.HEAPU8.buffer);
  view.setInt32(to, 1, true);
  view.setInt32(to + 4, 0, true);
  // The table cannot grow, and its first place is unused: a null pointer.
  table.set(0, new WebAssembly.Instance(wrapper, { e: { f: take } }).exports.f);
  try {
    return save(opened, to, removeSecurity) !== 0;
  } finally {
    table.set(0, null);
    module.wasmExports.free(to);
  }
}
