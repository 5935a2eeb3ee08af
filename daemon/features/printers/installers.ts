// Serves the files that add a queue to a computer, and those for managed fleets, at fixed addresses: a device opens them from a code on
// another screen, signed in nowhere. The holder of the token in such an address has the user's queue already.
import { createHash } from "node:crypto";
import type { FastifyInstance, FastifyRequest } from "fastify";
import { type Authority, printerProfile } from "../network/index.ts";
import { defined } from "../../domain/defined.ts";
import type { QueueName } from "../../domain/ids.ts";
import { personalName } from "../../domain/printing.ts";
import type { QueueDefaults } from "../../domain/queue-defaults.ts";
import { chromeosPolicy } from "./installers/chromeos-policy.ts";
import { powershellScript } from "./installers/powershell-script.ts";
import { shellScript } from "./installers/shell-script.ts";
import { fill, type Language, say } from "../../words/index.ts";
import { printAddress } from "../../runtime/addresses.ts";
import { personalUri } from "./addresses.ts";
import type { PrintersContext } from "./service.ts";

/** A queue as one device is to reach it. */
interface InstalledQueue {
  readonly name: string;
  readonly uri: string;
  /** 64 hexadecimal digits that are this printer's. */
  readonly hex: string;
  /** Certificate of the box's authority, where the box vouches for itself; with it a managed device is asked nothing. */
  readonly authority: (Authority & { readonly pem: string }) | undefined;
  readonly language: Language;
  readonly defaults: QueueDefaults | undefined;
}

interface InstallerFile {
  readonly type: string;
  readonly of: (installed: InstalledQueue) => string;
}

const scriptOf = ({ name, uri, language, defaults }: InstalledQueue) => ({
  name,
  uri,
  ...defined({ sides: defaults?.sides }),
  sentences: {
    added: fill(language, "adding.script.added", { name }),
    missing: say(language, "adding.script.missing"),
  },
});

const powershell = (installed: InstalledQueue, unattended: boolean): string =>
  powershellScript({ ...scriptOf(installed), certificate: installed.authority?.der, unattended });

const profile = ({ name, uri, hex, authority }: InstalledQueue): string =>
  printerProfile(name, new URL(uri.replace(/^ipp/, "http")), hex, authority);

/** Files for one computer. */
const scripts: Readonly<Record<string, InstallerFile>> = {
  "quoin.sh": { type: "application/x-sh", of: (installed) => shellScript(scriptOf(installed)) },
  "quoin.ps1": { type: "text/plain; charset=utf-8", of: (installed) => powershell(installed, false) },
};
const personal: typeof scripts = {
  ...scripts,
  "quoin.mobileconfig": {
    type: "application/x-apple-aspen-config",
    of: (installed) =>
      profile({
        ...installed,
        name: `Quoin (${installed.name.replace(/ \(.*$/, "")})`,
        authority: undefined,
      }),
  },
};
/** Files for everybody, and for the tools by which fleets are managed. */
const shared: typeof scripts = {
  ...scripts,
  "quoin.mobileconfig": { type: "application/x-apple-aspen-config", of: profile },
  "chromeos.json": {
    type: "application/json",
    of: ({ name, uri, hex, authority }) =>
      chromeosPolicy({ id: hex.slice(0, 32), name, uri, certificate: authority?.pem }),
  },
  "group-policy.ps1": { type: "text/plain; charset=utf-8", of: (installed) => powershell(installed, true) },
};

/** Adds the routes under `/add/`: installers of a personal queue, reached by its token, and of a shared queue. */
export function addInstallers(
  app: FastifyInstance,
  deps: PrintersContext,
  languageFor: (request: FastifyRequest) => Language,
): void {
  app.get<{ Params: { queue: string; token: string; file: string } }>(
    "/add/:queue/:token/:file",
    async (request, reply) => {
      const { queue, token, file } = request.params;
      const hash = deps.secrets.tokenHash(token);
      const user = deps.accounting.query({ name: "user-by-token", hash });
      const offered = Object.hasOwn(personal, file) ? personal[file] : undefined;
      if (!user || !offered) return reply.callNotFound();
      const uri = reachedBy(request, await personalUri(deps, queue as QueueName, token));
      const hex = Buffer.from(hash, "base64url").toString("hex");
      const name = personalName(queue, user.login);
      const defaults = deps.accounting.query({ name: "queue", queue: queue as QueueName })?.defaults;
      const text = offered.of({
        name,
        uri,
        hex,
        defaults,
        authority: authorityOf(deps),
        language: languageFor(request),
      });
      return reply.type(offered.type).headers(kept(file)).send(text);
    },
  );

  app.get<{ Params: { queue: string; file: string } }>("/add/:queue/:file", async (request, reply) => {
    const { queue: name, file } = request.params;
    const queue = deps.accounting.query({ name: "queues" }).find((each) => each.name === name);
    const offered = Object.hasOwn(shared, file) ? shared[file] : undefined;
    if (!queue || !offered) return reply.callNotFound();
    const { ipp, ipps } = deps.addresses();
    const uri = reachedBy(request, printAddress(ipps ?? ipp, name), deps.certificates.publicName);
    const hex = createHash("sha256").update(`${deps.box} ${name}`).digest("hex");
    const text = offered.of({
      name,
      uri,
      hex,
      defaults: queue.defaults,
      authority: authorityOf(deps),
      language: languageFor(request),
    });
    return reply.type(offered.type).headers(kept(file)).send(text);
  });
}

const kept = (file: string) => ({
  "content-disposition": `attachment; filename="${file}"`,
  "cache-control": "no-store",
});

/** The box by its public name, else by the name that this very device reached it by. */
function reachedBy({ hostname }: FastifyRequest, uri: string, name?: string): string {
  return uri.replace(/^(ipps?:\/\/)(?:\[[^\]]*\]|[^:/]+)/, `$1${name ?? hostname.replace(/:\d+$/, "")}`);
}

/** The authority that computers have to trust; undefined where another one vouches for the box. */
export function authorityOf({
  certificates,
}: Pick<PrintersContext, "certificates">): InstalledQueue["authority"] {
  const { source, authority: facts } = certificates.state();
  const authority = certificates.authority();
  if (source !== "own" || !facts || !authority) return undefined;
  return { name: facts.subject, fingerprint: facts.fingerprint, der: authority.der, pem: authority.pem };
}
