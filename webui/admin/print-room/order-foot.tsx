// The foot of an order's page: where the order is, and its one next step. What to know first is in a strip above.
import { Button, NativeSelect } from "@mantine/core";
import { IconCheck, IconPrinter } from "@tabler/icons-react";
import { type ReactNode, useState } from "react";
import type { JobView } from "#features/jobs/routes/jobs.ts";
import type { OrderView } from "#features/print-room/routes.ts";
import { useApiAction } from "#shared/actions.ts";
import { callApi } from "#shared/api.ts";
import { ActionButton } from "#shared/buttons.tsx";
import { Form, SubmitButton } from "#shared/forms/form.tsx";
import { MoneyInput } from "#shared/forms/money-input.tsx";
import { useWords } from "#shared/languages/words.tsx";
import { Bar } from "#shared/layout/bar.tsx";
import { ProblemNotice, StatusBadge } from "#shared/layout/states.tsx";
import { RestNotice } from "#shared/money/rest-notice.tsx";
import { useApi } from "#shared/queries.ts";
import { Allowed } from "../parts/permissions.tsx";
import { useMarking } from "./marking.tsx";
import { type OrderProps, progressPollMs, useRecent } from "./order-parts.tsx";
import classes from "./print-room.module.css";

export function OrderFoot({ order }: OrderProps) {
  switch (order.state) {
    case "asked":
      return <QuoteStep order={order} />;
    case "quoted":
      return <AwaitedAnswer order={order} />;
    case "accepted":
      return order.printing ? <RunningPrint order={order} /> : <PrintStep order={order} />;
    case "printed":
      return order.unfinished ? <FinishStep order={order} /> : <HandOverStep order={order} />;
    case "collected":
    case "refused":
    case "canceled":
      return null;
  }
}

const steps = ["quote", "print", "hand-over"] as const;

interface FootProps extends OrderProps {
  readonly step: (typeof steps)[number];
  /** The printer whose changes to the print are shown. */
  readonly printer?: string | undefined;
  readonly notice?: ReactNode;
  readonly error?: unknown;
  readonly children: ReactNode;
}

function Foot({ order, step, printer, notice, error, children }: FootProps) {
  const { say } = useWords();
  const warnings = [
    ...(order.away ? [say("refused.order-file-away.named", { box: order.away.box })] : []),
    ...order.warnings.flatMap((each) => ((each.printer ?? printer) === printer ? each.sentence : [])),
  ];
  const current = steps.indexOf(step);
  return (
    <div className={`${classes.foot} ${classes.unprinted}`}>
      {(warnings.length > 0 || Boolean(notice)) && (
        <div className={classes.strip} data-tone="waiting" role="note">
          {warnings.map((sentence) => (
            <p key={sentence}>{sentence}</p>
          ))}
          {notice}
        </div>
      )}
      <ProblemNotice error={error} />
      <div className={classes.next}>
        <ol className={classes.track}>
          {steps.map((each, n) => (
            <li key={each} aria-current={n === current && "step"} data-done={n < current}>
              <span aria-hidden>{n < current ? <IconCheck size={14} /> : n + 1}</span>
              {say(`orders.step.${each}`)}
            </li>
          ))}
        </ol>
        <div className={classes.acts}>{children}</div>
      </div>
    </div>
  );
}

function QuoteStep({ order }: OrderProps) {
  const { say, charges } = useWords();
  const [typed, setTyped] = useState<{ readonly price: number | undefined }>();
  const price = charges ? (typed ?? { price: order.estimate }).price : 0;
  const send = useApiAction("PUT /api/v1/orders/{order}/quote", (quoted: number) => ({
    params: { order: order.id },
    body: { price: quoted },
  }));
  return (
    <Foot order={order} step="quote" printer={order.printers[0]} error={send.error}>
      <Allowed to="orders.handle">
        <Form
          record={order.id}
          className={classes.acts}
          action={send}
          isReady={price !== undefined}
          onSubmit={() => price !== undefined && send.mutate(price)}
        >
          {charges && (
            <MoneyInput
              className={classes.inline}
              label={say(typed || order.estimate === undefined ? "orders.price" : "orders.estimate")}
              {...(!typed && price !== undefined && { suggested: price })}
              aria-required
              least={0}
              onAmount={(amount) => setTyped({ price: amount })}
            />
          )}
          <SubmitButton>{say("orders.quote")}</SubmitButton>
        </Form>
      </Allowed>
    </Foot>
  );
}

function AwaitedAnswer({ order }: OrderProps) {
  const { say, money } = useWords();
  const when = useRecent()(order.changedAt);
  return (
    <Foot order={order} step="quote" printer={order.printers[0]}>
      <StatusBadge tone="held">
        {say("orders.quote.sent", { amount: money(order.price ?? 0), name: order.name, when })}
      </StatusBadge>
    </Foot>
  );
}

/** No printer has these names. */
const otherMachine = "";
const unchosen = " ";
const pressKey = "quoin-press";

/** Never guesses, since a printer may stand in a public place and printing asks nothing more. */
function pickPrinter({ printers, printer, hasOnePrinter }: OrderView, chosen: string | null): string {
  if (printers.length === 0 || chosen === otherMachine) return otherMachine;
  const known = [chosen, printer, hasOnePrinter && printers[0]];
  return known.flatMap((name) => printers.filter((each) => each === name))[0] ?? unchosen;
}

