// Shows a printer's toner, ink, waste box and paper levels as bars with figures, and flags those that are
// low.
import { Text } from "@mantine/core";
import type { ReactNode } from "react";
import { Section } from "#admin/parts/frame/section.tsx";
import type { PrinterView, SupplyView } from "#features/printers/routes/printers.ts";
import { useWords, type Words } from "#shared/languages/words.tsx";
import { StatusBadge } from "#shared/layout/states.tsx";
import { paperLevelText, trayName } from "#words/printing/paper-levels.ts";
import { supplyLevelText, supplyName, tonerDaysText } from "#words/printing/supplies.ts";
import { tonerColorOf } from "./printer-state.tsx";
import classes from "./supplies.module.css";

/** How long a supply lasts. */
interface Forecast {
  readonly days?: number;
  readonly toOrder: boolean;
}

interface SuppliesProps extends Pick<PrinterView, "supplies"> {
  /** In the order of `supplies`. */
  readonly forecasts?: readonly (Forecast | undefined)[];
  readonly aside?: ReactNode;
}

function TonerDays({ toner: { days = 0, toOrder } }: { readonly toner: Forecast }) {
  const text = tonerDaysText(useWords().language, days);
  return (
    <span className={classes.days}>{toOrder ? <StatusBadge tone="waiting">{text}</StatusBadge> : text}</span>
  );
}

/** Section with a level bar for each of a printer's supplies, such as toner or ink. */
export function Supplies({ supplies, forecasts = [], aside }: SuppliesProps) {
  const { say, language } = useWords();
  return (
    <Section title={say("supplies.head")} aside={aside} isBare>
      {supplies.length === 0 && <Text c="dimmed">{say("supplies.none")}</Text>}
      {supplies.length > 0 && (
        <ul className={classes.levels} aria-label={say("supplies.head")}>
          {supplies.map((supply, i) => (
            <LevelRow
              // biome-ignore lint/suspicious/noArrayIndexKey: a printer may give two supplies the same name
              key={i}
              name={supplyName(language, supply.name)}
              level={supply.level}
              colors={supply.colors}
              toner={forecasts[i]}
            >
              {supply.low && !forecasts[i]?.toOrder && (
                <StatusBadge tone="waiting">
                  {say(
                    supply.waste ? "supply.nearly-full" : supply.level === 0 ? "supply.empty" : "supply.low",
                  )}
                </StatusBadge>
              )}
              {supplyLevelText(language, supply)}
            </LevelRow>
          ))}
        </ul>
      )}
    </Section>
  );
}

/** Section with a bar for each paper tray. Renders nothing if the printer reports none. */
export function PaperLevels({ trays = [] }: { readonly trays: PrinterView["paperLevels"] }) {
  const { say, language } = useWords();
  if (trays.length === 0) return null;
  return (
    <Section title={say("paper-level.head")} isBare>
      <ul className={classes.levels} aria-label={say("paper-level.head")}>
        {trays.map((tray, i) => (
          // biome-ignore lint/suspicious/noArrayIndexKey: some printers do not name their trays
          <LevelRow key={i} name={trayName(language, tray.name, i)} level={tray.level} colors={[]}>
            {tray.state === "empty" ? (
              <StatusBadge tone="waiting">{paperLevelText(language, tray)}</StatusBadge>
            ) : (
              paperLevelText(language, tray)
            )}
          </LevelRow>
        ))}
      </ul>
    </Section>
  );
}

interface LevelRowProps {
  readonly name: string;
  readonly level: number | undefined;
  readonly colors: readonly string[];
  readonly toner?: Forecast | undefined;
  readonly children: ReactNode;
}

const LevelRow = ({ name, level, colors, toner, children }: LevelRowProps) => (
  <li>
    <span dir="auto">{name}</span>
    {level !== undefined && (
      <span className={classes.bar} aria-hidden>
        <span style={{ width: `${level}%`, background: toBarBackground(colors) }} />
      </span>
    )}
    <span className={classes.level}>{children}</span>
    {toner && <TonerDays toner={toner} />}
  </li>
);

/** Returns the bar's CSS background, striped if a cartridge holds several colours. */
const toBarBackground = (colors: readonly string[]): string =>
  colors.length <= 1
    ? tonerColorOf({ colors: [...colors] })
    : `linear-gradient(to bottom, ${colors.map((color, i) => `${tonerColorOf({ colors: [color] })} ${(100 * i) / colors.length}% ${(100 * (i + 1)) / colors.length}%`).join(", ")})`;

/** Formats all of a printer's supplies as one text, for filtering and exporting the printer list. */
export const formatSupplies = ({ language }: Pick<Words, "language">, { supplies }: PrinterView): string =>
  supplies
    .map((supply) => `${supplyName(language, supply.name)} ${supplyLevelText(language, supply)}`)
    .join(", ");

/** Returns the supply that will run out first, or undefined if none reports a level. */
export const findLowestSupply = ({ supplies }: PrinterView): SupplyView | undefined =>
  supplies
    .filter(({ level }) => level !== undefined)
    .toSorted(
      (a, b) =>
        Number(b.low ?? false) - Number(a.low ?? false) ||
        Number(a.waste ?? false) - Number(b.waste ?? false) ||
        (a.level ?? 0) - (b.level ?? 0),
    )[0];

/** Shortens a name for a table cell. The printer's page shows it in full. */
const truncate = (name: string): string => (name.length > 28 ? `${name.slice(0, 27)}…` : name);

/** Table cell that shows the supply that will run out first. */
export function LowestSupply({ printer }: { readonly printer: PrinterView }) {
  const { say, language } = useWords();
  const lowest = findLowestSupply(printer);
  if (!lowest) return null;
  const { name, level = 0, low } = lowest;
  const text = say("supplies.lowest", { name: truncate(supplyName(language, name)), level });
  return low ? <StatusBadge tone="waiting">{text}</StatusBadge> : <Text className="figures">{text}</Text>;
}
