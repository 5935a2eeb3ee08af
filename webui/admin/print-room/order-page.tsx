// The page of one order: its pages and file, its whole ticket, and its next step.
import { Button, Group, Menu, UnstyledButton } from "@mantine/core";
import { IconDownload, IconFileText } from "@tabler/icons-react";
import { useState } from "react";
import { useParams } from "wouter";
import type { OrderView } from "#features/print-room/routes.ts";
import { useApiAction } from "#shared/actions.ts";
import { apiUrl } from "#shared/api.ts";
import { FileButton } from "#shared/file-links.tsx";
import { useFields } from "#shared/forms/fields.ts";
import { Form, FormFoot } from "#shared/forms/form.tsx";
import { MoneyInput } from "#shared/forms/money-input.tsx";
import { useWords, type Words } from "#shared/languages/words.tsx";
import { EmptyState } from "#shared/layout/empty.tsx";
import { Hint, PendingPage, StatusBadge } from "#shared/layout/states.tsx";
import { maxLengthOf } from "#shared/limits.ts";
import { toUpperStart } from "#words/format.ts";
import { purseLabel } from "#words/money/purses.ts";
import { formatDueDay, nameOrderChoices } from "#words/printing/order-ticket.ts";
import { Facts } from "../parts/facts.tsx";
import { Aside, useAside } from "../parts/frame/drawer.tsx";
import { TextareaField } from "../parts/inputs/textarea-field.tsx";
import { usePermissions } from "../parts/permissions.tsx";
import { MoreMenu, RecordHead } from "../parts/record.tsx";
import { OrderFoot } from "./order-foot.tsx";
import { ConfidentialMark, DueBadge, OrderedPage, type OrderProps, useOrders } from "./order-parts.tsx";
import classes from "./print-room.module.css";

export function OrderPage() {
  const { say } = useWords();
  const { order: id } = useParams<{ order: string }>();
  const { data, error } = useOrders();
  const aside = useAside();
  const mayChange = usePermissions()("orders.handle");
  if (!data) return <PendingPage error={error} />;
  const order = data.orders.find((each) => each.id === id);
  const crumbs = [{ at: "/admin/orders", label: say("menu.orders") }];
  if (!order) return <RecordHead crumbs={crumbs} title={say("orders.gone")} />;
  const mayQuote = mayChange && (order.state === "asked" || order.state === "quoted");
  const mayEndRest = mayChange && order.stopped === true;
  const isQuoting = mayQuote && aside.open === "quote";
  const refuseLabel = say(order.stopped ? "orders.end-rest" : "orders.refuse");
  return (
    <div className={classes.page}>
      <RecordHead
        crumbs={crumbs}
        title={order.title || say("portal.untitled")}
        state={
          <>
            {order.number !== undefined && (
              <span className={classes.quiet}>{say("order.number", { number: String(order.number) })}</span>
            )}
            <span className={classes.unprinted}>
              <DueBadge order={order} isPill />
            </span>
            <ConfidentialMark order={order} />
          </>
        }
      >
        <MoreMenu>
          <Menu.Item onClick={() => window.print()}>{say("orders.print-ticket")}</Menu.Item>
          {mayQuote && <Menu.Item onClick={() => aside.show("quote")}>{say("orders.quote.more")}</Menu.Item>}
          {(mayQuote || mayEndRest) && (
            <Menu.Item onClick={() => aside.show("refuse")}>{refuseLabel}</Menu.Item>
          )}
        </MoreMenu>
      </RecordHead>
      <div className={classes.columns}>
        <Proof key={order.id} order={order} />
        <Ticket order={order} />
      </div>
      <OrderFoot key={`${order.id} ${order.state}`} order={order} />
      <Aside title={isQuoting ? say("orders.quote.more") : refuseLabel} close={aside.close}>
        {(isQuoting || ((mayQuote || mayEndRest) && aside.open === "refuse")) && (
          <AnswerForm order={order} refusal={isQuoting ? undefined : refuseLabel} done={aside.close} />
        )}
      </Aside>
    </div>
  );
}

