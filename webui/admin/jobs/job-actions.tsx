// Bulk actions on jobs: release, assign, move and delete. A toast reports the result.
import { Button, Menu, Stack, Text } from "@mantine/core";
import { IconPrinter, IconTrash, IconUser } from "@tabler/icons-react";
import { useState } from "react";
import type { JobView } from "#features/jobs/routes/jobs.ts";
import type { BulkResultView } from "#http/schemas/bulk-actions.ts";
import { type Action, useApiAction } from "#shared/actions.ts";
import { type Body, callApi, newIdempotencyKey, Problem } from "#shared/api.ts";
import { useFields } from "#shared/forms/fields.ts";
import { Form, FormFoot, TextField } from "#shared/forms/form.tsx";
import { SelectField } from "#shared/forms/select-field.tsx";
import { useWords, type Words } from "#shared/languages/words.tsx";
import { ProblemNotice } from "#shared/layout/states.tsx";
import { undoWithinS } from "#shared/layout/toast.tsx";
import { maxLengthOf } from "#shared/limits.ts";
import { Aside } from "../parts/frame/drawer.tsx";
import { PersonSelect } from "../parts/inputs/person-select.tsx";
import { describeOutcome, describeUndoFailures } from "../parts/lists/bulk-result.ts";
import { usePermissions } from "../parts/permissions.tsx";
import { usePersonName } from "../parts/person-name.ts";
import { MoreMenu } from "../parts/record.tsx";
import { PrinterChoice, usePrinterChoice } from "../printers/printer/printer-choice.tsx";
import { useQueues } from "../printers/queries.ts";
import { useJobActPreview } from "./job-act-preview.tsx";
import { DeleteJobsForm } from "./job-delete.tsx";

type JobAct = Body<"POST /api/v1/jobs/acts">["what"];

interface Props {
  readonly chosen: readonly JobView[];
  readonly done: () => void;
  /** The selected jobs have no owner, so the only action offered is to assign them to a user. */
  readonly unclaimed?: boolean;
}

type FormKind = "release" | "assign" | "move" | "delete";

/** Buttons for the selected jobs. Each action opens its form in a drawer. */
export function JobActions({ chosen, done, unclaimed = false }: Props) {
  const { say } = useWords();
  const may = usePermissions();
  const [form, setForm] = useState<FormKind>();
  const n = chosen.length;
  const act = useJobAction(chosen, () => {
    setForm(undefined);
    done();
  });
  const renderButton = (opens: FormKind, Icon: typeof IconUser, label: string) => (
    <Button
      variant="default"
      leftSection={<Icon aria-hidden />}
      disabled={n === 0}
      onClick={() => setForm(opens)}
    >
      {label}
    </Button>
  );
  return (
    <>
      {unclaimed ? (
        renderButton("assign", IconUser, say("acts.jobs.assign", { n }))
      ) : (
        <>
          {may("jobs.release") && renderButton("release", IconPrinter, say("acts.jobs.release", { n }))}
          {renderButton("delete", IconTrash, say("admin.jobs.delete", { n }))}
          <MoreMenu label={say("acts.menu")}>
            {(["assign", "move"] as const).map((each) => (
              <Menu.Item key={each} disabled={n === 0} onClick={() => setForm(each)}>
                {say(`acts.jobs.${each}`, { n })}
              </Menu.Item>
            ))}
          </MoreMenu>
        </>
      )}
      <Aside
        title={
          form === undefined
            ? ""
            : form === "delete"
              ? say("admin.jobs.delete", { n })
              : say(`acts.jobs.${form}`, { n })
        }
        opened={form !== undefined}
        close={() => setForm(undefined)}
      >
        {form === "release" && <BulkReleaseForm chosen={chosen} act={act} />}
        {form === "assign" && <BulkAssignForm chosen={chosen} act={act} />}
        {form === "move" && <BulkMoveForm chosen={chosen} act={act} />}
        {form === "delete" && (
          <DeleteJobsForm
            jobs={chosen}
            remove={(reason) => act.mutate({ act: "delete", reason, undo: undoWithinS })}
            focus
            {...act}
          />
        )}
      </Aside>
      {form === undefined && <ProblemNotice error={act.error} />}
    </>
  );
}

/** An action on jobs, plus the name of their new owner for the confirmation message. */
type NamedJobAct = JobAct & { readonly ownerName?: string };

/**
 * Runs an action on several jobs at once, and offers an undo where possible. A change of owner or queue can
 * be undone. A deletion can be undone for a few seconds. Releasing jobs for printing cannot be undone.
 */
export function useJobAction(jobs: readonly JobView[], done: () => void) {
  const words = useWords();
  const { say, money, printerName } = words;
  return useApiAction(
    "POST /api/v1/jobs/acts",
    ({ ownerName: _, ...what }: NamedJobAct) => ({ body: { jobs: jobs.map(({ id }) => id), what } }),
    {
      onSuccess: done,
      toast: (result, action) => {
        const affectedJobs = jobs.filter(({ id }) => result.done.includes(id));
        const sentenceOf: Record<JobAct["act"], (n: number) => string> = {
          delete: (n) => say("acts.jobs.deleted", { n }),
          keep: (n) => say("acts.jobs.kept", { n }),
          release: (n) =>
            say("acts.jobs.released", {
              n,
              printer: action.act === "release" ? printerName(action.printer) : "",
              amount: money(result.reserved ?? 0),
            }),
          assign: (n) => say("acts.jobs.assigned", { n, login: action.ownerName ?? "" }),
          move: (n) => say("acts.jobs.moved", { n, queue: action.act === "move" ? action.queue : "" }),
        };
        const undoRequests =
          action.act === "delete"
            ? buildDeletionUndo(result)
            : action.act === "assign" || action.act === "move"
              ? buildReassignmentUndo(affectedJobs, action.act, say("acts.undone"))
              : [];
        return {
          sentence: describeOutcome(words, result, sentenceOf[action.act]),
          undo: undoRequests.length === 0 ? undefined : () => undoAll(words, undoRequests),
        };
      },
    },
  );
}

