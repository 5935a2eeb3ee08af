// Form for a queue: when jobs print, where, and how sure the box must be of their senders.
import { Button, Group, Radio, Select, Stack, Switch } from "@mantine/core";
import { type ReactNode, useState } from "react";
import type { QueueDriverView } from "../../../daemon/features/printers/routes/drivers.ts";
import type { QueueView } from "../../../daemon/features/printers/routes/queues.ts";
import { useAct } from "../../shared/act.ts";
import { ask } from "../../shared/api.ts";
import { Copied } from "../../shared/copied.tsx";
import { defined } from "../../shared/defined.ts";
import { useWords, type Words } from "../../shared/words.tsx";
import { type Field, ToldOrConflict } from "../parts/conflict.tsx";
import { Advanced } from "../parts/advanced.tsx";
import { TitledNameInput, TitleInput, titleOf } from "../parts/name-input.tsx";
import { PrintersSelect } from "./printers-select.tsx";
import { describeDefaults, QueueDefaults } from "./queue-defaults.tsx";
import { DriverFiles, driverChoiceOf, driverFieldsOf } from "./queue-driver.tsx";
import { Senders } from "./queue-senders.tsx";
import { Remove } from "../parts/remove.tsx";

export const modes = ["pull", "direct", "tracked"] as const;

interface Props {
  readonly queue?: QueueView;
  /** The first queue is the one printing to the box itself arrives in. */
  readonly first?: boolean;
  readonly done: () => void;
  /** Begins it again with what the box has by now. */
  readonly anew?: () => void;
}

/** Saves a queue on the box. */
export const putQueue = (
  queue: Pick<QueueView, "name" | "mode" | "printers" | "least" | "default"> &
    Partial<
      Pick<
        QueueView,
        | "title"
        | "trustedComputers"
        | "release"
        | "tell"
        | "version"
        | "closed"
        | "paused"
        | "defaults"
        | "raw"
      >
    > & {
      readonly driver?: QueueDriverView | false;
    },
) =>
  ask("PUT /api/v1/queues/{queue}", {
    params: { queue: queue.name },
    body: {
      mode: queue.mode,
      printers: queue.printers,
      least: queue.least,
      makeDefault: queue.default,
      ...defined({
        title: queue.title,
        trustedComputers: queue.trustedComputers,
        release: queue.release,
        tell: queue.tell,
        closed: queue.closed,
        paused: queue.paused,
        defaults: queue.defaults,
        driver: queue.driver,
        raw: queue.raw,
        version: queue.version,
      }),
    },
  });

/** The queue for computers that name none. Another takes its place only when it is chosen there. */
function Default(props: {
  readonly checked: boolean;
  readonly change: (checked: boolean) => void;
  readonly isAlready: boolean;
}) {
  const { say } = useWords();
  return (
    <Switch
      label={say("admin.queue.default.make")}
      description={say("admin.queue.default.hint")}
      checked={props.checked}
      disabled={props.isAlready}
      onChange={(event) => props.change(event.currentTarget.checked)}
    />
  );
}

/** Form that adds a queue, or changes the given one. */
export function QueueForm({ queue, first = false, done, anew }: Props) {
  const words = useWords();
  const { say } = words;
  const [naming, setNaming] = useState({ name: queue?.name ?? "", title: queue?.title ?? "" });
  const [mode, setMode] = useState<QueueView["mode"]>(queue?.mode ?? "pull");
  const [release, setRelease] = useState<QueueView["release"]>(queue?.release ?? "manual");
  const [printers, setPrinters] = useState(queue?.printers ?? []);
  const [least, setLeast] = useState<QueueView["least"]>(queue?.least ?? "named");
  const [trustedComputers, setTrusted] = useState(queue?.trustedComputers ?? []);
  const [isDefault, setDefault] = useState(queue?.default ?? first);
  const [closed, setClosed] = useState(queue?.closed ?? false);
  const [paused, setPaused] = useState(queue?.paused ?? false);
  const [defaults, setDefaults] = useState(queue?.defaults ?? {});
  const [files, setFiles] = useState(driverChoiceOf(queue));
  const { mutate, error, isPending } = useAct((seen: number) => {
    const people = { name: naming.name, title: titleOf(naming), least, trustedComputers };
    const printing = { mode, release, printers, defaults, ...driverFieldsOf(files, queue, printers) };
    return putQueue({ ...people, ...printing, default: isDefault, closed, paused, version: seen });
  }, done);
  const [version] = useState(queue?.version ?? 0);
  return (
    <form
      onSubmit={(event) => {
        event.preventDefault();
        mutate(version);
      }}
    >
      <Stack>
        {queue ? (
          <>
            <Copied label={say("admin.queue.uri")} value={queue.uri} />
            <TitleInput value={naming.title} change={(title) => setNaming({ ...naming, title })} />
          </>
        ) : (
          <TitledNameInput value={naming} change={setNaming} hint={say("place.title.hint")} />
        )}
        <Mode mode={mode} change={setMode} atCard={<AtCard release={release} change={setRelease} />} />
        <PrintersSelect
          hint={say(mode === "pull" ? "admin.queue.printers.hint" : "admin.queue.printers.pool")}
          most={64}
          printers={printers}
          change={setPrinters}
        />
        <Senders least={least} setLeast={setLeast} trusted={trustedComputers} setTrusted={setTrusted} />
        <QueueDefaults printers={printers} defaults={defaults} onChange={setDefaults} />
        <Advanced>
          <Default checked={isDefault} change={setDefault} isAlready={queue?.default ?? false} />
          <DriverFiles value={files} change={setFiles} printers={printers} />
        </Advanced>
        {queue && <Standing closed={closed} setClosed={setClosed} paused={paused} setPaused={setPaused} />}
        <ToldOrConflict
          error={error}
          fields={compareQueues(
            words,
            { mode, release, printers, least, trustedComputers, title: naming.title, defaults },
            queue,
          )}
          keep={() => queue && mutate(queue.version)}
          take={() => anew?.()}
        />
        <Group justify="space-between">
          <Button type="submit" loading={isPending} disabled={printers.length === 0}>
            {say(queue ? "page.save" : "admin.queues.add")}
          </Button>
          {queue && <RemoveQueue queue={queue} done={done} />}
        </Group>
      </Stack>
    </form>
  );
}

