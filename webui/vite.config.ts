// Configures the build of the pages.
import { dirname, join } from "node:path";
import react from "@vitejs/plugin-react";
import type { InlineConfig } from "vite";
import { consoleVersions, lowestVersionsOf, toTargets } from "./browsers/lowest-versions.ts";
import { olderBrowsersPlugin } from "./browsers/older-browsers.ts";
import { bundledPackagesPlugin } from "./bundled-packages.ts";
import { catalogueParts } from "./catalogue-parts.ts";
import { loadHintsPlugin } from "./load-hints.ts";
import { routeFactsPlugin } from "./route-facts.ts";
import { weightsPlugin } from "./weights.ts";

const webRoot = import.meta.dirname;
export const base = "/pages/";

/** One HTML entry per app, plus the template of the manual's pages. */
export const pages = [
  "portal/index.html",
  "kiosk/index.html",
  "admin/index.html",
  "help/shell.html",
] as const;

/** Chunk with everything that a page's first view imports. */
const firstViewChunk = { name: "first", tags: ["$initial" as const], priority: 1 };
/**
 * Bundle chunk for the code that several sections of the admin console share. The portal has no such chunk,
 * so that a phone downloads only what one section needs.
 */
const commonChunk = { name: "common", minShareCount: 2 };

/** What the build and the development server share. */
export const commonConfig: InlineConfig = {
  configFile: false,
  logLevel: "warn",
  root: webRoot,
  base,
  publicDir: join(webRoot, "shared/public"),
  resolve: {
    alias: [
      { find: /^#(words|features)\//, replacement: join(webRoot, "../daemon/$1/") },
      // Replace the daemon's translation catalogues with lazily loaded ones, so that a page downloads only the
      // language in use.
      { find: /^\.\.?\/catalogues\.ts$/, replacement: join(webRoot, "shared/languages/catalogues.ts") },
    ],
  },
};

/**
 * Returns the build config of one web app, such as the portal. The apps are built separately, because a joint
 * build creates a chunk for each combination of modules that import shared code. That would be about ninety
 * chunks per app.
 */
export const buildConfigOf = (page: (typeof pages)[number]): InlineConfig => ({
  ...commonConfig,
  plugins: [
    catalogueParts(dirname(page)),
    routeFactsPlugin(dirname(page)),
    react(),
    loadHintsPlugin(base),
    // The manual can be read without scripts.
    page !== "help/shell.html" && olderBrowsersPlugin(dirname(page), base),
    weightsPlugin(),
    bundledPackagesPlugin(page),
  ],
  build: {
    outDir: join(webRoot, "dist"),
    target: toTargets(lowestVersionsOf(dirname(page))),
    // For an older Chrome, the minifier would rewrite selectors and change their specificity in every browser.
    // That Chrome gets the plain style sheets instead.
    cssTarget: toTargets({ ...lowestVersionsOf(dirname(page)), chrome: consoleVersions.chrome }),
    emptyOutDir: page === pages[0],
    // Turn off the module preload polyfill, because the Content Security Policy forbids inline scripts.
    modulePreload: { polyfill: false },
    assetsInlineLimit: 0,
    // Turn off Vite's chunk size warning: `weights.ts` measures the sizes and the test runner enforces the
    // limits.
    chunkSizeWarningLimit: Number.POSITIVE_INFINITY,
    rolldownOptions: {
      input: join(webRoot, page),
      checks: { pluginTimings: false },
      // Reads only the icons and components that a page imports, of the thousands that their packages list.
      experimental: { lazyBarrel: true },
      output: {
        codeSplitting: {
          groups: page === "admin/index.html" ? [firstViewChunk, commonChunk] : [firstViewChunk],
        },
      },
    },
  },
});
