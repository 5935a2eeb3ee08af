// The first tab of a printer's page: a drawing with advice on any fault, the supplies, the counter and the
// history.

import { Text } from "@mantine/core";
import { IconAlertTriangle, IconCheck } from "@tabler/icons-react";
import { useQuery } from "@tanstack/react-query";
import { Section } from "#admin/parts/frame/section.tsx";
import { Slot } from "#admin/parts/frame/slots.tsx";
import { Timeline, TimelineItem } from "#admin/parts/timeline.tsx";
import type { PrinterView, RecordedAlertView } from "#features/printers/routes/printers.ts";
import { useWords } from "#shared/languages/words.tsx";
import { Pending } from "#shared/layout/states.tsx";
import { formatDuration, toUpperStart } from "#words/format.ts";
import { currentReadingQuery, printerHistoryQuery } from "../queries.ts";
import { JamDays } from "./jam-days.tsx";
import { PrinterCounters } from "./printer-counters.tsx";
import { PrinterHabits } from "./printer-habits.tsx";
import classes from "./printer-page.module.css";
import { PrinterRemedies } from "./printer-remedies.tsx";
import { describeAlert, describeStopReasons, toneOfAlert } from "./printer-state.tsx";
import { PaperLevels, Supplies } from "./supplies.tsx";

export function PrinterCondition({ printer }: { readonly printer: PrinterView }) {
  const { say, count } = useWords();
  const { data: history, error } = useQuery(printerHistoryQuery(printer.name));
  const reading = useQuery(currentReadingQuery(printer)).data;
  const { counter, waiting = 0, recentJams = 0 } = history ?? {};
  const jams = recentJams > 0 && say("printer.history.jams", { n: recentJams });
  return (
    <div className={classes.columns}>
      <PrinterRemedies printer={printer} waiting={waiting} />
      <div className={classes.sections}>
        <div className={classes.levels}>
          <Slot name="printer-supplies" with={{ printer }}>
            <Supplies supplies={printer.supplies} />
          </Slot>
          <PaperLevels trays={printer.paperLevels} />
        </div>
        <PrinterHabits printer={printer} />
        {history && <PrinterCounters printer={printer.name} reading={reading} counter={counter} />}
        <Slot name="printer-section" with={{ printer: printer.name }} />
        <Section title={say("printer.history")} beside={jams} aside={history && <JamDays {...history} />}>
          {!history && <Pending error={error} height={96} />}
          {history?.total === 0 && <Text c="dimmed">{say("printer.history.none")}</Text>}
          {history && history.total > 0 && (
            <Timeline name={say("printer.history")} isTight>
              {history.alerts.map((alert) => (
                <HistoryLine
                  key={`${alert.since} ${alert.cause} ${alert.supply}`}
                  alert={alert}
                  printer={printer}
                />
              ))}
            </Timeline>
          )}
          {history && history.total > history.alerts.length && (
            <Text fz={13} c="dimmed">
              {say("home.beyond", { shown: count(history.alerts.length), total: count(history.total) })}
            </Text>
          )}
        </Section>
      </div>
    </div>
  );
}

/**
 * One alert in the printer's history. The box records an alert's end some minutes late, so until then the
 * line says that the fault is over but gives no duration.
 */
function HistoryLine({
  alert,
  printer,
}: {
  readonly alert: RecordedAlertView;
  readonly printer: PrinterView;
}) {
  const words = useWords();
  const { say, language } = words;
  const { since, until } = alert;
  const isOngoing = until === undefined && printer.alerts?.some((each) => each.since === since);
  return (
    <TimelineItem
      at={since}
      Icon={isOngoing ? IconAlertTriangle : IconCheck}
      tone={isOngoing ? toneOfAlert(alert) : "held"}
      title={toUpperStart(describeAlert(words, alert))}
      detail={describeStopReasons(words, alert)}
      end={
        until === undefined
          ? say(isOngoing ? "printer.history.ongoing" : "printer.history.over")
          : formatDuration(language, until - since)
      }
    />
  );
}
