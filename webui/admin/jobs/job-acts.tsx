// Acts on several jobs at once: release, assign, move, delete. One sentence reports the result.
import { Button, Menu, Select, Stack, Text, TextInput } from "@mantine/core";
import { IconChevronDown, IconPrinter, IconRoute, IconTrash, IconUser } from "@tabler/icons-react";
import { useQuery } from "@tanstack/react-query";
import { useState } from "react";
import type { JobAct } from "../../../daemon/features/jobs/routes/acts.ts";
import type { DoneView } from "../../../daemon/http/schemas/acts.ts";
import type { JobView } from "../../../daemon/features/jobs/routes/jobs.ts";
import { useMoneyAct } from "../../shared/act.ts";
import { ask, newKey, Problem } from "../../shared/api.ts";
import { ProblemNotice } from "../../shared/states.tsx";
import { useUndo } from "../../shared/undo.tsx";
import { useWords, type Words } from "../../shared/words.tsx";
import { Aside } from "../parts/aside.tsx";
import { queuesAsked } from "../printers/queries.ts";
import { DeleteForm, undoWithinS } from "./job-delete.tsx";
import { notUndone, outcomeOf } from "../parts/outcome.ts";
import { PersonSelect } from "../parts/person-select.tsx";
import { PrinterChoice, usePrinterFor } from "../printers/printer-choice.tsx";
import { usePermissions } from "../parts/permissions.tsx";

interface Props {
  readonly chosen: readonly JobView[];
  readonly done: () => void;
  /** Jobs without an owner can only be assigned. */
  readonly unclaimed?: boolean;
}

type Form = "release" | "assign" | "move" | "delete";

