// Minimal types for fontkit, which has none of its own.
declare module "fontkit" {
  export interface Font {
    readonly postscriptName: string;
    readonly directory: { readonly tables: Readonly<Record<string, unknown>> };
    hasGlyphForCodePoint(codePoint: number): boolean;
  }
  export function openSync(path: string): Font | { readonly fonts: readonly Font[] };
}
