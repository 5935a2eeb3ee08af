// Writes a decrypted copy of a password-protected PDF, so that the password need not be stored.
import type { PDFiumLibrary } from "@hyzyla/pdfium";

/** Declares only the part of the WebAssembly API used here, to avoid pulling in all the browser types. */
declare const WebAssembly: {
  readonly Module: new (bytes: Uint8Array) => object;
  readonly Instance: new (module: object, imports: object) => { readonly exports: { readonly f: unknown } };
};

/** The FPDF_SaveAsCopy flag that removes encryption (fpdf_save.h). */
const removeSecurity = 3;

/** Size of the FPDF_FILEWRITE struct: a version number and a pointer to the write callback. */
const fileWriteBytes = 8;

/**
 * A tiny module that wraps a JavaScript function so that WebAssembly can call it: `(func (import "e" "f")
 * (export "f") (param i32 i32 i32) (result i32))`.
 */
const wrapper = new WebAssembly.Module(
  Uint8Array.from([
    0x00, 0x61, 0x73, 0x6d, 1, 0, 0, 0, 1, 8, 1, 0x60, 3, 0x7f, 0x7f, 0x7f, 1, 0x7f, 2, 7, 1, 1, 0x65, 1,
    0x66, 0, 0, 7, 5, 1, 1, 0x66, 0, 0,
  ]),
);

/** Two exports that the library's type definitions omit. */
interface PdfiumExports {
  readonly _FPDF_SaveAsCopy: (document: number, fileWrite: number, flags: number) => number;
  readonly wasmExports: { readonly __indirect_function_table: { set(place: number, call: unknown): void } };
}

/** Writes the decrypted copy, and says whether all of it was written. */
export function writeDecryptedCopy(
  module: PDFiumLibrary["module"],
  opened: number,
  write: (piece: Uint8Array) => void,
): boolean {
  const { _FPDF_SaveAsCopy: save, wasmExports } = module as unknown as PdfiumExports;
  const table = wasmExports.__indirect_function_table;
  const onWrite = (_to: number, at: number, length: number): number => {
    write(module.HEAPU8.slice(at, at + length));
    return 1;
  };
  const fileWrite = module.wasmExports.malloc(fileWriteBytes);
  if (fileWrite === 0) return false;
  const view = new DataView(module.HEAPU8.buffer);
  view.setInt32(fileWrite, 1, true);
  view.setInt32(fileWrite + 4, 0, true);
  // The function table cannot grow, so borrow slot 0, which is the unused null pointer.
  table.set(0, new WebAssembly.Instance(wrapper, { e: { f: onWrite } }).exports.f);
  try {
    return save(opened, fileWrite, removeSecurity) !== 0;
  } finally {
    table.set(0, null);
    module.wasmExports.free(fileWrite);
  }
}
