// Runs a web app's built modules in a jsdom window, which runs no modules itself. The app is one function for
// all windows of a process, so that V8 compiles and optimises it once.
import { createRequire } from "node:module";
import { join } from "node:path";
import { constants, createContext, runInContext } from "node:vm";

type App = (window: object, location: unknown) => Promise<void>;

const webui = join(import.meta.dirname, "../../webui");
/** The apps' realm has JavaScript's own globals, and none of Node's. */
const realm = createContext(constants.DONT_CONTEXTIFY);
const apps = new Map<string, Promise<App>>();

/** Parses JSON into objects that the apps' libraries recognise as plain. */
export const parseJsonForApp: (text: string) => unknown = realm["JSON"].parse;

/** Returns the built file that a box serves at a path such as `/pages/assets/index.js`. */
export const findBuiltFile = (path: string): string => join(webui, "dist", path.replace(/^\/pages\//, ""));

export async function startApp(path: string, window: object, location: unknown): Promise<void> {
  const app = apps.get(path) ?? compileApp(path, window);
  apps.set(path, app);
  await (await app)(window, location);
}

/**
 * The window's globals become constants around the app's code. That code is a function of its own, because a
 * minified variable may have the name of a global, such as `gc`.
 */
async function compileApp(path: string, window: object): Promise<App> {
  const code = await joinModules(path);
  const globals = [...new Set(code.match(/[\w$]+/g))].filter(
    (name) => name in window && !(name in realm) && name !== "window" && name !== "location",
  );
  const head = `"use strict"; const globalThis = window, { console, ${globals.join(", ")} } = window;`;
  return runInContext(`(window, location) => { ${head} return (async () => { ${code}\n})(); }`, realm, path);
}

async function joinModules(path: string): Promise<string> {
  const { build } = await import(createRequire(join(webui, "package.json")).resolve("rolldown"));
  const { output } = await build({
    input: findBuiltFile(path),
    write: false,
    logLevel: "silent",
    treeshake: false,
    preserveEntrySignatures: false,
    output: { codeSplitting: false, minify: false },
  });
  return String(output[0].code)
    .replace(/^export \{.*\};$/m, "")
    .replaceAll("import.meta", "({ url: location.href })");
}
