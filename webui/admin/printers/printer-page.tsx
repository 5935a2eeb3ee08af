// The page of one printer: its state and history, its settings, and its prices, queues, rights and rules.
import { Button, Skeleton } from "@mantine/core";
import { useQuery } from "@tanstack/react-query";
import { Link, useParams } from "wouter";
import type { PrinterView } from "../../../daemon/features/printers/routes/printers.ts";
import { callApi } from "../../shared/api.ts";
import { StatusBadge } from "../../shared/states.tsx";
import { useWords } from "../../shared/words.tsx";
import { PrinterRules } from "../limits/printer-rules.tsx";
import { RightsTable } from "../limits/rights.tsx";
import { PrinterReadings } from "../meters/readings.tsx";
import { LoadError } from "../parts/load-error.tsx";
import { usePermissions } from "../parts/permissions.tsx";
import { RecordHead } from "../parts/record.tsx";
import { RecordTabs } from "../parts/tabs.tsx";
import { usePrinterActions } from "./printer-actions.tsx";
import { PrinterCondition } from "./printer-condition.tsx";
import { PrinterCost } from "./printer-cost.tsx";
import { PrinterGroups } from "./printer-groups.tsx";
import { PrinterQueues } from "./printer-queues.tsx";
import { PrinterSettings } from "./printer-settings.tsx";
import { describePrinter, formatSince } from "./printer-state.tsx";

export function PrinterPage() {
  const { name = "" } = useParams<{ name: string }>();
  const {
    data: printer,
    error,
    refetch,
  } = useQuery({
    queryKey: ["printers", name],
    queryFn: () => callApi("GET /api/v1/printers/{printer}", { params: { printer: name } }),
  });
  if (!printer)
    return error ? <LoadError error={error} again={() => void refetch()} /> : <Skeleton h={480} />;
  return <PrinterRecord key={name} printer={printer} />;
}

function PrinterRecord({ printer }: { readonly printer: PrinterView }) {
  const words = useWords();
  const { say } = words;
  const may = usePermissions();
  const { buttons, outcome } = usePrinterActions(printer);
  const { name, title = name, makeModel, comment, alerts: [alert] = [] } = printer;
  const { tone, label } = describePrinter(words, printer);
  const mayPrice = may("prices.change");
  const rights = (
    <>
      <PrinterGroups printer={printer} />
      <RightsTable printer={name} />
    </>
  );
  return (
    <>
      <RecordHead
        crumbs={[{ at: "/admin/printers", label: say("admin.page.printers") }]}
        title={title}
        state={
          <StatusBadge tone={tone} isPill>
            {`${label} ${alert ? formatSince(words, alert) : ""}`.trim()}
          </StatusBadge>
        }
        subtitle={[makeModel, comment].filter(Boolean).join(" · ")}
      >
        {may("jobs.see") && (
          <Button
            component={Link}
            href={`/admin/jobs/ended?${new URLSearchParams({ printer: name })}`}
            variant="subtle"
          >
            {say("printer.jobs")}
          </Button>
        )}
        {may("printers.change") && buttons}
      </RecordHead>
      {outcome}
      <RecordTabs
        name={title}
        tabs={[
          { key: "state", label: say("printer.tab.state"), panel: <PrinterCondition printer={printer} /> },
          { key: "readings", label: say("meter.tab"), panel: <PrinterReadings printer={name} /> },
          {
            key: "settings",
            label: say("printer.tab.settings"),
            panel: <PrinterSettings printer={printer} />,
          },
          mayPrice && {
            key: "cost",
            label: say("printer.tab.cost"),
            panel: <PrinterCost key={printer.price} printer={printer} />,
          },
          may("printers.change") && {
            key: "compatibility",
            label: say("printer.tab.compatibility"),
            panel: <PrinterQueues printer={printer} />,
          },
          mayPrice && { key: "rights", label: say("printer.tab.rights"), panel: rights },
          mayPrice && {
            key: "rules",
            label: say("printer.tab.rules"),
            panel: <PrinterRules printer={name} />,
          },
        ]}
      />
    </>
  );
}
