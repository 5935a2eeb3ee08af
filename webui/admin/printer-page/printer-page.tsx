// The page of one printer: its state, jobs, readings, copier, terminal, settings, prices and rights.
import { IconTool } from "@tabler/icons-react";
import { useQuery } from "@tanstack/react-query";
import { useLocation, useParams } from "wouter";
import type { PrinterView } from "#features/printers/routes/printers.ts";
import { useWords } from "#shared/languages/words.tsx";
import { lazySection } from "#shared/layout/lazy-section.tsx";
import { PendingPage, StatusBadge } from "#shared/layout/states.tsx";
import { useApi } from "#shared/queries.ts";
import { AsideButton } from "../parts/frame/drawer.tsx";
import { RecordTabs } from "../parts/frame/tabs.tsx";
import { useIsInReach, usePermissions, Withheld } from "../parts/permissions.tsx";
import { placesQuery, slowPollMs } from "../parts/queries.ts";
import { RecordHead } from "../parts/record.tsx";
import { unitQuery, unitTitle, unitUrl } from "../parts/unit-kinds.ts";
import { printerUrl } from "../parts/urls.ts";
import { usePrinterActions } from "../printers/printer/printer-actions.tsx";
import { PrinterCondition } from "../printers/printer/printer-condition.tsx";
import { PrinterCost } from "../printers/printer/printer-cost.tsx";
import { PrinterGroups } from "../printers/printer/printer-groups.tsx";
import { PrinterQueues } from "../printers/printer/printer-queues.tsx";
import { PrinterSettings } from "../printers/printer/printer-settings.tsx";
import { describePrinter, formatSince } from "../printers/printer/printer-state.tsx";
import { printerHistoryQuery } from "../printers/queries.ts";
import { PrinterRules } from "../who-may-what/printer-rules.tsx";
import { RightsTable } from "../who-may-what/rights.tsx";
import { PrinterReadings } from "./readings.tsx";
import { RepairRequest } from "./repair-request.tsx";
import { Rerouting } from "./rerouting.tsx";

const PrinterJobs = lazySection(() => import("./printer-jobs.tsx").then((file) => file.PrinterJobs));
const CopierRecord = lazySection(() =>
  import("../copiers/copier-record.tsx").then((file) => file.CopierRecord),
);
const PrinterTerminals = lazySection(() =>
  import("./printer-terminals.tsx").then((file) => file.PrinterTerminals),
);

export function PrinterPage() {
  const { name } = useParams<{ name: string }>();
  const { data: printer, error } = useApi("GET /api/v1/printers/{printer}", { params: { printer: name } });
  const isInReach = useIsInReach();
  if (!printer) return <PendingPage error={error} height={480} />;
  return (
    <Withheld value={isInReach(printer) ? [] : ["printers.change", "equipment.change", "local.change"]}>
      <PrinterRecord key={name} printer={printer} />
    </Withheld>
  );
}

function PrinterRecord({ printer }: { readonly printer: PrinterView }) {
  const words = useWords();
  const { say } = words;
  const may = usePermissions();
  const { buttons, outcome } = usePrinterActions(printer);
  const { name, title = name, makeModel, comment, site, color, alerts: [alert] = [] } = printer;
  const { tone, label } = describePrinter(words, printer);
  const waiting = useQuery(printerHistoryQuery(name)).data?.waiting ?? 0;
  const isStopped = alert !== undefined && alert.cause !== "supply";
  const { data: unit } = useQuery({
    ...unitQuery("site", site ?? ""),
    enabled: site !== undefined && may("people.see"),
  });
  const siteCrumbs = unit ? [{ at: unitUrl("site", unit.name), label: unitTitle(unit) }] : [];
  const kind = color !== undefined && say(color ? "printer.kind.color" : "printer.kind.black");
  return (
    <>
      <RecordHead
        crumbs={[
          { at: "/admin/devices", label: say("menu.printers") },
          { at: "/admin/printers", label: say("admin.page.printers") },
          ...siteCrumbs,
        ]}
        title={title}
        state={
          <StatusBadge tone={tone} isPill>
            {`${label} ${alert ? formatSince(words, alert) : ""}`.trim()}
          </StatusBadge>
        }
        subtitle={[kind, makeModel, !unit && site, comment].filter(Boolean).join(" · ")}
      >
        <AsideButton label={say("repair.ask")} leftSection={<IconTool aria-hidden />}>
          <RepairRequest printer={printer} site={unit ? unitTitle(unit) : site} />
        </AsideButton>
        {may("jobs.change") && <Rerouting printer={name} hasStuckJobs={isStopped && waiting > 0} />}
        {may("printers.change") && buttons}
      </RecordHead>
      {outcome}
      <PrinterTabs printer={printer} waiting={waiting} />
    </>
  );
}

function PrinterTabs({ printer, waiting }: { readonly printer: PrinterView; readonly waiting: number }) {
  const { say } = useWords();
  const may = usePermissions();
  const { name, title = name } = printer;
  const [, navigate] = useLocation();
  const { data: places = [] } = useQuery({ ...placesQuery, refetchInterval: slowPollMs });
  const copiers = places.flatMap((place) => place.copiers).filter((copier) => copier.printer === name);
  const mayPrice = may("local.change");
  const rights = (
    <>
      <PrinterGroups printer={printer} />
      <RightsTable printer={name} />
    </>
  );
  return (
    <RecordTabs
      name={title}
      tabs={[
        { key: "state", label: say("printer.tab.state"), panel: <PrinterCondition printer={printer} /> },
        may("jobs.see") && {
          key: "waiting",
          label: say("printer.tab.waiting"),
          count: waiting,
          panel: <PrinterJobs printer={name} which="waiting" />,
        },
        may("jobs.see") && {
          key: "jobs",
          label: say("printer.tab.ended"),
          panel: <PrinterJobs printer={name} which="ended" />,
        },
        { key: "readings", label: say("meter.tab"), panel: <PrinterReadings printer={name} /> },
        copiers.length > 0 && {
          key: "copier",
          label: say("devices.copier"),
          panel: copiers.map((copier) => (
            <CopierRecord key={copier.name} copier={copier} done={() => navigate(printerUrl(name))} />
          )),
        },
        may("equipment.change") && {
          key: "terminal",
          label: say("printer.tab.terminal"),
          panel: <PrinterTerminals printer={name} />,
        },
        {
          key: "settings",
          label: say("printer.tab.settings"),
          panel: <PrinterSettings printer={printer} />,
        },
        mayPrice &&
          may("money.shown") && {
            key: "cost",
            label: say("printer.tab.cost"),
            panel: <PrinterCost key={printer.price} printer={printer} />,
          },
        may("equipment.change") && {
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
  );
}
