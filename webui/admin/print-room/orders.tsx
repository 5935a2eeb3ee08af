// Print room page. It lists the orders that staff must price, print or hand over. It also has the form for
// the papers and bindings that the print room offers.
import { Button, Group, Stack, Text } from "@mantine/core";
import type { OrderView } from "#features/print-room/routes.ts";
import { useApiAction } from "#shared/actions.ts";
import { callApi } from "#shared/api.ts";
import { ActionButton, ActionRow } from "#shared/buttons.tsx";
import { useFields } from "#shared/forms/fields.ts";
import { MoneyInput } from "#shared/forms/money-input.tsx";
import { useWords, type Words } from "#shared/languages/words.tsx";
import { Hint, ProblemNotice } from "#shared/layout/states.tsx";
import type { Tone } from "#shared/layout/theme.ts";
import { maxLengthOf } from "#shared/limits.ts";
import { RestNotice } from "#shared/money/rest-notice.tsx";
import { useApi } from "#shared/queries.ts";
import { type Column, DataTable } from "#shared/tables/table.tsx";
import { orderStateKeyOf } from "#words/printing/order-state.ts";
import { StopJobButton } from "../jobs/job-drawer.tsx";
import { Facts } from "../parts/facts.tsx";
import { Aside, drawerUrl, useAside } from "../parts/frame/drawer.tsx";
import { PageHead } from "../parts/frame/page-head.tsx";
import { TextareaField } from "../parts/inputs/textarea-field.tsx";
import { Allowed } from "../parts/permissions.tsx";
import { PrintRoomForm } from "./print-room-form.tsx";

export function OrdersPage() {
  const { say } = useWords();
  const aside = useAside();
  const { data, error } = useApi("GET /api/v1/orders");
  const selected = data?.orders.find(({ id }) => id === aside.open);
  return (
    <>
      <PageHead hint={say("orders.hint")}>
        <Allowed to="prices.change">
          <Button variant="default" onClick={aside.add}>
            {say("orders.offer")}
          </Button>
        </Allowed>
      </PageHead>
      <DataTable
        columns={buildColumns}
        rows={data?.orders}
        error={error}
        keyOf={({ id }) => id}
        empty="orders.none"
      />
      <Aside title={selected?.title ?? ""} close={aside.close}>
        {selected && <OrderDetails key={`${selected.id} ${selected.state}`} order={selected} />}
      </Aside>
      <Aside title={say("orders.offer")} opened={aside.adding} close={aside.close}>
        <PrintRoomForm done={aside.close} />
      </Aside>
    </>
  );
}

const tones: Readonly<Record<OrderView["state"], Tone>> = {
  asked: "needs",
  quoted: "waiting",
  accepted: "needs",
  printed: "ready",
  collected: "unknown",
  refused: "unknown",
  canceled: "unknown",
};

const buildColumns = ({ say, calendarDay }: Words): Column<OrderView>[] => [
  {
    key: "title",
    head: say("orders.document"),
    text: ({ title }) => title || say("portal.untitled"),
    link: ({ id }) => drawerUrl(id),
  },
  { key: "name", head: say("payments.person") },
  { key: "copies", head: say("portal.copies"), quantity: ({ copies }) => copies },
  {
    key: "due",
    head: say("orders.due"),
    text: ({ due }) => (due ? calendarDay(due) : ""),
    sort: ({ due = "" }) => due,
    cell: ({ due = "" }) => due,
  },
  { key: "at", head: say("payments.at"), time: ({ at }) => at },
  {
    key: "state",
    head: say("payments.state"),
    text: (order) => say(orderStateKeyOf(order)),
    tone: ({ state }) => tones[state],
  },
  { key: "price", head: say("payments.amount"), amount: ({ price }) => price, ifCharging: true },
];

