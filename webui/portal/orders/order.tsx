// Print room order for one waiting job: the link to its form, the quote and the order's state.
import { Anchor, Button, Stack, Text } from "@mantine/core";
import { useQuery } from "@tanstack/react-query";
import { useState } from "react";
import { useLocation } from "wouter";
import type { MyJobView } from "#features/jobs/routes/my-jobs.ts";
import type { MyOrderView } from "#features/print-room/routes.ts";
import { useApiAction } from "#shared/actions.ts";
import { apiUrl } from "#shared/api.ts";
import { useFileLinks } from "#shared/file-links.tsx";
import { useWords } from "#shared/languages/words.tsx";
import { ErrorAlert, ProblemNotice, StatusBadge } from "#shared/layout/states.tsx";
import { OfferNotice } from "#shared/money/offer-notice.tsx";
import { PriceLines } from "#shared/money/price-lines.tsx";
import { apiQuery, refreshMs } from "#shared/queries.ts";
import { isWhollyOffered } from "#words/money/offered-pages.ts";
import { payerLabel } from "#words/money/purses.ts";
import { formatDueDay, nameOrderChoices } from "#words/printing/order-ticket.ts";
import { AddCreditLink } from "../credit/to-add-credit.tsx";
import { PayAnywayButton } from "../jobs/pay-anyway.tsx";
import { PayerSelect, type Purse } from "../jobs/payer-select.tsx";
import { StoppedOrder } from "./jobless-orders.tsx";
import classes from "./order.module.css";

const ordersQuery = apiQuery("GET /api/v1/me/orders", {
  refetchInterval: ({ state }) => state.data?.orders.some(({ refusals }) => refusals?.length) && refreshMs,
});

/** Link that opens the order form, shown only if the print room accepts orders. */
export function PrintRoomLink({ job }: { readonly job: MyJobView }) {
  const { say } = useWords();
  const { data } = useQuery(ordersQuery);
  const [, navigate] = useLocation();
  if (!data?.room.open) return null;
  return (
    <Anchor
      component="button"
      type="button"
      size="sm"
      mih={32}
      onClick={() => navigate(`/my/order/${job.id}`)}
    >
      {say("order.to-print-room")}
    </Anchor>
  );
}

/** Shows a job's print room order in place of its print button. */
export function JobOrder({ job }: { readonly job: MyJobView }) {
  const { data } = useQuery(ordersQuery);
  const order = data?.orders.find(({ id }) => id === job.order);
  if (order?.part) return <StoppedOrder order={order} />;
  return order ? <OrderStatus order={order} job={job} /> : null;
}

function OrderStatus({ order, job }: { readonly order: MyOrderView; readonly job: MyJobView }) {
  const words = useWords();
  const { say, language } = words;
  const { id, state, price, answer } = order;
  const [chosen, choose] = useState<Purse>();
  const purse =
    job.purses && (chosen ?? job.purse ?? (job.price === undefined ? job.purses[0]?.purse : "credit"));
  const paying = job.purses?.find((each) => each.purse === (order.purse ?? "credit"));
  // Offered pages lower only what the person pays.
  const offer = purse === undefined ? order.offer : purse === "credit" ? order.offerOnCredit : undefined;
  const due = { price: (price ?? 0) - (offer?.use.amount ?? 0), offer };
  const refusal = order.refusals?.find((each) => each.purse === (purse ?? "credit"));
  const places = job.places.filter((place) => place.price !== undefined);
  // Send the payer that is shown, so that no other can pay.
  const { mutate, error, isPending } = useApiAction(
    "PUT /api/v1/me/orders/{order}",
    (accepted: { readonly price?: number; readonly shown?: number }) => ({
      params: { order: id },
      body: { ...accepted, ...(purse ? { purse } : {}) },
    }),
  );
  return (
    <Stack gap="xs">
      <StatusBadge tone={state === "quoted" ? "waiting" : "held"}>{say(`order.mine.${state}`)}</StatusBadge>
      <OrderSummary order={order} hasFile={!job.senderSteps?.includes("assigned")} />
      {answer !== undefined && <Text size="sm">{answer}</Text>}
      {places.every(({ asksSize }) => asksSize) && places[0] && (
        <Text size="sm" fw={600}>
          {places[0].otherwise?.join(" ")}
        </Text>
      )}
      {words.charges && <Quote order={order} />}
      <OfferNotice job={due} />
      <ProblemNotice error={error} />
      {price !== undefined && <PayAnywayButton error={error} pay={(shown) => mutate({ price, shown })} />}
      {state === "quoted" && job.purses && (
        <PayerSelect purses={job.purses} hasMore={job.hasMorePurses} value={purse} choose={choose} />
      )}
      {state === "accepted" && paying && (
        <Text size="sm">{say("payer.note", { payer: payerLabel(language, paying) })}</Text>
      )}
      {refusal && <ErrorAlert>{refusal.sentence}</ErrorAlert>}
      {refusal?.whereToPay && <AddCreditLink otherwise={<Text size="sm">{refusal.whereToPay}</Text>} />}
      {state === "quoted" && price !== undefined && (
        <Button
          size="md"
          disabled={refusal !== undefined}
          className="figures"
          loading={isPending}
          onClick={() => mutate({ price, shown: due.price })}
        >
          {isWhollyOffered(due)
            ? say("offer.accept")
            : say("order.accept", { amount: words.money(due.price) })}
        </Button>
      )}
      <Button variant="subtle" disabled={isPending} onClick={() => mutate({})}>
        {say("order.cancel")}
      </Button>
    </Stack>
  );
}

/** Says what was ordered and for when, with a link to the file that the print room gets. */
function OrderSummary({ order, hasFile }: { readonly order: MyOrderView; readonly hasFile: boolean }) {
  const { say, language } = useWords();
  const { linkTo, error } = useFileLinks();
  const { ticket, due, number } = order;
  const { size, color, booklet, paper, finishing } = nameOrderChoices(language, order);
  const sides = ticket && say(ticket.sides === "one-sided" ? "portal.one-sided" : "portal.two-sided");
  const numbered = number !== undefined && say("order.number", { number: String(number) });
  return (
    <div className={classes.summary}>
      <p>{[numbered, size, paper, color, booklet || sides, finishing].filter(Boolean).join(" · ")}</p>
      {due && <p>{say("order.for", { day: formatDueDay(language, due, Date.now()) })}</p>}
      {hasFile && (
        <Anchor
          inherit
          display="inline-block"
          py={10}
          {...linkTo(apiUrl("GET /api/v1/me/orders/{order}/file", { order: order.id }))}
        >
          {say("order.download")}
        </Anchor>
      )}
      <ProblemNotice error={error} />
    </div>
  );
}

function Quote({ order: { price, breakdown } }: { readonly order: MyOrderView }) {
  const { say, money, count } = useWords();
  if (price === undefined) return null;
  return (
    <>
      {breakdown && (
        <div className={classes.part}>
          <PriceLines lines={breakdown.lines} refunded={undefined} />
          {breakdown.surcharges.map(({ name, count: n, unitPrice, amount }) => (
            <Text key={`${name} ${n}`} size="sm" className="figures">
              {say("order.surcharge", {
                name,
                count: count(n),
                price: money(unitPrice),
                amount: money(amount),
              })}
            </Text>
          ))}
        </div>
      )}
      <div className={`${classes.part} ${classes.line}`}>
        <span>{say("order.total")}</span>
        <strong>{money(price)}</strong>
      </div>
    </>
  );
}
