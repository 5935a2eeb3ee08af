// What the three keys say and do during a session. The green one only ever prints, at the price that it shows.
import { IconChevronDown, IconChevronUp, IconPrinter } from "@tabler/icons-react";
import { priceOrOfferedText, totalOrOfferedText } from "#words/money/offered-pages.ts";
import { isOnlyDelayed } from "#words/printing/progress.ts";
import { KeyBadge, TouchButton } from "../controls.tsx";
import frame from "../frame.module.css";
import { KeyBar } from "../frame.tsx";
import { type JobWording, useJobWording } from "../jobs/job-wording.ts";
import { PrinterStatus, useTerminalPrinters } from "../jobs/printers.tsx";
import { changeOf, type KioskTouch, type Order, type Remedy, type SessionState } from "../screens.ts";
import { useWording } from "../wording.ts";
import { usePress } from "./keys.ts";

interface SessionKeysProps {
  readonly screen: SessionState;
  /** The way out of a refusal that the user has ticked. */
  readonly remedy: Remedy | undefined;
  readonly isChoosing: boolean;
  readonly setChoosing: (isChoosing: boolean) => void;
}

const hasPrinterStopped = (screen: SessionState): boolean =>
  screen.state === "stopped" && !isOnlyDelayed(screen);

export function SessionKeys(props: SessionKeysProps) {
  const { screen, remedy } = props;
  const wording = useJobWording();
  const press = usePress();
  const { note, price, sends } = describePrintKey(screen, remedy, wording);
  const { state } = screen;
  const starLeaves =
    state === "list" ? screen.chosen === 0 : ["releasing", "stopped", "result"].includes(state);
  const change = screen.order || state === "result" ? changeOf(screen) : 0;
  return (
    <KeyBar change={change} slot={screen.slot} badge={starLeaves ? "*" : undefined}>
      <PrinterKey {...props} />
      <TouchButton
        className={frame.key}
        data-key="print"
        disabled={!sends}
        onClick={() => sends && press(sends)}
      >
        <span className={frame.lines}>
          <b>{wording.say("kiosk.print")}</b> {note && <span>{note}</span>}
        </span>{" "}
        {price !== undefined && <strong>{price}</strong>}
        {sends && !remedy && <KeyBadge of="#" />}
      </TouchButton>
    </KeyBar>
  );
}

function PrinterKey({ screen, isChoosing, setChoosing }: SessionKeysProps) {
  const { say, printerName } = useWording();
  const printers = useTerminalPrinters();
  const [name = printers[0]?.name, ...others] = listPrintersInUse(screen);
  const Chevron = isChoosing ? IconChevronDown : IconChevronUp;
  const hasKey =
    screen.state === "job" ? screen.options.otherPrinter : screen.state === "basket" && screen.otherPrinter;
  return (
    <TouchButton
      className={frame.key}
      data-key="printer"
      aria-expanded={isChoosing}
      disabled={!screen.order || name === undefined}
      onClick={() => setChoosing(!isChoosing)}
    >
      <IconPrinter aria-hidden />
      <span className={frame.lines}>
        <b>{name === undefined ? say("screen.option.printer") : printerName(name)}</b>{" "}
        {others.length > 0 ? (
          <span>+ {others.map((other) => printerName(other)).join(", ")}</span>
        ) : (
          name !== undefined && (
            <PrinterStatus name={name} state={hasPrinterStopped(screen) ? "stopped" : undefined} />
          )
        )}
      </span>
      {hasKey && <KeyBadge of="5" />}
      {screen.order && <Chevron aria-hidden />}
    </TouchButton>
  );
}

function listPrintersInUse(screen: SessionState): readonly string[] {
  if (screen.state === "result") return [...new Set(screen.ended.map(({ printer }) => printer))];
  return "printer" in screen ? [screen.printer] : (screen.at ?? []);
}

/** Without `sends` the key is grey, and `note` is the reason. */
interface PrintKey {
  readonly note?: string;
  readonly price?: string | undefined;
  readonly sends?: string | KioskTouch;
}

function describePrintKey(screen: SessionState, remedy: Remedy | undefined, wording: JobWording): PrintKey {
  const { say, priceText } = wording;
  if (remedy?.impressions !== undefined)
    return {
      note: say("screen.pages", { n: remedy.impressions }),
      price: priceOrOfferedText(wording, remedy),
      sends: { on: "print", total: remedy.price, remedy: remedy.change.way },
    };
  if (screen.state === "list" && screen.jobs === 0)
    return screen.noPrinter ? {} : { note: say("kiosk.print.nothing") };
  if (screen.order) return describeOrder(screen.order, wording);
  if (screen.state === "price-changed")
    return { note: say("kiosk.print.anyway"), price: priceText(screen.total), sends: "#" };
  if (screen.state === "question" && !screen.choices)
    return {
      note: say("kiosk.print.anyway"),
      price: screen.price === undefined ? undefined : priceText(screen.price),
      sends: "#",
    };
  if (screen.state === "releasing" && !screen.preparing)
    return { note: say(screen.stopping ? "kiosk.stopping" : "kiosk.print.running") };
  if (screen.state === "result") return { note: say("kiosk.result") };
  return hasPrinterStopped(screen) ? { note: say("kiosk.print.stopped") } : {};
}

function describeOrder({ rows, count, impressions, total, missing }: Order, wording: JobWording): PrintKey {
  const { say, money, price } = wording;
  const [first] = rows;
  if (!first) return { note: say("kiosk.print.unchosen") };
  if (count === 0)
    return {
      note: missing === undefined ? price(first) : say("kiosk.print.missing", { missing: money(missing) }),
    };
  if (rows.some(({ rest }) => rest?.suggested)) return { note: say("kiosk.print.unsure") };
  if (rows.some(({ stopped, nearest }) => stopped && nearest?.here))
    return { note: say("kiosk.print.stopped") };
  return {
    note:
      count < rows.length
        ? say("kiosk.print.some", { n: count, of: rows.length })
        : say("screen.pages", { n: impressions }),
    price: totalOrOfferedText(wording, total, rows),
    sends: { on: "print", total },
  };
}
