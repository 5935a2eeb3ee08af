// Lets an observer set the PINs of a list after the operator's request has ended. During the request, a voter checks
// their session and seals a mandate for each person. It lets that box give that person a first PIN, once.
import { z } from "zod";
import { operatorShape } from "#access/operator-shape.ts";
import type { Accounting } from "#accounting.ts";
import type { Actor } from "#domain/access/actor.ts";
import type { BoxId, CommandId, UserId } from "#domain/ids.ts";
import { isRefusal, refuse } from "#domain/refusal.ts";
import { dayMs } from "#domain/time-units.ts";
import type { Clock } from "#runtime/clock.ts";
import { storedText } from "#runtime/formats/json-file.ts";
import type { ActingBox, VoterAct } from "#runtime/voter-act.ts";
import { recallSender, rememberSender, type WaitingSender } from "./waiting-sender.ts";

export interface MandateParts extends ActingBox {
  readonly accounting: Pick<Accounting, "query" | "execute">;
  readonly clock: Pick<Clock, "now">;
}

interface Mandate {
  readonly pinOf: UserId;
  readonly by: WaitingSender;
  readonly at: BoxId;
  readonly until: number;
}

/** Long enough for a box that is switched off over a weekend. */
const mandateLifetimeMs = 7 * dayMs;

export const findPinRefusal = (accounting: Pick<Accounting, "query">, user: UserId, by: Actor) =>
  accounting.query({ name: "operator-refusal", by, permission: "cards.change", user });

export const sealPinMandate: VoterAct<MandateParts, { user: UserId; by: Actor }, { mandate: string }> = {
  path: "seal-pin-mandate",
  request: z.object({ user: storedText<UserId>(), by: operatorShape }),
  callerOf: ({ by }) => by,
  async carryOut({ accounting, voterActs, clock }, { user, by }, at) {
    const refusal = findPinRefusal(accounting, user, by);
    if (refusal) return refusal;
    const until = clock.now() + mandateLifetimeMs;
    const mandate: Mandate = { pinOf: user, by: rememberSender(accounting, by), at, until };
    const cipher = await voterActs?.openCipher();
    return cipher ? { mandate: cipher.encrypt(JSON.stringify(mandate)) } : refuse("box-observes");
  },
};

/** The PIN is set with the rights that the list's sender has by now. */
export const usePinMandate: VoterAct<MandateParts, { mandate: string; hash: string }, { done: true }> = {
  path: "use-pin-mandate",
  request: z.object({ mandate: z.string(), hash: z.string().min(1).max(1_024) }),
  async carryOut({ accounting, voterActs, clock }, { mandate, hash }, from) {
    const text = (await voterActs?.openCipher())?.decrypt(mandate);
    const { pinOf: user, by, at, until = 0 } = JSON.parse(text ?? "{}") as Partial<Mandate>;
    if (!user || !by || at !== from || clock.now() >= until) return refuse("browser-needed");
    if (accounting.query({ name: "user", id: user })?.pin !== undefined) return { done: true };
    const change = { pin: hash };
    const set = await accounting.execute({
      name: "change-user",
      id: `pin.${user}.${until}` as CommandId,
      by: recallSender(accounting, by),
      user,
      change,
    });
    return isRefusal(set) ? set : { done: true };
  },
};
