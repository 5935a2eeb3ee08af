// Lets a user request a refund for a printed job, and shows the decision.
import { Anchor, Button, Group, NumberInput, Stack, Text, TextInput } from "@mantine/core";
import { useQuery } from "@tanstack/react-query";
import { useState } from "react";
import { useAction } from "../shared/actions.ts";
import { callApi } from "../shared/api.ts";
import { ProblemNotice } from "../shared/states.tsx";
import { useWords } from "../shared/words.tsx";

export function RefundRequest({ job, printed }: { readonly job: string; readonly printed: number }) {
  const { say, money } = useWords();
  const [isOpen, setOpen] = useState(false);
  const { data } = useQuery({
    queryKey: ["me", "refund-requests"],
    queryFn: () => callApi("GET /api/v1/me/refund-requests"),
  });
  const request = data?.requests.find((each) => each.job === job);
  if (request) {
    const { decision, pages } = request;
    const statusText = !decision
      ? say("pay.refund.asked", { n: pages })
      : decision.amount > 0
        ? say("pay.refund.given", { amount: money(decision.amount), reason: decision.reason })
        : say(decision.granted ? "pay.refund.given-pages" : "pay.refund.refused", {
            n: decision.pages ?? pages,
            reason: decision.reason,
          });
    return (
      <Text size="sm" className="figures">
        {statusText}
      </Text>
    );
  }
  if (isOpen) return <RefundRequestForm job={job} printed={printed} />;
  return (
    <Anchor component="button" type="button" size="sm" onClick={() => setOpen(true)}>
      {say("pay.refund")}
    </Anchor>
  );
}

function RefundRequestForm({ job, printed }: { readonly job: string; readonly printed: number }) {
  const { say } = useWords();
  const [pages, setPages] = useState<number | string>(printed);
  const [reason, setReason] = useState("");
  const { mutate, error, isPending } = useAction(() =>
    callApi("POST /api/v1/me/refund-requests", {
      body: { job, reason, ...(typeof pages === "number" ? { pages } : {}) },
    }),
  );
  return (
    <Stack
      component="form"
      w="100%"
      gap="xs"
      mt="xs"
      onSubmit={(event) => {
        event.preventDefault();
        if (reason.trim() !== "") mutate();
      }}
    >
      <Group align="flex-end" gap="xs">
        {printed > 1 && (
          <NumberInput
            w={130}
            label={say("pay.refund.pages")}
            value={pages}
            onChange={setPages}
            min={1}
            max={printed}
            allowDecimal={false}
          />
        )}
        <TextInput
          flex="1 1 180px"
          label={say("pay.refund.why")}
          value={reason}
          onChange={(event) => setReason(event.currentTarget.value)}
          maxLength={200}
          autoFocus
        />
        <Button type="submit" variant="default" loading={isPending} disabled={reason.trim() === ""}>
          {say("pay.refund.send")}
        </Button>
      </Group>
      <ProblemNotice error={error} />
    </Stack>
  );
}
