// Print options of a waiting job. Each change is saved and repriced immediately.
import { Input, NumberInput, SegmentedControl, Select, SimpleGrid, Stack } from "@mantine/core";
import { useState } from "react";
import type { MyJobView } from "../../daemon/features/jobs/routes/my-jobs.ts";
import { useApiAction } from "../shared/actions.ts";
import { SwitchField } from "../shared/choices.tsx";
import { maximumOf } from "../shared/limits.ts";
import { ProblemNotice } from "../shared/states.tsx";
import { useWords } from "../shared/words.tsx";
import { JobFields } from "./job-fields.tsx";
import { PagePicker } from "./page-picker.tsx";
import { hasFinishPositions, type OptionValues, PrintOptions } from "./print-options.tsx";

type JobChange = Partial<Pick<MyJobView, "color" | "sides" | "layout" | "finishing" | "pages">> & {
  copies?: number;
  options?: OptionValues;
  confidential?: boolean;
  paper?: Exclude<MyJobView["paper"], "other">;
};

export function JobOptions({ job }: { readonly job: MyJobView }) {
  const { say } = useWords();
  /** The copies field's text while it is being edited. If it is left empty, the saved value returns. */
  const [typed, setTyped] = useState<number | string>();
  const { mutate, error } = useApiAction(
    "PATCH /api/v1/me/jobs/{job}",
    (body: JobChange) => ({ params: { job: job.id }, body }),
    {
      refetch: "awaited",
      // Send a job's option changes to the box one at a time, so that the later of two quick taps wins.
      scope: { id: job.id },
    },
  );
  return (
    <Stack gap="sm">
      {(job.documentPages ?? 1) > 1 && <PagePicker job={job} set={(pages) => mutate({ pages })} />}
      <SimpleGrid cols={{ base: 1, xs: 2 }} spacing="md">
        <NumberInput
          label={say("portal.copies")}
          value={typed ?? job.copies ?? 1}
          min={1}
          max={maximumOf("PATCH /api/v1/me/jobs/{job}", "copies")}
          allowDecimal={false}
          hideControls
          clampBehavior="strict"
          onChange={(copies) => {
            setTyped(copies);
            if (typeof copies === "number" && copies >= 1) mutate({ copies });
          }}
          onBlur={() => setTyped(undefined)}
        />
        {job.colored && <ColorSwitch job={job} choose={(color) => mutate({ color })} />}
        <SidesSelect job={job} choose={(sides) => mutate({ sides })} />
        {(job.documentPages ?? 1) > 1 && (
          <ValueSelect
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
          <PaperSelect job={job} choose={(paper) => paper !== "other" && mutate({ paper })} />
        )}
        {job.finishings.length > 1 && !hasFinishPositions(job) && (
          <FinishingSelect job={job} choose={(finishing) => mutate({ finishing })} />
        )}
      </SimpleGrid>
      <PrintOptions job={job} onChange={(options) => mutate({ options })} />
      {job.extras && !job.asked?.fields && <JobFields job={job} />}
      <SwitchField
        label={say("delegation.confidential")}
        styles={{ body: { alignItems: "center" }, label: { paddingBlock: 12 } }}
        value={job.confidential ?? false}
        change={(confidential) => mutate({ confidential })}
      />
      <ProblemNotice error={error} />
    </Stack>
  );
}

function SidesSelect({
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
    <ValueSelect
      label={say("portal.sides")}
      value={job.sides}
      disabled={job.layout === "booklet"}
      options={options}
      choose={choose}
    />
  );
}

function FinishingSelect({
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
    <ValueSelect
      label={say("ticket.finishing")}
      value={job.finishing}
      options={options}
      offered={job.finishings}
      choose={choose}
    />
  );
}

interface ValueSelectProps<Value extends string> {
  readonly label: string;
  readonly value: Value;
  readonly options: Readonly<Record<Value, string>>;
  /** The values to offer. Defaults to all of `options`. */
  readonly offered?: readonly Value[];
  readonly disabled?: boolean;
  choose(value: Value): void;
}

function ValueSelect<Value extends string>({ options, offered, choose, ...props }: ValueSelectProps<Value>) {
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

/** Colour or black. With only two choices, a segmented control needs one tap where a select needs two. */
function ColorSwitch({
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

function PaperSelect({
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
    <ValueSelect
      label={say("portal.paper")}
      value={job.paper}
      options={options}
      offered={job.papers}
      choose={choose}
    />
  );
}
