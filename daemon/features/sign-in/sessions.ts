// Opens, ends and presents the sessions of browsers.
import type { Core } from "../../core.ts";
import { defined } from "../../domain/defined.ts";
import type { Actor } from "../../domain/ledger.ts";
import { isRefusal, type Refusal } from "../../domain/refusal.ts";
import { isOver, type User } from "../../domain/user.ts";
import { permissionsOf } from "../../domain/permissions.ts";
import type { SessionView } from "./routes/session.ts";
import { type Browser, csrfOf, needsSecondFactor } from "../../http/browsers.ts";
import { printerTitles } from "../../http/printer-titles.ts";
import type { SessionService } from "./service.ts";

/** A phone, a laptop, a library's machines forgotten over a year: beyond it the oldest is signed out. */
const mostBrowsers = 20;

/** Proof of a user: their password, or a provider's answer; and the code of their second factor. */
interface Proof {
  readonly password?: string;
  readonly token?: string;
  /** Shows that this browser brought the provider's answer. */
  readonly proof?: string;
  /** Record of the provider's answer. */
  readonly signIn?: string;
  readonly code?: string;
}

/** Opens a session for a user. `proof` absent: they have just been made, and proved to be the box's owner. */
export async function openSession(
  deps: Core & SessionService,
  user: User,
  browser: Browser,
  proof?: Proof,
): Promise<SessionView | Refusal> {
  const token = deps.secrets.newToken();
  const id = deps.secrets.tokenHash(token);
  const now = deps.clock.now();
  const open = deps.accounting.query({ name: "sessions", user: user.id });
  const oldest =
    open.find((session) => isOver(session, now)) ?? (open.length >= mostBrowsers ? open[0] : undefined);
  const by: Actor = { kind: "user", name: user.login };
  const session = {
    hash: id,
    address: browser.address,
    agent: browser.agent,
    ...(oldest ? { oldest: oldest.id } : {}),
  };
  const { signIn, ...shown } = proof ?? {};
  const there = proof && (await deps.voterSignIn.signIn({ login: user.login, ...shown, session }));
  // The box that opens the session checks the code: it counts once.
  const refused = there ? undefined : await deps.secondFactors.check(user, proof?.code);
  if (refused) return refused;
  // Opened elsewhere it is looked at here once more: the next request is to find it.
  const outcome = isRefusal(there)
    ? there
    : await deps.accounting.execute(
        there
          ? { name: "see-session", by, hash: id }
          : { name: "open-session", by, user: user.id, ...session, ...defined({ signIn }) },
      );
  if (isRefusal(outcome)) return outcome;
  browser.remember("session", token);
  return sessionView(deps, user, id);
}

/** Ends the sessions of a user, except for the browser that asks. */
export async function endSessions(deps: Core, user: User, by: Actor, except?: string): Promise<void> {
  for (const { id } of deps.accounting.query({ name: "sessions", user: user.id }))
    if (id !== except) await deps.accounting.execute({ name: "end-session", by, hash: id });
}

/** A session as its page sees it. A user who lacks a required second factor has no roles and no permissions in it. */
export const sessionView = (deps: Core & SessionService, user: User, session: string): SessionView => {
  const { login, name, language } = user;
  // A user who comes from a request has lost the roles that lack their second factor.
  const known = deps.accounting.query({ name: "user", id: user.id }) ?? user;
  const isMissing = needsSecondFactor(deps, known);
  return {
    login,
    name,
    roles: isMissing ? [] : [...(user.roles ?? [])],
    permissions: isMissing ? [] : permissionsOf(user),
    ...(isMissing ? { needsSecondFactor: true } : {}),
    ...(user.visit === undefined ? {} : { visit: true }),
    ...defined({ language }),
    csrf: csrfOf(deps, session),
    currency: deps.currency,
    zone: deps.zone,
    printerTitles: printerTitles(deps),
  };
};
