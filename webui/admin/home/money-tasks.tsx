// The tasks that an operator settles directly on the home page: a refund request, and cash missing from a
// till.
import { Button } from "@mantine/core";
import { useDisclosure } from "@mantine/hooks";
import { IconArrowBackUp, IconCashRegister } from "@tabler/icons-react";
import { useApiAction } from "#shared/actions.ts";
import { ActionButton } from "#shared/buttons.tsx";
import { useWords } from "#shared/languages/words.tsx";
import { lazySection } from "#shared/layout/lazy-section.tsx";
import { ProblemNotice } from "#shared/layout/states.tsx";
import { describeDecision } from "#words/money/refunds.ts";
import { usePermissions } from "../parts/permissions.tsx";
import classes from "./home.module.css";
import { TaskButton, TaskLine, TaskLink, type TaskOf, useRecent } from "./task-line.tsx";

const ReasonForm = lazySection(
  () => import("../parts/inputs/reason-form.tsx").then((file) => file.ReasonForm),
  96,
);

/**
 * A refund is granted with one click, if its amount is certain. To refuse it, the operator types an answer for the person who asked.
 */
export function RefundLine({ task }: TaskOf<"refund">) {
  const { reservation, name, title, pages, amount, asksColor, reason, at } = task;
  const words = useWords();
  const { say, money } = words;
  const [isRefusing, refusal] = useDisclosure(false);
  const route = "PUT /api/v1/refund-requests/{reservation}";
  const params = { reservation };
  const grant = useApiAction(
    route,
    { params, body: { pages, reason: say("home.refund.granted") } },
    { toast: (request) => say("home.refund.done", { name, refund: describeDecision(words, request) }) },
  );
  const refuse = useApiAction(route, (answer: string) => ({ params, body: { amount: 0, reason: answer } }), {
    toast: () => say("home.refund.refused", { name }),
  });
  const refusalForm = isRefusing && (
    <ReasonForm
      record={reservation}
      label={say("refunds.decide.reason")}
      submit={say("home.refund.refuse")}
      action={refuse}
    />
  );
  return (
    <TaskLine
      tone="held"
      icon={IconArrowBackUp}
      what={say("home.refund", { name })}
      why={[
        title,
        say("person.pages", { n: pages }),
        useRecent(at),
        reason && say("home.refund.reason", { reason }),
      ]}
      below={refusalForm || (grant.error && <ProblemNotice error={grant.error} />)}
    >
      <Button
        variant="subtle"
        color="gray"
        c="dimmed"
        size="xs"
        aria-expanded={isRefusing}
        onClick={refusal.toggle}
      >
        {say("refunds.refuse")}
      </Button>
      {asksColor ? (
        <TaskLink href={`/admin/refunds?open=${encodeURIComponent(reservation)}`}>
          {say("refunds.choose")}
        </TaskLink>
      ) : (
        <ActionButton action={grant} size="xs" className={classes.fix} disabled={grant.isSuccess}>
          {amount === 0
            ? say("admin.job.refund.pages", { n: pages })
            : say("refunds.give", { amount: money(amount) })}
        </ActionButton>
      )}
    </TaskLine>
  );
}

export function ShortageLine({ task }: TaskOf<"shortage">) {
  const { till, title, line, missing, expected, cashier, at } = task;
  const { say, money } = useWords();
  const [isOpen, { toggle }] = useDisclosure(false);
  const mayExplain = usePermissions()("money.correct");
  const explain = useApiAction(
    "POST /api/v1/tills/{till}/explanations",
    (reason: string) => ({ params: { till }, body: { line, reason } }),
    { toast: () => say("home.shortage.done") },
  );
  const form = isOpen && (
    <ReasonForm
      record={[till, line]}
      label={say("home.shortage.reason")}
      submit={say("home.shortage.save")}
      action={explain}
    />
  );
  return (
    <TaskLine
      tone="held"
      icon={IconCashRegister}
      what={say("home.shortage", { amount: money(missing) })}
      why={[
        useRecent(at),
        say("home.shortage.count", { counted: money(expected - missing), expected: money(expected) }),
        cashier,
        title,
      ]}
      below={form}
    >
      {mayExplain ? (
        <TaskButton aria-expanded={isOpen} onClick={toggle}>
          {say("home.shortage.fix")}
        </TaskButton>
      ) : (
        <TaskLink href={`/admin/cash-desk/closings?till=${till}`}>{say("home.shortage.see")}</TaskLink>
      )}
    </TaskLine>
  );
}
