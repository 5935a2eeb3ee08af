// Proposes printers on a cable of this box that are not added yet.
import { Alert } from "@mantine/core";
import { IconPrinter } from "@tabler/icons-react";
import { useQuery } from "@tanstack/react-query";
import { ask } from "../../shared/api.ts";
import { useWords } from "../../shared/words.tsx";

/** A printer is proposed within a minute of being plugged in. */
const againMs = 30_000;

export function NewPrinters() {
  const { say, language } = useWords();
  const { data } = useQuery({
    queryKey: ["plugged-in-printers"],
    queryFn: () => ask("GET /api/v1/discovery/printers", { query: { pluggedIn: true } }),
    refetchInterval: againMs,
  });
  const fresh = data?.printers.filter(({ added }) => added === undefined) ?? [];
  if (fresh.length === 0) return null;
  const names = fresh.map(({ name, model }) =>
    model === undefined || name.includes(model) ? name : `${name} (${model})`,
  );
  return (
    <Alert role="status" mb="md" icon={<IconPrinter aria-hidden />}>
      {say("discovery.new", { n: fresh.length, names: new Intl.ListFormat(language).format(names) })}
    </Alert>
  );
}
