// Order of the print room for one waiting document: the wish, the quote, and what became of it.
import {
  Anchor,
  Button,
  Group,
  NativeSelect,
  NumberInput,
  Stack,
  Text,
  Textarea,
  TextInput,
} from "@mantine/core";
import { useQuery } from "@tanstack/react-query";
import { useState } from "react";
import type { MyJobView } from "../../daemon/features/jobs/routes/my-jobs.ts";
import type { MyOrderView } from "../../daemon/features/print-room/routes.ts";
import { useAct } from "../shared/act.ts";
import { ask } from "../shared/api.ts";
import { State, ProblemNotice } from "../shared/states.tsx";
import { useWords } from "../shared/words.tsx";

const ordersAsked = { queryKey: ["me", "orders"], queryFn: () => ask("GET /api/v1/me/orders") } as const;

/** Way to the print room, where it takes orders. */
export function ToPrintRoom({ job }: { readonly job: MyJobView }) {
  const { say } = useWords();
  const { data } = useQuery(ordersAsked);
  const [isOpen, setOpen] = useState(false);
  if (!data?.room.open) return null;
  if (isOpen)
    return (
      <Wish job={job} papers={data.room.papers} bindings={data.room.bindings} cancel={() => setOpen(false)} />
    );
  return (
    <Anchor component="button" type="button" size="sm" mih={32} onClick={() => setOpen(true)}>
      {say("order.to-print-room")}
    </Anchor>
  );
}

interface WishProps {
  readonly job: MyJobView;
  readonly papers: readonly string[];
  readonly bindings: readonly string[];
  readonly cancel: () => void;
}

function Wish({ job, papers, bindings, cancel }: WishProps) {
  const { say } = useWords();
  const [copies, setCopies] = useState<number | string>(job.copies ?? 1);
  const [{ paper, binding, due, note }, set] = useState({ paper: "", binding: "", due: "", note: "" });
  const change = (part: Partial<{ paper: string; binding: string; due: string; note: string }>): void =>
    set((before) => ({ ...before, ...part }));
  const given = Object.fromEntries(
    Object.entries({ paper, binding, due, note: note.trim() }).filter(([, text]) => text !== ""),
  );
  const { mutate, error, isPending } = useAct(() =>
    ask("POST /api/v1/me/orders", { body: { job: job.id, copies: Number(copies), ...given } }),
  );
  return (
    <form
      onSubmit={(event) => {
        event.preventDefault();
        mutate();
      }}
    >
      <Stack gap="xs">
        <Group grow align="flex-end">
          <NumberInput
            label={say("portal.copies")}
            value={copies}
            onChange={setCopies}
            min={1}
            max={9_999}
            allowDecimal={false}
          />
          <TextInput
            type="date"
            label={say("orders.due")}
            value={due}
            onChange={(event) => change({ due: event.currentTarget.value })}
          />
        </Group>
        {papers.length > 0 && (
          <NativeSelect
            label={say("orders.paper")}
            value={paper}
            onChange={(event) => change({ paper: event.currentTarget.value })}
            data={[{ value: "", label: say("order.paper.usual") }, ...papers]}
          />
        )}
        {bindings.length > 0 && (
          <NativeSelect
            label={say("orders.binding")}
            value={binding}
            onChange={(event) => change({ binding: event.currentTarget.value })}
            data={[{ value: "", label: say("order.binding.none") }, ...bindings]}
          />
        )}
        <Textarea
          size="md"
          label={say("orders.note")}
          value={note}
          onChange={(event) => change({ note: event.currentTarget.value })}
          maxLength={1_000}
          autosize
        />
        <ProblemNotice error={error} />
        <Group>
          <Button type="submit" loading={isPending} disabled={Number(copies) < 1}>
            {say("order.place")}
          </Button>
          <Button variant="subtle" onClick={cancel}>
            {say("page.close")}
          </Button>
        </Group>
      </Stack>
    </form>
  );
}

/** Order of a document, in place of its button to print. */
export function OrderOf({ job }: { readonly job: MyJobView }) {
  const { data } = useQuery(ordersAsked);
  const order = data?.orders.find(({ id }) => id === job.order);
  return order ? <Standing order={order} /> : null;
}

function Standing({ order }: { readonly order: MyOrderView }) {
  const { say, money } = useWords();
  const { id, state, price, answer } = order;
  const { mutate, error, isPending } = useAct((given: { readonly price?: number }) =>
    ask("PUT /api/v1/me/orders/{order}", { params: { order: id }, body: given }),
  );
  return (
    <Stack gap="xs">
      <State tone={state === "quoted" ? "needs" : "waiting"}>{say(`order.mine.${state}`)}</State>
      {answer !== undefined && <Text size="sm">{answer}</Text>}
      <ProblemNotice error={error} />
      {state === "quoted" && price !== undefined && (
        <Button size="md" className="figures" loading={isPending} onClick={() => mutate({ price })}>
          {say("order.accept", { amount: money(price) })}
        </Button>
      )}
      <Button variant="default" disabled={isPending} onClick={() => mutate({})}>
        {say("order.cancel")}
      </Button>
    </Stack>
  );
}
