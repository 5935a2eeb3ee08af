// The handle by which a job is found at an IPP printer after a restart, and the token in the job's name. Pure.
import type { ReservationId } from "#domain/ids.ts";
import { boxUserName } from "../printer-text.ts";
import { jobTokenOf } from "./ipp-messages.ts";

export interface JobHandle {
  /** Absent until the printer has told it. */
  readonly id?: number | undefined;
  /** Printers hide and protect jobs from other users (RFC 8011 §9.3). Version 0.6 sent them under their owners' logins. */
  readonly user: string;
  /** How many jobs of the same print the printer has refused or rejected. */
  readonly earlierJobs: number;
}

export const writeHandle = ({ id, user, earlierJobs }: JobHandle): string =>
  `${earlierJobs === 0 ? "" : `${earlierJobs}/`}${id ?? ""}:${user}`;

export function parseHandle(handle: string): JobHandle {
  const [, earlierJobs = 0, id, user = boxUserName] = /^(?:(\d+)\/)?(\d{0,10}):(.*)$/s.exec(handle) ?? [];
  return { id: id ? Number(id) : undefined, user, earlierJobs: Number(earlierJobs) };
}

/** Each job of a print has a token of its own, so that one that was rejected is not taken for the next. */
export const tokenOf = (reference: ReservationId, { earlierJobs }: JobHandle): string =>
  jobTokenOf(earlierJobs === 0 ? reference : (`${reference}/${earlierJobs}` as ReservationId));
