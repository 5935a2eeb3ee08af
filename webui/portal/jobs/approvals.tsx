// The prints that wait for the user's approval: a page to answer them, and a link to it above their own jobs.
import { Button, Card, Group, Skeleton, Stack, Text, Title } from "@mantine/core";
import { useState } from "react";
import { Link } from "wouter";
import type { PrintToApprove } from "#features/who-may-what/routes/print-approvals.ts";
import { useApiAction } from "#shared/actions.ts";
import { TextField } from "#shared/forms/form.tsx";
import { useWords } from "#shared/languages/words.tsx";
import { Hint, ProblemNotice, UnreachableNotice } from "#shared/layout/states.tsx";
import { SteadyRows } from "#shared/layout/steady-rows.tsx";
import { maxLengthOf } from "#shared/limits.ts";
import { sanitizeName } from "#shared/names.ts";
import { refreshMs, useApi } from "#shared/queries.ts";
import { useSession } from "#shared/sign-in/session.tsx";
import { purseLabel } from "#words/money/purses.ts";

const useRequests = () =>
  useApi("GET /api/v1/me/approvals", {
    refetchInterval: refreshMs,
    enabled: !useSession().needsSecondFactor,
  });

function SecondFactorNotice() {
  const { say } = useWords();
  return (
    <Stack gap="xs">
      <Text>{say("factor.needed.portal")}</Text>
      <Button component={Link} href="/my/account" variant="light">
        {say("factor.title")}
      </Button>
    </Stack>
  );
}

export function ApprovalsLink() {
  const { say } = useWords();
  const n = useRequests().data?.requests.length ?? 0;
  if (useSession().needsSecondFactor) return <SecondFactorNotice />;
  return n === 0 ? null : (
    <Button component={Link} href="/my/approvals" variant="light" size="lg">
      {say("print-approval.waiting", { n })}
    </Button>
  );
}

export function ApprovalsPage() {
  const { say } = useWords();
  const { data, error } = useRequests();
  if (useSession().needsSecondFactor) return <SecondFactorNotice />;
  if (error && !data) return <UnreachableNotice />;
  return (
    <Stack component="section" gap="sm">
      <Title order={1} size="h3">
        {say("print-approval.title")}
      </Title>
      {!data && <Skeleton h={220} />}
      {data?.requests.length === 0 && <Text c="dimmed">{say("print-approval.none")}</Text>}
      <SteadyRows>
        {data?.requests.map((request) => (
          <RequestCard key={`${request.job} ${request.number}`} request={request} />
        ))}
      </SteadyRows>
    </Stack>
  );
}

function RequestCard({ request }: { readonly request: PrintToApprove }) {
  const { say, priceText, when, language } = useWords();
  const [typed, setTyped] = useState("");
  const { job, number, department, title, impressions, impressionsColor, copies, purse } = request;
  const name = sanitizeName(request.name);
  const reason = typed.trim();
  const { mutate, error, isPending, variables } = useApiAction(
    "POST /api/v1/me/approvals/{job}",
    (approves: boolean) => ({
      params: { job },
      body: { number, approves, ...(reason === "" ? {} : { reason }) },
    }),
    {
      toast: (_, approves) => say(`print-approval.${approves ? "approved" : "declined"}`, { name }),
      // A request that somebody else has answered must stay, so that its card can say so.
      refetch: "after-success",
    },
  );
  const facts = [
    say("portal.pages", { n: impressions }),
    impressionsColor > 0 ? say("print-approval.color", { n: impressionsColor }) : say("portal.in-black"),
    ...(copies > 1 ? [say("portal.copies-of", { n: copies })] : []),
  ];
  const renderAnswer = (approves: boolean) => (
    <Button
      size="lg"
      px="xs"
      variant={approves ? "filled" : "default"}
      loading={isPending && variables === approves}
      disabled={isPending && variables !== approves}
      onClick={() => mutate(approves)}
    >
      {say(approves ? "print-approval.approve" : "print-approval.decline")}
    </Button>
  );
  return (
    <Card shadow="sm" component="article" aria-label={name}>
      <Stack gap="sm" className="wraps">
        <div>
          <Group justify="space-between" wrap="nowrap" align="flex-start">
            <Text fw={600} dir="auto">
              {department === undefined ? name : `${name} · ${department}`}
            </Text>
            <Text fw={600} className="figures" flex="none">
              {priceText(request.price)}
            </Text>
          </Group>
          {title && <Text dir="auto">{sanitizeName(title)}</Text>}
          <Text className="figures">{facts.join(" · ")}</Text>
          {request.colorEstimated && <Hint>{say("job.color-estimated")}</Hint>}
          {purse !== "credit" && (
            <Text size="sm">{say("purse.paid-by", { payer: purseLabel(language, purse) })}</Text>
          )}
          <Hint>{`${request.printer} · ${when(request.askedAt)}`}</Hint>
        </div>
        <TextField
          label={say("print-approval.word")}
          value={typed}
          change={setTyped}
          maxLength={maxLengthOf("POST /api/v1/me/approvals/{job}", "reason")}
        />
        <ProblemNotice error={error} />
        <Group grow>
          {renderAnswer(false)}
          {renderAnswer(true)}
        </Group>
      </Stack>
    </Card>
  );
}
