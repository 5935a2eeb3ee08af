// Has a voter record a machine that an observer does not reach, since no other box takes an observer's word for the
// operator's rights.
import { z } from "zod";
import { operatorShape } from "#access/operator-shape.ts";
import type { Actor } from "#domain/access/actor.ts";
import { isRefusedAs, notFound } from "#domain/refusal.ts";
import { restrictToScope } from "#http/operator-scope.ts";
import { findCallerProof } from "#runtime/caller-proof.ts";
import type { VoterAct } from "#runtime/voter-act.ts";
import { askTimeoutMs } from "./ask-device.ts";
import { completeMachine, findNamed, type Machine } from "./machine.ts";
import { type Recorded, type RecorderParts, recordMachine } from "./recorder.ts";
import { routes } from "./routes.ts";

const request = z.object({
  kind: z.enum(["printer", "copier", "scanner"]),
  name: z.string(),
  by: operatorShape,
});

/** The device that an operator has named. */
export interface RecordingRequest {
  readonly kind: keyof Machine;
  readonly name: string;
  readonly by: Actor;
}

const routeOf = {
  printer: routes["POST /api/v1/printers/{printer}/recording"],
  copier: routes["POST /api/v1/copiers/{copier}/recording"],
  scanner: routes["POST /api/v1/scanning/scanners/{scanner}/recording"],
};

const timeoutMs = askTimeoutMs + 10_000;

export const recordForObserver: VoterAct<RecorderParts, RecordingRequest, Recorded> = {
  path: "record-device",
  request,
  timeoutMs,
  callerOf: ({ by }) => by,
  async carryOut(parts, { kind, name, by }) {
    const { accounting, clock } = parts;
    const { permission } = routeOf[kind];
    const refusal = accounting.query({ name: "operator-refusal", by, permission });
    if (refusal) return refusal;
    // The proven session has this login. No login has the name of an API key, which has no scope.
    const operator = accounting.query({ name: "user-by-login", login: by.name });
    const visible = operator ? restrictToScope(parts, operator, permission) : parts;
    const named = findNamed(visible, { [kind]: name });
    if (!named[kind]) return notFound(kind, name);
    return recordMachine(parts, completeMachine(visible, named), clock.timeout(timeoutMs));
  },
};

/** Records a machine from this box, or else from a voter. */
export async function recordFromAnyBox(
  parts: RecorderParts,
  machine: Machine,
  asked: RecordingRequest,
  signal: AbortSignal,
): ReturnType<typeof recordMachine> {
  const { voterActs } = parts;
  const recorded = await recordMachine(parts, machine, signal);
  const mayForward = voterActs?.isObserver && findCallerProof(asked.by) !== undefined;
  return mayForward && isRefusedAs(recorded, "box-observes")
    ? voterActs.forward(recordForObserver, asked)
    : recorded;
}
