// A device in the table of places: its drawing, its name and its state.
import type { ReactNode } from "react";
import { Link } from "wouter";
import type { PrinterView } from "#features/printers/routes/printers.ts";
import type { DevicePlace } from "#features/terminals/routes/site-devices.ts";
import { useWords } from "#shared/languages/words.tsx";
import { Hint, StatusBadge } from "#shared/layout/states.tsx";
import type { Tone } from "#shared/layout/theme.ts";
import { paymentKinds } from "#words/choices.ts";
import { nameDevice } from "#words/printing/device-names.ts";
import { describeCopier } from "../copiers/copier-record.tsx";
import { useAside } from "../parts/frame/drawer.tsx";
import { usePermissions } from "../parts/permissions.tsx";
import { boxUrl, printerUrl } from "../parts/urls.ts";
import { DeviceDrawing, PrinterDrawing } from "../printers/printer/printer-drawing.tsx";
import { describePrinter } from "../printers/printer/printer-state.tsx";
import { describeDevice } from "../terminals/device-names.ts";
import classes from "./tiles.module.css";

export const tileColumns = ["printer", "terminal", "reader", "payment", "box"] as const;

export interface Tile {
  readonly key: string;
  readonly column: (typeof tileColumns)[number];
  readonly printer?: PrinterView;
  readonly isCopier?: boolean;
  readonly title: string;
  /** The state, or without `tone` a plain fact. */
  readonly label: string;
  readonly tone?: Tone;
  /** The record, if the reader may open it. */
  readonly at?: string | false;
  /** The button that sets up a device which is only plugged in. */
  readonly offer?: ReactNode;
  /** True if such a device is recognised. Any other may be the box's keyboard. */
  readonly isNew?: boolean;
}

export const needsAttention = ({ tone, isNew = false }: Pick<Tile, "tone" | "isNew">): boolean =>
  isNew || tone === "needs" || tone === "waiting" || tone === "cutoff";

export const columnOfKind = (kind: string): Tile["column"] =>
  kind === "reader" ? kind : paymentKinds.some((each) => each === kind) ? "payment" : "terminal";

/** Returns a function that lists the devices of a place. A copier and its printer are one. */
export function useTilesOf(allPrinters: readonly PrinterView[]): (place: DevicePlace) => Tile[] {
  const words = useWords();
  const { say, language } = words;
  const { addressOf } = useAside();
  const may = usePermissions();
  const byName = new Map(allPrinters.map((printer) => [printer.name, printer]));
  const inDrawer = (key: string) => ({ key, at: may("equipment.change") && addressOf(key) });
  const toPrinterTile = (printer: PrinterView, { title, copiers }: DevicePlace): Tile => {
    const copier = copiers.find((each) => each.printer === printer.name);
    const printing = { ...describePrinter(words, printer), at: printerUrl(printer.name) };
    const copying = copier && { ...describeCopier(words, copier), at: `${printing.at}?tab=copier` };
    const isStopped = printing.tone === "needs" || printing.tone === "cutoff";
    const ownTitle = printer.title ?? printer.name;
    const kind = say(copier ? "devices.copier" : "devices.column.printer");
    return {
      ...(copying && needsAttention(copying) && !isStopped ? copying : printing),
      key: printing.at,
      column: "printer",
      printer,
      isCopier: copier !== undefined,
      title: ownTitle === title ? kind : ownTitle,
    };
  };
  return (place) => {
    const { printers, copiers, terminal, boxes } = place;
    const tiles = printers
      .flatMap((name) => byName.get(name) ?? [])
      .map((each) => toPrinterTile(each, place));
    for (const copier of copiers.filter(({ printer = "" }) => !printers.includes(printer)))
      tiles.push({
        ...inDrawer(`copier:${copier.name}`),
        ...describeCopier(words, copier),
        column: "printer",
        title: copier.title,
      });
    if (terminal)
      tiles.push({
        ...inDrawer(terminal.name),
        column: "terminal",
        title: say("devices.column.terminal"),
        label:
          terminal.screens > 0
            ? say("admin.terminal.screens", { n: terminal.screens })
            : say("devices.no-screen"),
        ...(terminal.printers.length === 0 && { tone: "needs", label: say("devices.no-printer") }),
        ...(terminal.split && { tone: "needs", label: say("devices.split") }),
      });
    for (const device of terminal?.devices ?? [])
      tiles.push({
        ...describeDevice(words, device),
        key: `${device.box} ${device.name}`,
        at: addressOf(device.name),
        column: columnOfKind(device.kind),
        title: nameDevice(language, device),
      });
    for (const { id, name, here, state } of boxes)
      tiles.push({
        key: id,
        at: may(here ? "box.see" : "cluster.change") && boxUrl(id),
        column: "box",
        title: name,
        tone: state === "reached" ? "ready" : "cutoff",
        label: say(`boxes.state.${state}`),
      });
    return tiles;
  };
}

export function DeviceTile({ tile }: { readonly tile: Tile }) {
  const { column, printer, isCopier = false, title, label, tone, at, offer, isNew } = tile;
  return (
    <div className={classes.tile} data-tone={tone} data-new={isNew}>
      {printer ? (
        <PrinterDrawing printer={printer} size={52} copies={isCopier} />
      ) : (
        <DeviceDrawing kind={column} />
      )}
      <div>
        <b>{at ? <Link href={at}>{title}</Link> : title}</b>
        {tone ? <StatusBadge tone={tone}>{label}</StatusBadge> : <Hint>{label}</Hint>}
        {offer}
      </div>
    </div>
  );
}
