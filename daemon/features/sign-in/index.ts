// Sign-in: passwords, second factors, sign-in services and sessions of browsers.

import type { StartupCore } from "#core.ts";
import { defined } from "#domain/defined.ts";
import type { Engine } from "#membership/engine.ts";
import { createSignIn, type SignIn } from "./credential-check.ts";
import { DirectoryPasswords } from "./directory-passwords.ts";
import type { PatronPins, RememberedPins } from "./patron-pins.ts";
import type { CloudAccountParts } from "./providers/cloud-accounts.ts";
import { ProviderSignIn } from "./providers/single-sign-on.ts";
import { RecentProofs } from "./recent-reauthentication.ts";
import { createAccountRecovery } from "./recovery-codes.ts";
import { recoverAtVoters, serveSignIn, signInAtVoters } from "./remote-sign-in.ts";
import { SecondFactors } from "./second-factor.ts";
import type { SignInService } from "./service.ts";
import { SignedInPeople } from "./signed-in-addresses.ts";

export type { SignIn } from "./credential-check.ts";
export type { PasswordDirectories, PasswordVerdict } from "./directory-passwords.ts";
export { handlers } from "./handlers.ts";
export { isBrowserOfSeveral, rememberSignedInBrowser } from "./known-browsers.ts";
export type { PatronPins, RememberedPins } from "./patron-pins.ts";
export { describeAdvice } from "./providers/advice.ts";
export { isSafeAddress } from "./providers/protocol.ts";
export { listProviderAddresses } from "./providers/provider-addresses.ts";
export { tryProvider } from "./providers/provider-trial.ts";
export { makeRecoveryCode } from "./recovery-codes.ts";
export { withoutProtectedRoles } from "./second-factor.ts";
export type { SessionService, SignInService } from "./service.ts";
export { buildSessionView, describeDevice, endSessions, openSession, openVisitSession } from "./sessions.ts";
export { addSignInServices, isSignInServiceMessage } from "./sign-in-service-pages.ts";
export { listOfferedProviders } from "./sign-in-services.ts";
export type { SignedInPeople } from "./signed-in-addresses.ts";
export { drawSlipSecrets, isFirstPassword } from "./slip-secrets.ts";
export {
  createServiceNeedCheck,
  findServiceWithOwnPasswords,
  hasWorkingProvider,
  isShutOutByRole,
} from "./ways-in.ts";

interface SignInNeeds
  extends Pick<SignInService, "certificates" | "addresses">,
    Pick<CloudAccountParts, "deriveUserId"> {
  /** The LDAP directories that check the passwords of their people. */
  readonly directories: Parameters<typeof DirectoryPasswords.open>[0]["directories"];
  /** Undefined if this box is not in a cluster. */
  readonly clustered: Engine["clustered"];
  readonly link: Engine["link"];
  readonly createPatronPins?: (remembered: RememberedPins) => PatronPins;
}

export interface StartedSignIn extends SignInService {
  readonly signIn: SignIn;
  readonly signedInPeople: SignedInPeople;
  /** Forgets the cached directory passwords of people who were erased. */
  readonly forgetPasswords: DirectoryPasswords["forgetErased"];
}

export async function start(
  core: StartupCore,
  { directories, deriveUserId, clustered, link, certificates, addresses, createPatronPins }: SignInNeeds,
): Promise<StartedSignIn> {
  const parts = { ...core, log: core.log.child("sign-in") };
  const passwords = await DirectoryPasswords.open({ ...parts, directories });
  const isCutOff = (): boolean => link().cutOffSince !== undefined;
  const patrons = createPatronPins?.(passwords);
  const signIn = createSignIn({ ...parts, directories: passwords, ...defined({ patrons }) });
  const secondFactors = new SecondFactors(parts);
  const providers = new ProviderSignIn({ ...parts, deriveUserId });
  if (core.role !== "observer") core.shutdown.add("SAML metadata", providers.metadata.start());
  core.shutdown.add("tests of sign-in services", providers.health.start());
  const recoverAccount =
    clustered && !clustered.voter ? recoverAtVoters(clustered) : createAccountRecovery(parts);
  if (clustered?.voter)
    serveSignIn(clustered.peers, {
      accounting: core.accounting,
      secrets: core.secrets,
      signIn,
      secondFactors,
      providers,
      recoverAccount,
    });
  return {
    certificates,
    addresses,
    signIn,
    secondFactors,
    providers,
    recoverAccount,
    voterSignIn: signInAtVoters(core.role === "observer" ? clustered : undefined, isCutOff),
    proofs: new RecentProofs(core.clock),
    signedInPeople: new SignedInPeople(core),
    forgetPasswords: (isErased) => passwords.forgetErased(isErased),
  };
}
