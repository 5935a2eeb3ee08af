// Screens shown while a job prints and when the printer stops.

import { IconPlayerStop, IconReceiptRefund } from "@tabler/icons-react";
import { useContext, useState } from "react";
import { delaySentence, isOnlyDelayed } from "#words/printing/progress.ts";
import { Heading, KeyButton, ScreenBody, Spinner } from "../controls.tsx";
import { HasKeypadContext, usePress } from "../input/keys.ts";
import css from "../kiosk.module.css";
import parts from "../parts.module.css";
import type { ScreenOf } from "../screens.ts";
import tiles from "../tiles.module.css";
import { Mark, Tile, Tiles } from "../tiles.tsx";
import { useWording, type Wording } from "../wording.ts";
import { useJobWording } from "./job-wording.ts";
import { OrderNotices } from "./order-notices.tsx";
import { PrinterPicture, usePriceAtPrinter } from "./printer-choice.tsx";
import { PrinterWhereabouts, useTerminalPrinters } from "./printers.tsx";

type PrintingState = ScreenOf<"releasing">;

/** Screen between the print key or an answer, and the next question or the first page. */
export function PreparingScreen() {
  const { say } = useWording();
  return (
    <ScreenBody>
      <Spinner />
      <Heading quiet>{say("screen.checking")}</Heading>
    </ScreenBody>
  );
}

/** Screen with a job's progress, and the key that stops it. */
export function PrintingScreen({ screen }: { readonly screen: PrintingState }) {
  const { say, count } = useWording();
  const press = usePress();
  const { expected, impressions, stopping } = screen;
  const isDelayed = screen.progress === "waiting" && screen.reasons.length > 0;
  // Some printers report no progress, and "page 1" would then mislead.
  const progress =
    impressions === undefined
      ? say("kiosk.printing")
      : say("kiosk.printing.page", {
          page: count(Math.min(impressions + 1, expected)),
          pages: count(expected),
        });
  return (
    <div className={tiles.body}>
      <div className={tiles.beside}>
        <PrinterPicture />
        <div className={parts.output}>
          <Heading>{stopping ? say("kiosk.stopping") : isDelayed ? say("kiosk.delayed") : progress}</Heading>
          <CurrentDocument screen={screen} />
          {screen.refused ? <RefusedDocument {...screen.refused} /> : <SheetProgress screen={screen} />}
          <div className={parts.now}>
            <ProgressStatus screen={screen} />
            {!stopping && (
              <KeyButton
                icon={IconPlayerStop}
                label={say("kiosk.printing.stop")}
                act={() => press({ on: "stop" })}
              />
            )}
          </div>
        </div>
      </div>
    </div>
  );
}

/** Screen for a printer that has stopped during a job. The user fixes it, or touches the printer to finish at. */
export function StoppedScreen({ screen }: { readonly screen: ScreenOf<"stopped"> }) {
  const { say, count, reasons, printerName } = useWording();
  const { mayStop, printer, expected, impressions, resumable, keeps } = screen;
  const isDelayed = isOnlyDelayed(screen);
  const hasKeypad = useContext(HasKeypadContext);
  const priceAt = usePriceAtPrinter();
  const prices = new Map<string, string | undefined>(
    screen.restPrices?.map((choice) => [choice.printer, priceAt(choice)]),
  );
  const others = useTerminalPrinters().filter(
    ({ name, state }) =>
      screen.others?.some((other) => other === name) && state !== "stopped" && state !== "unreachable",
  );
  const [nearest, ...further] = others.map(({ name }) => (
    <Tile
      key={name}
      act={{ on: "printer", printer: name }}
      lead={<Mark isRound />}
      label={say("kiosk.finish.at", { printer: printerName(name) })}
      note={<PrinterWhereabouts name={name} />}
      price={prices.get(name)}
    />
  ));
  return (
    <div className={tiles.body}>
      <div className={tiles.beside} data-trouble>
        <PrinterPicture isJammed={screen.reasons.some((reason) => reason.includes("jam"))} />
        <div>
          <Heading>{say(isDelayed ? "kiosk.delayed" : "kiosk.stopped")}</Heading>
          <p className={parts.clamped} role="status">
            {say("kiosk.stopped.why", { printer: printerName(printer), reasons: reasons(screen.reasons) })}{" "}
            {impressions !== undefined &&
              say("screen.releasing.pages", { out: count(impressions), n: expected })}
          </p>
          <Tiles>
            {nearest}
            {resumable && !mayStop && (hasKeypad || others.length === 0) && (
              <Tile act="3" lead={<Mark isRound />} label={say("rest.finish")} />
            )}
            {mayStop && (
              <Tile act="2" lead={<IconReceiptRefund aria-hidden />} label={say("kiosk.stopped.stop")} />
            )}
            <Tile
              act="1"
              lead={<Mark isRound />}
              isChosen
              label={say("kiosk.finish.here")}
              note={!isDelayed && say("kiosk.finish.here.hint")}
            />
            {further}
          </Tiles>
          <p className={css.text}>{say(keeps ? "pad.stopped.keeps" : "kiosk.stopped.leave")}</p>
        </div>
      </div>
    </div>
  );
}

