// Vite's development server for `npm run dev`. It serves the three apps from their sources, and passes all else
// to a box. The browser thus sees one origin, so cookies, origin checks and WebSockets work as in production.
import { once } from "node:events";
import { readFile } from "node:fs/promises";
import { join } from "node:path";
import { Worker } from "node:worker_threads";
import react from "@vitejs/plugin-react";
import { createServer, type Plugin, type ViteDevServer } from "vite";
import { catalogueParts } from "../catalogue-parts.ts";
import { base, commonConfig } from "../vite.config.ts";

const webRoot = join(import.meta.dirname, "..");

export interface DevelopmentBox {
  /** The address of the box's own HTTP server. */
  readonly address: string;
  /** Returns the app that the box serves at a path, if any. */
  appAt(path: string): string | undefined;
  /** Resolves once a restart is over. */
  whenSettled(): Promise<unknown>;
}

export interface PageServer {
  readonly address: string;
  /** Calls `onChange` whenever a file below one of the folders changes. */
  watch(folders: readonly string[], onChange: () => void): void;
  /** Reads the daemon's texts and routes again, and reloads the open pages if they differ. */
  refreshGenerated(): Promise<void>;
}

export async function startPageServer(box: DevelopmentBox): Promise<PageServer> {
  let generated = await generateModules();
  const server = await createServer({
    ...commonConfig,
    appType: "custom",
    plugins: [generatedModulesPlugin(() => generated), catalogueParts("portal"), react(), appsPlugin(box)],
    optimizeDeps: { entries: ["{admin,kiosk,portal}/main.tsx"] },
    server: {
      host: "127.0.0.1",
      port: 0,
      cors: false,
      fs: { allow: [webRoot, join(webRoot, "../daemon")] },
      // The manual is served as it was built, with its files in assets/.
      proxy: { [`^(?!${base}(?!assets/))`]: { target: box.address, ws: true } },
    },
  });
  await server.listen();
  return {
    address: new URL(server.resolvedUrls?.local[0] ?? "").origin,
    watch(folders, onChange) {
      server.watcher.add([...folders]).on("all", (event, file) => {
        if (!event.endsWith("Dir") && folders.some((folder) => file.startsWith(folder))) onChange();
      });
    },
    async refreshGenerated() {
      const before = generated;
      generated = await generateModules();
      if (Object.entries(generated).every(([name, code]) => before[name] === code)) return;
      server.environments.client.moduleGraph.invalidateAll();
      server.ws.send({ type: "full-reload" });
    },
  };
}

/** The code of the modules that follow from the daemon, by the end of their ids. */
type GeneratedModules = Readonly<Record<string, string>>;

/** Uses a new thread each time, because a thread never reads a module twice. */
async function generateModules(): Promise<GeneratedModules> {
  const [modules] = await once(new Worker(join(import.meta.dirname, "generate-worker.ts")), "message");
  return modules;
}

const generatedModulesPlugin = (current: () => GeneratedModules): Plugin => ({
  name: "quoin-generated-modules",
  load: (id) => Object.entries(current()).find(([name]) => id.endsWith(name))?.[1],
});

/** Answers an app's addresses with its source page, and holds other requests back while the box restarts. */
const appsPlugin = (box: DevelopmentBox): Plugin => ({
  name: "quoin-apps",
  configureServer(server) {
    server.middlewares.use(({ method, url = "/" }, response, next) => {
      const app = method === "GET" ? box.appAt(url.replace(/\?.*/, "")) : undefined;
      if (url.startsWith(base)) next();
      else if (app === undefined) box.whenSettled().then(() => next(), next);
      else
        renderApp(server, app).then(
          (page) => response.writeHead(200, { "content-type": "text/html; charset=utf-8" }).end(page),
          next,
        );
    });
  },
});

async function renderApp(server: ViteDevServer, app: string): Promise<string> {
  const source = await readFile(join(webRoot, app, "index.html"), "utf8");
  // Vite puts the base before each absolute path, and the page's address is not that of its folder.
  const page = source.replaceAll(`"${base}`, '"/').replaceAll('"./', `"/${app}/`);
  return server.transformIndexHtml(`/${app}/index.html`, page);
}
