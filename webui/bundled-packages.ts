// Records the npm packages that end up in a page, for the list of components (image/components/product.ts).
import { dirname, relative, resolve } from "node:path";
import type { Plugin } from "vite";

const webRoot = import.meta.dirname;

/** Returns the folder of the package that a module or font comes from, relative to webui/. */
function findPackageFolder(id: string): string | undefined {
  const path = id.replace("\0", "");
  // The bundlers add small helpers of their own, which have no file.
  const bundler = /^(vite|rolldown)[/:]/.exec(path)?.[1];
  if (bundler !== undefined) return `node_modules/${bundler}`;
  return /.*node_modules\/(@[^/]+\/)?[^/]+/.exec(relative(webRoot, resolve(webRoot, path)))?.[0];
}

/** Vite plugin that writes `dist/.packages-APP.json`. */
export const bundledPackagesPlugin = (page: string): Plugin => ({
  name: "quoin-bundled-packages",
  generateBundle(_options, bundle) {
    const folders = Object.values(bundle)
      .flatMap((file) => (file.type === "chunk" ? file.moduleIds : file.originalFileNames))
      .flatMap((id) => findPackageFolder(id) ?? []);
    this.emitFile({
      type: "asset",
      fileName: `.packages-${dirname(page)}.json`,
      source: JSON.stringify([...new Set(folders)].sort()),
    });
  },
});