function PrintStep({ order }: OrderProps) {
  const { say, printerName } = useWords();
  const { printers, copies, copiesDone = 0, stopped = false } = order;
  const [chosen, choose] = useState(() => localStorage.getItem(pressKey));
  const printer = pickPrinter(order, chosen);
  const params = { job: order.job };
  const release = useApiAction(
    "POST /api/v1/jobs/{job}/release",
    () => ({ params, body: { printer, ...order.resizedAt?.find((each) => each.printer === printer) } }),
    () => localStorage.setItem(pressKey, printer),
  );
  const marking = useMarking(order, "printed");
  const rest = useApi("GET /api/v1/jobs/{job}", { params, enabled: stopped }).data?.rest;
  const hint = printer === otherMachine && <p>{say("orders.mark.hint", { name: order.name })}</p>;
  return (
    <Foot
      order={order}
      step="print"
      printer={printer}
      notice={marking.notice || (stopped && rest ? <Rest job={order.job} rest={rest} /> : hint)}
      error={release.error ?? marking.error}
    >
      {stopped && (
        <StatusBadge tone="needs">
          {copiesDone > 0 ? say("orders.stopped", { n: copiesDone }) : say("order.state.stopped")}
        </StatusBadge>
      )}
      <Allowed to="orders.handle">
        <NativeSelect
          className={classes.inline}
          label={say("orders.on")}
          value={printer}
          disabled={marking.isPending}
          onChange={(event) => choose(event.currentTarget.value)}
          data={[
            ...(printer === unchosen
              ? [{ value: unchosen, label: say("portal.printer.choose"), disabled: true }]
              : []),
            ...printers.map((value) => ({ value, label: printerName(value) })),
            { value: otherMachine, label: say("orders.on.other") },
          ]}
        />
        {printer === otherMachine ? (
          <ActionButton action={marking} variant="filled">
            {say("orders.mark.printed")}
          </ActionButton>
        ) : (
          <ActionButton
            action={release}
            variant="filled"
            disabled={printer === unchosen || order.away !== undefined}
            leftSection={<IconPrinter aria-hidden />}
          >
            {say(stopped ? "orders.print.rest" : "orders.print", { n: copies - copiesDone })}
          </ActionButton>
        )}
      </Allowed>
    </Foot>
  );
}

/** Says where the rest begins. The form for another page opens by itself if the printer has not proven it. */
function Rest({ job, rest }: { readonly job: string; readonly rest: NonNullable<JobView["rest"]> }) {
  const { say } = useWords();
  const [isEditing, setEditing] = useState(false);
  return (
    <>
      <RestNotice
        rest={rest}
        isEditing={isEditing}
        choose={(body) => callApi("POST /api/v1/jobs/{job}/rest", { params: { job }, body })}
      />
      {rest.page !== undefined && !rest.suggested && !isEditing && (
        <Allowed to="orders.handle">
          <Button variant="default" size="xs" onClick={() => setEditing(true)}>
            {say("orders.rest.change")}
          </Button>
        </Allowed>
      )}
    </>
  );
}

function RunningPrint({ order }: OrderProps) {
  const { say, printerName } = useWords();
  const { copies, copiesDone } = order;
  const params = { job: order.job };
  const { data: job } = useApi("GET /api/v1/jobs/{job}", { params, refetchInterval: progressPollMs });
  const stop = useApiAction(
    "POST /api/v1/jobs/{job}/stop",
    { params },
    { toast: ({ sentence = "" }) => sentence },
  );
  const printer = printerName(order.printer ?? "");
  return (
    <Foot order={order} step="print" notice={job?.sentence && <p>{job.sentence}</p>} error={stop.error}>
      {copiesDone !== undefined && (
        <span className={classes.progress}>
          <Bar value={copiesDone} of={copies} />
        </span>
      )}
      <span role="status">
        {copiesDone === undefined
          ? say("orders.printing", { printer })
          : say("orders.printing.count", { n: copiesDone, of: copies, printer })}
      </span>
      <Allowed to="orders.handle">
        <ActionButton action={stop}>{say("job.stop")}</ActionButton>
      </Allowed>
    </Foot>
  );
}

function FinishStep({ order }: OrderProps) {
  const { say } = useWords();
  const marking = useMarking(order, "ready");
  const hint = <p>{say("orders.mark.hint", { name: order.name })}</p>;
  return (
    <Foot order={order} step="print" notice={marking.notice || hint} error={marking.error}>
      <StatusBadge tone="held">{say("order.mine.unfinished")}</StatusBadge>
      <Allowed to="orders.handle">
        <ActionButton action={marking} variant="filled">
          {say("orders.mark.ready")}
        </ActionButton>
      </Allowed>
    </Foot>
  );
}

function HandOverStep({ order }: OrderProps) {
  const { say } = useWords();
  const when = useRecent()(order.changedAt);
  const marking = useMarking(order, "collected");
  return (
    <Foot order={order} step="hand-over" notice={marking.notice} error={marking.error}>
      <StatusBadge tone={order.mailed ? "ready" : "held"}>
        {say(order.mailed ? "orders.told.mail" : "orders.told.portal", { name: order.name, when })}
      </StatusBadge>
      <Allowed to="orders.handle">
        <ActionButton action={marking} variant="filled">
          {say("orders.mark.collected")}
        </ActionButton>
      </Allowed>
    </Foot>
  );
}
