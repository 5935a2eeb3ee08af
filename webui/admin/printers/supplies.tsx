// Toner, ink, waste box and paper of a printer: a bar for each, its level in figures, and a word for low ones.
import { Group, Stack, Text, Title } from "@mantine/core";
import type { PrinterView, SupplyView } from "../../../daemon/features/printers/routes/printers.ts";
import { paperLevelText, trayName } from "../../../daemon/words/paper-levels.ts";
import { supplyLevelText, supplyName } from "../../../daemon/words/supplies.ts";
import { State } from "../../shared/states.tsx";
import { useWords, type Words } from "../../shared/words.tsx";
import classes from "./supplies.module.css";

/** Section with a bar for each supply of a printer. */
export function Supplies({ supplies }: Pick<PrinterView, "supplies">) {
  const { say } = useWords();
  return (
    <section aria-label={say("supplies.head")}>
      <Title order={3} size="h5" mb="xs">
        {say("supplies.head")}
      </Title>
      {supplies.length === 0 && <Text c="dimmed">{say("supplies.none")}</Text>}
      <Stack gap="xs">
        {supplies.map((supply, i) => (
          // biome-ignore lint/suspicious/noArrayIndexKey: a printer may name two alike, and their place is all that tells them apart
          <One key={i} supply={supply} />
        ))}
      </Stack>
    </section>
  );
}

function One({ supply }: { readonly supply: SupplyView }) {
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
            <State tone="waiting">
              {say(waste ? "supply.nearly-full" : level === 0 ? "supply.empty" : "supply.low")}
            </State>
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
    <div className={classes.full} style={{ width: `${level}%`, background: inkOf(colors) }} />
  </div>
);

/** Section with a bar for each tray of a printer; nothing where it reports none. */
export function PaperLevels({ trays = [] }: { readonly trays: PrinterView["paperLevels"] }) {
  const { say, language } = useWords();
  if (trays.length === 0) return null;
  return (
    <section aria-label={say("paper-level.head")}>
      <Title order={3} size="h5" mb="xs">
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

/** Side by side where a cartridge holds several. */
const inkOf = (colors: readonly string[]): string =>
  colors.length === 0
    ? "var(--quoin-dimmed)"
    : `linear-gradient(to bottom, ${colors.map((color, i) => `${color} ${(100 * i) / colors.length}% ${(100 * (i + 1)) / colors.length}%`).join(", ")})`;

/** Writes all supplies of a printer as one text, for the filter and the file of a list. */
export const suppliesText = ({ language }: Pick<Words, "language">, { supplies }: PrinterView): string =>
  supplies
    .map((supply) => `${supplyName(language, supply.name)} ${supplyLevelText(language, supply)}`)
    .join(", ");

/** The one that ends first; undefined where none has a level. */
export const lowestOf = ({ supplies }: PrinterView): SupplyView | undefined =>
  supplies
    .filter(({ level }) => level !== undefined)
    .toSorted(
      (a, b) =>
        Number(b.low ?? false) - Number(a.low ?? false) ||
        Number(a.waste ?? false) - Number(b.waste ?? false) ||
        (a.level ?? 0) - (b.level ?? 0),
    )[0];

/** A row is one of many; the record has the whole name. */
const short = (name: string): string => (name.length > 28 ? `${name.slice(0, 27)}…` : name);

/** Shows the supply that ends first, for the cell of a list. */
export function Lowest({ printer }: { readonly printer: PrinterView }) {
  const { say, language } = useWords();
  const lowest = lowestOf(printer);
  if (!lowest) return null;
  const { name, level = 0, low } = lowest;
  const text = say("supplies.lowest", { name: short(supplyName(language, name)), level });
  return low ? <State tone="waiting">{text}</State> : <Text className="figures">{text}</Text>;
}
