// Makes the first administrator of a box.
import { atName } from "../../network/certificates/names.ts";
import type { UserId } from "../../../domain/ids.ts";
import { defined } from "../../../domain/defined.ts";
import { isRefusal, refuse } from "../../../domain/refusal.ts";
import { uuidv7 } from "../../../runtime/random.ts";
import { type Language, say } from "../../../words/index.ts";
import type { setupRoutes } from "../routes/setup.ts";
import type { Handlers } from "../../../http/handler.ts";
import { openSession } from "../../sign-in/handlers/session.ts";
import type { SystemContext } from "../service.ts";

/** Content of a box's own screen. */
interface SetupNotice {
  /** Addresses of the pages: by number, and by the name on the local network. */
  readonly pages: string[];
  /** Sentences with address, code and fingerprint; absent once the box has an administrator. */
  readonly text?: string;
  /** Address of the first page with the code in it, for a QR code. */
  readonly link?: string;
}

/** Tells where the box is found, and until it has an administrator how to become one. */
export function setupNotice(
  { setup, certificates }: Pick<SystemContext, "setup" | "certificates">,
  { http, https: page = http }: { readonly http: string; readonly https?: string | undefined },
  language: Language,
): SetupNotice {
  const { local, authority } = certificates.state();
  const byName = local === undefined ? [] : [atName(page, local)];
  const pages = [page, ...byName];
  const code = setup.code();
  if (code === undefined) return { pages };
  const sentences = [
    say(language, "setup.console", { page: `${page}/admin`, code }),
    ...byName.map((each) => say(language, "setup.console.local", { page: `${each}/admin` })),
    ...(authority === undefined
      ? []
      : [say(language, "setup.console.fingerprint", { fingerprint: authority.fingerprint })]),
  ];
  // A fragment is sent to no server, and so is in no log.
  return { pages, text: sentences.join("\n"), link: `${page}/admin#code=${code}` };
}

/** Handlers of the routes by which a box gets its first administrator. */
export const setupHandlers: Handlers<typeof setupRoutes, SystemContext> = {
  "GET /api/v1/setup": async (deps) => ({
    open: deps.setup.isOpen(),
    name: (await deps.status()).name,
    currency: deps.currency,
    zone: deps.zone,
    language: deps.config.language,
  }),

  "GET /api/v1/setup/notice": async (deps, { language }) => setupNotice(deps, await deps.status(), language),

  "POST /api/v1/setup": async (deps, { body, browser }) => {
    if (!deps.setup.isOpen()) return refuse("already-claimed");
    const wrong = await deps.setup.check(body.code, browser.address);
    if (wrong) return wrong;
    const { login, name, language } = body;
    const user = await deps.accounting.propose({
      name: "claim-box",
      by: { kind: "operator", name: login },
      user: uuidv7(deps.clock.now(), deps.random) as UserId,
      login,
      displayName: name,
      password: await deps.secrets.hashSecret(body.password),
      ...defined({ language }),
    });
    if (isRefusal(user)) return user;
    await deps.setup.done();
    await deps.firstRun.begin();
    return openSession(deps, user, browser);
  },
};
