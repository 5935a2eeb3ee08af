// The notice on the machine's own screen: where the box is found, and how to claim it.
import { atName } from "../network/index.ts";
import { type Language, say } from "../../words/index.ts";
import type { SystemContext } from "./service.ts";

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