/** Menu and buttons for the chosen jobs; each act opens its form in a drawer. */
export function JobActs({ chosen, done, unclaimed = false }: Props) {
  const { say } = useWords();
  const may = usePermissions();
  const [form, setForm] = useState<Form>();
  const n = chosen.length;
  const act = useJobAct(chosen, () => {
    setForm(undefined);
    done();
  });
  const items = [
    { form: "release", permission: "jobs.release", Icon: IconPrinter },
    { form: "assign", permission: "jobs.change", Icon: IconUser },
    { form: "move", permission: "jobs.change", Icon: IconRoute },
  ] as const;
  return (
    <>
      <Menu position="bottom-end" withinPortal={false}>
        <Menu.Target>
          <Button
            variant="default"
            disabled={n === 0}
            rightSection={<IconChevronDown size={16} aria-hidden />}
          >
            {say("acts.menu")}
          </Button>
        </Menu.Target>
        <Menu.Dropdown>
          {items
            .filter(({ form, permission }) => may(permission) && (form === "assign" || !unclaimed))
            .map(({ form, Icon }) => (
              <Menu.Item
                key={form}
                leftSection={<Icon size={18} aria-hidden />}
                onClick={() => setForm(form)}
              >
                {say(`acts.jobs.${form}`, { n })}
              </Menu.Item>
            ))}
        </Menu.Dropdown>
      </Menu>
      {!unclaimed && (
        <Button
          variant="default"
          {...(n > 0 ? { c: "var(--quoin-danger)" } : {})}
          leftSection={<IconTrash size={18} aria-hidden />}
          disabled={n === 0}
          onClick={() => setForm("delete")}
        >
          {n === 0 ? say("portal.delete") : say("admin.jobs.delete", { n })}
        </Button>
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
        {form === "release" && <Release chosen={chosen} act={act} />}
        {form === "assign" && <Assign act={act} />}
        {form === "move" && <Move act={act} />}
        {form === "delete" && (
          <DeleteForm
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

/** Sheets that come out are gone; what changed hands or queue can go back, and for some seconds what was deleted. */
export function useJobAct(chosen: readonly JobView[], done: () => void) {
  const words = useWords();
  const { say, money, printerName } = words;
  const undo = useUndo();
  return useMoneyAct(
    (what: JobAct, key) =>
      ask("POST /api/v1/jobs/acts", { body: { jobs: chosen.map(({ id }) => id), what }, key }),
    (came, what) => {
      const before = chosen.filter(({ id }) => came.done.includes(id));
      const sentenceOf: Record<JobAct["act"], (n: number) => string> = {
        delete: (n) => say("acts.jobs.deleted", { n }),
        keep: (n) => say("acts.jobs.kept", { n }),
        release: (n) =>
          say("acts.jobs.released", {
            n,
            printer: what.act === "release" ? printerName(what.printer) : "",
            amount: money(came.reserved ?? 0),
          }),
        assign: (n) => say("acts.jobs.assigned", { n, login: what.act === "assign" ? what.login : "" }),
        move: (n) => say("acts.jobs.moved", { n, queue: what.act === "move" ? what.queue : "" }),
      };
      const back =
        what.act === "delete"
          ? keepingOf(came)
          : what.act === "assign" || what.act === "move"
            ? backOf(before, what.act, say("acts.undone"))
            : [];
      undo({
        sentence: outcomeOf(words, came, sentenceOf[what.act]),
        undo: back.length === 0 ? undefined : () => undoAll(words, back),
        ...(what.act === "delete" && back.length > 0 ? { withinMs: undoWithinS * 1_000 } : {}),
      });
      done();
    },
  );
}

interface PendingUndo {
  readonly jobs: string[];
  readonly what: JobAct;
}

/** Jobs that were stopped at a printer, or deleted at once, cannot be kept. */
const keepingOf = ({ pending = [] }: DoneView): PendingUndo[] =>
  pending.length === 0 ? [] : [{ jobs: pending, what: { act: "keep" } }];

/** Throws a Problem that names what stays as it is. */
async function undoAll(words: Words, back: readonly PendingUndo[]): Promise<void> {
  const answers = await Promise.all(
    back.map((body) => ask("POST /api/v1/jobs/acts", { body, key: newKey() })),
  );
  const detail = notUndone(words, answers);
  if (detail !== undefined) throw new Problem({ code: "job-not-possible", status: 409, detail });
}

/** One request for each owner, or queue, they came from. */
function backOf(jobs: readonly JobView[], act: "assign" | "move", reason: string): PendingUndo[] {
  const from = Map.groupBy(jobs, ({ login, queue }) => (act === "assign" ? login : queue));
  return [...from].flatMap(([was, these]) => {
    if (was === undefined) return [];
    const what = act === "assign" ? { act, login: was, reason } : { act, queue: was };
    return [{ jobs: these.map(({ id }) => id), what: what as JobAct }];
  });
}

interface JobActControls {
  readonly act: {
    mutate: (what: JobAct) => void;
    readonly error: unknown;
    readonly isPending: boolean;
    readonly data?: DoneView | undefined;
  };
}

function Release({ chosen, act }: JobActControls & Pick<Props, "chosen">) {
  const { say, printerName } = useWords();
  const choice = usePrinterFor(chosen[0]?.queue);
  const at = choice.printer?.name;
  return (
    <Stack>
      <Text>{say("acts.jobs.release.hint")}</Text>
      <PrinterChoice {...choice} />
      <ProblemNotice error={act.error} />
      <Button
        loading={act.isPending}
        disabled={at === undefined}
        onClick={() => at !== undefined && act.mutate({ act: "release", printer: at as never })}
      >
        {say("acts.jobs.release.act", { n: chosen.length, printer: printerName(at ?? "") })}
      </Button>
    </Stack>
  );
}

function Assign({ act }: JobActControls) {
  const { say } = useWords();
  const [login, setLogin] = useState<string>();
  const [reason, setReason] = useState("");
  const ready = login !== undefined && reason.trim() !== "";
  return (
    <form
      onSubmit={(event) => {
        event.preventDefault();
        if (ready) act.mutate({ act: "assign", login, reason });
      }}
    >
      <Stack>
        <PersonSelect label={say("admin.job.assign.to")} chosen={login} choose={setLogin} />
        <TextInput
          label={say("admin.job.assign.reason")}
          value={reason}
          onChange={(event) => setReason(event.currentTarget.value)}
          maxLength={200}
        />
        <ProblemNotice error={act.error} />
        <Button type="submit" loading={act.isPending} disabled={!ready}>
          {say("admin.job.assign")}
        </Button>
      </Stack>
    </form>
  );
}

function Move({ act }: JobActControls) {
  const { say } = useWords();
  const [queue, setQueue] = useState<string>();
  return (
    <Stack>
      <QueueSelect chosen={queue} choose={setQueue} />
      <ProblemNotice error={act.error} />
      <Button
        loading={act.isPending}
        disabled={queue === undefined}
        onClick={() => queue !== undefined && act.mutate({ act: "move", queue: queue as never })}
      >
        {queue === undefined ? say("acts.job.other-queue") : say("acts.job.move", { queue })}
      </Button>
    </Stack>
  );
}

interface QueueProps {
  readonly chosen: string | undefined;
  readonly choose: (queue: string | undefined) => void;
}

/** Queues that hold jobs: one that only records charges no unknown user. */
function QueueSelect({ chosen, choose }: QueueProps) {
  const { say, printerName } = useWords();
  const { data: queues = [] } = useQuery(queuesAsked);
  return (
    <Select
      label={say("admin.job.queue")}
      description={say("acts.job.queue.hint")}
      value={chosen ?? null}
      onChange={(queue) => choose(queue ?? undefined)}
      data={queues
        .filter(({ mode }) => mode !== "tracked")
        .map(({ name, printers }) => ({
          value: name,
          label: `${name} · ${printers.map(printerName).join(", ")}`,
        }))}
      nothingFoundMessage={say("table.none")}
    />
  );
}
