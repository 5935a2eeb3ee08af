// Rules for the documents that users upload in the portal or pick in a cloud.
import type { Core } from "../../core.ts";
import type { QueueName } from "../../domain/ids.ts";
import type { Queue } from "../../domain/printing.ts";
import type { User } from "../../domain/user.ts";
import type { JobsContext } from "./service.ts";
import { mostVisitDocuments } from "../../domain/visit.ts";

/** Queue that the sender names, or else the usual one. People without an account have one of their own. */
export function queueFor(
  { accounting, visits }: JobsContext,
  me: User,
  name: QueueName | undefined,
): Queue | undefined {
  if (me.visit !== undefined) return visits.queue;
  return accounting.query(name === undefined ? { name: "default-queue" } : { name: "queue", queue: name });
}

/** A person without an account may have only a few documents waiting. */
export const hasReachedVisitLimit = ({ accounting }: Core, me: User): boolean =>
  me.visit !== undefined && accounting.query({ name: "jobs", user: me.id }).length >= mostVisitDocuments;
