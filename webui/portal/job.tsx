// Card of one waiting job: its options, printers and price, one button.
import { ActionIcon, Box, Button, Card, Checkbox, Group, NativeSelect, Stack, Text } from "@mantine/core";
import { IconAdjustments, IconPlayerStop, IconTrash } from "@tabler/icons-react";
import { useMutation, useQueryClient } from "@tanstack/react-query";
import { useRef, useState } from "react";
import type { MyJobView } from "../../daemon/features/jobs/routes/my-jobs.ts";
import { useAct } from "../shared/act.ts";
import { ask, newKey, Problem } from "../shared/api.ts";
import { lazySection } from "../shared/lazy-section.tsx";
import { plainName } from "../shared/names.ts";
import { Needs, State, ProblemNotice, toneOfPrinter } from "../shared/states.tsx";
import { useUndo } from "../shared/undo.tsx";
import { useWords } from "../shared/words.tsx";
import { FirstPage } from "./first-page.tsx";
import {
  codeOf,
  labelOf,
  type PrinterPlace,
  useChosenPrinter,
  wordOfPrinter,
  wrapped,
} from "./printer-choice.tsx";
import classes from "./waiting.module.css";

/** Its fields weigh as much as the rest of the page. */
const Change = lazySection(() => import("./change.tsx").then((file) => file.Change), 61);

/** Height for as many lines as most prices have. */
const Why = lazySection(() => import("./why.tsx").then((file) => file.Why), 44);

const OrderOf = lazySection(() => import("./order.tsx").then((file) => file.OrderOf), 110);
const ToPrintRoom = lazySection(() => import("./order.tsx").then((file) => file.ToPrintRoom), 0);
const Ruled = lazySection(() => import("./ruled.tsx").then((file) => file.Ruled), 24);
const InBlack = lazySection(() => import("./ruled.tsx").then((file) => file.InBlack), 92);
const Asked = lazySection(() => import("./print-questions.tsx").then((file) => file.PrintQuestions), 74);
const Unlock = lazySection(() => import("./unlock.tsx").then((file) => file.Unlock), 120);

export interface Props {
  readonly job: MyJobView;
  readonly remove?: () => void;
  /** Another's document: its options are its owner's. */
  readonly fixed?: boolean;
  /** Selection, where several can be chosen. */
  readonly chosen?: { readonly is: boolean; readonly set: (is: boolean) => void };
}

export function Job({ job, remove, chosen, fixed = false }: Props) {
  const { say } = useWords();
  const [changing, setChanging] = useState(false);
  const title = plainName(job.title) || say("portal.untitled");
  return (
    <Card bg="var(--quoin-card)" shadow="sm" p="md" component="article" aria-label={title}>
      <Stack gap="sm">
        <Group justify="space-between" wrap="nowrap" align="flex-start">
          <Group wrap="nowrap" align="flex-start" miw={0}>
            {chosen ? (
              // biome-ignore lint/a11y/noLabelWithoutControl: the checkbox names itself, and the picture is a part of its target
              <label className={classes.choice} data-chosen={chosen.is}>
                <FirstPage job={job} />
                <Checkbox
                  className={classes.check}
                  aria-label={say("portal.together.choose", { title })}
                  checked={chosen.is}
                  onChange={(event) => chosen.set(event.currentTarget.checked)}
                  size="md"
                />
              </label>
            ) : (
              <FirstPage job={job} />
            )}
            <Box miw={0}>
              <Text
                fw={600}
                lineClamp={2}
                style={{ overflowWrap: "anywhere" }}
                dir="auto"
                {...(job.away ? { c: "dimmed" } : {})}
              >
                {title}
              </Text>
              <Facts job={job} />
            </Box>
          </Group>
          {job.held && (
            <Group gap={4} wrap="nowrap">
              {job.impressions !== undefined && !fixed && job.order === undefined && (
                <Changing is={changing} set={setChanging} />
              )}
              {remove && (
                <ActionIcon
                  variant="subtle"
                  color="red"
                  size={44}
                  aria-label={say("portal.delete")}
                  title={say("portal.delete")}
                  onClick={remove}
                >
                  <IconTrash aria-hidden />
                </ActionIcon>
              )}
            </Group>
          )}
        </Group>
        <Noted job={job} />
        {changing && job.order === undefined && <Change job={job} />}
        {!job.held ? (
          <Printing job={job} />
        ) : job.order === undefined ? (
          <Release job={job} explained={changing} />
        ) : (
          <OrderOf job={job} />
        )}
        {changing && job.order === undefined && <ToPrintRoom job={job} />}
      </Stack>
    </Card>
  );
}

