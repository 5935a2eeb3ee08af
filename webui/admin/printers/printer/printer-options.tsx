// The trays, paper types, bins and finishes that a printer has, and the paper in its trays.

import { Facts } from "#admin/parts/facts.tsx";
import { AdvancedSection } from "#admin/parts/frame/advanced.tsx";
import type { PrinterView } from "#features/printers/routes/printers.ts";
import { useWords } from "#shared/languages/words.tsx";
import { toUpperStart } from "#words/format.ts";
import { optionLabel, optionValueLabel } from "#words/printing/option-labels.ts";

/** Formats a media name such as `iso_a4_210x297mm` as "A4". */
const formatMediaSize = (media: string): string => toUpperStart(media.split("_")[1] ?? media);

/** Lists a printer's options in a collapsed section, because the lists can be long. */
export function PrinterOptions({ printer: { options, loaded = [] } }: { readonly printer: PrinterView }) {
  const { say, language } = useWords();
  if (options === undefined) return null;
  const trays = loaded.map(({ tray, media, paperType = "stationery" }) => {
    const paper = [
      ...(media === undefined ? [] : [formatMediaSize(media)]),
      optionValueLabel(language, "paperType", paperType),
    ];
    return `${optionValueLabel(language, "tray", tray)} (${paper.join(", ")})`;
  });
  const facts = Object.entries(options).map(
    ([name, values]) =>
      [
        optionLabel(language, name),
        values.map((value) => optionValueLabel(language, name, value)).join(", "),
      ] as const,
  );
  return (
    <AdvancedSection title={say("admin.printer.options")}>
      {" "}
      <Facts
        facts={[
          ...(trays.length === 0 ? [] : [[say("admin.printer.loaded"), trays.join(", ")] as const]),
          ...facts,
        ]}
      />
    </AdvancedSection>
  );
}
