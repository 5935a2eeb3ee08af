// Card of one waiting job, with its options, printer, price and print button.
import { ActionIcon, Box, Button, Card, Group, Stack, Text } from "@mantine/core";
import { IconAdjustments, IconArrowBackUp, IconDots, IconTrash } from "@tabler/icons-react";
import { type ReactElement, useState } from "react";
import type { MyJobView } from "#features/jobs/routes/my-jobs.ts";
import { useApiAction, useToastWithdrawal } from "#shared/actions.ts";
import { useWords } from "#shared/languages/words.tsx";
import { lazyComponent } from "#shared/layout/lazy-component.tsx";
import { lazySection } from "#shared/layout/lazy-section.tsx";
import { ErrorAlert, Hint, ProblemNotice, StatusBadge, toneOfPrinter } from "#shared/layout/states.tsx";
import { OfferNotice } from "#shared/money/offer-notice.tsx";
import { sanitizeName } from "#shared/names.ts";
import { priceOrOfferedText } from "#words/money/offered-pages.ts";
import { phaseOfView, phaseRules } from "#words/printing/job-phase.ts";
import { DeleteButton } from "./delete-button.tsx";
import {
  listRefusals,
  type PrinterPlace,
  scannedCodeOf,
  toKnownPrinterState,
  useChosenPrinter,
  wrappingButtonProps,
} from "./printer-choice.tsx";
import { JobThumbnail } from "./thumbnail.tsx";
import classes from "./waiting.module.css";

const CheckboxField = lazyComponent(() =>
  import("#shared/forms/choices.tsx").then((file) => file.CheckboxField),
);
/** Loaded lazily, because the option fields are as large a download as the rest of the page. */
const JobOptions = lazySection(() => import("./job-options.tsx").then((file) => file.JobOptions), 61);

/**
 * Loaded lazily. Meanwhile a placeholder 44 px high, the height of a typical price breakdown, takes its
 * place.
 */
const PriceBreakdown = lazySection(
  () => import("./price-breakdown.tsx").then((file) => file.PriceBreakdown),
  44,
);

const PayAnywayButton = lazySection(() => import("./pay-anyway.tsx").then((file) => file.PayAnywayButton), 0);
const JobOrder = lazySection(() => import("../orders/order.tsx").then((file) => file.JobOrder), 110);
const PrintRoomLink = lazySection(() => import("../orders/order.tsx").then((file) => file.PrintRoomLink), 0);
const RefusedOrder = lazyComponent(
  () => import("../orders/jobless-orders.tsx").then((file) => file.RefusedOrder),
  {
    coming: null,
    lost: () => null,
  },
);
const RuleNotices = lazySection(() => import("./rule-notices.tsx").then((file) => file.RuleNotices), 24);
const PrintQuestions = lazySection(
  () => import("./print-questions.tsx").then((file) => file.PrintQuestions),
  74,
);
const JobActivity = lazySection(() => import("./print-questions.tsx").then((file) => file.JobActivity), 74);
const JobPayer = lazySection(() => import("./payer-select.tsx").then((file) => file.JobPayer), 67);
const JobObstacles = lazySection(() => import("./job-obstacles.tsx").then((file) => file.JobObstacles), 74);
const JobWarnings = lazySection(() => import("./job-warnings.tsx").then((file) => file.JobWarnings), 0);
const JobRest = lazySection(() => import("./job-rest.tsx").then((file) => file.JobRest), 42);
const PrintingStatus = lazySection(
  () => import("./printing-status.tsx").then((file) => file.PrintingStatus),
  80,
);
const SidePreview = lazySection(() => import("./side-preview.tsx").then((file) => file.SidePreview), 44);
const UnlockForm = lazySection(() => import("./unlock.tsx").then((file) => file.UnlockForm), 120);

export interface JobCardProps {
  readonly job: MyJobView;
  readonly remove?: () => void;
  /** Says that the job is somebody else's. */
  readonly disown?: () => void;
  /** The job belongs to another user, so its options cannot be changed. */
  readonly fixed?: boolean;
  /** State of the job's checkbox, if the list allows selecting several jobs. */
  readonly chosen?: { readonly is: boolean; readonly set: (is: boolean) => void };
}