interface PendingUndo {
  readonly jobs: string[];
  readonly what: JobAct;
}

/**
 * Builds the undo of a deletion. Jobs that were stopped at a printer or deleted immediately cannot be
 * restored.
 */
const buildDeletionUndo = ({ pending = [] }: BulkResultView): PendingUndo[] =>
  pending.length === 0 ? [] : [{ jobs: pending, what: { act: "keep" } }];

/** Sends the undo requests. Throws a Problem that names the jobs that could not be restored. */
async function undoAll(words: Words, undoRequests: readonly PendingUndo[]): Promise<void> {
  const responses = await Promise.all(
    undoRequests.map((body) => callApi("POST /api/v1/jobs/acts", { body, key: newIdempotencyKey() })),
  );
  const detail = describeUndoFailures(words, responses);
  if (detail !== undefined) throw new Problem({ code: "job-not-possible", status: 409, detail });
}

/** Builds the undo of an assignment or move: one request per previous owner or queue. */
function buildReassignmentUndo(
  jobs: readonly JobView[],
  act: "assign" | "move",
  reason: string,
): PendingUndo[] {
  const jobsByOrigin = Map.groupBy(jobs, ({ login, queue }) => (act === "assign" ? login : queue));
  return [...jobsByOrigin].flatMap(([origin, group]) => {
    if (origin === undefined) return [];
    const action = act === "assign" ? { act, login: origin, reason } : { act, queue: origin };
    return [{ jobs: group.map(({ id }) => id), what: action as JobAct }];
  });
}

interface JobActControls extends Pick<Props, "chosen"> {
  readonly act: Action<NamedJobAct, BulkResultView>;
}

function BulkReleaseForm({ chosen, act }: JobActControls) {
  const { say, printerName } = useWords();
  const choice = usePrinterChoice(chosen[0]?.queue);
  const printer = choice.printer?.name;
  return (
    <Stack>
      <Text>{say("acts.jobs.release.hint")}</Text>
      <PrinterChoice {...choice} />
      <ProblemNotice error={act.error} />
      <Button
        loading={act.isPending}
        disabled={printer === undefined}
        onClick={() => printer !== undefined && act.mutate({ act: "release", printer })}
      >
        {say("acts.jobs.release.act", { n: chosen.length, printer: printerName(printer ?? "") })}
      </Button>
    </Stack>
  );
}

function BulkAssignForm({ chosen, act }: JobActControls) {
  const { say } = useWords();
  const form = useFields({ login: undefined as string | undefined, reason: "" });
  const { login, reason } = form.values;
  const ownerName = usePersonName(login);
  // The reason makes no difference, so typing it does not ask again.
  const preview = useJobActPreview(
    chosen,
    login === undefined ? undefined : { act: "assign", login, reason: "-" },
  );
  const ready = login !== undefined && reason.trim() !== "" && preview.isRead;
  return (
    <Form
      record={chosen.map(({ id }) => id)}
      action={act}
      isReady={ready}
      onSubmit={() => ready && act.mutate({ act: "assign", login, reason, ownerName })}
    >
      <PersonSelect
        aria-required
        label={say("admin.job.assign.to")}
        chosen={login}
        choose={form.set("login")}
        takesCode
      />
      <TextField
        label={say("admin.job.assign.reason")}
        required
        {...form.bind("reason")}
        maxLength={maxLengthOf("POST /api/v1/jobs/acts", "what.reason")}
      />
      {preview.panel}
      <FormFoot label={preview.toLabel(say("admin.job.assign"))} row={false} />
    </Form>
  );
}

/** Offers no queue in "tracked" mode, since those never hold a job. */
function BulkMoveForm({ chosen, act }: JobActControls) {
  const { say, printerName } = useWords();
  const queues = useQueues();
  const [queue, setQueue] = useState<string>();
  const preview = useJobActPreview(chosen, queue === undefined ? undefined : { act: "move", queue });
  return (
    <Stack>
      <SelectField
        label={say("admin.job.queue")}
        description={say("acts.job.queue.hint")}
        value={queue}
        change={setQueue}
        data={queues
          .filter(({ mode }) => mode !== "tracked")
          .map(({ name, title = name, printers }) => ({
            value: name,
            label: `${title} · ${printers.map(printerName).join(", ")}`,
          }))}
        nothingFoundMessage={say("table.none")}
      />
      {preview.panel}
      <ProblemNotice error={act.error} />
      <Button
        loading={act.isPending}
        disabled={!preview.isRead}
        onClick={() => queue !== undefined && act.mutate({ act: "move", queue })}
      >
        {queue === undefined ? say("acts.job.other-queue") : preview.toLabel(say("acts.job.move", { queue }))}
      </Button>
    </Stack>
  );
}
