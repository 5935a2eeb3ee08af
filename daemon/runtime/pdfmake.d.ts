// Minimal types for pdfmake. Its published types would pull the browser's DOM types into the whole daemon.
declare module "pdfmake" {
  export type Content = Readonly<Record<string, unknown>>;
  interface Document {
    getBuffer(): Promise<Uint8Array>;
  }
  const pdfmake: {
    addFonts(
      fonts: Readonly<
        Record<string, Readonly<Record<"normal" | "bold", string | readonly [file: string, font: string]>>>
      >,
    ): void;
    setUrlAccessPolicy(allows: (url: string) => boolean): void;
    setLocalAccessPolicy(allows: (path: string) => boolean): void;
    createPdf(definition: Content): Document;
  };
  export default pdfmake;
}

declare module "pdfmake/js/LayoutBuilder.js" {
  export interface Line {
    /** The words of the line. pdfmake copies `level` from the piece of text that a word comes from. */
    inlines: { readonly text: string; readonly width: number; readonly level?: number; x: number }[];
  }
  const layout: { default: { prototype: { buildNextLine(node: unknown): Line | null } } };
  export default layout;
}