/** Notes about the job before it is printed. */
function Noted({ job }: { readonly job: MyJobView }) {
  const { say, away } = useWords();
  return (
    <>
      {job.away && (
        <div>
          <State tone="unknown">{away(job.away)}</State>
          <Text size="sm">{say("job.away.why", { box: job.away.box })}</Text>
        </div>
      )}
      {job.later && (
        <div>
          <State tone="waiting">{say(`job.later.${job.later}`)}</State>
          <Text size="sm">{say("job.later.why")}</Text>
        </div>
      )}
      {job.sentTwice && (
        <div>
          <State tone="needs">{say("job.twice")}</State>
          <Text size="sm">{say("job.twice.why")}</Text>
        </div>
      )}
    </>
  );
}

function Changing({ is, set }: { readonly is: boolean; readonly set: (is: boolean) => void }) {
  const { say } = useWords();
  return (
    <ActionIcon
      variant="subtle"
      color="gray"
      size={44}
      aria-label={say("portal.change")}
      title={say("portal.change")}
      aria-expanded={is}
      onClick={() => set(!is)}
    >
      <IconAdjustments aria-hidden />
    </ActionIcon>
  );
}

function Facts({ job }: { readonly job: MyJobView }) {
  const { say } = useWords();
  const { impressions: pages, copies = 1 } = job;
  const facts =
    pages === undefined
      ? []
      : [
          say("portal.pages", { n: pages }),
          say(job.colored && job.color !== "monochrome" ? "portal.in-color" : "portal.in-black"),
          copies > 1 ? say("portal.copies-of", { n: copies }) : "",
          job.pages === "" ? "" : say("portal.only-pages", { pages: job.pages }),
        ];
  return (
    <Text c="dimmed" size="sm" className="figures">
      {facts.filter((fact) => fact !== "").join(" · ")}
    </Text>
  );
}

/** Printer for this document: the page's, the only one of its queue, or the one its owner chooses here. */
function usePlace({ places }: MyJobView): {
  readonly place: PrinterPlace | undefined;
  readonly wanted: string | null;
  choose(printer: string): void;
} {
  const page = useChosenPrinter();
  const [own, setOwn] = useState<{ readonly page: string; readonly printer: string }>();
  // Decided once for each choice of a person: what the box answers later asks them anew.
  if (page !== null && places.length > 0 && own?.page !== page) {
    const [only, ...others] = places;
    const isElsewhere = only !== undefined && others.length === 0 && only.printer !== page;
    setOwn({ page, printer: isElsewhere ? only.printer : page });
  }
  const wanted = own?.printer ?? page;
  return {
    place: places.find(({ printer }) => printer === wanted),
    wanted,
    choose: (printer) => page !== null && setOwn({ page, printer }),
  };
}

