// The user's print room orders that stopped half-way. Their documents no longer wait, but their rest is reserved.
import { Card, Stack, Text } from "@mantine/core";
import type { MyOrderView } from "#features/print-room/routes.ts";
import { useApiAction } from "#shared/actions.ts";
import { ActionButton } from "#shared/buttons.tsx";
import { useWords } from "#shared/languages/words.tsx";
import { Hint, ProblemNotice, StatusBadge } from "#shared/layout/states.tsx";
import { useApi } from "#shared/queries.ts";

export function StoppedOrders() {
  const { data } = useApi("GET /api/v1/me/orders");
  return data?.orders.map((order) => <StoppedOrder key={order.id} order={order} />);
}

function StoppedOrder({ order: { id, title, state, part } }: { readonly order: MyOrderView }) {
  const { say, money } = useWords();
  const cancel = useApiAction("PUT /api/v1/me/orders/{order}", { params: { order: id }, body: {} });
  if (state !== "accepted" || !part) return null;
  return (
    <Card bg="var(--quoin-card)" p="sm" withBorder component="article">
      <Stack gap="xs">
        <Text fw={550} dir="auto" truncate>
          {title || say("portal.untitled")}
        </Text>
        <StatusBadge tone="waiting">{say("order.mine.stopped")}</StatusBadge>
        <Text size="sm" className="figures">
          {say("orders.part.charged", { n: part.impressions, amount: money(part.charged) })}
        </Text>
        <Hint>{say("order.mine.stopped.hint")}</Hint>
        <ProblemNotice error={cancel.error} />
        <ActionButton action={cancel} variant="default">
          {say("orders.end-rest")}
        </ActionButton>
      </Stack>
    </Card>
  );
}
