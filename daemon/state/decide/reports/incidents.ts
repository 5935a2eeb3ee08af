// Decides reports of incidents. Several boxes can report the same incident at once, and it is mailed once.
import type { BoxId } from "#domain/ids.ts";
import { badInput, type Refusal } from "#domain/refusal.ts";
import {
  type Incident,
  type IncidentTexts,
  isIncidentMailDue,
  mailPauseMs,
  maxIncidents,
} from "#domain/reports/mail-queue.ts";
import { keys } from "#state/storage/keys.ts";
import { readTable, setTableEntry } from "#state/storage/tables.ts";
import type { View } from "#state/storage/transaction-view.ts";
import { type CommandOf, type CommandTable, type Done, done, usualRules } from "../command-table.ts";
import { enqueueMail } from "./mail-queue.ts";

export interface IncidentCommands {
  /** Reports a problem at a box, or its end if `texts` is absent. No mail announces an unsolved end. */
  "report-incident": {
    input: { box: BoxId; incident: string; texts?: IncidentTexts; isUnsolved?: true };
    answer: Done;
  };
}

export const incidentCommands: CommandTable<IncidentCommands> = {
  "report-incident": { decide: reportIncident, ...usualRules.ownBox("administrator") },
};

/** One report removes this many ended incidents at most. Later reports remove the others. */
const removedPerReport = 20;

/**
 * Queues one mail when an incident begins, however many boxes report it, and one when all have seen it solved.
 */
function reportIncident(
  { box, incident: id, texts, isUnsolved }: CommandOf<IncidentCommands>,
  view: View,
): Done | Refusal {
  const all = readTable(view, "incidents");
  const before = all.get(id);
  if (!before && texts === undefined) return done;
  if (!before && all.entries().length >= maxIncidents)
    return badInput("incidents", "too-many", { n: maxIncidents });
  const reporters = (before?.boxes ?? []).filter((each) => {
    const { removed, awaited } = view.get(keys.box(each)) ?? {};
    return !removed && !awaited;
  });
  const others = reporters.filter((each) => each !== box);
  const boxes = texts === undefined ? others : [...others, box];
  const wasOver = reporters.length === 0;
  const isMailed = !wasOver && (before?.isMailed ?? false);
  const incident: Incident = {
    ...before,
    boxes,
    texts: (isMailed ? before?.texts : texts) ?? before?.texts ?? {},
    since: wasOver ? view.at : (before?.since ?? view.at),
    isMailed,
    ...(isUnsolved || before?.isUnsolved ? { isUnsolved: !wasOver } : {}),
  };
  const { since } = incident;
  const mail = { kind: "incident", texts: incident.texts, since } as const;
  if (boxes.length === 0) {
    if (isMailed && !incident.isUnsolved)
      enqueueMail(view, { id: `${id} ${since} over`, ...mail, isOver: true });
    saveIncident(view, id, { ...incident, isMailed: false });
  } else if (isIncidentMailDue(incident, view.at)) {
    enqueueMail(view, { id: `${id} ${since}`, ...mail, isOver: false });
    saveIncident(view, id, { ...incident, isMailed: true, mailedAt: view.at });
  } else saveIncident(view, id, incident);
  return done;
}

/** An ended incident is kept for `mailPauseMs`, so that it is not mailed again at once if it returns. */
function saveIncident(view: View, id: string, incident: Incident): void {
  const isOld = ({ boxes, mailedAt = 0 }: Incident): boolean =>
    boxes?.length === 0 && view.at - mailedAt >= mailPauseMs;
  setTableEntry(view, "incidents", id, incident);
  const old = readTable(view, "incidents")
    .entries()
    .filter(([, each]) => isOld(each));
  for (const [name] of old.slice(0, removedPerReport)) setTableEntry(view, "incidents", name, undefined);
}