/** Button that releases a job. The pages, printer and price on it are what is printed and charged. */
function Release({ job, explained }: { readonly job: MyJobView; readonly explained: boolean }) {
  const { say, money, printerName } = useWords();
  const client = useQueryClient();
  const tell = useUndo();
  const { place, wanted, choose } = usePlace(job);
  // One key for one press: sent again after a lost answer it is the same release.
  const key = useRef(newKey());
  const { mutate, error, isPending } = useMutation({
    mutationFn: (at: { printer: string; shown: number; effect: string; instead?: string }) =>
      ask("POST /api/v1/me/jobs/{job}/release", {
        params: { job: job.id },
        body: { ...at, ...codeOf(at.printer) } as never,
        key: key.current,
      }),
    onSuccess: ({ impressions, reserved }, { printer }) =>
      tell({
        sentence: say("portal.printing", {
          n: impressions,
          printer: printerName(printer),
          price: money(reserved),
        }),
      }),
    onError: (error) => {
      if (error instanceof Problem) key.current = newKey();
    },
    onSettled: () => client.invalidateQueries({ queryKey: ["me"] }),
  });
  if (job.lock) return <Unlock job={{ ...job, lock: job.lock }} />;
  if (place?.inBlack !== undefined)
    return <InBlack job={job} sentence={place.sentence} price={place.inBlack} />;
  if (job.sentence !== undefined && job.places.every(({ price }) => price === undefined))
    return (
      <ProblemNotice error={new Problem({ code: job.problem ?? "", status: 0, detail: job.sentence })} />
    );
  if (job.asked) return <Asked job={job} />;
  if (job.places.length === 0 || wanted === null) return <State tone="waiting">{say("job.checking")}</State>;
  if (place?.price === undefined)
    return <Elsewhere job={job} wanted={wanted} place={place} choose={choose} />;
  const { printer, price, effect = "none", missing, state } = place;
  const name = printerName(printer);
  return (
    <Stack gap="sm">
      {state !== "idle" && (
        <State tone={toneOfPrinter(state)}>{`${name} · ${say(`printer.${wordOfPrinter(state)}`)}`}</State>
      )}
      {place.otherwise?.map((sentence) => (
        <Text key={sentence} size="sm">
          {sentence}
        </Text>
      ))}
      {(place.ruled || place.ruledActivity !== undefined || place.cheaper) && (
        <Ruled
          job={job}
          place={place}
          move={({ price: shown, ...there }) => mutate({ effect: "none", ...there, shown, instead: printer })}
        />
      )}
      <ProblemNotice error={error} />
      {(explained || missing !== undefined) && <Why job={job} printer={printer} price={price} />}
      {missing === undefined ? (
        <Button
          {...wrapped}
          size="lg"
          loading={isPending}
          className="figures"
          onClick={() => mutate({ printer, shown: price, effect })}
        >
          {say("portal.print", { n: job.impressions ?? 0, printer: name, price: money(price) })}
        </Button>
      ) : (
        <Needs>{say("portal.missing", { missing: money(missing) })}</Needs>
      )}
    </Stack>
  );
}

interface ElsewhereProps {
  readonly job: MyJobView;
  readonly wanted: string;
  readonly place: PrinterPlace | undefined;
  readonly choose: (printer: string) => void;
}

/** The chosen printer does not print this one: why, and where else it can go, if its owner says so. */
function Elsewhere({ job, wanted, place, choose }: ElsewhereProps) {
  const { say, money, printerName } = useWords();
  const others = job.places.filter(({ price }) => price !== undefined);
  return (
    <Stack gap="sm">
      <Text size="sm">
        {place?.sentence ?? say("portal.printer.not-there", { printer: printerName(wanted) })}
      </Text>
      <NativeSelect
        aria-label={say("portal.where")}
        size="md"
        value=""
        onChange={(event) => choose(event.currentTarget.value)}
        data={[
          { value: "", label: say("portal.printer.choose"), disabled: true },
          ...others.map(({ printer, price = 0, state }) => ({
            value: printer,
            label: `${labelOf(printerName(printer), state, say)} · ${money(price)}`,
          })),
        ]}
      />
    </Stack>
  );
}

/** Job at a printer, with the way to stop it. */
function Printing({ job }: { readonly job: MyJobView }) {
  const { say, printerName } = useWords();
  const tell = useUndo();
  // The job leaves the list with its end: what became of it is said beside.
  const { mutate, error, isPending } = useAct(
    () => ask("POST /api/v1/me/jobs/{job}/stop", { params: { job: job.id } }),
    ({ sentence = "" }) => tell({ sentence }),
  );
  const isStopped = job.state === "processing-stopped";
  return (
    <Stack gap="sm">
      <State tone={isStopped ? "needs" : "ready"}>
        {job.printer === undefined
          ? say("job.printing")
          : say(isStopped ? "job.stopped-at" : "job.printing-at", { printer: printerName(job.printer) })}
      </State>
      {isStopped && job.sentence !== undefined && <Text size="sm">{job.sentence}</Text>}
      <ProblemNotice error={error} />
      <Button
        variant="default"
        leftSection={<IconPlayerStop size={18} aria-hidden />}
        loading={isPending}
        onClick={() => mutate()}
      >
        {say("job.stop")}
      </Button>
    </Stack>
  );
}
