// Lets a user print one of their documents for another activity than the one that it has. Pure.
import { lockOf } from "#domain/jobs/job.ts";
import { refuse } from "#domain/refusal.ts";
import type { Row, UserSession } from "../job-selection.ts";
import { clearSelection } from "../list-keys.ts";
import { closeCopier } from "../open-copier.ts";
import { maxBackgroundRuns, type State } from "../states-and-timeouts.ts";
import { orderOf } from "./printing-transitions.ts";
import { searchActivities } from "./run-questions.ts";
import type { Transition } from "./transition.ts";

export const mayChangeActivity = (row: Row): boolean =>
  row.job.activityLabel !== undefined && !lockOf(row.job) && !row.ticket.resumeAt && orderOf(row).length > 0;

/** Asks the question that a document without an activity is asked at its release. The answer prints it. */
export function toActivityQuestion(
  turn: Transition,
  visit: UserSession,
  row: Row | undefined,
): State | undefined {
  const [order] = row && mayChangeActivity(row) ? orderOf(row) : [];
  if (!order || turn.background.length >= maxBackgroundRuns) return undefined;
  const asked = { visit: closeCopier(clearSelection(visit)), order, refusal: refuse("activity-needed") };
  return {
    name: "question",
    ...asked,
    run: { person: visit.person, left: [], ended: [] },
    place: 0,
    text: "",
    activities: searchActivities(turn, asked),
    since: turn.now,
  };
}
