// The printers as tiles, with those that need a visit first.
import { Text } from "@mantine/core";
import { Link } from "wouter";
import type { PrinterView } from "#features/printers/routes/printers.ts";
import { useWords } from "#shared/languages/words.tsx";
import { Pending } from "#shared/layout/states.tsx";
import { useApi } from "#shared/queries.ts";
import { supplyLevelText, supplyName } from "#words/printing/supplies.ts";
import { Section, SectionLink } from "../parts/frame/section.tsx";
import { slowPollMs } from "../parts/queries.ts";
import { printerUrl } from "../parts/urls.ts";
import { PrinterDrawing } from "../printers/printer/printer-drawing.tsx";
import {
  describePrinter,
  formatSince,
  listToners,
  PrinterState,
  tonerColorOf,
} from "../printers/printer/printer-state.tsx";
import classes from "./home.module.css";

export function PrinterTiles() {
  const { say, count } = useWords();
  const { data, error } = useApi("GET /api/v1/printer-states", { refetchInterval: slowPollMs });
  if (!data) return <Pending error={error} />;
  const { printers, total, working } = data;
  if (total === 0) return null;
  const listLink = (
    <SectionLink href="/admin/printers">
      {say("home.working", { working: count(working), total: count(total) })}
    </SectionLink>
  );
  return (
    <Section title={say("admin.page.printers")} aside={listLink} isBare>
      <ul className={classes.tiles} aria-label={say("admin.page.printers")}>
        {printers.map((printer) => (
          <li key={printer.name}>
            <Tile printer={printer} />
          </li>
        ))}
      </ul>
    </Section>
  );
}

function Tile({ printer }: { readonly printer: PrinterView }) {
  const words = useWords();
  const { language } = words;
  const toners = listToners(printer);
  const levels = toners
    .map((toner) => `${supplyName(language, toner.name)} ${supplyLevelText(language, toner)}`)
    .join(", ");
  const [lowest] = toners.toSorted((a, b) => (a.level ?? 100) - (b.level ?? 100));
  const [alert] = printer.alerts ?? [];
  return (
    <Link
      href={printerUrl(printer.name)}
      className={classes.tile}
      data-tone={describePrinter(words, printer).tone}
    >
      <PrinterDrawing printer={printer} size={72} />
      <Text fz={14} fw={600} truncate>
        {printer.title ?? printer.name}
      </Text>
      {toners.length > 0 && (
        <span className={classes.toners} role="img" aria-label={levels} title={levels}>
          {toners.map((toner, index) => (
            // biome-ignore lint/suspicious/noArrayIndexKey: a printer may give two supplies the same name
            <span key={index}>
              <span style={{ height: `${toner.level}%`, background: tonerColorOf(toner) }} />
            </span>
          ))}
        </span>
      )}
      <span className={classes.tileState}>
        <PrinterState printer={printer} />
        <Text component="span" fz={13} c="dimmed" truncate className={classes.since}>
          {alert
            ? alert.cause !== "supply" && formatSince(words, alert)
            : lowest && `${supplyName(language, lowest.name)} ${supplyLevelText(language, lowest)}`}
        </Text>
      </span>
    </Link>
  );
}
