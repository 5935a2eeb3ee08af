// Lets a voter speak to payment providers for a box that does not vote: only voters have the secrets of contracts.
import { type CallServer, callVoters, readJson, type Voters } from "../../boxes/voter-calls.ts";
import { refuse } from "../../domain/refusal.ts";
import type { ActThere, OnlinePayments, PaymentAct, PaymentActs } from "./online-payments.ts";

const path = "payments";
/** A provider answers within ten seconds. */
const lookMs = 25_000;

const acts: readonly PaymentAct[] = ["begin", "hear", "await", "ask", "test"];

interface RemoteAct {
  readonly act: PaymentAct;
  readonly given: PaymentActs[PaymentAct][0];
}

/** Serves the requests of observers that need a payment provider. An act that this version does not know is refused. */
export function servePayments(peers: CallServer, payments: Pick<OnlinePayments, "actHere">): void {
  peers.serve(path, async ({ body }) => {
    const { act, given } = await readJson<RemoteAct>(body);
    if (!acts.includes(act)) return { body: refuse("upgrade-under-way") };
    return { body: { answer: await payments.actHere(act, given) } };
  });
}

/** Asks one voter after the other. Acts may be repeated: a payment is credited once. */
export const paymentsThrough =
  (voters: Voters): ActThere =>
  async <N extends PaymentAct>(act: N, given: PaymentActs[N][0]): Promise<PaymentActs[N][1] | undefined> => {
    const request = { body: { act, given }, timeoutMs: lookMs };
    for await (const { answer } of callVoters<{ answer?: PaymentActs[N][1] }>(voters, path, request))
      if (answer !== undefined) return answer;
    return undefined;
  };
