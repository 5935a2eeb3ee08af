// The notice on the machine's own screen: where the box is found, and how to claim it.

import { replaceUrlHost } from "#features/network/index.ts";
import type { ClientAnswer } from "#http/route.ts";
import { type Language, say } from "#words/index.ts";
import type { setupRoutes } from "./routes/setup.ts";
import type { FirstRunContext } from "./service.ts";

/** The text that the box shows on its own monitor. */
type SetupNotice = ClientAnswer<(typeof setupRoutes)["GET /api/v1/setup/notice"]>;

/**
 * Builds the notice for the box's monitor: its addresses and, until it has an administrator, the setup
 * instructions.
 */
export function buildSetupNotice(
  { setup, certificates }: Pick<FirstRunContext, "setup" | "certificates">,
  { http, https: page = http }: { readonly http: string; readonly https?: string | undefined },
  language: Language,
): SetupNotice {
  const { local, authority } = certificates.state();
  const byName = local === undefined ? [] : [replaceUrlHost(page, local)];
  const pages = [page, ...byName];
  const code = setup.code();
  if (code === undefined) return { pages };
  const sentences = [
    say(language, "setup.console", { page: `${page}/admin`, code }),
    ...byName.map((each) => say(language, "setup.console.local", { page: `${each}/admin` })),
    ...(authority === undefined || !page.startsWith("https:")
      ? []
      : [say(language, "setup.console.fingerprint", { fingerprint: authority.fingerprint })]),
  ];
  // The code goes in the URL fragment, which browsers never send to a server, so it ends up in no log.
  return { pages, text: sentences.join("\n"), link: `${page}/admin#code=${code}` };
}
