// The print room's board: the orders to price, to print and to hand over, the most urgent first.
import { Menu } from "@mantine/core";
import { IconMessage } from "@tabler/icons-react";
import { Link } from "wouter";
import type { OrderView } from "#features/print-room/routes.ts";
import { SearchField } from "#shared/forms/form.tsx";
import { useWords, type Words } from "#shared/languages/words.tsx";
import { EmptyState } from "#shared/layout/empty.tsx";
import { PendingPage, StatusBadge } from "#shared/layout/states.tsx";
import { SteadyRows } from "#shared/layout/steady-rows.tsx";
import { PageLink } from "#shared/links.tsx";
import { useApi } from "#shared/queries.ts";
import { type Column, DataTable } from "#shared/tables/table.tsx";
import { useTableView } from "#shared/tables/table-view.ts";
import { createOrderSearch } from "#words/printing/order-search.ts";
import { orderStateKeyOf } from "#words/printing/order-state.ts";
import { nameOrderChoices } from "#words/printing/order-ticket.ts";
import { Aside, useAside } from "../parts/frame/drawer.tsx";
import { PageHead } from "../parts/frame/page-head.tsx";
import { Count } from "../parts/marks.tsx";
import { Allowed } from "../parts/permissions.tsx";
import { MoreMenu } from "../parts/record.tsx";
import {
  ConfidentialMark,
  DueBadge,
  OrderedPage,
  type OrderProps,
  orderUrl,
  stageOf,
  useOrders,
  useRecent,
} from "./order-parts.tsx";
import classes from "./print-room.module.css";
import { PrintRoomForm } from "./print-room-form.tsx";

export function OrdersPage() {
  const { say } = useWords();
  const aside = useAside();
  const { filter, setFilter } = useTableView();
  const { data, error } = useOrders();
  const { data: room } = useApi("GET /api/v1/print-room");
  const found = data?.orders.filter(createOrderSearch(filter).matches);
  const isUnused = data?.orders.length === 0 && room?.open === false;
  return (
    <>
      <PageHead>
        <SearchField
          className={classes.search}
          placeholder={say("orders.search")}
          value={filter}
          change={setFilter}
        />
        <MoreMenu>
          <Allowed to="prices.change">
            <Menu.Item onClick={aside.add}>{say("orders.offer")}</Menu.Item>
          </Allowed>
          <Menu.Item onClick={() => aside.show("past")}>{say("orders.past")}</Menu.Item>
        </MoreMenu>
      </PageHead>
      {!found && <PendingPage error={error} />}
      {isUnused && (
        <EmptyState title={say("orders.none")}>
          {say("orders.none.hint")}{" "}
          <Allowed to="prices.change">
            <PageLink href="/admin/orders?add=1" underline="always">
              {say("orders.offer")}
            </PageLink>
          </Allowed>
        </EmptyState>
      )}
      {found && !isUnused && <Board orders={found} />}
      <Aside title={say("orders.past")} opened={aside.open === "past"} close={aside.close} size={860}>
        <DataTable
          columns={buildPastColumns}
          rows={data?.orders.filter(({ state }) => ["collected", "refused", "canceled"].includes(state))}
          error={error}
          keyOf={({ id }) => id}
          empty="orders.past.none"
        />
      </Aside>
      <Aside title={say("orders.offer")} opened={aside.adding} close={aside.close}>
        <PrintRoomForm done={aside.close} />
      </Aside>
    </>
  );
}

/** A print that has begun comes first, then the day on which an order is needed, then its age. */
const byUrgency = (a: OrderView, b: OrderView): number =>
  Number(hasBegun(b)) - Number(hasBegun(a)) || (a.due ?? "9").localeCompare(b.due ?? "9") || a.at - b.at;

const hasBegun = ({ printing, stopped }: OrderView): boolean => Boolean(printing ?? stopped);

/** The orders that a column lists below its own. */
const lowerStages = { asked: "quoted", accepted: "unfinished", printed: undefined } as const;

