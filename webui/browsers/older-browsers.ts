// Vite plugin that gives an app its notice for browsers that are too old, and polyfills for those that need
// them. Today's browsers download only the gate.
import { join } from "node:path";
import { build, type Plugin, type Rolldown } from "vite";
import type { Marker, PlainStyles } from "../shared/older-browsers/plain-styles.ts";
import { lowestVersionsOf, publicVersions, toTargets } from "./lowest-versions.ts";
import { writeGate, writeNotice } from "./notice.ts";
import { findMantineClasses, toPlainSheet } from "./plain-sheet.ts";

/** Adds a file to the build, and returns its address. */
type Emit = (name: string, source: string) => string;

const root = '<div id="root">';

export const olderBrowsersPlugin = (app: string, base: string): Plugin => ({
  name: "quoin-older-browsers",
  // Only then has Vite written the style sheets and the page.
  generateBundle: {
    order: "post",
    async handler(_options, bundle) {
      const page = bundle[`${app}/index.html`];
      if (page?.type !== "asset" || !String(page.source).includes(root))
        throw new Error(`the page of ${app} has no ${root}`);
      const emit: Emit = (name, source) =>
        base + this.getFileName(this.emitFile({ type: "asset", name, source }));
      const polyfills =
        lowestVersionsOf(app) === publicVersions
          ? emit("polyfills.js", await bundlePolyfills(emitPlainSheets(bundle, base, emit)))
          : undefined;
      const notice = writeNotice(app, emit("gate.js", writeGate(app, polyfills)));
      page.source = String(page.source).replace(root, () => root + notice);
    },
  },
});

function emitPlainSheets(bundle: Rolldown.OutputBundle, base: string, emit: Emit): PlainStyles {
  const files = Object.values(bundle);
  const used = new Set(files.flatMap((file) => (file.type === "chunk" ? findMantineClasses(file.code) : [])));
  const markers: Marker[] = [];
  const twins: Record<string, string> = {};
  for (const file of files)
    if (file.type === "asset" && file.fileName.endsWith(".css"))
      twins[base + file.fileName] = emit("plain.css", toPlainSheet(String(file.source), used, markers));
  return { twins, markers };
}

async function bundlePolyfills(styles: PlainStyles): Promise<string> {
  const { output } = (await build({
    configFile: false,
    logLevel: "warn",
    define: { builtPlainStyles: JSON.stringify(styles) },
    build: {
      write: false,
      target: toTargets(publicVersions),
      rolldownOptions: {
        input: join(import.meta.dirname, "../shared/older-browsers/main.ts"),
        checks: { pluginTimings: false },
        output: { format: "iife" },
      },
    },
  })) as Rolldown.RolldownOutput;
  return output[0].code;
}
