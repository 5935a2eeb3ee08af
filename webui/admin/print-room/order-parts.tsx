// What the board and an order's page share: the orders, their pictures, and the badge of how urgent one is.
import { IconFileText, IconLock } from "@tabler/icons-react";
import { useState } from "react";
import type { OrderView } from "#features/print-room/routes.ts";
import { apiUrl } from "#shared/api.ts";
import { useWords, useZone } from "#shared/languages/words.tsx";
import { StatusBadge } from "#shared/layout/states.tsx";
import type { Tone } from "#shared/layout/theme.ts";
import { useApi } from "#shared/queries.ts";
import { dayMs } from "#shared/time-units.ts";
import { formatLocalTime } from "#shared/time-zone.ts";
import { orderStateKeyOf } from "#words/printing/order-state.ts";
import { formatDueDay } from "#words/printing/order-ticket.ts";
import { formatRecent } from "#words/recent.ts";
import classes from "./print-room.module.css";

export interface OrderProps {
  readonly order: OrderView;
}

/** A print's progress and a box's return change no record, so the box does not announce them. */
export const progressPollMs = 3_000;

export const useOrders = () =>
  useApi("GET /api/v1/orders", {
    refetchInterval: ({ state }) =>
      state.data?.orders.some(({ printing, away }) => printing || away) && progressPollMs,
  });

/** An order's state, which tells a printed order that is ready from one that awaits work by hand. */
export const stageOf = ({ state, unfinished }: OrderView) => (unfinished ? "unfinished" : state);

export const orderUrl = ({ id }: OrderView): string => `/admin/orders/${id}`;

/** Returns a function that words a past time, as in "yesterday, 16:25". */
export function useRecent(): (at: number) => string {
  const { language } = useWords();
  const zone = useZone();
  return (at) => formatRecent(language, at, Math.max(Date.now(), at), zone);
}

interface PageProps extends OrderProps {
  /** Without a page, a blank sheet is drawn. */
  readonly page: number | undefined;
  readonly size?: "small" | "large";
  readonly alt?: string;
}

export function OrderedPage({ order, page, size = "small", alt = "" }: PageProps) {
  const [failed, setFailed] = useState<string>();
  const src = apiUrl("GET /api/v1/orders/{order}/picture", { order: order.id }, { page, size });
  return (
    <span className={classes.paper} data-size={size} data-black={order.ticket?.colorPages === 0}>
      {page !== undefined && order.file?.picture && !order.away && failed !== src ? (
        <img src={src} alt={alt} loading="lazy" onError={() => setFailed(src)} />
      ) : (
        <IconFileText aria-hidden stroke={1.3} size={24} />
      )}
    </span>
  );
}

export function ConfidentialMark({ order }: OrderProps) {
  const { say } = useWords();
  if (!order.file?.confidential) return null;
  return (
    <span className={classes.mark}>
      <IconLock size={16} aria-hidden />
      {say("orders.confidential")}
    </span>
  );
}

export function DueBadge({ order, isPill = false }: OrderProps & { readonly isPill?: boolean }) {
  const { say, language } = useWords();
  const zone = useZone();
  const badge = (tone: Tone, text: string) => (
    <StatusBadge tone={tone} isPill={isPill}>
      {text}
    </StatusBadge>
  );
  if (!["asked", "quoted", "accepted", "unfinished"].includes(stageOf(order)))
    return badge(order.state === "printed" ? "ready" : "held", say(orderStateKeyOf(order)));
  if (order.due === undefined) return null;
  const days = (Date.parse(order.due) - Date.parse(formatLocalTime(zone, Date.now()).slice(0, 10))) / dayMs;
  if (days < 0) return badge("needs", say("orders.due.late"));
  if (days < 2) return badge("waiting", say(days === 0 ? "orders.due.today" : "orders.due.tomorrow"));
  const text = say("orders.due.on", { day: formatDueDay(language, order.due, Date.now()) });
  return isPill ? badge("held", text) : <span className={classes.quiet}>{text}</span>;
}