export function JobCard({ job, remove, disown, chosen, fixed = false }: JobCardProps) {
  const { say } = useWords();
  const [isOpened, setEditing] = useState(false);
  const { mayChange = false } = phaseRules[phaseOfView(job)];
  const isEditing = isOpened && mayChange;
  const [showsMore, setShowsMore] = useState(false);
  const choice = useJobPrinter(job);
  useToastWithdrawal(job.id, job.sentence);
  const hasMore = job.mayDisown && remove && disown;
  const mayWarn = job.away ?? job.later ?? job.question ?? job.sentTwice ?? job.unverified;
  const isLost = job.problem === "document-lost";
  const title = sanitizeName(job.title) || say("portal.untitled");
  return (
    <Card shadow="sm" component="article" aria-label={title}>
      <Stack gap="sm">
        <Group className={`gives-way ${classes.head}`} align="flex-start">
          <Group wrap="nowrap" align="flex-start">
            {chosen ? (
              // biome-ignore lint/a11y/noLabelWithoutControl: the checkbox names itself, and the picture is a part of its target
              <label className={classes.choice} data-chosen={chosen.is}>
                <JobThumbnail job={job} />
                <CheckboxField
                  className={classes.check}
                  aria-label={say("portal.together.choose", { title })}
                  value={chosen.is}
                  change={chosen.set}
                  size="md"
                />
              </label>
            ) : (
              <JobThumbnail job={job} />
            )}
            <Box miw={0}>
              <Text
                fw={600}
                lineClamp={2}
                className="wraps"
                dir="auto"
                {...(job.away ? { c: "dimmed" } : {})}
              >
                {title}
              </Text>
              <JobSummary job={job} place={choice.place} />
            </Box>
          </Group>
          {job.held && (
            <Group gap={4} wrap="nowrap">
              {job.impressions !== undefined && !fixed && !isLost && mayChange && (
                <Toggle label={say("portal.change")} Icon={IconAdjustments} is={isEditing} set={setEditing} />
              )}
              {hasMore && (
                <Toggle label={say("portal.job.more")} Icon={IconDots} is={showsMore} set={setShowsMore} />
              )}
              {remove && !hasMore && <DeleteButton label={say("portal.delete")} remove={remove} />}
            </Group>
          )}
        </Group>
        {hasMore && showsMore && <MoreActions remove={remove} disown={disown} />}
        {mayWarn && <JobWarnings job={job} />}
        {isLost && <ErrorAlert>{job.sentence}</ErrorAlert>}
        <JobBody job={job} choice={choice} isEditing={isEditing} isLost={isLost} fixed={fixed} />
      </Stack>
    </Card>
  );
}

type JobBodyProps = Pick<JobReleaseProps, "job" | "choice"> &
  Record<"isEditing" | "isLost" | "fixed", boolean>;

function JobBody({ job, choice, isEditing, isLost, fixed }: JobBodyProps): ReactElement | null {
  switch (phaseOfView(job)) {
    case "incoming":
    case "unowned":
    case "held":
    case "deleting":
      return (
        <>
          <RefusedOrder job={job} />
          {!isLost && job.rest && <JobRest job={job} isEditing={isEditing} />}
          {isEditing && <JobOptions job={job} place={choice.place} />}
          {!isLost && <JobRelease job={job} choice={choice} explained={isEditing} fixed={fixed} />}
          {isEditing && <PrintRoomLink job={job} />}
        </>
      );
    case "ordered":
      return <JobOrder job={job} />;
    case "queued":
    case "printing":
    case "stopped":
      return <PrintingStatus job={job} />;
    case "completed":
    case "aborted":
    case "canceled":
      return null;
  }
}

interface ToggleProps {
  readonly label: string;
  readonly Icon: typeof IconDots;
  readonly is: boolean;
  readonly set: (is: boolean) => void;
}

function Toggle({ label, Icon, is, set }: ToggleProps) {
  return (
    <ActionIcon
      variant="subtle"
      color="gray"
      size={44}
      aria-label={label}
      title={label}
      aria-expanded={is}
      onClick={() => set(!is)}
    >
      <Icon aria-hidden />
    </ActionIcon>
  );
}

