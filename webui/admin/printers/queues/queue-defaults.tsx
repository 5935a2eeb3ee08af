// Fields for a queue's default print options: colour, sides, and any other options that its printers support.
import { SimpleGrid, Text } from "@mantine/core";
import { AdvancedSection } from "#admin/parts/frame/advanced.tsx";
import { usePrinters } from "#admin/parts/queries.ts";
import type { QueueDefaultsView } from "#features/printers/routes/print-options.ts";
import { OptionSelect } from "#shared/forms/option-select.tsx";
import { SelectField } from "#shared/forms/select-field.tsx";
import { useWords, type Words } from "#shared/languages/words.tsx";
import { unsetValue } from "#words/printing/option-choices.ts";
import { optionValueLabel } from "#words/printing/option-labels.ts";
import { collectOptions, type OptionName } from "../print-options.ts";

const sidesKeys = {
  "one-sided": "portal.one-sided",
  "two-sided-long-edge": "portal.two-sided",
  "two-sided-short-edge": "portal.two-sided-short",
} as const;

/** Describes the default print options that are set on a queue, or returns "" if there are none. */
export const describeDefaults = (
  { say, language }: Words,
  { color, sides = "one-sided", options = {} }: QueueDefaultsView = {},
): string =>
  [
    ...(color === "monochrome" ? [say("portal.in-black")] : []),
    ...(sides === "one-sided" ? [] : [say(sidesKeys[sides])]),
    ...Object.entries(options).map(([name, value]) => optionValueLabel(language, name, value)),
  ].join(", ");

interface Props {
  /** Names of the queue's printers. */
  readonly printers: readonly string[];
  readonly defaults: QueueDefaultsView;
  readonly onChange: (defaults: QueueDefaultsView) => void;
}

/** Collapsed section whose heading summarises the defaults that are set. */
export function QueueDefaults(props: Props) {
  const words = useWords();
  const title = (
    <>
      {words.say("admin.queue.defaults")}
      <Text size="sm">{describeDefaults(words, props.defaults)}</Text>
    </>
  );
  return (
    <AdvancedSection title={title}>
      <Text size="sm">{words.say("admin.queue.defaults.hint")}</Text>
      <DefaultsFields {...props} />
    </AdvancedSection>
  );
}

function DefaultsFields({ printers, defaults, onChange }: Props) {
  const { say } = useWords();
  const allPrinters = usePrinters();
  const available = collectOptions(allPrinters.filter(({ name }) => printers.includes(name)));
  const { color, sides, options = {} } = defaults;
  // Keep showing a default that no printer supports any more, so that it can be removed.
  const names = [...new Set([...available.keys(), ...(Object.keys(options) as OptionName[])])];
  return (
    <SimpleGrid cols={{ base: 1, xs: 2 }}>
      <SelectField
        label={say("portal.color")}
        value={color ?? "auto"}
        data={[
          { value: "auto", label: say("portal.in-color") },
          { value: "monochrome", label: say("portal.in-black") },
        ]}
        change={(value) => onChange({ ...defaults, color: value === "monochrome" ? value : "auto" })}
      />
      <SelectField
        label={say("portal.sides")}
        value={sides ?? "one-sided"}
        data={Object.entries(sidesKeys).map(([value, key]) => ({ value, label: say(key) }))}
        change={(value) => onChange({ ...defaults, sides: value as keyof typeof sidesKeys })}
      />
      {names.map((name) => {
        const { [name]: value = unsetValue(name), ...others } = options;
        const values = [...new Set([unsetValue(name), ...(available.get(name) ?? []), value])];
        const choose = (chosen: string): void =>
          onChange({ ...defaults, options: chosen === values[0] ? others : { ...others, [name]: chosen } });
        return <OptionSelect key={name} choice={{ name, value, values }} onChange={choose} />;
      })}
    </SimpleGrid>
  );
}
