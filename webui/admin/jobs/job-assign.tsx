// Changes the owner and the queue of a waiting job, with undo; a new owner needs a reason, which is written in the log.
import { Button, Select, Stack, Text, TextInput } from "@mantine/core";
import { useQuery } from "@tanstack/react-query";
import { useState } from "react";
import type { JobView } from "../../../daemon/features/jobs/routes/jobs.ts";
import { useAct } from "../../shared/act.ts";
import { ask } from "../../shared/api.ts";
import { ProblemNotice } from "../../shared/states.tsx";
import { useUndo } from "../../shared/undo.tsx";
import { useWords } from "../../shared/words.tsx";
import { queuesAsked } from "../printers/queries.ts";
import { titleOf } from "./job-words.ts";
import { PersonSelect } from "../parts/person-select.tsx";

/** Form that gives a waiting job to another user, with a reason. */
export function AssignJob({ job }: { readonly job: JobView }) {
  const words = useWords();
  const { say } = words;
  const undo = useUndo();
  const [login, setLogin] = useState<string>();
  const [reason, setReason] = useState("");
  const assign = (to: string, why: string) =>
    ask("POST /api/v1/jobs/{job}/assignment", { params: { job: job.id }, body: { login: to, reason: why } });
  const { mutate, error, isPending } = useAct(
    (to: string) => assign(to, reason),
    (given, to) => {
      const { login: before } = job;
      setReason("");
      setLogin(undefined);
      if (before !== undefined)
        undo({
          sentence: say("acts.job.given", { title: titleOf(words, given), login: to }),
          undo: () => assign(before, say("acts.undone")),
        });
    },
  );
  const ready = login !== undefined && login !== job.login && reason.trim() !== "";
  return (
    <form
      onSubmit={(event) => {
        event.preventDefault();
        if (ready) mutate(login);
      }}
    >
      <Stack gap="xs" align="stretch">
        <PersonSelect label={say("admin.job.assign.to")} chosen={login} choose={setLogin} />
        {login !== undefined && <NewOwner login={login} price={job.price} />}
        <TextInput
          label={say("admin.job.assign.reason")}
          value={reason}
          onChange={(event) => setReason(event.currentTarget.value)}
          maxLength={200}
        />
        <ProblemNotice error={error} />
        <Button
          type="submit"
          variant="default"
          loading={isPending}
          disabled={!ready}
          style={{ alignSelf: "flex-start" }}
        >
          {say("admin.job.assign")}
        </Button>
      </Stack>
    </form>
  );
}

/** Says whether the new owner can pay it. */
function NewOwner({ login, price = 0 }: { readonly login: string; readonly price: number | undefined }) {
  const { say, money } = useWords();
  const { data: user } = useQuery({
    queryKey: ["user", login],
    queryFn: () => ask("GET /api/v1/users/{login}", { params: { login } }),
  });
  if (!user) return null;
  const amount = money(user.spendable);
  const isShort = user.limited && user.spendable < price;
  return (
    <Text size="sm" c={isShort ? "var(--quoin-danger)" : "dimmed"}>
      {user.limited
        ? say(isShort ? "acts.job.owner.short" : "acts.job.owner", { amount })
        : say("acts.job.owner.unlimited")}
    </Text>
  );
}

/** A printer of another queue: from now on that queue's printers and prices hold. */
export function MoveJob({ job }: { readonly job: JobView }) {
  const words = useWords();
  const { say, printerName } = words;
  const undo = useUndo();
  const { data: queues = [] } = useQuery(queuesAsked);
  const [printer, setPrinter] = useState<string | null>(null);
  const to = (body: { printer: string } | { queue: string }) =>
    ask("POST /api/v1/jobs/{job}/queue", { params: { job: job.id }, body });
  const { mutate, error, isPending } = useAct(
    (name: string) => to({ printer: name }),
    (moved, name) => {
      setPrinter(null);
      undo({
        sentence: say("acts.job.moved.printer", { title: titleOf(words, moved), printer: printerName(name) }),
        undo: () => to({ queue: job.queue }),
      });
    },
  );
  const own = queues.find(({ name }) => name === job.queue)?.printers ?? [];
  const others = new Set(
    queues
      .flatMap(({ mode, printers }) => (mode === "tracked" ? [] : printers))
      .filter((name) => !own.includes(name)),
  );
  return (
    <Stack gap="xs" align="stretch">
      <Select
        label={say("admin.job.printer")}
        description={say("acts.job.printer.hint")}
        value={printer}
        onChange={setPrinter}
        searchable
        data={[...others].map((name) => ({ value: name, label: printerName(name) }))}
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