interface AnswerFormProps extends OrderProps {
  /** The label of the button, if the answer is a refusal. */
  readonly refusal: string | undefined;
  readonly done: () => void;
}

/** A quote or a refusal, with a message to the order's owner. */
function AnswerForm({ order, refusal, done }: AnswerFormProps) {
  const { say, charges } = useWords();
  const form = useFields({
    amount: order.price ?? order.estimate ?? (charges ? undefined : 0),
    answer: refusal ? "" : (order.answer ?? ""),
  });
  const { amount, answer } = form.values;
  const price = refusal ? undefined : amount;
  const send = useApiAction(
    "PUT /api/v1/orders/{order}/quote",
    { params: { order: order.id }, body: { answer, ...(price !== undefined && { price }) } },
    done,
  );
  return (
    <Form record={[order.id, refusal]} action={send} isReady={refusal !== undefined || price !== undefined}>
      {charges && !refusal && (
        <MoneyInput
          label={say("orders.price")}
          first={amount}
          aria-required
          least={0}
          onAmount={form.set("amount")}
        />
      )}
      <TextareaField
        label={say("orders.answer")}
        {...form.bind("answer")}
        maxLength={maxLengthOf("PUT /api/v1/orders/{order}/quote", "answer")}
        autosize
      />
      <FormFoot label={refusal ?? say("orders.quote")} />
    </Form>
  );
}

/** Each picture is drawn when it is asked for, so only some are shown at once. */
const pagesAtOnce = 12;

function Proof({ order }: OrderProps) {
  const { say, fileSize } = useWords();
  const [page, setPage] = useState(1);
  const { file, away, state } = order;
  if (!file) {
    const isOpen = state === "asked" || state === "quoted" || state === "accepted";
    return (
      <div className={classes.unprinted}>
        <EmptyState title={say("orders.no-pages")}>
          {say(isOpen ? "orders.no-pages.role" : "orders.no-pages.ended")}
        </EmptyState>
      </div>
    );
  }
  const pages = file.pagePictures && !away ? file.pages : 0;
  const first = page - ((page - 1) % pagesAtOnce);
  const shown = Array.from({ length: Math.min(pagesAtOnce, pages - first + 1) }, (_, n) => first + n);
  const turn = (label: string, to: number) => (
    <Button size="compact-xs" variant="subtle" disabled={to < 1 || to > pages} onClick={() => setPage(to)}>
      {label}
    </Button>
  );
  return (
    <div className={`${classes.proof} ${classes.unprinted}`}>
      <OrderedPage order={order} page={page} size="large" alt={say("portal.pages.one", { page })} />
      {pages > 1 && (
        <div className={classes.pages}>
          <div>
            {shown.map((each) => (
              <UnstyledButton
                key={each}
                aria-label={say("portal.pages.one", { page: each })}
                aria-current={each === page}
                onClick={() => setPage(each)}
              >
                <OrderedPage order={order} page={each} />
                {each}
              </UnstyledButton>
            ))}
          </div>
          {pages > pagesAtOnce && (
            <Group gap={0} justify="center">
              {turn(say("orders.pages.before"), first - pagesAtOnce)}
              {turn(say("orders.pages.after"), first + pagesAtOnce)}
            </Group>
          )}
        </div>
      )}
      <div className={classes.file}>
        <IconFileText size={16} aria-hidden />
        <b dir="auto">{file.name}</b>
        <span
          className={classes.quiet}
        >{`${say("portal.pages", { n: file.pages })} · ${fileSize(file.bytes)}`}</span>
        <Download order={order} />
      </div>
    </div>
  );
}