interface RestScreenProps {
  readonly screen: ScreenOf<"basket">;
  readonly stop: NonNullable<ScreenOf<"basket">["stop"]>;
}

/** Screen after a print was stopped to be finished elsewhere: what came out, and the price of the rest. */
export function RestScreen({ screen, stop }: RestScreenProps) {
  const { say, count, money, printerName } = useWording();
  const priceAt = usePriceAtPrinter();
  const [first] = useState(screen.at?.[0]);
  const printers = screen.order?.printers.toSorted(
    (a, b) => Number(b.printer === first) - Number(a.printer === first),
  );
  return (
    <div className={tiles.body}>
      <div className={tiles.beside} data-trouble>
        <PrinterPicture />
        <div>
          <Heading>{say("kiosk.stopped")}</Heading>
          <p className={css.text}>
            {say("kiosk.stopped.paid", {
              n: stop.impressions,
              of: count(stop.expected),
              charged: money(stop.charged),
            })}
          </p>
          <Tiles>
            {printers?.map((choice) => (
              <Tile
                key={choice.printer}
                act={{ on: "printer", printer: choice.printer }}
                lead={<Mark isRound />}
                isChosen={screen.at?.includes(choice.printer)}
                label={say("kiosk.finish.at", { printer: printerName(choice.printer) })}
                note={<PrinterWhereabouts name={choice.printer} />}
                price={priceAt(choice)}
              />
            ))}
          </Tiles>
          <OrderNotices screen={screen} />
        </div>
      </div>
    </div>
  );
}

function CurrentDocument({ screen: { title: name, place, of } }: { readonly screen: PrintingState }) {
  const { say, title } = useWording();
  return (
    <p className={parts.which}>
      <bdi>{title(name)}</bdi>
      {of > 1 && <span>{say("kiosk.printing.place", { place, of })}</span>}
    </p>
  );
}

function RefusedDocument(refused: NonNullable<PrintingState["refused"]>) {
  const { say, title, problem } = useJobWording();
  return (
    <p className={parts.clamped} role="status">
      {say("message.refused", { title: title(refused.title), sentence: problem(refused.problem) })}
    </p>
  );
}

/** Above this many pages, show a bar instead of one sheet per page. */
const maxSheetIcons = 16;

function SheetProgress({ screen: { expected, impressions = 0 } }: { readonly screen: PrintingState }) {
  const { say } = useWording();
  if (expected > maxSheetIcons)
    return (
      <progress
        className={parts.bar}
        max={expected}
        value={impressions}
        aria-label={say("kiosk.printing.sheets")}
      />
    );
  return (
    <div className={parts.sheets} aria-hidden>
      {Array.from({ length: expected }, (_, index) => (
        // biome-ignore lint/suspicious/noArrayIndexKey: a sheet is nothing but its place
        <i key={index} data-out={index < impressions} />
      ))}
    </div>
  );
}

function ProgressStatus({ screen }: { readonly screen: PrintingState }) {
  return (
    <p className={css.text} role="status">
      {describeProgress(screen, useWording())}
    </p>
  );
}

function describeProgress(
  { stopping, progress, reasons, ahead, refused }: PrintingState,
  { say, language }: Wording,
): string {
  if (stopping) return say("screen.releasing.stopping");
  if (progress === "printing") return refused ? "" : say("kiosk.help.printing.1");
  return delaySentence(language, { state: progress, reasons, ahead }) ?? say("screen.releasing.sending");
}
