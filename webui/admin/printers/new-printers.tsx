// Notice about printers that are plugged into this box but not added yet.
import { Alert } from "@mantine/core";
import { IconPrinter } from "@tabler/icons-react";
import { useApi } from "../../shared/queries.ts";
import { useWords } from "../../shared/words.tsx";

/** Polling interval, short enough to notice a printer within a minute of being plugged in. */
const pollMs = 30_000;

export function NewPrintersNotice() {
  const { say, language } = useWords();
  const { data } = useApi("GET /api/v1/discovery/printers", {
    query: { pluggedIn: true },
    refetchInterval: pollMs,
  });
  const newPrinters = data?.printers.filter(({ added }) => added === undefined) ?? [];
  if (newPrinters.length === 0) return null;
  const names = newPrinters.map(({ name, model }) =>
    model === undefined || name.includes(model) ? name : `${name} (${model})`,
  );
  return (
    <Alert role="status" mb="md" icon={<IconPrinter aria-hidden />}>
      {say("discovery.new", { n: newPrinters.length, names: new Intl.ListFormat(language).format(names) })}
    </Alert>
  );
}
