// Handles the commands that report device alerts. Several boxes can observe the same alert at once. One
// ledger row is written when the first box reports the alert, and one when the last box reports its end.

import { defined } from "#domain/defined.ts";
import type { BoxId, CommandId } from "#domain/ids.ts";
import { type Alert, type AlertDevice, isSameAlert, type OpenAlert } from "#domain/reports/alert.ts";
import { keys } from "#state/storage/keys.ts";
import type { View } from "#state/storage/transaction-view.ts";
import { type CommandOf, type CommandTable, type Done, done, usualRules } from "../command-table.ts";

export interface AlertCommands {
  /**
   * Reports an alert that a box observes. With `until` set, it reports the alert's end. If the box could not
   * report the alert while it lasted, one command carries both its start and its end.
   */
  "report-alert": { input: { id: CommandId; box: BoxId } & Alert; answer: Done };
}

export const alertCommands: CommandTable<AlertCommands> = {
  "report-alert": { decide: reportAlert, ...usualRules.ownBox("administrator") },
};

/** Maximum open alerts per device. A printer has about ten supplies. */
const maxOpenAlerts = 40;

function reportAlert(command: CommandOf<AlertCommands, "report-alert">, view: View): Done {
  const { box, device, until } = command;
  const all = view.get(keys.alerts(device)) ?? [];
  const before = all.find((alert) => isSameAlert(alert, command));
  const others = all.filter((alert) => alert !== before);
  const put = (alerts: readonly OpenAlert[]): void =>
    alerts.length === 0 ? view.delete(keys.alerts(device)) : view.put(keys.alerts(device), alerts);
  // Clamp times to now, because the boxes' clocks differ slightly.
  const since = before?.since ?? Math.min(command.since, view.at);
  const { cause, supply, keywords } = before ?? command;
  const facts = { cause, ...defined({ supply, keywords }) };
  const append = (times: Pick<Alert, "since" | "until">): void =>
    void view.append(command.id, {
      kind: "alert",
      by: { kind: "box", name: box },
      device,
      ...facts,
      ...times,
      legs: [],
    });
  const otherObservers = (before?.boxes ?? []).filter(
    (each) => each !== box && !view.get(keys.box(each))?.removed,
  );
  if (until === undefined) {
    if (!before && all.length >= maxOpenAlerts) return done;
    if (!before) append({ since });
    put([...others, { ...before, ...facts, since, boxes: [...otherObservers, box] }]);
    return done;
  }
  if (otherObservers.length > 0) {
    put([...others, { ...before, ...facts, since, boxes: otherObservers }]);
    return done;
  }
  if (!before) append({ since });
  append({ since, until: Math.max(since, Math.min(until, view.at)) });
  if (before) put(others);
  return done;
}

/** Ends the alerts of a printer or a box that is removed. */
export function endAlerts(view: View, device: AlertDevice): void {
  const open = view.get(keys.alerts(device));
  if (!open) return;
  for (const {
    boxes: [box],
    ...alert
  } of open)
    view.append(`alert.${device.kind}.${device.name}.${view.at}`, {
      kind: "alert",
      by: { kind: "box", name: box ?? view.box },
      device,
      ...alert,
      until: Math.max(alert.since, view.at),
      legs: [],
    });
  view.delete(keys.alerts(device));
}
