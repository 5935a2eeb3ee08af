// Lets an observer set the PINs of a list after the operator's request has ended. During the request, a voter checks
// their session and seals a mandate for each person. It allows one thing: to give that person a first PIN.
import { z } from "zod";
import { operatorShape } from "#access/operator-shape.ts";
import type { Accounting } from "#accounting.ts";
import type { ActingBox, VoterAct } from "#boxes/voters/voter-acts.ts";
import type { Actor } from "#domain/access/actor.ts";
import type { UserId } from "#domain/ids.ts";
import { isRefusal, refuse } from "#domain/refusal.ts";
import { storedText } from "#runtime/formats/json-file.ts";
import { recallSender, rememberSender, type WaitingSender } from "./waiting-sender.ts";

export interface MandateParts extends ActingBox {
  readonly accounting: Pick<Accounting, "query" | "execute">;
}

interface Mandate {
  readonly pinOf: UserId;
  readonly by: WaitingSender;
}

export const findPinRefusal = (accounting: Pick<Accounting, "query">, user: UserId, by: Actor) =>
  accounting.query({ name: "operator-refusal", by, permission: "cards.change", user });

export const sealPinMandate: VoterAct<MandateParts, { user: UserId; by: Actor }, { mandate: string }> = {
  path: "seal-pin-mandate",
  request: z.object({ user: storedText<UserId>(), by: operatorShape }),
  callerOf: ({ by }) => by,
  async carryOut({ accounting, voterActs }, { user, by }) {
    const refusal = findPinRefusal(accounting, user, by);
    if (refusal) return refusal;
    const mandate: Mandate = { pinOf: user, by: rememberSender(accounting, by) };
    const cipher = await voterActs?.openCipher();
    return cipher ? { mandate: cipher.encrypt(JSON.stringify(mandate)) } : refuse("box-observes");
  },
};

/** The PIN is set with the rights that the list's sender has by now. */
export const usePinMandate: VoterAct<MandateParts, { mandate: string; hash: string }, { done: true }> = {
  path: "use-pin-mandate",
  request: z.object({ mandate: z.string(), hash: z.string().min(1).max(1_024) }),
  async carryOut({ accounting, voterActs }, { mandate, hash }) {
    const text = (await voterActs?.openCipher())?.decrypt(mandate);
    const { pinOf: user, by } = JSON.parse(text ?? "{}") as Partial<Mandate>;
    if (!user || !by) return refuse("browser-needed");
    if (accounting.query({ name: "user", id: user })?.pin !== undefined) return { done: true };
    const change = { pin: hash };
    const set = await accounting.execute({
      name: "change-user",
      by: recallSender(accounting, by),
      user,
      change,
    });
    return isRefusal(set) ? set : { done: true };
  },
};
