// Finds the product and its packages: side by side in a checkout; below another folder's node_modules where npm installed the product.
import { join } from "node:path";

/** Holds `daemon/`, `package.json` and the built pages. */
export const productFolder = join(import.meta.dirname, "../..");

/** Folder of the `node_modules` with the packages that the product imports. */
export const packagesFolder = packagesFolderOf(productFolder);

/** The folder that holds the outermost `node_modules` in the product's path; without one, the product's own. */
export function packagesFolderOf(product: string): string {
  const outermost = product.indexOf("/node_modules/");
  return outermost < 0 ? product : product.slice(0, outermost);
}
