// Configures the build of the pages.
import { join } from "node:path";
import react from "@vitejs/plugin-react";
import type { InlineConfig } from "vite";
import { catalogueParts } from "./catalogue-parts.ts";
import { weights } from "./weights.ts";

const here = import.meta.dirname;

/** One page for each face, and one into which the manual's are set. */
export const pages = [
  "portal/index.html",
  "kiosk/index.html",
  "admin/index.html",
  "help/shell.html",
] as const;

/** Everything that the first view of a page imports, in one script. */
const first = { name: "first", tags: ["$initial" as const], priority: 1 };
/** Parts that several sections of the console share, in one script. A phone fetches only those that a section of the portal needs. */
const common = { name: "common", minShareCount: 2 };

/** Each page is built by itself: in a joint build the bundler writes a file for each set of users of a part, and a page asks for ninety. */
export const configOf = (page: (typeof pages)[number]): InlineConfig => ({
  configFile: false,
  logLevel: "warn",
  root: here,
  base: "/pages/",
  publicDir: join(here, "shared/public"),
  plugins: [catalogueParts(), react(), weights()],
  // A page fetches the one catalogue it is read in.
  resolve: { alias: [{ find: /^\.\/catalogues\.ts$/, replacement: join(here, "shared/catalogues.ts") }] },
  build: {
    outDir: join(here, "dist"),
    emptyOutDir: page === pages[0],
    // A strict policy allows no inline script.
    modulePreload: { polyfill: false },
    assetsInlineLimit: 0,
    // `weights.ts` and the check judge sizes.
    chunkSizeWarningLimit: Number.POSITIVE_INFINITY,
    rolldownOptions: {
      input: join(here, page),
      output: { codeSplitting: { groups: page === "admin/index.html" ? [first, common] : [first] } },
    },
  },
});