/** The file is the document as it was sent, so the choices that another machine needs are named beside it. */
function Download({ order }: OrderProps) {
  const { say, language } = useWords();
  const { colorPages, sides, layout = "1", ranges } = order.ticket ?? {};
  const choices = [
    ranges && `${say("orders.ranges")} ${ranges}`,
    colorPages === 0 && say("order.black"),
    sides && say(`orders.sides.${sides}`),
    layout === "booklet"
      ? say("ticket.layout.booklet")
      : layout !== "1" && `${say("ticket.layout")} ${layout}`,
    ...nameOrderChoices(language, order).others.map((choice) => choice.join(" ")),
  ].filter(Boolean);
  return (
    <>
      {order.away ? (
        <Button variant="default" disabled leftSection={<IconDownload size={18} aria-hidden />}>
          {say("order.download")}
        </Button>
      ) : (
        <FileButton href={apiUrl("GET /api/v1/orders/{order}/file", { order: order.id })}>
          {say("order.download")}
        </FileButton>
      )}
      {choices.length > 0 && <p>{say("orders.file.whole", { choices: choices.join(" · ") })}</p>}
    </>
  );
}

/** Lists how an order is printed. The usual choices are named even at their default, so that none has to be guessed. */
function listChoices({ say, language }: Words, order: OrderView): [string, string | undefined][] {
  const { size, color, paper, finishing, others } = nameOrderChoices(language, order);
  const { pages = 0, colorPages = 0, sides, layout = "1", ranges } = order.ticket ?? {};
  const colored = colorPages > 0 && colorPages < pages ? say("orders.color.some", { n: colorPages }) : color;
  return [
    [say("portal.color"), order.colorEstimated ? `${colored}. ${say("job.color-estimated")}` : colored],
    [say("orders.sides"), sides && say(`orders.sides.${sides}`)],
    [say("orders.size"), size],
    [say("orders.paper"), paper || say("order.paper.usual")],
    [say("order.finishing"), finishing || say("order.binding.none")],
    [
      say("ticket.layout"),
      layout === "1" ? undefined : layout === "booklet" ? say("ticket.layout.booklet") : layout,
    ],
    [say("orders.ranges"), ranges],
    ...others,
  ];
}

function Ticket({ order }: OrderProps) {
  const words = useWords();
  // The ticket is also read on paper, where "2 min ago" says nothing.
  const { say, language, money, charges, moment } = words;
  const { copies, ticket, due, name, state, price, part, note, answer } = order;
  const isPaid = charges && (["accepted", "printed", "collected"].includes(state) || part !== undefined);
  return (
    <div className={classes.ticket}>
      <h2>{say("portal.copies-of", { n: copies })}</h2>
      {ticket && (
        <Hint>
          {say("orders.volume", {
            pages: say("portal.pages", { n: ticket.pages }),
            n: ticket.sheets,
          })}
        </Hint>
      )}
      <Facts facts={listChoices(words, order)} />
      <Facts
        facts={[
          [
            say("orders.due"),
            due ? toUpperStart(formatDueDay(language, due, Date.now())) : say("orders.due.none"),
          ],
          [
            say("orders.asked-by"),
            <>
              {name} <span className={classes.quiet}>{moment(order.at)}</span>
            </>,
          ],
          [say("orders.sent-from"), order.sentFrom],
          [
            say("payer.label"),
            isPaid
              ? toUpperStart(purseLabel(language, order.purse ?? "credit", order.purseTitle))
              : undefined,
          ],
          [
            say("orders.price"),
            price === undefined || !charges ? undefined : (
              <>
                {money(price)}{" "}
                {state === "accepted" && (
                  <StatusBadge tone="ready">
                    {say("orders.accepted", { when: moment(order.changedAt) })}
                  </StatusBadge>
                )}
              </>
            ),
          ],
          [
            say("orders.part"),
            part && say("orders.part.charged", { n: part.impressions, amount: money(part.charged) }),
          ],
          [say("orders.answer"), answer],
        ]}
      />
      {note && (
        <blockquote dir="auto">
          <Hint>{say("orders.note")}</Hint>
          {note}
        </blockquote>
      )}
    </div>
  );
}
