// Finds the sender of a job, and what a caller may see and do with jobs. A name in the request proves nothing.
import { atLeast, type Job, type Sender, type IdentityStrength } from "../../domain/job.ts";
import type { Actor } from "../../domain/ledger.ts";
import type { Queue } from "../../domain/printing.ts";
import { type Caller, type KnownCaller, mayTouchAs, trustsNamesFrom, userNamed } from "./caller.ts";
import type { Call, Connection } from "./ipp-context.ts";

/** Evidence about the sender in a request, whatever the protocol. */
type SenderEvidence = Pick<Call, "named" | "proven"> & { readonly connection: Pick<Connection, "address"> };

/**
 * Finds the sender of a job, and how sure that is. Below the queue's least strength a job has no owner: it is unclaimed.
 * `payer`: the account that the client names. That proves no more than its user name, which on a phone often belongs to no user; at a
 * trusted computer people can type it, so that only the user name counts there.
 */
export function senderOf(call: SenderEvidence, queue: Queue, service: KnownCaller, payer = ""): Sender {
  const { connection, named, proven } = call;
  const said = userNamed(payer, service.query) ?? userNamed(named, service.query);
  const there = service.present(connection.address);
  const isTrusted = named !== "" && trustsNamesFrom(queue, connection.address);
  const signedIn = isTrusted ? userNamed(named, service.query) : undefined;
  // A name that differs from the user whose page is open there is worth no more than the name. A trusted computer names who sits there: a page
  // that another user left open says nothing.
  const isThere = (said === undefined || said.id === there?.id) && (!isTrusted || signedIn?.id === there?.id);
  const bound = isThere ? there : undefined;
  const trusted = signedIn?.id === said?.id ? signedIn : undefined;
  const strength: IdentityStrength = proven
    ? "proven"
    : (trusted ?? bound)
      ? "bound"
      : named === ""
        ? "none"
        : "named";
  const isSureEnough = trusted !== undefined || atLeast(strength, queue.leastStrength);
  const user = isSureEnough ? (proven ?? trusted ?? bound ?? said) : undefined;
  return { strength, named, address: connection.address, ...(user === undefined ? {} : { user: user.id }) };
}

/** The caller of a request: its address, the name it gave, and its user where that is proven. */
export const callerOf = ({ connection, named, proven }: Call): Caller => ({
  address: connection.address,
  named,
  ...(proven === undefined ? {} : { user: proven.id }),
});

/** Says whether the caller of a request may see and change a job. */
export const mayTouch = (call: Call, job: Job, service: KnownCaller): boolean =>
  mayTouchAs(callerOf(call), job, service);

/** Says whether a job counts for `my-jobs`: of those that the caller may touch, the ones under its name. */
export const isMine = (call: Call, job: Job, service: KnownCaller): boolean =>
  call.proven !== undefined && job.sender.user === call.proven.id
    ? true
    : mayTouch(call, job, service) && call.proven === undefined && job.sender.named === call.named;

/** Author for the log. A name that was only claimed is marked by the address it came from. */
export const actorOf = (call: Call): Actor => ({
  kind: "user",
  name: call.proven?.login ?? `${call.named === "" ? "anonymous" : call.named} at ${call.connection.address}`,
});
