// Page for a visitor without an account, who first chooses the options of the documents, and then pays.
import { Button, Group, Skeleton, Text, VisuallyHidden } from "@mantine/core";
import { useLocalStorage } from "@mantine/hooks";
import { IconPlus } from "@tabler/icons-react";
import { useIsMutating, useQuery } from "@tanstack/react-query";
import { useEffect } from "react";
import type { MyJobView } from "#features/jobs/routes/my-jobs.ts";
import type { VisitBill } from "#features/people/routes/visits.ts";
import { useApiAction } from "#shared/actions.ts";
import { LongSelect } from "#shared/forms/long-select.tsx";
import { useWords } from "#shared/languages/words.tsx";
import { PageSpinner, ProblemNotice, SuccessAlert, UnreachableNotice } from "#shared/layout/states.tsx";
import { SteadyRows } from "#shared/layout/steady-rows.tsx";
import { useApi } from "#shared/queries.ts";
import { useSession } from "#shared/sign-in/session.tsx";
import {
  choosePrinter,
  formatPrinterLabel,
  listPrinters,
  useChosenPrinter,
} from "../jobs/printer-choice.tsx";
import { UnclaimedJobs, WithheldJob } from "../jobs/unclaimed-jobs.tsx";
import { meQuery } from "../me-query.ts";
import { useFilePicker } from "../upload/upload-button.tsx";
import { UploadCards } from "../upload/upload-cards.tsx";
import { VisitCheckout, VisitEnd } from "./visit-checkout.tsx";
import { VisitDocument } from "./visit-document.tsx";
import { VisitFrame } from "./visit-frame.tsx";
import { EarlierVisits, IdleHint, LeaveDevice, ReceiptButton, useVisitMemory } from "./visit-memory.tsx";
import { LeftoverCredit } from "./visit-rest.tsx";

export function VisitPage() {
  const { visit } = useSession();
  if (visit) return <VisitDocuments />;
  // This page is for guests only, so send users who have an account to the portal's home page.
  location.replace("/");
  return <PageSpinner />;
}

function VisitDocuments() {
  const { say, charges } = useWords();
  const { login } = useSession();
  const { data: me } = useQuery(meQuery);
  const { data, error } = useApi("GET /api/v1/me/jobs");
  const { data: visit } = useApi("GET /api/v1/me/visit");
  useVisitMemory();
  const picker = useFilePicker(me);
  // The browser remembers the step, so the code is there after a payment, and the next day at the desk.
  const [atCheckout, setAtCheckout] = useLocalStorage({ key: "quoin-visit-at-checkout", defaultValue: "" });
  if (error && !data) return <UnreachableNotice />;
  const waiting = data?.jobs.filter(({ held }) => held) ?? [];
  if (visit && visit.bill.documents > 0 && atCheckout === login)
    return <VisitCheckout visit={visit} jobs={waiting} back={() => setAtCheckout("")} />;
  const mayPrint = waiting.some((job) => !visit?.documents.find(({ id }) => id === job.id)?.refused);
  const addDocument = (): void => {
    setAtCheckout("");
    picker.open();
  };
  return (
    <VisitFrame
      foot={visit && waiting.length > 0 && <Total bill={visit.bill} next={() => setAtCheckout(login)} />}
    >
      <VisuallyHidden component="h1">{say("visit.documents")}</VisuallyHidden>
      {visit && visit.printed > 0 && (
        <SuccessAlert>{say("kiosk.result.pages", { n: visit.printed })}</SuccessAlert>
      )}
      <EarlierVisits isVisiting />
      <UnclaimedJobs />
      <WithheldJob />
      <UploadCards />
      {!data && <Skeleton h={96} />}
      <SteadyRows>
        {waiting.map((job) => (
          <VisitDocument
            key={job.id}
            job={job}
            priced={visit?.documents.find(({ id }) => id === job.id)}
            printer={visit?.bill.printer}
          />
        ))}
      </SteadyRows>
      {data && <LeftoverCredit credit={mayPrint ? 0 : (me?.credit ?? 0)} isAside={waiting.length > 0} />}
      <Group>
        <Button
          variant="subtle"
          size="md"
          px={0}
          leftSection={<IconPlus size={20} aria-hidden />}
          onClick={addDocument}
        >
          {say("visit.add")}
        </Button>
        {picker.field}
      </Group>
      <Text visibleFrom="sm">{say("visit.computer.hint")}</Text>
      {visit && <BilledPrinter bill={visit.bill} jobs={waiting} />}
      {charges && waiting.length === 0 && <ReceiptButton />}
      {visit && <VisitEnd visit={visit} />}
      <LeaveDevice code={visit?.code} />
      <IdleHint />
    </VisitFrame>
  );
}

function Total({ bill, next }: { readonly bill: VisitBill; readonly next: () => void }) {
  const { say, priceText } = useWords();
  const isChanging = useIsMutating() > 0;
  return (
    <>
      <Group
        justify="space-between"
        align="baseline"
        role="status"
        aria-label={say("visit.total")}
        aria-busy={isChanging}
      >
        <Text c="dimmed">{say("portal.pages", { n: bill.pages })}</Text>
        <Text fz={32} fw={600} className="figures">
          {priceText(bill.total)}
        </Text>
      </Group>
      <Button size="lg" disabled={bill.documents === 0} onClick={next}>
        {say("visit.continue")}
      </Button>
    </>
  );
}

/**
 * Lets the visitor choose a printer where that changes the bill. The page sends the choice to the box, also one
 * made by a printer's QR code, so that the cash desk asks for the same amount.
 */
function BilledPrinter({ bill, jobs }: { readonly bill: VisitBill; readonly jobs: readonly MyJobView[] }) {
  const { say, printerName } = useWords();
  const chosen = useChosenPrinter();
  const places = listPrinters(jobs).filter(({ printer }) => bill.choices.includes(printer));
  const { mutate, error } = useApiAction("PATCH /api/v1/me/visit", (printer: string) => ({
    body: { printer },
  }));
  const matters = places.length > bill.printers.length && bill.printer !== undefined;
  const wanted = matters ? places.find(({ printer }) => printer === chosen)?.printer : undefined;
  useEffect(() => {
    if (wanted !== undefined) mutate(wanted);
  }, [wanted, mutate]);
  if (!matters) return null;
  return (
    <>
      <LongSelect
        label={say("portal.printer")}
        size="md"
        value={bill.printer ?? ""}
        change={(printer) => (printer === wanted ? mutate(printer) : choosePrinter(printer))}
        data={places.map(({ printer, state }) => ({
          value: printer,
          label: formatPrinterLabel(printerName(printer), state, say),
        }))}
      />
      <ProblemNotice error={error} />
    </>
  );
}
