// Forms that change the owner or the queue of a waiting job, with undo. A change of owner needs a reason,
// which is logged.
import { Button, Select, Stack, Text } from "@mantine/core";
import type { JobView } from "#features/jobs/routes/jobs.ts";
import { useAction, useToast } from "#shared/actions.ts";
import { callApi } from "#shared/api.ts";
import { useFields } from "#shared/forms/fields.ts";
import { Form, FormFoot, TextField } from "#shared/forms/form.tsx";
import { useWords } from "#shared/languages/words.tsx";
import { ProblemNotice } from "#shared/layout/states.tsx";
import { maxLengthOf } from "#shared/limits.ts";
import { useApi } from "#shared/queries.ts";
import { PersonSelect } from "../parts/inputs/person-select.tsx";
import { useQueues } from "../printers/queries.ts";
import { formatJobTitle } from "./job-words.ts";

/** Form that gives a waiting job to another user, with a reason. */
export function AssignJobForm({ job }: { readonly job: JobView }) {
  const words = useWords();
  const { say } = words;
  const showToast = useToast();
  const form = useFields({ login: undefined as string | undefined, reason: "" });
  const { login, reason } = form.values;
  const assign = (to: string, assignmentReason: string) =>
    callApi("POST /api/v1/jobs/{job}/assignment", {
      params: { job: job.id },
      body: { login: to, reason: assignmentReason },
    });
  const give = useAction(
    (to: string) => assign(to, reason),
    (assignedJob, to) => {
      const { login: previousOwner } = job;
      form.reset();
      if (previousOwner !== undefined)
        showToast({
          sentence: say("acts.job.given", {
            title: formatJobTitle(words, assignedJob),
            login: assignedJob.userName ?? to,
          }),
          undo: () => assign(previousOwner, say("acts.undone")),
        });
    },
  );
  const ready = login !== undefined && login !== job.login && reason.trim() !== "";
  return (
    <Form record={job.id} action={give} isReady={ready} onSubmit={() => ready && give.mutate(login)} gap="xs">
      <PersonSelect
        aria-required
        label={say("admin.job.assign.to")}
        chosen={login}
        choose={form.set("login")}
        takesCode
      />
      {login !== undefined && <NewOwnerCredit login={login} price={job.price} />}
      <TextField
        label={say("admin.job.assign.reason")}
        required
        {...form.bind("reason")}
        maxLength={maxLengthOf("POST /api/v1/jobs/{job}/assignment", "reason")}
      />
      <FormFoot label={say("admin.job.assign")} variant="default" w="fit-content" row={false} />
    </Form>
  );
}

/** Shows the new owner's credit and whether it covers the job's price. */
function NewOwnerCredit({
  login,
  price = 0,
}: {
  readonly login: string;
  readonly price: number | undefined;
}) {
  const { say, money, charges } = useWords();
  const { data: user } = useApi("GET /api/v1/users/{login}", { params: { login } });
  if (!user || !charges) return null;
  const amount = money(user.credit);
  const isShort = user.limited && (user.usable?.amount ?? user.credit) < price;
  return (
    <Text size="sm" c={isShort ? "var(--quoin-danger)" : "dimmed"}>
      {user.limited
        ? say(isShort ? "acts.job.owner.short" : "acts.job.owner", { amount })
        : say("acts.job.owner.unlimited")}
    </Text>
  );
}

/** Form that moves a job to a printer of another queue. That queue's printers and prices then apply. */
export function MoveJobForm({ job }: { readonly job: JobView }) {
  const words = useWords();
  const { say, printerName } = words;
  const queues = useQueues();
  const form = useFields({ printer: null as string | null });
  const { printer } = form.values;
  const move = (body: { printer: string } | { queue: string }) =>
    callApi("POST /api/v1/jobs/{job}/queue", { params: { job: job.id }, body });
  const { mutate, error, isPending } = useAction((name: string) => move({ printer: name }), {
    onSuccess: () => form.reset(),
    toast: (movedJob, name) => ({
      sentence: say("acts.job.moved.printer", {
        title: formatJobTitle(words, movedJob),
        printer: printerName(name),
      }),
      undo: () => move({ queue: job.queue }),
    }),
  });
  const queuePrinters = queues.find(({ name }) => name === job.queue)?.printers ?? [];
  const otherPrinters = new Set(
    queues
      .flatMap(({ mode, printers }) => (mode === "tracked" ? [] : printers))
      .filter((name) => !queuePrinters.includes(name)),
  );
  return (
    <Stack gap="xs">
      <Select
        label={say("admin.job.printer")}
        description={say("acts.job.printer.hint")}
        {...form.getInputProps("printer")}
        searchable
        limit={50}
        data={[...otherPrinters].map((name) => ({ value: name, label: printerName(name) }))}
        nothingFoundMessage={say("table.none")}
      />
      <ProblemNotice error={error} />
      <Button
        variant="default"
        loading={isPending}
        disabled={printer === null}
        onClick={() => printer !== null && mutate(printer)}
        style={{ alignSelf: "flex-start" }}
      >
        {printer === null
          ? say("acts.job.other-printer")
          : say("acts.job.move.printer", { printer: printerName(printer) })}
      </Button>
    </Stack>
  );
}
