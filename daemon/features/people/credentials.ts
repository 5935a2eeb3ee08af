// Sets a user's password, PIN and code, and the tokens of their personal queues.

import type { Core } from "#core.ts";
import type { Actor } from "#domain/access/actor.ts";
import { type BrowserSession, isOwnDevice, mustChoosePassword } from "#domain/access/session-lifetime.ts";
import type { QueueName } from "#domain/ids.ts";
import { patronOf } from "#domain/people/patron.ts";
import type { User } from "#domain/people/user.ts";
import type { Source } from "#domain/people/user-source.ts";
import { badInput, isRefusal, notFound, type Refusal, refuse } from "#domain/refusal.ts";
import { endSessions, isFirstPassword, rememberSignedInBrowser } from "#features/sign-in/index.ts";
import type { Browser } from "#http/cookies-and-csrf.ts";
import { hashChosenPassword } from "#runtime/crypto/chosen-password.ts";
import type { Outcome } from "#state/commands.ts";
import type { PeopleContext } from "./service.ts";

/** Sets a user's password. `keptSession` is the one session that stays signed in, if any. */
export async function setPassword(
  core: Core,
  user: User,
  typed: string,
  by: Actor,
  keptSession?: string,
): Promise<User | Refusal> {
  const password = await hashChosenPassword(core.secrets, typed, user);
  if (isRefusal(password)) return password;
  const outcome = await core.accounting.execute({
    name: "change-user",
    by,
    user: user.id,
    change: { password },
  });
  // A new password signs out every browser that used the old one.
  if (!isRefusal(outcome)) await endSessions(core, user, by, keptSession);
  return outcome;
}

/** Changes a user's password at their own request, unless a directory manages it. */
export async function changeOwnPassword(
  context: PeopleContext,
  me: User,
  { before, password }: { readonly before?: string; readonly password: string },
  {
    by,
    browser,
    session,
  }: { readonly by: Actor; readonly browser: Browser; readonly session: BrowserSession },
): Promise<User | Refusal> {
  if (patronOf(me)) return refuse("patron-password");
  const directory = directoryOf(context, me);
  if (directory)
    return refuse("field-synced", { field: "password", name: directory.title ?? directory.name });
  const unproven = mustChoosePassword(session, me)
    ? undefined
    : await checkFormerPassword(context, me, before, browser);
  if (unproven) return unproven;
  if (isFirstPassword(context.secrets, me, password))
    return refuse("password-of-slip", { field: "password" });
  const changed = await setPassword(context, me, password, by, session.id);
  // A new password makes all browsers unknown, but this one has just proved itself.
  const token = browser.shown("session");
  if (!isRefusal(changed) && token)
    rememberSignedInBrowser(context.secrets, changed, browser, token, isOwnDevice(session));
  return changed;
}

/** Counts like a sign-in, so that nobody can keep guessing from a browser left open. */
async function checkFormerPassword(
  { signIn }: PeopleContext,
  { login }: User,
  typed: string | undefined,
  { address }: Browser,
): Promise<Refusal | undefined> {
  if (typed === undefined) return badInput("before", "missing");
  const found = await signIn.byPassword(login, typed, { at: "session", address });
  return isRefusal(found) && found.refused !== "first-password" ? found : undefined;
}

/** Returns the directory that checks the user's password, if the user has no password on the box. */
const directoryOf = ({ accounting }: Core, { password, sources = [] }: User): Source | undefined =>
  password !== undefined
    ? undefined
    : sources
        .map(({ name }) => accounting.query({ name: "source", source: name }))
        .find((source) => source?.kind === "directory");

export async function setPin(
  { accounting, secrets }: Core,
  user: User,
  typed: string,
  by: Actor,
): Promise<User | Refusal> {
  const pin = await secrets.hashSecret(typed);
  return accounting.execute({ name: "change-user", by, user: user.id, change: { pin } });
}

export function setCode(
  { accounting, secrets }: Core,
  user: User,
  code: string,
  by: Actor,
): Promise<User | Refusal> {
  const index = secrets.codeIndex(code);
  return accounting.execute({ name: "set-code", by, user: user.id, index, digits: code.length });
}

/** Creates the token of a personal queue. Only its hash is stored. */
export async function addQueueToken(
  { accounting, secrets }: Core,
  user: User,
  queue: QueueName,
  by: Actor,
): Promise<string | Refusal> {
  const token = secrets.newToken();
  const hash = secrets.tokenHash(token);
  const outcome = await accounting.execute({ name: "add-queue-token", by, user: user.id, hash, queue });
  return isRefusal(outcome) ? outcome : token;
}

export async function removeQueueToken(
  { accounting, secrets }: Core,
  token: string,
  by: Actor,
): Promise<Outcome<"remove-queue-token">> {
  const hash = secrets.tokenHash(token);
  const user = accounting.query({ name: "user-by-token", hash });
  if (!user) return notFound("personal queue", "");
  return accounting.execute({ name: "remove-queue-token", by, user: user.id, hash });
}
