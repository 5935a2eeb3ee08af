// The drawing of a printer with what to do about each fault. A letter ties each step to its place in the drawing.

import { Text } from "@mantine/core";
import { Allowed } from "#admin/parts/permissions.tsx";
import { printerUrl } from "#admin/parts/urls.ts";
import type { PrinterView } from "#features/printers/routes/printers.ts";
import { useWords, type Words } from "#shared/languages/words.tsx";
import { PageLink } from "#shared/links.tsx";
import { trayName } from "#words/printing/paper-levels.ts";
import { isSilence, remedySentence } from "#words/printing/ways-round.ts";
import { type DrawingMark, isTrayEmpty, PrinterDrawing } from "./printer-drawing.tsx";
import classes from "./printer-page.module.css";
import { describeStopReasons } from "./printer-state.tsx";

interface Remedy extends DrawingMark {
  readonly detail: string;
}

/** Lists what stops the printer, then its empty trays, then its low supplies. */
function listRemedies(
  words: Words,
  { alerts = [], paperLevels = [] }: PrinterView,
  waiting: number,
): Remedy[] {
  const { say, language } = words;
  const trays = paperLevels.flatMap((tray, n) =>
    isTrayEmpty(tray) ? [trayName(language, tray.name, n)] : [],
  );
  const supplies = alerts.filter(({ cause }) => cause === "supply");
  const stops = alerts
    .filter(({ cause }) => cause !== "supply")
    .map((alert) => ({
      cause: alert.cause,
      isUrgent: true,
      details: [
        alert.cause === "paper" ? trays.join(", ") : describeStopReasons(words, alert),
        waiting > 0 && say("printer.waiting", { n: waiting }),
      ],
    }));
  const others = (
    [
      { cause: "paper", isUrgent: false, details: trays },
      { cause: "supply", isUrgent: false, details: supplies.map((each) => describeStopReasons(words, each)) },
    ] as const
  ).filter(({ cause, details }) => details.length > 0 && !stops.some((stop) => stop.cause === cause));
  return [...stops, ...others].map(({ details, ...remedy }, n) => ({
    ...remedy,
    letter: "ABCDEF".charAt(n),
    detail: details.filter(Boolean).join(" · "),
  }));
}

export function PrinterRemedies({
  printer,
  waiting,
}: {
  readonly printer: PrinterView;
  readonly waiting: number;
}) {
  const words = useWords();
  const { say } = words;
  const offlineRemedy = printer.reasons.includes("printer-replaced")
    ? say("printer.remedy.replaced")
    : isSilence(printer.reasons)
      ? say("printer.remedy.offline")
      : remedySentence(words.language, printer.reasons);
  const remedies = listRemedies(words, printer, waiting);
  return (
    <div className={classes.stage}>
      <PrinterDrawing printer={printer} size={320} marks={remedies} />
      {remedies.map(({ cause, letter, isUrgent, detail }) => (
        <div key={letter} className={classes.remedy} data-letter={letter} data-urgent={isUrgent}>
          <div>
            <Text fz={14} fw={600}>
              {cause === "offline" ? offlineRemedy : say(`printer.remedy.${cause}`)}
            </Text>
            <Text fz={13} c="dimmed">
              {detail}
            </Text>
            {cause === "offline" && (
              <Allowed to="printers.change">
                <PageLink href={`${printerUrl(printer.name)}?tab=settings&edit=uri`} fz={13} fw={500}>
                  {say("printer.change-address")}
                </PageLink>
              </Allowed>
            )}
          </div>
        </div>
      ))}
    </div>
  );
}
