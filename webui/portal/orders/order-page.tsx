// The page on which a person orders one of their waiting documents from the print room.

import {
  Anchor,
  Group,
  NativeSelect,
  NumberInput,
  SegmentedControl,
  Text,
  Textarea,
  Title,
} from "@mantine/core";
import { IconChevronLeft } from "@tabler/icons-react";
import { Link, Redirect, useLocation, useParams } from "wouter";
import type { MyJobView } from "#features/jobs/routes/my-jobs.ts";
import { useApiAction } from "#shared/actions.ts";
import type { Answer } from "#shared/api.ts";
import { ComingDateField } from "#shared/forms/coming-date-field.tsx";
import { useFields } from "#shared/forms/fields.ts";
import { type Bound, Form, SubmitButton } from "#shared/forms/form.tsx";
import { useWords } from "#shared/languages/words.tsx";
import { ErrorAlert, Hint, PendingPage, ProblemNotice } from "#shared/layout/states.tsx";
import { maximumOf, maxLengthOf } from "#shared/limits.ts";
import { sanitizeName } from "#shared/names.ts";
import { useApi } from "#shared/queries.ts";
import { toUpperStart } from "#words/format.ts";
import { useJobChange } from "../jobs/job-options.tsx";
import { JobRest } from "../jobs/job-rest.tsx";
import { JobPayer } from "../jobs/payer-select.tsx";
import { JobActivity } from "../jobs/print-questions.tsx";
import { JobThumbnail } from "../jobs/thumbnail.tsx";
import classes from "./order.module.css";

type Room = Answer<"GET /api/v1/me/orders">["room"];

export function OrderPage() {
  const { say } = useWords();
  const { job: id } = useParams<{ job: string }>();
  const jobs = useApi("GET /api/v1/me/jobs");
  const orders = useApi("GET /api/v1/me/orders");
  if (!jobs.data || !orders.data) return <PendingPage error={jobs.error ?? orders.error} />;
  const job = jobs.data.jobs.find((each) => each.id === id);
  if (!job?.held || job.order !== undefined) return <Redirect to="/" replace />;
  return (
    <div className={classes.page}>
      <div className={classes.head}>
        <Anchor component={Link} href="/" display="flex" mih={48}>
          <IconChevronLeft size={18} aria-hidden />
          {say("order.back")}
        </Anchor>
        <Title order={1} size="h5">
          {say("order.to-print-room")}
        </Title>
      </div>
      <Group wrap="nowrap">
        <JobThumbnail job={job} />
        <div>
          <Text fw={600} lineClamp={2} className="wraps" dir="auto">
            {sanitizeName(job.title) || say("portal.untitled")}
          </Text>
          <Hint>{say("portal.pages", { n: job.documentPages ?? 1 })}</Hint>
        </div>
      </Group>
      {job.rest?.suggested && <JobRest job={job} isEditing />}
      <OrderForm job={job} room={orders.data.room} />
    </div>
  );
}

const filledOf = (fields: Readonly<Record<string, string>>): Record<string, string> =>
  Object.fromEntries(Object.entries(fields).filter(([, text]) => text !== ""));

function OrderForm({ job, room }: { readonly job: MyJobView; readonly room: Room }) {
  const { say, money, charges } = useWords();
  const [, navigate] = useLocation();
  const form = useFields({
    copies: (job.copies ?? 1) as number | string,
    paper: "",
    binding: "",
    due: "",
    note: "",
  });
  const { paper, binding, due, note } = form.values;
  const copies = Number(form.values.copies);
  const wish = { job: job.id, copies, ...filledOf({ paper, binding }) };
  const placing = useApiAction(
    "POST /api/v1/me/orders",
    { body: { ...wish, ...filledOf({ due, note: note.trim() }) } },
    () => navigate("/"),
  );
  const { refusal, estimate } =
    useApi("GET /api/v1/me/order-trial", {
      query: wish,
      enabled: copies >= 1,
      keepsPrevious: true,
      dependsOn: [job],
    }).data ?? {};
  const mayAsk = refusal?.code === "rule-approval-needed" && !lacksActivity(job);
  return (
    <Form action={placing} isReady={copies >= 1 && (!refusal || mayAsk)} gap="xs" flex={1}>
      <NumberInput
        className={classes.row}
        label={say("portal.copies")}
        aria-required
        {...form.getInputProps("copies")}
        min={1}
        max={maximumOf("POST /api/v1/me/orders", "copies")}
        allowDecimal={false}
        hideControls
      />
      <ColorAndSides job={job} />
      {room.papers.length > 0 && (
        <NativeSelect
          className={classes.row}
          label={say("orders.paper")}
          {...form.getInputProps("paper")}
          data={[{ value: "", label: say("order.paper.usual") }, ...room.papers]}
        />
      )}
      <FinishingSelect job={job} bindings={room.bindings} value={binding} change={form.set("binding")} />
      <ComingDateField className={classes.row} label={say("orders.due")} {...form.bind("due")} />
      <ActivityAndPayer job={job} />
      <Textarea
        size="md"
        label={say("orders.note")}
        {...form.getInputProps("note")}
        maxLength={maxLengthOf("POST /api/v1/me/orders", "note")}
        autosize
      />
      {refusal ? <ErrorAlert>{refusal.sentence}</ErrorAlert> : <ProblemNotice error={placing.error} />}
      <SubmitButton
        mt="auto"
        size="lg"
        fz="md"
        {...(charges &&
          estimate !== undefined && {
            justify: "space-between",
            rightSection: say("order.about", { amount: money(estimate) }),
          })}
      >
        {say(mayAsk ? "print-approval.ask" : "order.place")}
      </SubmitButton>
      {charges && <Hint ta="center">{say("order.place.hint")}</Hint>}
    </Form>
  );
}

