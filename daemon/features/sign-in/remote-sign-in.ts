// Lets a voting box verify a sign-in made at an observer (non-voting) box, and open the session. The sign-in
// can be by password, second factor or identity provider. Other boxes do not trust a session that an observer
// box opened alone, because an intruder on the observer box could forge one.

import type { Accounting } from "#accounting.ts";
import { actorOfUser } from "#domain/access/actor.ts";
import { defined } from "#domain/defined.ts";
import type { ProviderName } from "#domain/ids.ts";
import { isRefusal, type Refusal, refuse } from "#domain/refusal.ts";
import { type CallServer, callVoters, readJson, type Voters } from "#membership/voters/voter-calls.ts";
import type { Secrets } from "#runtime/crypto/secrets.ts";
import type { Command } from "#state/commands.ts";
import type { SignIn } from "./credential-check.ts";
import type { PasskeyAnswer } from "./passkeys/webauthn.ts";
import type { Advice } from "./providers/advice-codes.ts";
import type { ProviderSignIn, ReceivedAnswer } from "./providers/single-sign-on.ts";
import type { RecoverAccount, RecoveryRequest, RecoveryVerdict } from "./recovery-codes.ts";
import { assertion } from "./routes/passkey-shapes.ts";
import type { SecondFactors } from "./second-factor.ts";
import { spendSlipLink } from "./slip-secrets.ts";

/**
 * The credentials of a sign-in: a password, the link of a slip, or two tokens from a sign-in at an identity provider.
 * `token` identifies the provider's recorded response, and `proof` proves that this browser delivered that
 * response.
 */
export interface SignInProof {
  readonly password?: string;
  readonly link?: string;
  readonly token?: string;
  readonly proof?: string;
  /** The code of the user's second factor. */
  readonly code?: string;
  readonly passkey?: PasskeyAnswer;
}

export interface SignInRequest extends SignInProof {
  readonly login: string;
  /** The cookie that tells which users have signed in with this browser. */
  readonly known?: string;
  readonly session: Pick<Command<"open-session">, "hash" | "address" | "agent" | "ownDevice" | "oldest">;
}

export interface RemoteSignInParts {
  readonly accounting: Pick<Accounting, "execute" | "query">;
  readonly secrets: Pick<Secrets, "mac">;
  readonly signIn: Pick<SignIn, "byPassword" | "byLink">;
  readonly secondFactors: Pick<SecondFactors, "check">;
  readonly recoverAccount: RecoverAccount;
  readonly providers: Pick<ProviderSignIn, "check" | "entryOf" | "health">;
}

const path = "sign-in";
const answerPath = "sign-in-answer";
const recoveryPath = "recover-account";
const problemsPath = "sign-in-problems";
/** A page waits for this answer. */
const problemsTimeoutMs = 2_000;
/** A password hash takes 0.2 s, but other checks may be queued and a directory server may be slow. */
const requestTimeoutMs = 15_000;
const maxTextLength = 1_024;
/** Room for an identity provider's signed response with its certificates and attributes. */
const maxAnswerLength = 256 * 1_024;

/**
 * Handles sign-ins that observer boxes forward to this box. Failed attempts count as they do at this box's own
 * sign-in page, and never against the observer.
 */
