// Boxes that are expected from a list: each has a token of its own, which lets it in under its name for thirty days.
import type { Accounting } from "../accounting.ts";
import type { Cluster } from "./cluster.ts";
import { endOfToken, invitationMs, type JoinToken } from "../domain/box.ts";
import { isRefusal, type Refusal, refuse } from "../domain/refusal.ts";
import type { Clock } from "../runtime/clock.ts";
import type { Log } from "../runtime/log.ts";
import type { MembershipChanges } from "./membership-changes.ts";

interface InvitationsParts {
  readonly accounting: Pick<Accounting, "query" | "execute">;
  readonly moves: Pick<MembershipChanges, "newToken">;
  readonly clock: Pick<Clock, "now">;
  readonly log: Log;
  readonly mayAct: () => Refusal | undefined;
}

/** A city's schools and libraries, several times over. */
export const mostInvited = 2_000;

/** Creates the acts that invite boxes from a list, show the open invitations and withdraw one. */
export function invitations(parts: InvitationsParts): Pick<Cluster, "invite" | "invitations" | "uninvite"> {
  const { accounting, moves, clock, log, mayAct } = parts;
  const open = (): readonly JoinToken[] =>
    accounting
      .query({ name: "join-tokens" })
      .filter((token) => token.invited && endOfToken(token) > clock.now());
  return {
    invite: async (boxes, by) => {
      const before = open();
      const refused =
        mayAct() ??
        taken(
          accounting,
          before,
          boxes.map(({ name }) => name),
        );
      if (refused) return refused;
      if (before.length + boxes.length > mostInvited)
        return refuse("bad-input", { field: "boxes", detail: "too-many", n: mostInvited });
      const tokens: string[] = [];
      for (const invited of boxes) {
        const { token, hash } = await moves.newToken(invitationMs);
        const made = await accounting.execute({ name: "add-join-token", by, hash, invited });
        if (isRefusal(made)) return made;
        tokens.push(token);
      }
      log.info("boxes are expected", { by: by.name, boxes: boxes.length });
      return { until: clock.now() + invitationMs, tokens };
    },
    invitations: () =>
      open().flatMap((token) => (token.invited ? [{ ...token.invited, until: endOfToken(token) }] : [])),
    uninvite: async (name, by) => {
      const token = open().find(({ invited }) => invited?.name === name);
      if (!token) return mayAct() ?? refuse("no-such-thing", { kind: "box", name });
      const ended = await accounting.execute({ name: "end-join-token", by, hash: token.hash });
      return isRefusal(ended) ? ended : undefined;
    },
  };
}

/** Each name once, and none that a box has already. */
function taken(
  accounting: Pick<Accounting, "query">,
  open: readonly JoinToken[],
  names: readonly string[],
): Refusal | undefined {
  const used = new Set(
    [
      ...accounting.query({ name: "boxes" }).filter(({ removed }) => !removed),
      ...open.flatMap(({ invited }) => invited ?? []),
    ].map(({ name }) => name.toLowerCase()),
  );
  for (const name of names) {
    if (used.has(name.toLowerCase())) return refuse("already-exists", { kind: "box", name });
    used.add(name.toLowerCase());
  }
  return undefined;
}