/** An approval holds for one payer, whom the activity may change, so it is asked for afterwards. */
const lacksActivity = ({ places }: MyJobView): boolean =>
  places[0]?.obstacles?.some(({ code }) => code === "activity-needed") ?? false;

const ActivityAndPayer = ({ job }: { readonly job: MyJobView }) => (
  <>
    {(job.hasActivityChoice || job.asked?.activities) && <JobActivity job={job} />}
    {job.purses && (
      <div className={classes.payer}>
        <JobPayer job={job} value={job.price === undefined ? undefined : (job.purse ?? "credit")} />
      </div>
    )}
  </>
);

/** These are options of the document itself, so each change is saved at once. */
function ColorAndSides({ job }: { readonly job: MyJobView }) {
  const { say } = useWords();
  const { mutate, error } = useJobChange(job);
  const { ruled = [], keepsColor } = job.places[0] ?? {};
  const [isRuledBlack, isRuledTwoSided] = [ruled.includes("black"), ruled.includes("two-sided")];
  const isBooklet = job.layout === "booklet";
  return (
    <>
      <SegmentedControl
        data-no-draft
        aria-label={say("portal.color")}
        value={job.colored && job.color !== "monochrome" && !isRuledBlack ? "auto" : "monochrome"}
        data={[
          { value: "monochrome", label: say("order.black") },
          {
            value: "auto",
            label: say("order.color"),
            disabled: !job.colored || (isRuledBlack && !keepsColor),
          },
        ]}
        onChange={(color) =>
          mutate(
            color === "auto" ? { color, ...(isRuledBlack && { asSent: true }) } : { color: "monochrome" },
          )
        }
      />
      <SegmentedControl
        data-no-draft
        aria-label={say("portal.sides")}
        value={isBooklet ? "booklet" : job.sides === "one-sided" && !isRuledTwoSided ? "one" : "two"}
        data={[
          { value: "one", label: toUpperStart(say("portal.one-sided")), disabled: isRuledTwoSided },
          { value: "two", label: toUpperStart(say("portal.two-sided")) },
          ...((job.documentPages ?? 1) > 1
            ? [{ value: "booklet", label: toUpperStart(say("ticket.layout.booklet")) }]
            : []),
        ]}
        onChange={(sides) =>
          mutate(
            sides === "booklet"
              ? { layout: "booklet" }
              : {
                  sides: sides === "one" ? "one-sided" : "two-sided-long-edge",
                  ...(isBooklet && { layout: "1" }),
                },
          )
        }
      />
      {ruled.map((change) => (
        <Hint key={change}>{say(`rule.becomes.${change}`)}</Hint>
      ))}
      <ProblemNotice error={error} />
    </>
  );
}

interface FinishingProps extends Bound<string> {
  readonly job: MyJobView;
  readonly bindings: Room["bindings"];
}

/** One list of what the printers can staple or punch, and of the print room's bindings. `value` is the binding. */
function FinishingSelect({ job, bindings, value, change }: FinishingProps) {
  const { say } = useWords();
  const { mutate, error } = useJobChange(job);
  const choices = [
    ...job.finishings.map((finishing) => ({
      value: finishing as string,
      label: toUpperStart(say(`ticket.finishing.${finishing}`)),
      finishing,
      binding: "",
    })),
    ...bindings.map((binding) => ({
      value: `+${binding}`,
      label: binding,
      finishing: "none" as const,
      binding,
    })),
  ];
  if (choices.length < 2) return null;
  return (
    <>
      <NativeSelect
        className={classes.row}
        label={say("order.finishing")}
        value={value === "" ? job.finishing : `+${value}`}
        data={choices.map((choice) => ({ value: choice.value, label: choice.label }))}
        onChange={({ currentTarget }) => {
          const { finishing = "none", binding = "" } = choices[currentTarget.selectedIndex] ?? {};
          change(binding);
          if (finishing !== job.finishing) mutate({ finishing });
        }}
      />
      <ProblemNotice error={error} />
    </>
  );
}
