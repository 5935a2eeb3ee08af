// A link that opens a mail to order a printer's toner, with what the supplier needs already written.
import { Anchor } from "@mantine/core";
import type { TonerView } from "#features/meters/routes.ts";
import type { ReadingView } from "#features/reports/routes.ts";
import { useWords } from "#shared/languages/words.tsx";
import { supplyName } from "#words/printing/supplies.ts";
import { mailUrl } from "../parts/urls.ts";

interface Props {
  readonly toners: readonly TonerView[];
  readonly reading: ReadingView;
}

export function TonerOrder({ toners, reading: { printer, model, serial } }: Props) {
  const { say, language, printerName } = useWords();
  const names = toners.filter(({ toOrder }) => toOrder).map(({ name }) => supplyName(language, name));
  if (names.length === 0) return null;
  const subject = say("toner.mail.subject", { printer: printerName(printer), supplies: names.join(", ") });
  const body = [...names, model, serial && say("meter.serial.named", { serial })]
    .filter(Boolean)
    .join("\r\n");
  return (
    <Anchor href={mailUrl(subject, body)} fz={13} fw={500}>
      {say("toner.order")}
    </Anchor>
  );
}
