// The visitor's last step: the amount and the ways to pay it, then the code and the printers that take it.
import { Button, Divider, Stack, Text, Title } from "@mantine/core";
import { IconChevronLeft, IconCircleCheck } from "@tabler/icons-react";
import type { MyJobView } from "#features/jobs/routes/my-jobs.ts";
import type { VisitView } from "#features/people/routes/visits.ts";
import { useWords } from "#shared/languages/words.tsx";
import { Hint } from "#shared/layout/states.tsx";
import { listPrinters, toKnownPrinterState } from "../jobs/printer-choice.tsx";
import { UnclaimedJobs, WithheldJob } from "../jobs/unclaimed-jobs.tsx";
import classes from "./visit.module.css";
import { DocumentSummary } from "./visit-document.tsx";
import { VisitFrame } from "./visit-frame.tsx";
import { EarlierVisits, IdleHint, LeaveDevice, ReceiptButton } from "./visit-memory.tsx";
import { VisitPayment } from "./visit-payment.tsx";
import { LeftoverCredit, Overpayment } from "./visit-rest.tsx";

interface Props {
  readonly visit: VisitView;
  readonly jobs: readonly MyJobView[];
  readonly back: () => void;
}

export function VisitCheckout({ visit, jobs, back }: Props) {
  const { say, money, priceText, charges, printerName } = useWords();
  const { due, total, printer, printers } = visit.bill;
  const isPaid = due === 0;
  const documents = jobs.map((job) => (
    <DocumentSummary
      key={job.id}
      job={job}
      priced={visit.documents.find(({ id }) => id === job.id)}
      printer={printer}
    />
  ));
  return (
    <VisitFrame
      back={
        <Button
          variant="subtle"
          size="md"
          px={0}
          leftSection={<IconChevronLeft size={20} aria-hidden />}
          onClick={back}
        >
          {say("visit.options")}
        </Button>
      }
    >
      <EarlierVisits isVisiting />
      <UnclaimedJobs />
      <WithheldJob />
      <Stack gap={0} align={isPaid ? "center" : "start"} aria-live="polite">
        {isPaid && <IconCircleCheck size={56} stroke={1.3} color="var(--quoin-ready)" aria-hidden />}
        <Title order={1} size="h5">
          {say(isPaid ? "visit.paid" : "visit.to-pay")}
        </Title>
        <Text fz={44} fw={600} lh={1.2} className="figures">
          {priceText(isPaid ? total : due)}
        </Text>
        {!isPaid && due < total && (
          <Text>{say("visit.paid.part", { paid: money(total - due), total: money(total) })}</Text>
        )}
      </Stack>
      {!isPaid && (
        <>
          {documents}
          <VisitPayment missing={due} />
          <Divider />
        </>
      )}
      <section className={classes.ticket} data-paid={isPaid} aria-label={say("visit.code")}>
        <Text>{say("visit.code")}</Text>
        <CodeDigits code={visit.code} />
        <Text>{say(isPaid ? "visit.code.type" : `visit.pay.${visit.payAt}`)}</Text>
      </section>
      {isPaid && <Overpayment total={total} />}
      <VisitEnd visit={visit} />
      <LeftoverCredit credit={0} isAside />
      <div>
        {listPrinters(jobs)
          .filter((each) => printers.includes(each.printer))
          .map((each) => (
            <div key={each.printer} className={classes.row}>
              <Text fw={600}>{printerName(each.printer)}</Text>
              {say(`printer.${toKnownPrinterState(each.state)}`)}
            </div>
          ))}
      </div>
      {isPaid && documents}
      {charges && <ReceiptButton />}
      {charges && total > 0 && isPaid && <Hint ta="center">{say("visit.unused")}</Hint>}
      <LeaveDevice />
      <IdleHint />
    </VisitFrame>
  );
}

/** Shows a code in two halves, which are easier to read aloud and to type. */
function CodeDigits({ code }: Pick<VisitView, "code">) {
  const half = Math.ceil(code.length / 2);
  return (
    <div className={`${classes.code} figures`}>
      <span>{code.slice(0, half)}</span>
      <span>{code.slice(half)}</span>
    </div>
  );
}

export function VisitEnd({ visit }: Pick<Props, "visit">) {
  const { say, moment } = useWords();
  return <Hint ta="center">{say("visit.ends", { at: moment(visit.endsAt) })}</Hint>;
}
