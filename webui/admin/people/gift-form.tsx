// Form that offers the same credit to a selection of users or to a whole unit. It shows the cost first.
import { Text } from "@mantine/core";
import type { Gift, GiftResult } from "#features/credit/routes/gifts.ts";
import { useApiAction } from "#shared/actions.ts";
import { type Body, callApi } from "#shared/api.ts";
import { useFields } from "#shared/forms/fields.ts";
import { Form, FormFoot } from "#shared/forms/form.tsx";
import { MoneyInput } from "#shared/forms/money-input.tsx";
import { useWords, type Words } from "#shared/languages/words.tsx";
import { maxItemsOf } from "#shared/limits.ts";
import { useApi } from "#shared/queries.ts";
import { LastDayInput } from "../parts/credit-origin.tsx";
import { ReasonInput } from "../parts/inputs/reason-input.tsx";
import { assertUndone, describeOutcome } from "../parts/lists/bulk-result.ts";
import { AtMainBox } from "../parts/main-box.tsx";
import { ActProgress } from "./act-progress.tsx";

const maxReversed = maxItemsOf("POST /api/v1/top-ups/reversals", "users");

interface FormProps {
  readonly to: Gift["to"];
  readonly done: () => void;
}

export function GiftForm({ to, done }: FormProps) {
  const words = useWords();
  const { say, money } = words;
  const form = useFields({ amount: 0, until: "", reason: say("gift.reason") });
  const { amount, until, reason } = form.values;
  const gift = { to, amount, ...(until === "" ? {} : { until }) };
  const { data: cost, error: previewError } = useApi("POST /api/v1/gifts/preview", {
    body: gift,
    isAbortable: true,
    enabled: amount > 0,
    retry: false,
  });
  const give = useGift(done);
  const isReady = cost !== undefined && cost.people > 0 && reason.trim() !== "";
  return (
    <Form
      record={to}
      action={give}
      isReady={isReady}
      onSubmit={() => isReady && give.mutate({ ...gift, until: cost.until, shown: cost.total, reason })}
    >
      <Text c="dimmed">{say("origin.offered.hint")}</Text>
      <AtMainBox act="approval" />
      <MoneyInput
        label={say("admin.credit.amount")}
        description={say("acts.users.each")}
        required
        least={1}
        onAmount={(value = 0) => form.setValues({ amount: value })}
        disabled={give.isPending}
        data-autofocus
      />
      <LastDayInput {...form.bind("until")} disabled={give.isPending} />
      <ReasonInput {...form.bind("reason")} disabled={give.isPending} />
      <Text role="status" fw={550}>
        {cost && say("gift.cost", { n: cost.people, ...formatSums(words, amount, cost) })}
      </Text>
      <ActProgress />
      <FormFoot
        label={cost ? say("gift.act", { total: money(cost.total) }) : say("origin.offered")}
        otherError={previewError}
        row={false}
      />
    </Form>
  );
}

const formatSums = (
  { money, calendarDay }: Words,
  amount: number,
  { total, until }: Pick<GiftResult, "total" | "until">,
) => ({ amount: money(amount), total: money(total), day: calendarDay(until) });

/** Sends a gift, and reports it in a toast that can take it back. */
function useGift(done: () => void) {
  const words = useWords();
  return useApiAction("POST /api/v1/gifts", (body: Body<"POST /api/v1/gifts">) => ({ body }), {
    onSuccess: done,
    toast: (result, { amount }, key) => {
      const reason = words.say("acts.undone");
      const reversals = Array.from({ length: Math.ceil(result.done.length / maxReversed) }, (_, i) => ({
        body: { key, reason, users: result.done.slice(i * maxReversed, (i + 1) * maxReversed) },
      }));
      const undo = async (): Promise<void> => {
        const answers = await Promise.all(
          reversals.map((each) => callApi("POST /api/v1/top-ups/reversals", each)),
        );
        assertUndone(words, answers);
      };
      return {
        sentence: describeOutcome(words, result, (n) =>
          words.say("gift.done", { n, ...formatSums(words, amount, result) }),
        ),
        undo: reversals.length === 0 ? undefined : undo,
      };
    },
  });
}
