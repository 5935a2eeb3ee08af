// The user's print room orders that stopped half-way. The price of their rest is still reserved.
import { Card, Stack, Text } from "@mantine/core";
import type { MyJobView } from "#features/jobs/routes/my-jobs.ts";
import type { MyOrderView } from "#features/print-room/routes.ts";
import { useApiAction } from "#shared/actions.ts";
import { ActionButton } from "#shared/buttons.tsx";
import { useWords } from "#shared/languages/words.tsx";
import { Hint, ProblemNotice, StatusBadge } from "#shared/layout/states.tsx";
import { useApi } from "#shared/queries.ts";

/** Lists those whose rest is not among `jobs`. */
export function StoppedOrders({ jobs }: { readonly jobs: readonly MyJobView[] }) {
  const { say } = useWords();
  const { data } = useApi("GET /api/v1/me/orders");
  return data?.orders
    .filter(({ id, state, part }) => state === "accepted" && part && !jobs.some(({ order }) => order === id))
    .map((order) => (
      <Card key={order.id} p="sm" withBorder component="article">
        <Text fw={550} mb="xs" dir="auto" truncate>
          {order.title || say("portal.untitled")}
        </Text>
        <StoppedOrder order={order} />
      </Card>
    ));
}

export function StoppedOrder({ order: { id, part } }: { readonly order: MyOrderView }) {
  const { say, money } = useWords();
  const cancel = useApiAction("PUT /api/v1/me/orders/{order}", { params: { order: id }, body: {} });
  if (!part) return null;
  return (
    <Stack gap="xs">
      <StatusBadge tone="waiting">{say("order.mine.stopped")}</StatusBadge>
      <Text size="sm" className="figures">
        {say("orders.part.charged", { n: part.impressions, amount: money(part.charged) })}
      </Text>
      <Hint>{say("order.mine.stopped.hint")}</Hint>
      <ProblemNotice error={cancel.error} />
      <ActionButton action={cancel}>{say("orders.end-rest")}</ActionButton>
    </Stack>
  );
}