function OrderDetails({ order }: { readonly order: OrderView }) {
  const { say, money, charges, calendarDay } = useWords();
  const { name, copies, paper, binding, due, note, impressions, estimate, price, answer, state, part } =
    order;
  return (
    <Stack>
      <Facts
        facts={[
          [say("payments.person"), name],
          [say("portal.copies"), String(copies)],
          [say("orders.sides"), impressions === undefined ? undefined : String(impressions)],
          [say("orders.paper"), paper],
          [say("orders.binding"), binding],
          [say("orders.due"), due && calendarDay(due)],
          [say("orders.note"), note],
          [
            say("orders.estimate"),
            estimate === undefined || !charges || state === "accepted" ? undefined : money(estimate),
          ],
          [say("portal.color"), order.colorEstimated && say("job.color-estimated")],
          [say("orders.price"), price === undefined || !charges ? undefined : money(price)],
          [
            say("orders.part"),
            part && say("orders.part.charged", { n: part.impressions, amount: money(part.charged) }),
          ],
          [say("orders.answer"), answer],
          [say("payments.state"), say(orderStateKeyOf(order))],
        ]}
      />
      {order.notes.map((text) => (
        <Text key={text} size="sm" fw={600}>
          {text}
        </Text>
      ))}
      <Allowed to="jobs.change">
        {(state === "asked" || state === "quoted") && <QuoteForm order={order} />}
        {state === "accepted" &&
          (order.printing ? <RunningPrint order={order} /> : <PrintButtons order={order} />)}
        {state === "printed" && <AdvanceOrderButton order={order} to="collected" />}
      </Allowed>
    </Stack>
  );
}

function QuoteForm({ order: { id, price, estimate } }: { readonly order: OrderView }) {
  const { say, money, charges } = useWords();
  const form = useFields({ amount: price ?? estimate ?? (charges ? undefined : 0), answer: "" });
  const { amount, answer } = form.values;
  const { mutate, error, isPending } = useApiAction(
    "PUT /api/v1/orders/{order}/quote",
    (quote: { readonly price?: number }) => ({
      params: { order: id },
      body: { ...quote, ...(answer === "" ? {} : { answer }) },
    }),
  );
  return (
    <>
      {charges && <MoneyInput label={say("orders.price")} first={amount} onAmount={form.set("amount")} />}
      <TextareaField
        label={say("orders.answer")}
        {...form.bind("answer")}
        maxLength={maxLengthOf("PUT /api/v1/orders/{order}/quote", "answer")}
        autosize
      />
      <ProblemNotice error={error} />
      <Group>
        <Button
          className="figures"
          loading={isPending}
          disabled={amount === undefined}
          onClick={() => amount !== undefined && mutate({ price: amount })}
        >
          {say("orders.quote", { amount: money(amount ?? 0) })}
        </Button>
        <Button variant="default" disabled={isPending} onClick={() => mutate({})}>
          {say("orders.refuse")}
        </Button>
      </Group>
    </>
  );
}

function RunningPrint({ order }: { readonly order: OrderView }) {
  const { data: job } = useApi("GET /api/v1/jobs/{job}", { params: { job: order.job } });
  if (!job) return null;
  return (
    <>
      {job.sentence && <Text fw={600}>{job.sentence}</Text>}
      <StopJobButton job={job} />
    </>
  );
}

function PrintButtons({ order }: { readonly order: OrderView }) {
  const { say, printerName } = useWords();
  const { mutate, error, isPending } = useApiAction("POST /api/v1/jobs/{job}/release", (printer: string) => ({
    params: { job: order.job },
    body: { printer, ...order.resizedAt?.find((each) => each.printer === printer) },
  }));
  const endRest = useApiAction("PUT /api/v1/orders/{order}/quote", { params: { order: order.id }, body: {} });
  const params = { job: order.job };
  const rest = useApi("GET /api/v1/jobs/{job}", { params, enabled: order.stopped === true }).data?.rest;
  return (
    <>
      {order.stopped && rest && (
        <RestNotice
          rest={rest}
          isEditing
          choose={(body) => callApi("POST /api/v1/jobs/{job}/rest", { params, body })}
        />
      )}
      <Group>
        {order.printers.map((printer) => (
          <Button key={printer} loading={isPending} onClick={() => mutate(printer)}>
            {say("orders.print", { printer: printerName(printer) })}
          </Button>
        ))}
        {order.stopped && <ActionButton action={endRest}>{say("orders.end-rest")}</ActionButton>}
      </Group>
      <ProblemNotice error={error ?? endRest.error} />
      <Hint>{say("orders.elsewhere")}</Hint>
      <AdvanceOrderButton order={order} to="printed" />
    </>
  );
}

function AdvanceOrderButton({
  order: { id },
  to,
}: {
  readonly order: OrderView;
  readonly to: "printed" | "collected";
}) {
  const { say } = useWords();
  const save = useApiAction("PUT /api/v1/orders/{order}/state", {
    params: { order: id },
    body: { state: to },
  });
  return (
    <ActionRow action={save} variant={to === "printed" ? "default" : "filled"}>
      {say(`orders.mark.${to}`)}
    </ActionRow>
  );
}