type ComparedQueue = Pick<
  QueueView,
  "mode" | "release" | "printers" | "least" | "trustedComputers" | "title" | "defaults"
>;

/** Lists the form's values beside those that the box has by now. */
function compareQueues(words: Words, mine: ComparedQueue, theirs: ComparedQueue | undefined): Field[] {
  const { say } = words;
  const field = (label: string, show: (queue: ComparedQueue) => string): Field => ({
    label,
    mine: show(mine),
    theirs: theirs ? show(theirs) : "",
  });
  return [
    field(say("admin.queue.mode"), ({ mode }) => say(`mode.${mode}`)),
    field(say("queue.release"), ({ release }) => say(`queue.release.${release}`)),
    field(say("admin.page.printers"), ({ printers }) => printers.join(", ")),
    field(say("queue.who"), ({ least }) => say(`queue.who.${least}`)),
    field(say("queue.trusted"), ({ trustedComputers }) => trustedComputers.join(", ")),
    field(say("place.title"), ({ title = "" }) => title),
    field(say("admin.queue.defaults"), ({ defaults }) => describeDefaults(words, defaults)),
  ];
}

interface QueueStateProps {
  readonly closed: boolean;
  readonly setClosed: (closed: boolean) => void;
  readonly paused: boolean;
  readonly setPaused: (paused: boolean) => void;
}

function Standing({ closed, setClosed, paused, setPaused }: QueueStateProps) {
  const { say } = useWords();
  return (
    <>
      <Switch
        label={say("admin.queue.takes")}
        checked={!closed}
        onChange={(event) => setClosed(!event.currentTarget.checked)}
      />
      <Switch
        label={say("admin.queue.prints")}
        description={say("admin.queue.prints.hint")}
        checked={!paused}
        onChange={(event) => setPaused(!event.currentTarget.checked)}
      />
    </>
  );
}

interface ModeProps {
  readonly mode: QueueView["mode"];
  readonly change: (mode: QueueView["mode"]) => void;
  /** Shown where a card is needed. */
  readonly atCard: ReactNode;
}

function Mode({ mode, change, atCard }: ModeProps) {
  const { say } = useWords();
  return (
    <>
      <Radio.Group
        label={say("admin.queue.mode")}
        value={mode}
        onChange={(value) => change(modes.find((each) => each === value) ?? mode)}
      >
        <Stack gap="xs" mt={4}>
          {modes.map((each) => (
            <Radio
              key={each}
              value={each}
              label={say(`mode.${each}`)}
              description={say(`admin.queue.mode.${each}`)}
            />
          ))}
        </Stack>
      </Radio.Group>
      {mode === "pull" && atCard}
    </>
  );
}

/** Effect of a card for people who did not choose it themselves. */
function AtCard({
  release,
  change,
}: {
  readonly release: QueueView["release"];
  readonly change: (release: QueueView["release"]) => void;
}) {
  const { say } = useWords();
  return (
    <Select
      label={say("queue.release")}
      value={release}
      allowDeselect={false}
      data={(["manual", "automatic"] as const).map((value) => ({
        value,
        label: say(`queue.release.${value}`),
      }))}
      onChange={(value) => change(value === "automatic" ? "automatic" : "manual")}
    />
  );
}

function RemoveQueue({ queue, done }: { readonly queue: QueueView; readonly done: () => void }) {
  const { say } = useWords();
  const { version: _gone, ...back } = queue;
  return (
    <Remove
      act={() => ask("DELETE /api/v1/queues/{queue}", { params: { queue: queue.name } })}
      back={() => putQueue(back)}
      sentence={say("admin.queue.removed", { name: queue.name })}
      done={done}
    />
  );
}
