// Options of a waiting job: each change is priced at once.
import {
  Input,
  NumberInput,
  SegmentedControl,
  Select,
  SimpleGrid,
  Stack,
  Switch,
  TextInput,
  UnstyledButton,
} from "@mantine/core";
import { useMutation, useQueryClient } from "@tanstack/react-query";
import { useState } from "react";
import type { MyJobView } from "../../daemon/features/jobs/routes/my-jobs.ts";
import { ask } from "../shared/api.ts";
import { ProblemNotice } from "../shared/states.tsx";
import { useWords } from "../shared/words.tsx";
import { JobFields } from "./job-fields.tsx";
import { pagesIn, written } from "./page-ranges.ts";
import { hasFinishPlaces, type OptionValues, PrintOptions } from "./print-options.tsx";
import classes from "./waiting.module.css";

type JobChange = Partial<Pick<MyJobView, "color" | "sides" | "layout" | "finishing" | "pages">> & {
  copies?: number;
  options?: OptionValues;
  confidential?: boolean;
  paper?: Exclude<MyJobView["paper"], "other">;
};

export function Change({ job }: { readonly job: MyJobView }) {
  const { say } = useWords();
  const client = useQueryClient();
  /** Copies, while they are typed: left empty they are what they were. */
  const [typed, setTyped] = useState<number | string>();
  const { mutate, error } = useMutation({
    mutationFn: (body: JobChange) => ask("PATCH /api/v1/me/jobs/{job}", { params: { job: job.id }, body }),
    onSettled: () => client.invalidateQueries({ queryKey: ["me", "jobs"] }),
    // One after the other: of two quick taps the later one counts.
    scope: { id: job.id },
  });
  return (
    <Stack gap="sm">
      {(job.documentPages ?? 1) > 1 && <Pages job={job} set={(pages) => mutate({ pages })} />}
      <SimpleGrid cols={{ base: 1, xs: 2 }} spacing="md">
        <NumberInput
          label={say("portal.copies")}
          value={typed ?? job.copies ?? 1}
          min={1}
          max={999}
          allowDecimal={false}
          hideControls
          clampBehavior="strict"
          onChange={(copies) => {
            setTyped(copies);
            if (typeof copies === "number" && copies >= 1) mutate({ copies });
          }}
          onBlur={() => setTyped(undefined)}
        />
        {job.colored && <Ink job={job} choose={(color) => mutate({ color })} />}
        <Sides job={job} choose={(sides) => mutate({ sides })} />
        {(job.documentPages ?? 1) > 1 && (
          <Choice
            label={say("ticket.layout")}
            value={job.layout}
            options={{
              1: "1",
              2: "2",
              4: "4",
              6: "6",
              9: "9",
              16: "16",
              booklet: say("ticket.layout.booklet"),
            }}
            choose={(layout) => mutate({ layout })}
          />
        )}
        {job.papers.length > 1 && (
          <Paper job={job} choose={(paper) => paper !== "other" && mutate({ paper })} />
        )}
        {job.finishings.length > 1 && !hasFinishPlaces(job) && (
          <Finishing job={job} choose={(finishing) => mutate({ finishing })} />
        )}
      </SimpleGrid>
      <PrintOptions job={job} onChange={(options) => mutate({ options })} />
      {job.extras && !job.asked?.fields && <JobFields job={job} />}
      <Switch
        label={say("delegation.confidential")}
        styles={{ body: { alignItems: "center" }, label: { paddingBlock: 12 } }}
        checked={job.confidential ?? false}
        onChange={(event) => mutate({ confidential: event.currentTarget.checked })}
      />
      <ProblemNotice error={error} />
    </Stack>
  );
}

function Sides({
  job,
  choose,
}: {
  readonly job: MyJobView;
  readonly choose: (sides: MyJobView["sides"]) => void;
}) {
  const { say } = useWords();
  const options = {
    "one-sided": say("portal.one-sided"),
    "two-sided-long-edge": say("portal.two-sided"),
    "two-sided-short-edge": say("portal.two-sided-short"),
  };
  return (
    <Choice
      label={say("portal.sides")}
      value={job.sides}
      disabled={job.layout === "booklet"}
      options={options}
      choose={choose}
    />
  );
}

