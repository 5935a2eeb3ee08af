// Serves the built pages of webui/: three at their own addresses, their parts under /pages/, the manual under /help/.
import { existsSync } from "node:fs";
import { readFile } from "node:fs/promises";
import { join } from "node:path";
import { languageOf, languages } from "../words/index.ts";
import type { FastifyInstance, FastifyReply } from "fastify";
import { addBuiltFiles } from "./built-files.ts";

/** Folder in which `npm run build` leaves them; beside the daemon on a box as in a checkout. */
const built = join(import.meta.dirname, "../../webui/dist");

/** Says whether the pages were built; a fresh checkout has none. */
export const pagesAreBuilt = (): boolean => existsSync(join(built, "portal/index.html"));

/** Built page of each address. The path below an address is the page's own to read. */
const faces = {
  "/": "portal",
  "/my": "portal",
  "/trust": "portal",
  "/add": "portal",
  "/guest": "portal",
  "/admin": "admin",
  "/kiosk": "kiosk",
} as const;

/** Files that keep their names: the worker must be at the root to serve the pages there. */
const loose = [
  { address: "/worker.js", name: "worker.js", type: "text/javascript; charset=utf-8" },
  { address: "/pages/manifest.webmanifest", name: "manifest.webmanifest", type: "application/manifest+json" },
  { address: "/pages/mark.svg", name: "mark.svg", type: "image/svg+xml" },
  ...["icon-192.png", "icon-512.png", "icon-maskable-512.png", "apple-touch-icon.png"].map((name) => ({
    address: `/pages/${name}`,
    name,
    type: "image/png",
  })),
] as const;

/**
 * Content security policy: nothing from elsewhere, no script in a page. Styles may be in attributes: the component library sets sizes
 * there.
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

const showPage = (reply: FastifyReply, page: Buffer): FastifyReply =>
  reply.type("text/html; charset=utf-8").header("content-security-policy", policy).send(page);

/** Page to which a box without an administrator leads everybody. */
export const firstSteps = "/admin";

/** Pages that a new box shows beside its first steps: how to trust its certificate. */
const shownBefore: ReadonlySet<string> = new Set([firstSteps, "/trust"]);

/** Adds the routes of the pages, their files and the manual. A new box leads from most pages to its first steps. */
export function addPages(app: FastifyInstance, isNew: () => boolean): void {
  addBuiltFiles(app, "/pages/assets/", join(built, "assets"), { isKept: true });
  for (const [address, face] of Object.entries(faces)) {
    const show = async (_request: unknown, reply: FastifyReply): Promise<FastifyReply> =>
      isNew() && !shownBefore.has(address)
        ? reply.redirect(firstSteps)
        : showPage(reply, await readFile(join(built, face, "index.html")));
    app.get(address, show);
    // Below /add are files (`daemon/features/printers/installers.ts`).
    if (address !== "/" && address !== "/add") app.get(`${address}/*`, show);
  }
  addManual(app);
  for (const { address, name, type } of loose)
    app.get(address, async (_request, reply) =>
      reply
        .type(type)
        .header("cache-control", "no-cache")
        .send(await readFile(join(built, name))),
    );
}

/** The manual needs no sign-in: it also explains how to sign in. */
function addManual(app: FastifyInstance): void {
  for (const language of languages)
    addBuiltFiles(app, `/help/pictures/${language}/`, join(built, "help/pictures", language));
  app.get("/help", async (request, reply) =>
    reply.redirect(`/help/${languageOf(request.headers["accept-language"])}/`),
  );
  for (const language of languages) {
    const folder = join(built, "help", language);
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