function MoreActions({ remove, disown }: Required<Pick<JobCardProps, "remove" | "disown">>) {
  const { say } = useWords();
  return (
    <Stack gap="xs">
      <Button variant="default" leftSection={<IconTrash size={18} aria-hidden />} onClick={remove}>
        {say("portal.delete")}
      </Button>
      <Button variant="default" leftSection={<IconArrowBackUp size={18} aria-hidden />} onClick={disown}>
        {say("portal.not-mine")}
      </Button>
      <Hint ta="center">{say("portal.not-mine.hint")}</Hint>
    </Stack>
  );
}

function JobSummary({ job, place }: { readonly job: MyJobView; readonly place: PrinterPlace | undefined }) {
  const { say } = useWords();
  const { impressions: pages, impressionsColor = 0, copies = 1 } = job;
  const isInColor = job.colored && job.color !== "monochrome" && !place?.ruled?.includes("black");
  const facts =
    pages === undefined
      ? []
      : [
          say("portal.pages", { n: pages }),
          job.pageSizes,
          isInColor && impressionsColor > 0 && impressionsColor < pages
            ? say("portal.color-pages", { n: impressionsColor })
            : say(isInColor ? "portal.in-color" : "portal.in-black"),
          copies > 1 && !job.rest?.page ? say("portal.copies-of", { n: copies }) : "",
          job.pages && say("portal.only-pages", { pages: job.pages }),
        ];
  return (
    <>
      <Hint className="figures">{facts.filter(Boolean).join(" · ")}</Hint>
      {job.colorEstimated && <Hint>{say("job.color-estimated")}</Hint>}
    </>
  );
}

/**
 * Picks the printer for this job. It is the printer selected at the top of the page, or the only printer that
 * the job can use, or a printer that the user picks for this job alone.
 */
function useJobPrinter({ places }: MyJobView): {
  readonly place: PrinterPlace | undefined;
  readonly wanted: string | null;
  choose(printer: string): void;
} {
  const pagePrinter = useChosenPrinter();
  const [choice, setChoice] = useState<{ readonly page: string; readonly printer: string }>();
  // Choose the job's printer again only when the user changes the printer selected on the page. Later data
  // from the box must never switch the printer without asking.
  if (pagePrinter !== null && places.length > 0 && choice?.page !== pagePrinter) {
    const [only, ...others] = places;
    const isElsewhere = only !== undefined && others.length === 0 && only.printer !== pagePrinter;
    setChoice({ page: pagePrinter, printer: isElsewhere ? only.printer : pagePrinter });
  }
  const selectedPrinter = choice?.printer ?? pagePrinter;
  return {
    place: places.find(({ printer }) => printer === selectedPrinter),
    wanted: selectedPrinter,
    choose: (printer) => pagePrinter !== null && setChoice({ page: pagePrinter, printer }),
  };
}

interface JobReleaseProps {
  readonly job: MyJobView;
  readonly choice: ReturnType<typeof useJobPrinter>;
  readonly explained: boolean;
  readonly fixed: boolean;
}

/** Asks for the activity, which may settle who pays, or else for the payer that stands for it. */
const asksActivity = ({ asked, purses }: MyJobView): boolean =>
  asked?.activities !== undefined && !(asked.byPayer && purses && asked.agree === undefined && !asked.fields);

/** Returns what must be answered before the job prints there. A rule may ask at one printer only. */
function findQuestions(job: MyJobView, place: PrinterPlace | undefined): MyJobView["asked"] {
  const agree = place?.obstacles?.find(({ code }) => code === "rule-asks")?.sentence;
  const asked = agree === undefined ? job.asked : { agree, ...job.asked };
  return asked && (!asked.activities || asksActivity({ ...job, asked })) ? asked : undefined;
}

