// The steps in which a browser adds a passkey, signs in with one, or re-authenticates with one.
import type { Core } from "#core.ts";
import type { Actor } from "#domain/access/actor.ts";
import { maxPasskeysPerUser, type Passkey } from "#domain/access/passkey.ts";
import type { BrowserSession } from "#domain/access/session-lifetime.ts";
import { defined } from "#domain/defined.ts";
import type { User } from "#domain/people/user.ts";
import { isRefusal, type Refusal, refuse } from "#domain/refusal.ts";
import type { Browser } from "#http/cookies-and-csrf.ts";
import type {
  Assertion,
  Attestation,
  CreationOptions,
  PasskeyList,
  RequestOptions,
} from "../routes/passkey-shapes.ts";
import type { SignInContext } from "../service.ts";
import { endSessions } from "../sessions.ts";
import type { Ceremony } from "./challenges.ts";
import { findTrustedOrigin, listTrustedOrigins } from "./trusted-origin.ts";
import { listUsablePasskeys } from "./webauthn.ts";

interface SignedIn {
  readonly me: User;
  readonly by: Actor;
  readonly session: BrowserSession;
  readonly browser: Browser;
}

const passkeysOf = ({ accounting }: Core, { id }: User): readonly Passkey[] =>
  accounting.query({ name: "second-factor", user: id })?.passkeys ?? [];

function findCeremony(
  context: SignInContext,
  purpose: Ceremony["purpose"],
  { session, browser }: SignedIn,
): Ceremony | Refusal {
  const origin = findTrustedOrigin(context, browser);
  return origin === undefined ? refuse("passkeys-unavailable") : { purpose, origin, browser: session.id };
}

/** Lists the user's passkeys, and says whether passkeys work at the address that the browser has opened. */
export function listPasskeys(
  context: SignInContext,
  { me, browser }: SignedIn,
  pageOrigin = browser.pageOrigin,
): PasskeyList {
  const origin = findTrustedOrigin(context, { ...browser, pageOrigin });
  const all = passkeysOf(context, me);
  const usable = origin === undefined ? [] : listUsablePasskeys(all, origin);
  return {
    available: origin !== undefined,
    ...defined({ address: origin ?? listTrustedOrigins(context)[0] }),
    passkeys: all.map((passkey) => {
      const { id, name, host, addedAt, usedAt } = passkey;
      return { id, name, host, addedAt, ...defined({ usedAt }), usable: usable.includes(passkey) };
    }),
  };
}

/** Refuses here what the box could not store, or the device would keep a passkey that opens nothing. */
export function beginAdding(context: SignInContext, call: SignedIn): CreationOptions | Refusal {
  const ceremony = findCeremony(context, "add", call);
  if (isRefusal(ceremony)) return ceremony;
  if (context.cutOff.since() !== undefined) return refuse("box-cut-off");
  const passkeys = passkeysOf(context, call.me);
  if (passkeys.length >= maxPasskeysPerUser) return refuse("too-many-passkeys");
  return context.secondFactors.webAuthn.buildCreationOptions(call.me, passkeys, ceremony);
}

/** Stores a new passkey and signs out the user's other browsers. A user without recovery codes gets some. */
export async function addPasskey(
  context: SignInContext,
  call: SignedIn,
  { name, credential }: { readonly name: string; readonly credential: Attestation },
): Promise<{ recovery: string[] } | Refusal> {
  const { me, by, session } = call;
  const ceremony = findCeremony(context, "add", call);
  if (isRefusal(ceremony)) return ceremony;
  const verified = await context.secondFactors.webAuthn.verifyAttestation(me.id, credential, ceremony);
  if (!verified) return refuse("passkey-refused");
  const { codes, recovery } = context.secondFactors.drawRecoveryCodes(me);
  const passkey = { ...verified, name };
  const added = await context.accounting.execute({ name: "add-passkey", by, user: me.id, passkey, recovery });
  if (isRefusal(added)) return added;
  await endSessions(context, me, by, session.id);
  return { recovery: added.tookRecovery ? codes : [] };
}

export function beginProof(context: SignInContext, call: SignedIn): RequestOptions | Refusal {
  const ceremony = findCeremony(context, "proof", call);
  if (isRefusal(ceremony)) return ceremony;
  const options = context.secondFactors.webAuthn.buildRequestOptions(
    call.me.id,
    passkeysOf(context, call.me),
    ceremony,
  );
  return options ?? refuse("passkey-unknown");
}

/** Records re-authentication for the session if the passkey's signature is right and its device verified the user. */
export async function proveByPasskey(
  context: SignInContext,
  call: SignedIn,
  assertion: Assertion,
): Promise<Refusal | undefined> {
  const {
    me,
    session,
    browser: { address },
  } = call;
  const ceremony = findCeremony(context, "proof", call);
  if (isRefusal(ceremony)) return ceremony;
  // The check lets a user without any second factor pass.
  if (passkeysOf(context, me).length === 0) return refuse("passkey-unknown");
  const refused = await context.secondFactors.check(
    me,
    { ...ceremony, assertion },
    { at: "session", address },
  );
  if (refused) return refused;
  context.proofs.prove(session);
  context.recordSecurityEvent({ kind: "fresh-proof", way: "web", proof: "passkey", user: me, address });
  return undefined;
}
