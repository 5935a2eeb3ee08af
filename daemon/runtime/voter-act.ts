// The one way for an observer to have something done that the voters would not take its word for. It hands over the
// request with the person's proof, and a voter checks that proof and carries the request out.
import type { z } from "zod";
import type { Actor } from "#domain/access/actor.ts";
import type { BoxId } from "#domain/ids.ts";
import type { Refusal } from "#domain/refusal.ts";
import type { TextCipher } from "./crypto/text-encryption.ts";

export interface VoterAct<Context, Request, Answer> {
  readonly path: string;
  /** The sender may be a stolen box, so a voter takes only what fits. */
  readonly request: z.ZodType<Request>;
  /** For an act that takes longer than a terminal waits. */
  readonly timeoutMs?: number;
  /** Names the caller, if the proof is their session or API key. Without it, `carryOut` checks a proof itself. */
  readonly callerOf?: (request: Request) => Actor;
  /** `from` is the box at which the person asked. A request whose answer was lost may come a second time. */
  readonly carryOut: (context: Context, request: Request, from: BoxId) => Promise<Answer | Refusal>;
}

export interface VoterActs {
  readonly isObserver: boolean;
  /** Lets observers ask this box for an act. Does nothing at an observer. */
  serve<Context, Request, Answer>(act: VoterAct<Context, Request, Answer>, context: NoInfer<Context>): void;
  forward<Context, Request, Answer>(
    act: VoterAct<Context, Request, Answer>,
    request: Request,
  ): Promise<Answer | Refusal>;
  /** Returns a voter's cipher for texts that every voter can open, and that no observer can read or forge. */
  openCipher(): Promise<TextCipher>;
}

export interface ActingBox {
  readonly box: BoxId;
  /** Absent at a box that works alone. */
  readonly voterActs?: VoterActs;
}

/** Carries out an act: here, or at a voter if this box is an observer. */
export function actAtVoter<Context, Request, Answer>(
  act: VoterAct<Context, Request, Answer>,
  context: NoInfer<Context> & ActingBox,
  request: NoInfer<Request>,
): Promise<Answer | Refusal> {
  const { voterActs, box } = context;
  return voterActs?.isObserver ? voterActs.forward(act, request) : act.carryOut(context, request, box);
}