/** Who pays for a job at its printer, and the button that prints it there. */
function JobRelease({ job, choice, explained, fixed }: JobReleaseProps) {
  if (job.rest?.suggested) return null;
  const quoted = choice.place?.price === undefined ? job : choice.place;
  // Where the activity's own budget pays, the payer says it all.
  const showsActivity =
    explained || (job.chosenActivity && quoted.purse !== `activity:${job.chosenActivity.name}`);
  return (
    <>
      {explained && job.pagePictures && choice.place?.price !== undefined && (
        <SidePreview job={job} printer={choice.place.printer} />
      )}
      {job.hasActivityChoice && showsActivity && !fixed && !job.lock && !asksActivity(job) && (
        <JobActivity job={job} />
      )}
      {job.purses && !fixed && !job.lock && !asksActivity(job) && (
        <JobPayer job={job} value={quoted.price === undefined ? undefined : (quoted.purse ?? "credit")} />
      )}
      <ReleaseButton job={job} explained={explained} fixed={fixed} choice={choice} />
    </>
  );
}

function useRelease(job: MyJobView, place: PrinterPlace | undefined) {
  const words = useWords();
  const { say, printerName } = words;
  return useApiAction(
    "POST /api/v1/me/jobs/{job}/release",
    (request: { printer: string; shown: number; effect: string; instead?: string }) => ({
      params: { job: job.id },
      body: { ...request, ...scannedCodeOf(request.printer) },
    }),
    {
      toast: ({ impressions }, { printer, shown }) => ({
        subject: job.id,
        sentence: say("portal.printing", {
          n: impressions,
          printer: printerName(printer),
          price: priceOrOfferedText(words, { price: shown, offer: place?.offer }),
        }),
      }),
      refetch: "awaited",
      retries: false,
    },
  );
}

/**
 * Button that releases a job. It shows exactly the pages, printer and price that will be printed and charged.
 */
function ReleaseButton({ job, explained, fixed, choice }: JobReleaseProps) {
  const words = useWords();
  const { say, printerName } = words;
  const { place, wanted: selectedPrinter } = choice;
  const { mutate, error, isPending } = useRelease(job, place);
  if (job.lock) return <UnlockForm job={{ ...job, lock: job.lock }} />;
  const refusals = listRefusals(place);
  const asked = findQuestions(job, place);
  const questions = asked && <PrintQuestions job={job} asked={asked} fixed={fixed} />;
  const obstacles = <JobObstacles {...choice} job={job} questions={questions} fixed={fixed} />;
  if (job.sentence !== undefined && job.places.every(({ price }) => price === undefined)) return obstacles;
  if (questions) return refusals.length === 0 ? questions : obstacles;
  if (job.places.length === 0 || selectedPrinter === null)
    return <StatusBadge tone="waiting">{say("job.checking")}</StatusBadge>;
  if (place?.price === undefined || place.approval) return obstacles;
  const { printer, price, effect = "none", missing, state } = place;
  const name = printerName(printer);
  return (
    <Stack gap="sm">
      {state !== "idle" && (
        <StatusBadge
          tone={toneOfPrinter(state)}
        >{`${name} · ${say(`printer.${toKnownPrinterState(state)}`)}`}</StatusBadge>
      )}
      {place.otherwise?.map((sentence) => (
        <Text key={sentence} size="sm" fw={place.asksSize ? 600 : 400}>
          {sentence}
        </Text>
      ))}
      {(place.ruled || place.ruledActivity !== undefined || place.cheaper) && (
        <RuleNotices
          job={job}
          place={place}
          isInOptions={explained}
          fixed={fixed}
          move={({ price: shown, ...cheaperPrinter }) =>
            mutate({ effect: "none", ...cheaperPrinter, shown, instead: printer })
          }
        />
      )}
      {place.offer && place.offer.beyond !== "refuse" && <OfferNotice job={place} />}
      <ProblemNotice error={error} />
      {error && place.offer && !place.offer.cutOff && (
        <PayAnywayButton error={error} pay={(shown) => mutate({ printer, shown, effect })} />
      )}
      {words.charges && (explained || missing !== undefined) && (
        <PriceBreakdown job={job} printer={printer} price={price} />
      )}
      {refusals.length === 0 ? (
        <Button
          {...wrappingButtonProps}
          size="lg"
          loading={isPending}
          variant={job.rest?.printer === printer || place.cheaper ? "default" : "filled"}
          className="figures"
          onClick={() => mutate({ printer, shown: price, effect })}
        >
          {say("portal.print", {
            n: job.impressions ?? 0,
            printer: name,
            price: priceOrOfferedText(words, place),
          })}
        </Button>
      ) : (
        obstacles
      )}
    </Stack>
  );
}
