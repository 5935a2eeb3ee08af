// Serves the built web pages of webui/: the portal, console and kiosk at their own paths, their assets under
// /pages/, and the manual under /help/.
import { existsSync } from "node:fs";
import { readFile } from "node:fs/promises";
import { join } from "node:path";
import type { FastifyInstance, FastifyReply, FastifyRequest } from "fastify";
import type { Config } from "#config/index.ts";
import { languageOf, languages } from "#words/index.ts";
import { addBuiltFiles } from "./built-files.ts";

/**
 * The folder where `npm run build` puts the web pages. It is at the same relative path on a box as in a
 * checkout.
 */
const distFolder = join(import.meta.dirname, "../../webui/dist");

/** Says whether the pages were built; a fresh checkout has none. */
export const pagesAreBuilt = (): boolean => existsSync(join(distFolder, "portal/index.html"));

/** The web app that each path serves. The app routes any deeper path itself. */
export const appByPath = {
  "/": "portal",
  "/my": "portal",
  "/me": "portal",
  "/moi": "portal",
  "/trust": "portal",
  "/add": "portal",
  "/guest": "portal",
  "/admin": "admin",
  "/kiosk": "kiosk",
} as const;

/**
 * Files served under fixed names, without a content hash. The service worker must be at the root to control
 * the pages there.
 */
const fixedNameFiles = [
  { address: "/worker.js", name: "worker.js", type: "text/javascript; charset=utf-8" },
  { address: "/pages/manifest.webmanifest", name: "manifest.webmanifest", type: "application/manifest+json" },
  { address: "/pages/window.webmanifest", name: "window.webmanifest", type: "application/manifest+json" },
  { address: "/pages/mark.svg", name: "mark.svg", type: "image/svg+xml" },
  ...["icon-192.png", "icon-512.png", "icon-maskable-512.png", "apple-touch-icon.png"].map((name) => ({
    address: `/pages/${name}`,
    name,
    type: "image/png",
  })),
] as const;

/**
 * Content security policy: no external resources and no inline scripts. Inline styles are allowed because the
 * component library sets sizes with them.
 */
const policy = [
  "default-src 'none'",
  "script-src 'self'",
  "style-src 'self' 'unsafe-inline'",
  "img-src 'self' data: blob:",
  "font-src 'self'",
  "connect-src 'self'",
  "manifest-src 'self'",
  "worker-src 'self'",
  "frame-ancestors 'none'",
  "base-uri 'none'",
  "form-action 'none'",
].join("; ");

const showPage = (reply: FastifyReply, page: Buffer | string): FastifyReply =>
  reply.type("text/html; charset=utf-8").header("content-security-policy", policy).send(page);

export const smallWindowPage = "/my/window";

/** The small window is installed as an app of its own. With the portal's manifest, that app would open the portal. */
async function readAppPage(webApp: string, url: string): Promise<string> {
  const page = await readFile(join(distFolder, webApp, "index.html"), "utf8");
  return url === smallWindowPage ? page.replace("/manifest.webmanifest", "/window.webmanifest") : page;
}

/** The page to which a box without an administrator redirects. */
export const setupPath = "/admin";

/**
 * The pages that a box without an administrator still serves: the setup, and how to trust its certificate.
 */
const pathsBeforeSetup: ReadonlySet<string> = new Set([setupPath, "/trust"]);

/**
 * Adds the routes of the web pages, their assets and the manual. A box that is not set up redirects most
 * pages to the setup.
 */
export function addPages(app: FastifyInstance, isNew: () => boolean, config: Pick<Config, "language">): void {
  addBuiltFiles(app, "/pages/assets/", join(distFolder, "assets"), { isKept: true });
  for (const [address, webApp] of Object.entries(appByPath)) {
    const show = async ({ url }: FastifyRequest, reply: FastifyReply): Promise<FastifyReply> =>
      isNew() && !pathsBeforeSetup.has(address)
        ? reply.redirect(setupPath)
        : showPage(reply, await readAppPage(webApp, url));
    app.get(address, show);
    // The paths below /add serve installer files (`daemon/features/printers/installers.ts`), not the portal.
    if (address !== "/" && address !== "/add") app.get(`${address}/*`, show);
  }
  // A screen's short address. The page sends the code, so a scanner's preview of the link does not use it up.
  app.get<{ Params: { code: string } }>("/e/:code", ({ params }, reply) =>
    reply.redirect(`/kiosk#${encodeURIComponent(params.code)}`),
  );
  addManual(app, config);
  for (const { address, name, type } of fixedNameFiles)
    app.get(address, async (_request, reply) =>
      reply
        .type(type)
        .header("cache-control", "no-cache")
        // A service worker's own requests are bound by the policy that came with its script.
        .header("content-security-policy", policy)
        .send(await readFile(join(distFolder, name))),
    );
}

/** Adds the manual's routes. They need no sign-in, because the manual also explains how to sign in. */
function addManual(app: FastifyInstance, config: Pick<Config, "language">): void {
  for (const language of languages)
    addBuiltFiles(app, `/help/pictures/${language}/`, join(distFolder, "help/pictures", language));
  app.get("/help", async (request, reply) =>
    reply.redirect(`/help/${languageOf(request.headers["accept-language"], config.language)}/`),
  );
  for (const language of languages) {
    const folder = join(distFolder, "help", language);
    app.get(`/help/${language}`, async (_request, reply) => reply.redirect(`/help/${language}/`));
    app.get(`/help/${language}/words.json`, async (_request, reply) =>
      reply.type("application/json").send(await readFile(join(folder, "words.json"))),
    );
    app.get<{ Params: { "*": string } }>(`/help/${language}/*`, async (request, reply) => {
      const name = request.params["*"] || "index";
      const page = /^[a-z-]+$/.test(name)
        ? await readFile(join(folder, `${name}.html`)).catch(() => undefined)
        : undefined;
      return showPage(reply.code(page ? 200 : 404), page ?? (await readFile(join(folder, "nowhere.html"))));
    });
  }
}
