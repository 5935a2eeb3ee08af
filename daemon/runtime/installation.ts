// Locates Quoin's own files and its dependencies, both in a checkout and when npm has installed it inside
// another node_modules.
import { join } from "node:path";

/** The folder with `daemon/`, `package.json` and the built web pages. */
export const productFolder = join(import.meta.dirname, "../..");

/** The folder that contains the `node_modules` with Quoin's dependencies. */
export const packagesFolder = packagesFolderOf(productFolder);

/**
 * Returns the folder that contains the outermost `node_modules` in the path, or the path itself if it has
 * none.
 */
export function packagesFolderOf(product: string): string {
  const outermost = product.indexOf("/node_modules/");
  return outermost < 0 ? product : product.slice(0, outermost);
}
