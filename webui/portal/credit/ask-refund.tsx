// Lets a user request a refund for a printed job, and shows the decision.
import { Anchor, Button, Group, Input, NumberInput, Text } from "@mantine/core";
import { useState } from "react";
import { useApiAction } from "#shared/actions.ts";
import { useFields } from "#shared/forms/fields.ts";
import { Form, SubmitButton, TextField } from "#shared/forms/form.tsx";
import { useWords } from "#shared/languages/words.tsx";
import { ProblemNotice } from "#shared/layout/states.tsx";
import { useApi } from "#shared/queries.ts";
import { describeDecision, isGranted } from "#words/money/refunds.ts";

interface Props {
  readonly job: string;
  readonly printed: number;
  readonly givenBack: number | undefined;
}

export function RefundRequest({ job, printed, givenBack }: Props) {
  const words = useWords();
  const { say } = words;
  const [isOpen, setOpen] = useState(false);
  const { data } = useApi("GET /api/v1/me/refund-requests");
  const request = data?.requests.find((each) => each.job === job);
  if (request) {
    const { decision, pages } = request;
    const statusText = !decision
      ? say("pay.refund.asked", { n: pages })
      : isGranted(decision)
        ? say("pay.refund.given", {
            refund: describeDecision(words, request),
            reason: decision.reason,
          })
        : say("pay.refund.refused", { reason: decision.reason });
    return (
      <Text size="sm" className="figures">
        {statusText}
      </Text>
    );
  }
  if (givenBack)
    return <Text size="sm">{say("portal.receipt.given-back", { amount: words.money(givenBack) })}</Text>;
  if (isOpen) return <RefundRequestForm job={job} printed={printed} />;
  return (
    <Anchor component="button" type="button" size="sm" onClick={() => setOpen(true)}>
      {say("pay.refund")}
    </Anchor>
  );
}

const usualReasons = ["pale", "blank", "crumpled"] as const;

function RefundRequestForm({ job, printed }: { readonly job: string; readonly printed: number }) {
  const { say, labelled } = useWords();
  const form = useFields<{ pages: number | string; reason: string }>(
    { pages: printed, reason: "" },
    {
      validate: { reason: (reason) => (reason.trim() === "" ? say("pay.refund.why.needed") : null) },
    },
  );
  const { pages } = form.values;
  const ask = useApiAction("POST /api/v1/me/refund-requests", (reason: string) => ({
    body: { job, reason, ...(typeof pages === "number" ? { pages } : {}) },
  }));
  return (
    <Form
      record={job}
      action={ask}
      onSubmit={form.onSubmit(({ reason }) => ask.mutate(reason))}
      style={{ width: "100%" }}
      gap="xs"
      mt="xs"
    >
      {printed > 1 && (
        <NumberInput
          w={180}
          label={say("pay.refund.pages")}
          min={1}
          max={printed}
          allowDecimal={false}
          {...form.getInputProps("pages")}
        />
      )}
      <Input.Wrapper size="md" {...labelled("pay.refund.why")} labelElement="div">
        <Group gap="xs" mt={4}>
          {usualReasons.map((reason) => (
            <Button
              key={reason}
              variant="default"
              disabled={ask.isPending}
              onClick={() => ask.mutate(say(`pay.refund.why.${reason}`))}
            >
              {say(`pay.refund.why.${reason}`)}
            </Button>
          ))}
        </Group>
      </Input.Wrapper>
      <Group align="flex-end" gap="xs">
        <TextField flex="1 1 160px" label={say("pay.refund.why.other")} {...form.bind("reason")} />
        <SubmitButton variant="default">{say("pay.refund.send")}</SubmitButton>
      </Group>
      <ProblemNotice error={ask.error} />
    </Form>
  );
}