function Board({ orders }: { readonly orders: readonly OrderView[] }) {
  const { say } = useWords();
  const inState = (wanted: ReturnType<typeof stageOf> | undefined) =>
    orders.filter((order) => stageOf(order) === wanted).sort(byUrgency);
  return (
    <div className={classes.board}>
      {(["asked", "accepted", "printed"] as const).map((state) => {
        const listed = inState(state);
        const lowerStage = lowerStages[state];
        const lower = inState(lowerStage);
        return (
          <section key={state} aria-label={say(`orders.column.${state}`)}>
            <h2>
              {say(`orders.column.${state}`)} <Count value={listed.length} />
            </h2>
            <SteadyRows>
              {listed.map((order) => (
                <OrderCard key={order.id} order={order} />
              ))}
            </SteadyRows>
            {lowerStage && lower.length > 0 && (
              <p className={classes.quiet}>{say(`orders.column.${lowerStage}`)}</p>
            )}
            <SteadyRows>
              {lower.map((order) => (
                <OrderCard key={order.id} order={order} />
              ))}
            </SteadyRows>
          </section>
        );
      })}
    </div>
  );
}

function OrderCard({ order }: OrderProps) {
  const { say, language, priceText } = useWords();
  const { title, name, number, copies, price, file } = order;
  const { size, color, booklet, paper, finishing } = nameOrderChoices(language, order);
  const numbered = number !== undefined && say("order.number", { number: String(number) });
  const choices = [
    say("orders.copies.short", { n: copies }),
    `${size} ${color.toLowerCase()}`.trim(),
    booklet,
    paper,
    finishing,
  ];
  return (
    <Link href={orderUrl(order)} className={classes.card} data-state={order.state}>
      <OrderedPage order={order} page={file?.confidential ? undefined : 1} />
      <div>
        <h3 dir="auto">{title || say("portal.untitled")}</h3>
        <p>{[name, order.sentFrom, numbered].filter(Boolean).join(" · ")}</p>
        <p>{choices.filter(Boolean).join(" · ")}</p>
        <div className={classes.standing}>
          <ConfidentialMark order={order} />
          {order.note && (
            <span className={classes.mark}>
              <IconMessage size={16} aria-hidden />
              {say("orders.note")}
            </span>
          )}
        </div>
        <div className={classes.standing}>
          {stageOf(order) !== "printed" && <DueBadge order={order} />}
          <Standing order={order} />
          {price !== undefined && <b className="figures">{priceText(price)}</b>}
        </div>
      </div>
    </Link>
  );
}

function Standing({ order }: OrderProps) {
  const { say } = useWords();
  const when = useRecent()(order.changedAt);
  const { state, printing, stopped, away, copiesDone: done, copies: n } = order;
  if (stageOf(order) === "printed")
    return <StatusBadge tone="ready">{say("orders.ready-since", { when })}</StatusBadge>;
  if (state === "quoted") return <StatusBadge tone="held">{say("orders.sent", { when })}</StatusBadge>;
  if (printing || stopped)
    return (
      <StatusBadge tone={stopped ? "needs" : "held"}>
        {done === undefined ? say(orderStateKeyOf(order)) : say("orders.done", { done, n })}
      </StatusBadge>
    );
  return away ? <StatusBadge tone="cutoff">{say("orders.away.short")}</StatusBadge> : null;
}

const buildPastColumns = ({ say }: Words): Column<OrderView>[] => [
  {
    key: "title",
    head: say("orders.document"),
    text: ({ title }) => title || say("portal.untitled"),
    link: orderUrl,
  },
  { key: "number", head: say("orders.number"), text: ({ number }) => String(number ?? "") },
  { key: "copies", head: say("portal.copies"), text: ({ copies }) => String(copies) },
  { key: "name", head: say("payments.person") },
  { key: "at", head: say("payments.at"), time: ({ changedAt }) => changedAt },
  { key: "state", head: say("payments.state"), text: (order) => say(orderStateKeyOf(order)) },
  { key: "price", head: say("payments.amount"), amount: ({ price }) => price, ifCharging: true },
];
