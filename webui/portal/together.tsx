// Prints several jobs at once: one printer, one price that the box adds up, one button; each job is released, and reported, by itself.
import { ActionIcon, Button, Group, NativeSelect, Paper, Stack, Text } from "@mantine/core";
import { IconTrash } from "@tabler/icons-react";
import { keepPreviousData, useMutation, useQuery, useQueryClient } from "@tanstack/react-query";
import { useRef } from "react";
import type { MyJobView } from "../../daemon/features/jobs/routes/my-jobs.ts";
import { effectText } from "../../daemon/words/rule-effect.ts";
import { ask, newKey, Problem } from "../shared/api.ts";
import { Needs, State, ProblemNotice, toneOfPrinter } from "../shared/states.tsx";
import { useWords } from "../shared/words.tsx";
import { choosePrinter, codeOf, useChosenPrinter, wordOfPrinter, wrapped } from "./printer-choice.tsx";
import classes from "./together.module.css";

interface Props {
  readonly jobs: readonly MyJobView[];
  readonly remove: () => void;
  readonly done: () => void;
}

export function Together({ jobs, remove, done }: Props) {
  const { say, money, printerName } = useWords();
  const client = useQueryClient();
  const wanted = useChosenPrinter();
  const { data } = useQuote(jobs);
  // One key for one job and price: after a lost answer the same press goes on where it stopped.
  const keys = useRef(new Map<string, string>());
  const place = data?.places.find(({ printer }) => printer === wanted);
  const { mutate, error, isPending } = useMutation({
    mutationFn: async (at: NonNullable<typeof place>) => {
      let refused: Problem | undefined;
      for (const { id, price, effect = "none" } of at.jobs) {
        const of = `${id} ${at.printer} ${price} ${effect}`;
        const key = keys.current.get(of) ?? newKey();
        keys.current.set(of, key);
        const body = { printer: at.printer, shown: price, effect, ...codeOf(at.printer) };
        await ask("POST /api/v1/me/jobs/{job}/release", {
          params: { job: id },
          body: body as never,
          key,
        }).catch((error) => {
          if (!(error instanceof Problem)) throw error;
          keys.current.delete(of);
          const title = jobs.find((job) => job.id === id)?.title ?? "";
          refused ??= new Problem({
            ...error,
            detail: say("portal.together.refused", { title, why: error.message }),
          });
        });
      }
      if (refused) throw refused; // the others are printed, and this one is still chosen
    },
    onSuccess: done,
    onSettled: () => client.invalidateQueries({ queryKey: ["me"] }),
  });
  return (
    <Paper
      className={classes.bar}
      p="sm"
      withBorder
      shadow="sm"
      component="section"
      aria-label={say("portal.together", { n: jobs.length })}
    >
      <Stack gap="xs">
        <ProblemNotice error={error} />
        <Group wrap="nowrap" gap="sm">
          <NativeSelect
            aria-label={say("portal.where")}
            flex={1}
            value={place?.printer ?? ""}
            onChange={(event) => choosePrinter(event.currentTarget.value)}
            data={[
              ...(place ? [] : [{ value: "", label: say("portal.printer.choose"), disabled: true }]),
              ...(data?.places.map(({ printer, total }) => ({
                value: printer,
                label: `${printerName(printer)} · ${money(total)}`,
              })) ?? []),
            ]}
          />
          {place && (
            <State tone={toneOfPrinter(place.state)}>{say(`printer.${wordOfPrinter(place.state)}`)}</State>
          )}
          <Remove label={say("portal.together.delete", { n: jobs.length })} remove={remove} />
        </Group>
        {place && place.jobs.length < jobs.length && (
          <Text size="sm">{say("portal.together.not-there", { n: jobs.length - place.jobs.length })}</Text>
        )}
        {place && <RuleEffects effects={place.jobs.flatMap(({ effect }) => effect ?? [])} />}
        {place?.missing === undefined ? (
          <Button
            {...wrapped}
            size="lg"
            className="figures"
            disabled={!place}
            loading={isPending}
            onClick={() => place && mutate(place)}
          >
            {place
              ? say("portal.together.print", {
                  n: place.jobs.length,
                  printer: printerName(place.printer),
                  price: money(place.total),
                })
              : say(data ? "portal.printer.choose" : "job.checking")}
          </Button>
        ) : (
          <Needs>{say("portal.missing", { missing: money(place.missing) })}</Needs>
        )}
      </Stack>
    </Paper>
  );
}

/** Asks for the price of these jobs together, and again when one of their prices changes. */
function useQuote(jobs: readonly MyJobView[]) {
  const ids = jobs.map(({ id }) => id).join(",");
  const shown = jobs.map(({ price }) => price).join(",");
  return useQuery({
    queryKey: ["me", "jobs", "quote", ids, shown],
    queryFn: () => ask("GET /api/v1/me/quote", { query: { jobs: ids } }),
    placeholderData: keepPreviousData,
  });
}

/** Says what the rules do to the chosen documents, once for each effect. */
function RuleEffects({ effects }: { readonly effects: readonly string[] }) {
  const { say, language } = useWords();
  return [...new Set(effects)].map((effect) => (
    <Text key={effect} size="sm">
      {say("portal.together.ruled", {
        n: effects.filter((each) => each === effect).length,
        effect: effectText(language, effect),
      })}
    </Text>
  ));
}

const Remove = ({ label, remove }: { readonly label: string; readonly remove: () => void }) => (
  <ActionIcon variant="subtle" color="red" size={44} aria-label={label} title={label} onClick={remove}>
    <IconTrash aria-hidden />
  </ActionIcon>
);
