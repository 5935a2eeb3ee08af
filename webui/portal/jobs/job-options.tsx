// Print options of a waiting job. Each change is saved and repriced immediately.
import { Input, NumberInput, SegmentedControl, SimpleGrid, Stack } from "@mantine/core";
import { useState } from "react";
import type { MyJobView } from "#features/jobs/routes/my-jobs.ts";
import { useApiAction } from "#shared/actions.ts";
import type { Body } from "#shared/api.ts";
import { SwitchField } from "#shared/forms/choices.tsx";
import type { Bound } from "#shared/forms/form.tsx";
import { SelectField } from "#shared/forms/select-field.tsx";
import { useWords } from "#shared/languages/words.tsx";
import { Hint, ProblemNotice } from "#shared/layout/states.tsx";
import { maximumOf } from "#shared/limits.ts";
import { JobFields } from "./job-fields.tsx";
import { PagePicker } from "./page-picker.tsx";
import { hasFinishPositions, PrintOptions } from "./print-options.tsx";
import type { PrinterPlace } from "./printer-choice.tsx";

type JobChange = Body<"PATCH /api/v1/me/jobs/{job}">;

export const useJobChange = (job: MyJobView) =>
  useApiAction("PATCH /api/v1/me/jobs/{job}", (body: JobChange) => ({ params: { job: job.id }, body }), {
    refetch: "awaited",
  });

interface JobAtPrinter {
  readonly job: MyJobView;
  /** The chosen printer. An option that a rule decides there shows the rule's choice. */
  readonly place?: PrinterPlace | undefined;
}

export function JobOptions({ job, place }: JobAtPrinter) {
  const { say } = useWords();
  /** The copies field's text while it is being edited. If it is left empty, the saved value returns. */
  const [typed, setTyped] = useState<number | string>();
  const { mutate, error } = useJobChange(job);
  return (
    <Stack gap="sm">
      {(job.documentPages ?? 1) > 1 && <PagePicker job={job} set={(pages) => mutate({ pages })} />}
      <SimpleGrid cols={{ base: 1, xs: 2 }}>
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
        {job.colored && <ColorSwitch job={job} place={place} change={mutate} />}
        <SheetOptions job={job} place={place} change={mutate} />
      </SimpleGrid>
      <PrintOptions job={job} onChange={(options) => mutate({ options })} />
      {job.extras && !job.asked?.fields && <JobFields job={job} />}
      <SwitchField
        label={say("delegation.confidential")}
        styles={{ body: { alignItems: "center" }, label: { paddingBlock: 12 } }}
        value={job.confidential ?? false}
        change={(confidential) => mutate({ confidential })}
      />
      {job.senderSteps && (
        <Input.Wrapper label={say("sender.steps")} labelElement="div">
          <Hint>{job.senderSteps.map((step) => say(`sender.step.${step}`)).join(" ")}</Hint>
        </Input.Wrapper>
      )}
      <ProblemNotice error={error} />
    </Stack>
  );
}

interface OptionProps<Value> extends JobAtPrinter {
  readonly change: (value: Value) => void;
}

/** How the pages are put on paper: sides, layout, size and finishing. */
export function SheetOptions({ job, place, change }: OptionProps<JobChange>) {
  const { say } = useWords();
  return (
    <>
      <SidesSelect job={job} place={place} change={(sides) => change({ sides })} />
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
          change={(layout) => change({ layout })}
        />
      )}
      {job.papers.length > 1 && (
        <PaperSelect job={job} change={(paper) => paper !== "other" && change({ paper })} />
      )}
      {job.finishings.length > 1 && !hasFinishPositions(job) && (
        <FinishingSelect job={job} change={(finishing) => change({ finishing })} />
      )}
    </>
  );
}

function SidesSelect({ job, place, change }: OptionProps<MyJobView["sides"]>) {
  const { say } = useWords();
  const options = {
    "one-sided": say("portal.one-sided"),
    "two-sided-long-edge": say("portal.two-sided"),
    "two-sided-short-edge": say("portal.two-sided-short"),
  };
  const isRuled = place?.ruled?.includes("two-sided");
  return (
    <ValueSelect
      label={say("portal.sides")}
      value={isRuled ? "two-sided-long-edge" : job.sides}
      {...(isRuled && {
        description: say("rule.becomes.two-sided"),
        offered: ["two-sided-long-edge", "two-sided-short-edge"] as const,
      })}
      disabled={job.layout === "booklet"}
      options={options}
      change={change}
    />
  );
}

function FinishingSelect({ job, change }: OptionProps<MyJobView["finishing"]>) {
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
      change={change}
    />
  );
}

interface ValueSelectProps<Value extends string> extends Bound<Value> {
  readonly label: string;
  readonly description?: string;
  readonly options: Readonly<Record<Value, string>>;
  /** The values to offer. Defaults to all of `options`. */
  readonly offered?: readonly Value[];
  readonly disabled?: boolean;
}

function ValueSelect<Value extends string>({ options, offered, ...props }: ValueSelectProps<Value>) {
  const data = Object.entries<string>(options)
    .filter(([value]) => offered?.includes(value as Value) ?? true)
    .map(([value, label]) => ({ value, label }));
  return <SelectField {...props} data={data} />;
}

/** Colour or black. With only two choices, a segmented control needs one tap where a select needs two. */
function ColorSwitch({ job, place, change }: OptionProps<JobChange>) {
  const { say } = useWords();
  const isRuled = place?.ruled?.includes("black") ?? false;
  return (
    <Input.Wrapper
      size="md"
      label={say("portal.color")}
      description={isRuled && say("rule.becomes.black")}
      labelElement="div"
    >
      <SegmentedControl
        fullWidth
        aria-label={say("portal.color")}
        value={isRuled || job.color === "monochrome" ? "monochrome" : "auto"}
        data={[
          { value: "auto", label: say("portal.in-color"), disabled: isRuled && !place?.keepsColor },
          { value: "monochrome", label: say("portal.in-black") },
        ]}
        onChange={(color) =>
          change(color === "auto" ? { color, ...(isRuled && { asSent: true }) } : { color: "monochrome" })
        }
      />
    </Input.Wrapper>
  );
}

function PaperSelect({ job, change }: OptionProps<MyJobView["paper"]>) {
  const { say } = useWords();
  const names = { a5: "A5", a4: "A4", a3: "A3", letter: "Letter", legal: "Legal", ledger: "Tabloid" };
  const options = { own: say("portal.paper.own"), ...names, other: say("portal.paper.other") };
  return (
    <ValueSelect
      label={say("portal.paper")}
      value={job.paper}
      options={options}
      offered={job.papers}
      change={change}
    />
  );
}