function Finishing({
  job,
  choose,
}: {
  readonly job: MyJobView;
  readonly choose: (finishing: MyJobView["finishing"]) => void;
}) {
  const { say } = useWords();
  const options = {
    none: say("ticket.finishing.none"),
    staple: say("ticket.finishing.staple"),
    punch: say("ticket.finishing.punch"),
    "staple-punch": say("ticket.finishing.staple-punch"),
  };
  return (
    <Choice
      label={say("ticket.finishing")}
      value={job.finishing}
      options={options}
      offered={job.finishings}
      choose={choose}
    />
  );
}

interface ChoiceProps<Value extends string> {
  readonly label: string;
  readonly value: Value;
  readonly options: Readonly<Record<Value, string>>;
  /** Offered options; absent: all of them. */
  readonly offered?: readonly Value[];
  readonly disabled?: boolean;
  choose(value: Value): void;
}

function Choice<Value extends string>({ options, offered, choose, ...props }: ChoiceProps<Value>) {
  const data = Object.entries<string>(options)
    .filter(([value]) => offered?.includes(value as Value) ?? true)
    .map(([value, label]) => ({ value, label }));
  return (
    <Select
      {...props}
      data={data}
      allowDeselect={false}
      onChange={(value) => value !== null && choose(value as Value)}
    />
  );
}

/** Two choices, so one tap. */
function Ink({
  job,
  choose,
}: {
  readonly job: MyJobView;
  readonly choose: (color: "auto" | "monochrome") => void;
}) {
  const { say } = useWords();
  return (
    <Input.Wrapper size="md" label={say("portal.color")} labelElement="div">
      <SegmentedControl
        fullWidth
        aria-label={say("portal.color")}
        value={job.color === "monochrome" ? "monochrome" : "auto"}
        data={[
          { value: "auto", label: say("portal.in-color") },
          { value: "monochrome", label: say("portal.in-black") },
        ]}
        onChange={(color) => choose(color as "auto" | "monochrome")}
      />
    </Input.Wrapper>
  );
}

function Paper({
  job,
  choose,
}: {
  readonly job: MyJobView;
  readonly choose: (paper: MyJobView["paper"]) => void;
}) {
  const { say } = useWords();
  const names = { a5: "A5", a4: "A4", a3: "A3", letter: "Letter", legal: "Legal", ledger: "Tabloid" };
  const options = { own: say("portal.paper.own"), ...names, other: say("portal.paper.other") };
  return (
    <Choice
      label={say("portal.paper")}
      value={job.paper}
      options={options}
      offered={job.papers}
      choose={choose}
    />
  );
}

/** Most pages that are shown as tiles. More are typed: users do not look for one tile among hundreds. */
const mostTiles = 48;

/** Tapped one by one, or written; none is all of them. Half a list of pages is none: it is taken when it is left, or Enter is pressed. */
function Pages({ job, set }: { readonly job: MyJobView; readonly set: (pages: string) => void }) {
  const { say } = useWords();
  const total = job.documentPages ?? 1;
  const [typed, setTyped] = useState(job.pages);
  const chosen = pagesIn(typed, total);
  const tap = (page: number): void => {
    const next = new Set(chosen);
    if (!next.delete(page)) next.add(page);
    const pages = written(next, total);
    setTyped(pages);
    set(pages);
  };
  const take = (): void => {
    if (typed.trim() !== job.pages) set(typed);
  };
  return (
    <>
      {total <= mostTiles && (
        <fieldset className={classes.pages}>
          <legend>{say("portal.pages.tap")}</legend>
          {Array.from({ length: total }, (_, i) => i + 1).map((page) => (
            <UnstyledButton
              key={page}
              className={`${classes.leaf} figures`}
              aria-label={say("portal.pages.one", { page })}
              aria-pressed={chosen.has(page)}
              onClick={() => tap(page)}
            >
              {page}
            </UnstyledButton>
          ))}
        </fieldset>
      )}
      <TextInput
        label={say("portal.which-pages", { n: total })}
        placeholder={say("ticket.pages.all")}
        value={typed}
        maxLength={400}
        onChange={(event) => setTyped(event.currentTarget.value)}
        onBlur={take}
        onKeyDown={(event) => event.key === "Enter" && take()}
      />
    </>
  );
}
