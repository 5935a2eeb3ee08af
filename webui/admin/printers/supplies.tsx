// Shows a printer's toner, ink, waste box and paper levels as bars with figures, and flags those that are
// low.
import { Group, Stack, Text, Title } from "@mantine/core";
import type { PrinterView, SupplyView } from "../../../daemon/features/printers/routes/printers.ts";
import { paperLevelText, trayName } from "../../../daemon/words/paper-levels.ts";
import { supplyLevelText, supplyName } from "../../../daemon/words/supplies.ts";
import { StatusBadge } from "../../shared/states.tsx";
import { useWords, type Words } from "../../shared/words.tsx";
import { tonerColorOf } from "./printer-state.tsx";
import classes from "./supplies.module.css";

/** Section with a level bar for each of a printer's supplies, such as toner or ink. */
export function Supplies({ supplies }: Pick<PrinterView, "supplies">) {
  const { say } = useWords();
  return (
    <section aria-label={say("supplies.head")}>
      <Title order={2} size="h5" mb="xs">
        {say("supplies.head")}
      </Title>
      {supplies.length === 0 && <Text c="dimmed">{say("supplies.none")}</Text>}
      <Stack gap="xs">
        {supplies.map((supply, i) => (
          // biome-ignore lint/suspicious/noArrayIndexKey: a printer may name two alike, and their place is all that tells them apart
          <SupplyRow key={i} supply={supply} />
        ))}
      </Stack>
    </section>
  );
}

function SupplyRow({ supply }: { readonly supply: SupplyView }) {
  const { say, language } = useWords();
  const { name, level, colors, low, waste } = supply;
  return (
    <div>
      <Group justify="space-between" wrap="nowrap" gap="sm">
        <Text dir="auto" style={{ overflowWrap: "anywhere" }}>
          {supplyName(language, name)}
        </Text>
        <Group gap="xs" wrap="nowrap">
          {low && (
            <StatusBadge tone="waiting">
              {say(waste ? "supply.nearly-full" : level === 0 ? "supply.empty" : "supply.low")}
            </StatusBadge>
          )}
          <Text className="figures" {...(level === undefined ? { c: "dimmed", size: "sm" } : {})} ta="right">
            {supplyLevelText(language, supply)}
          </Text>
        </Group>
      </Group>
      {level !== undefined && <Bar level={level} colors={colors} />}
    </div>
  );
}

const Bar = ({ level, colors }: { readonly level: number; readonly colors: readonly string[] }) => (
  <div className={classes.bar} aria-hidden>
    <div className={classes.full} style={{ width: `${level}%`, background: toBarBackground(colors) }} />
  </div>
);

/** Section with a bar for each paper tray. Renders nothing if the printer reports none. */
export function PaperLevels({ trays = [] }: { readonly trays: PrinterView["paperLevels"] }) {
  const { say, language } = useWords();
  if (trays.length === 0) return null;
  return (
    <section aria-label={say("paper-level.head")}>
      <Title order={2} size="h5" mb="xs">
        {say("paper-level.head")}
      </Title>
      <Stack gap="xs">
        {trays.map((tray, i) => (
          // biome-ignore lint/suspicious/noArrayIndexKey: some printers do not name their trays
          <div key={i}>
            <Group justify="space-between" wrap="nowrap" gap="sm">
              <Text dir="auto" style={{ overflowWrap: "anywhere" }}>
                {trayName(language, tray.name, i)}
              </Text>
              <Text
                className="figures"
                {...(tray.level === undefined ? { c: "dimmed", size: "sm" } : {})}
                ta="right"
              >
                {paperLevelText(language, tray)}
              </Text>
            </Group>
            {tray.level !== undefined && <Bar level={tray.level} colors={[]} />}
          </div>
        ))}
      </Stack>
    </section>
  );
}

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
