// Vite plugin that tells the browser what it can do while a page downloads: fetch the font, and compile the script.
import type { Plugin } from "vite";

/**
 * Has Chromium compile a script on another thread as it arrives. Otherwise the main thread parses each function
 * a second time at its first call. The comment works only on the first line.
 */
const compileHint = "//# allFunctionsCalledOnLoad\n";

export const loadHintsPlugin = (base: string): Plugin => ({
  name: "quoin-load-hints",
  // A browser would ask for the font only after laying out the first screen, and then lay it out again.
  transformIndexHtml(_html, { bundle = {} }) {
    const font = Object.keys(bundle).find((name) => name.includes("inter-latin-wght-normal"));
    if (font === undefined) throw new Error("the Latin font is not found among the page's files");
    const attrs = { rel: "preload", as: "font", type: "font/woff2", crossorigin: true, href: base + font };
    return [{ tag: "link", attrs, injectTo: "head" }];
  },
  generateBundle: {
    // Vite puts a line of its own before a banner.
    order: "post",
    handler(_options, bundle) {
      for (const file of Object.values(bundle))
        if (file.type === "chunk" && file.isEntry) file.code = compileHint + file.code;
    },
  },
});
