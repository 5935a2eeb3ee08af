// Screens shown while a job prints and when the printer stops.
import { IconArrowRight, IconHourglass, IconLogout, IconReceiptRefund } from "@tabler/icons-react";
import { ButtonBar, Heading, KeyButton, ScreenBody, Spinner, WarningEmblem } from "./controls.tsx";
import css from "./kiosk.module.css";
import parts from "./parts.module.css";
import { PrinterStates } from "./printers.tsx";
import type { ScreenOf } from "./screens.ts";
import { useWording, type Wording } from "./wording.ts";

type PrintingState = ScreenOf<"releasing">;

/** Screen with a job's progress, and a button to sign out. */
export function PrintingScreen({ screen }: { readonly screen: ScreenOf<"releasing"> }) {
  const { say } = useWording();
  return (
    <>
      <ScreenBody center>
        <Heading>{say("kiosk.printing")}</Heading>
        <CurrentDocument screen={screen} />
        <SheetProgress screen={screen} />
        <ProgressStatus screen={screen} />
      </ScreenBody>
      <ButtonBar>
        <PrinterStates only={[screen.printer]} />
        <KeyButton
          keys="*"
          kind="main"
          icon={IconLogout}
          label={say("kiosk.leave")}
          note={say("kiosk.printing.leave")}
        />
      </ButtonBar>
    </>
  );
}

/**
 * Screen for a printer that has stopped during a job. It shows the reason and a button to sign out. Once the
 * user is allowed to cancel the job, it also has buttons to keep waiting or to cancel.
 */
export function StoppedScreen({ screen }: { readonly screen: ScreenOf<"stopped"> }) {
  const { say, count, reasons, printerName } = useWording();
  const { mayStop, printer, expected, impressions, stopping, place, of } = screen;
  return (
    <>
      <ScreenBody center>
        <WarningEmblem />
        <Heading>{say("kiosk.stopped")}</Heading>
        <div role="status">
          <p className={css.warning}>
            {stopping
              ? say("screen.releasing.stopping")
              : say("kiosk.stopped.why", { printer: printerName(printer), reasons: reasons(screen.reasons) })}
          </p>
        </div>
        <p className={`${css.text} ${css.hint}`}>
          {say(
            screen.keeps
              ? "screen.stopped.keeps"
              : mayStop && screen.resumable
                ? "rest.waits"
                : "screen.stopped.hint",
          )}
        </p>
        {of > 1 && <p className={parts.which}>{say("kiosk.printing.place", { place, of })}</p>}
        {impressions !== undefined && (
          <p className={css.figure}>
            {say("screen.result.partly", { out: count(impressions), n: expected })}
          </p>
        )}
      </ScreenBody>
      <ButtonBar>
        <KeyButton keys="*" icon={IconLogout} label={say("kiosk.stopped.leave")} />
        {mayStop && <KeyButton keys="1" icon={IconHourglass} label={say("kiosk.stopped.wait")} />}
        {/* Force the state to "stopped", because the box polls a printer's state less often than its current job. */}
        <PrinterStates only={[printer]} state="stopped" />
        {/* Both keys stop the print and leave its rest, and a small screen has no room for both. */}
        {mayStop ? (
          <KeyButton keys="2" kind="main" icon={IconReceiptRefund} label={say("kiosk.stopped.stop")} />
        ) : (
          screen.resumable && (
            <KeyButton keys="3" kind="main" icon={IconArrowRight} label={say("rest.finish")} />
          )
        )}
      </ButtonBar>
    </>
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

/** Above this many pages, show only a count and a bar instead of one icon per page. */
const maxSheetIcons = 10;

function SheetProgress({ screen }: { readonly screen: PrintingState }) {
  const { say, count } = useWording();
  const { expected, impressions } = screen;
  const printed = impressions ?? 0;
  // Some printers report no progress. Show only the expected pages then, because "0 printed" would mislead.
  const figure =
    impressions === undefined
      ? say("screen.pages", { n: expected })
      : say("screen.result.partly", { out: count(printed), n: expected });
  return (
    <div className={parts.output}>
      {expected <= maxSheetIcons && (
        <div className={parts.sheets} aria-hidden>
          {Array.from({ length: expected }, (_, index) => (
            // biome-ignore lint/suspicious/noArrayIndexKey: a sheet is nothing but its place
            <i key={index} data-out={index < printed} />
          ))}
        </div>
      )}
      <p className={css.figure}>{figure}</p>
      <progress
        className={parts.bar}
        max={Math.max(1, expected)}
        value={printed}
        aria-label={say("kiosk.printing.sheets")}
      />
    </div>
  );
}

function ProgressStatus({ screen }: { readonly screen: ScreenOf<"releasing"> }) {
  const wording = useWording();
  const { say, reasons } = wording;
  const { progress, stopping } = screen;
  const isStalled = progress === "waiting" && screen.reasons.length > 0 && !stopping;
  const statusText = describeProgress(screen, wording);
  return (
    <div className={parts.now} role="status">
      {statusText !== "" && <Spinner size="sm" />}
      <p className={css.text}>{statusText}</p>
      {isStalled && (
        <p className={css.warning}>
          {say("screen.releasing.standstill", { reasons: reasons(screen.reasons) })}
        </p>
      )}
    </div>
  );
}

function describeProgress(
  { stopping, progress, ahead = 0 }: ScreenOf<"releasing">,
  { say }: Wording,
): string {
  if (stopping) return say("screen.releasing.stopping");
  if (progress === "printing") return "";
  if (progress !== "waiting") return say("screen.releasing.sending");
  return ahead > 1 ? say("screen.releasing.ahead", { n: ahead }) : say("screen.releasing.waiting");
}