export function serveSignIn(peers: CallServer, parts: RemoteSignInParts): void {
  const { accounting, signIn, secondFactors, providers } = parts;
  peers.serve(path, async ({ body }) => {
    const {
      login,
      password = "",
      link,
      token,
      proof: browserProof = "",
      code,
      passkey,
      known = "",
      session,
    } = await readJson<SignInRequest>(body);
    const { hash, address, agent, ownDevice, oldest } = session;
    const texts = [
      login,
      password,
      link ?? "",
      token ?? "",
      browserProof,
      code ?? "",
      passkey?.origin ?? "",
      passkey?.browser ?? "",
      known,
      hash,
      address,
      agent,
      oldest ?? "",
    ];
    const isMalformed = passkey !== undefined && !assertion.safeParse(passkey.assertion).success;
    if (isMalformed || texts.some((text) => typeof text !== "string" || text.length > maxTextLength))
      return { body: refuse("sign-in-failed") };
    const origin = { at: "sign-in-page", address, known } as const;
    const prove = () => {
      if (link !== undefined) return signIn.byLink(link, address);
      return token === undefined
        ? signIn.byPassword(login, password, origin)
        : providers.entryOf(token, browserProof);
    };
    const proven = await prove();
    if (isRefusal(proven)) return { body: proven };
    const { user, ...proof } = "user" in proven ? proven : { user: proven };
    const refused = await secondFactors.check(
      user,
      passkey ? { ...passkey, purpose: "sign-in" } : code,
      origin,
    );
    if (refused) return { body: refused };
    const unspent = link === undefined ? undefined : await spendSlipLink(parts, user, link);
    if (unspent) return { body: unspent };
    const by = actorOfUser("user", user);
    const device = typeof ownDevice === "boolean" ? { ownDevice } : {};
    const opened = { hash, address, agent, ...device, ...defined({ oldest }), ...proof };
    return { body: await accounting.execute({ name: "open-session", by, user: user.id, ...opened }) };
  });
  peers.serve(recoveryPath, async ({ body }) => {
    const { code, password, address } = await readJson<RecoveryRequest>(body);
    if ([code, password, address].some((text) => typeof text !== "string" || text.length > maxTextLength))
      return { body: refuse("recovery-code-wrong") };
    return { body: await parts.recoverAccount({ code, password, address }) };
  });
  peers.serve(answerPath, async ({ body }) => {
    const { provider, origin, proof, query, form } = await readJson<ReceivedAnswer>(body);
    const texts = [provider, origin, proof, query, ...Object.values(form)];
    if (texts.some((text) => typeof text !== "string" || text.length > maxAnswerLength))
      return { body: refuse("sign-in-over") };
    return { body: await providers.check({ provider, origin, proof, query, form }) };
  });
  peers.serve(problemsPath, async () => {
    const problems = accounting.query({ name: "providers" }).flatMap((provider): ServiceProblem[] => {
      const advice = providers.health.findProblem(provider);
      return advice ? [{ service: provider.name, advice }] : [];
    });
    return { body: { problems } };
  });
}

interface ServiceProblem {
  readonly service: ProviderName;
  readonly advice: Advice;
}

type Verdict = { done: true } | Refusal;

/**
 * Asks one of the cluster's voting boxes to check a user's sign-in. Returns undefined if none of them
 * answers.
 */
export const signInAtVoter = (voters: Voters, request: SignInRequest): Promise<Verdict | undefined> =>
  callAnyVoter(voters, path, request);

/**
 * Asks one of the cluster's voting boxes to check an identity provider's response. Returns undefined if none
 * of them answers.
 */
export const checkAnswerAtVoter = (voters: Voters, answer: ReceivedAnswer): Promise<Verdict | undefined> =>
  callAnyVoter(voters, answerPath, answer);

/** Returns undefined if the call fails, since the problems are only advice. */
const listProblemsAtVoter = (voters: Voters): Promise<ServiceProblem[] | undefined> =>
  callAnyVoter<{ problems: ServiceProblem[] }>(voters, problemsPath, {}, problemsTimeoutMs).then(
    (answer) => answer?.problems,
    () => undefined,
  );

/** Has a voting box check and spend a recovery code. */
export const recoverAtVoters =
  (voters: Voters): RecoverAccount =>
  async (request) =>
    (await callAnyVoter<RecoveryVerdict>(voters, recoveryPath, request)) ?? refuse("box-cut-off");

async function callAnyVoter<Answer>(
  voters: Voters,
  route: string,
  body: object,
  timeoutMs = requestTimeoutMs,
): Promise<Answer | undefined> {
  for await (const verdict of callVoters<Answer>(voters, route, { body, timeoutMs })) return verdict;
  return undefined;
}

/**
 * Forwards sign-ins to a voting box for verification. Each method resolves to undefined if this box is itself
 * a voting box, or if no voting box answers.
 */
export interface VoterSignIn {
  /** Asks a voting box to check the user's credentials and open the session. */
  signIn(request: SignInRequest): Promise<Verdict | undefined>;
  /** Asks a voting box to check the response of an external sign-in service. */
  checkAnswer(answer: ReceivedAnswer): Promise<Verdict | undefined>;
  /** Asks the voting box that checks those responses which services it has found failing. */
  listProblems(): Promise<readonly ServiceProblem[] | undefined>;
}

/**
 * Creates the service that forwards sign-ins to a voting box. `voters` is undefined unless this box is an
 * observer. While `isCutOff`, none is asked: the user would wait for the timeout of each.
 */
export function signInAtVoters(voters: Voters | undefined, isCutOff: () => boolean): VoterSignIn {
  return {
    signIn: async (request) => (voters && !isCutOff() ? signInAtVoter(voters, request) : undefined),
    checkAnswer: async (answer) => (voters && !isCutOff() ? checkAnswerAtVoter(voters, answer) : undefined),
    listProblems: async () => (voters && !isCutOff() ? listProblemsAtVoter(voters) : undefined),
  };
}
