// Lets a voter verify sign-ins at an observer: it checks the password, the second factor and the answers of providers, too, and opens the
// session itself. Other boxes do not believe a session that the observer opened alone, since an intruder at that box could open any.
import { type CallServer, callVoters, readJson, type Voters } from "../../boxes/voter-calls.ts";
import type { Accounting } from "../../accounting.ts";
import { defined } from "../../domain/defined.ts";
import { isRefusal, type Refusal, refuse } from "../../domain/refusal.ts";
import type { ProviderSignIn, ReceivedAnswer } from "./providers/provider-sign-in.ts";
import type { SecondFactors } from "./second-factor.ts";
import type { SignIn } from "./sign-in.ts";
import type { Command } from "../../state/commands.ts";

/** Proof of a person who signs in: a password, or the token under which a provider's answer was recorded and the proof of the browser that brought it. */
export interface SignInProof {
  readonly password?: string;
  readonly token?: string;
  readonly proof?: string;
  /** Second factor. */
  readonly code?: string;
}

export interface SignInRequest extends SignInProof {
  readonly login: string;
  readonly session: Pick<Command<"open-session">, "hash" | "address" | "agent" | "oldest">;
}

export interface RemoteSignInParts {
  readonly accounting: Pick<Accounting, "execute" | "query">;
  readonly signIn: Pick<SignIn, "byPassword">;
  readonly secondFactors: Pick<SecondFactors, "check">;
  readonly providers: Pick<ProviderSignIn, "check" | "entryOf">;
}

const path = "sign-in";
const answerPath = "sign-in-answer";
/** A password takes a fifth of a second to look at; some may be before it, and a directory may be slow. */
const lookMs = 15_000;
const longestText = 1_024;
/** A signed answer with its certificates and attributes. */
const longestAnswer = 64 * 1_024;

/** Serves the sign-ins of observers. Wrong passwords are counted under the box that brings them, as under a reader. */
export function serveSignIn(peers: CallServer, parts: RemoteSignInParts): void {
  const { accounting, signIn, secondFactors, providers } = parts;
  peers.serve(path, async ({ node, body }) => {
    const {
      login,
      password = "",
      token,
      proof: brought = "",
      code,
      session,
    } = await readJson<SignInRequest>(body);
    const { hash, address, agent, oldest } = session;
    const texts = [login, password, token ?? "", brought, code ?? "", hash, address, agent, oldest ?? ""];
    if (texts.some((text) => typeof text !== "string" || text.length > longestText))
      return { body: refuse("sign-in-failed") };
    const proven = await (token === undefined
      ? signIn.byPassword(login, password, node)
      : providers.entryOf(token, brought));
    if (isRefusal(proven)) return { body: proven };
    const { user, ...proof } = "user" in proven ? proven : { user: proven };
    const refused = await secondFactors.check(user, code);
    if (refused) return { body: refused };
    const by = { kind: "user", name: user.login } as const;
    const opened = { hash, address, agent, ...defined({ oldest }), ...proof };
    return { body: await accounting.execute({ name: "open-session", by, user: user.id, ...opened }) };
  });
  peers.serve(answerPath, async ({ body }) => {
    const { provider, origin, proof, query, form } = await readJson<ReceivedAnswer>(body);
    const texts = [provider, origin, proof, query, ...Object.values(form)];
    if (texts.some((text) => typeof text !== "string" || text.length > longestAnswer))
      return { body: refuse("sign-in-over") };
    return { body: await providers.check({ provider, origin, proof, query, form }) };
  });
}

type Verdict = { done: true } | Refusal;

/** Has a voter check a sign-in; undefined: no voter answers. */
export const signInThere = (voters: Voters, asked: SignInRequest): Promise<Verdict | undefined> =>
  askVoter(voters, path, asked);

/** Has a voter check the answer of a sign-in provider; undefined: no voter answers. */
export const checkAnswerThere = (voters: Voters, answer: ReceivedAnswer): Promise<Verdict | undefined> =>
  askVoter(voters, answerPath, answer);

async function askVoter(voters: Voters, at: string, body: object): Promise<Verdict | undefined> {
  for await (const verdict of callVoters<Verdict>(voters, at, { body, timeoutMs: lookMs })) return verdict;
  return undefined;
}

/** Has a voter check sign-ins. Both resolve to undefined if this box is a voter, or if no voter answers. */
export interface VoterSignIn {
  /** The voter checks the user's proof and opens the session. */
  signIn(request: SignInRequest): Promise<Verdict | undefined>;
  /** The voter checks the answer of a sign-in service. */
  checkAnswer(answer: ReceivedAnswer): Promise<Verdict | undefined>;
}

/** `voters` is undefined unless this box is an observer. */
export const signInAtVoters = (voters: Voters | undefined): VoterSignIn => ({
  signIn: async (request) => voters && signInThere(voters, request),
  checkAnswer: async (answer) => voters && checkAnswerThere(voters, answer),
});
