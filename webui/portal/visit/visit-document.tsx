// One document of a visitor, with its options. Each choice shows what it would cost or save.
import { ActionIcon, Group, NumberInput, Stack, Text, UnstyledButton } from "@mantine/core";
import { IconChevronDown, IconChevronRight, IconMinus, IconPlus, IconTrash } from "@tabler/icons-react";
import { type ReactNode, useState } from "react";
import type { MyJobView } from "#features/jobs/routes/my-jobs.ts";
import type { VisitDocumentView } from "#features/people/routes/visits.ts";
import { useApiAction } from "#shared/actions.ts";
import { useWords } from "#shared/languages/words.tsx";
import { Hint, ProblemNotice } from "#shared/layout/states.tsx";
import { SheetOptions, useJobChange } from "../jobs/job-options.tsx";
import { PagePicker } from "../jobs/page-picker.tsx";
import { PrintOptions } from "../jobs/print-options.tsx";
import { JobThumbnail } from "../jobs/thumbnail.tsx";
import { UnlockForm } from "../jobs/unlock.tsx";
import classes from "./visit.module.css";

interface Props {
  readonly job: MyJobView;
  readonly priced: VisitDocumentView | undefined;
  readonly printer: string | undefined;
}

export function VisitDocument({ job, priced, printer }: Props) {
  const { say } = useWords();
  const remove = useApiAction("DELETE /api/v1/me/jobs/{job}", { params: { job: job.id } });
  return (
    <Stack component="article" gap="sm">
      <Group wrap="nowrap">
        <DocumentSummary job={job} priced={priced} printer={printer} />
        <ActionIcon
          variant="subtle"
          color="gray"
          size={44}
          aria-label={say("portal.delete")}
          loading={remove.isPending}
          onClick={() => remove.mutate()}
        >
          <IconTrash size={20} aria-hidden />
        </ActionIcon>
      </Group>
      <ProblemNotice error={remove.error} />
      {job.lock && <UnlockForm job={{ ...job, lock: job.lock }} />}
      {job.impressions !== undefined && <DocumentOptions job={job} priced={priced} printer={printer} />}
    </Stack>
  );
}

/** Shows the picture, title and price of a document, and whatever would keep it from printing as it is. */
export function DocumentSummary({ job, priced, printer }: Props) {
  const { say, priceText } = useWords();
  const place = job.places.find((each) => each.printer === printer);
  const refusal = job.sentence ?? place?.sentence ?? priced?.refused;
  // What a visitor has to pay is on the bill, and is no obstacle.
  const obstacles = place?.obstacles?.filter(({ missing }) => missing === undefined) ?? [];
  const problem =
    refusal && obstacles.length > 1 ? obstacles.map(({ sentence }) => sentence).join(" ") : refusal;
  const facts = [
    job.impressions !== undefined && say("portal.pages", { n: job.impressions }),
    priced &&
      (priced.colorPages > 0 ? say("portal.color-pages", { n: priced.colorPages }) : say("portal.in-black")),
    (job.sides !== "one-sided" || place?.ruled?.includes("two-sided")) && say("portal.two-sided"),
    priced && priceText(priced.price),
  ];
  return (
    <Group wrap="nowrap" miw={0} w="100%">
      <JobThumbnail job={job} />
      <Stack gap={2} flex={1} miw={0}>
        <Text fw={600} lineClamp={2} className="wraps">
          {job.title}
        </Text>
        {job.impressions === undefined && job.sentence === undefined ? (
          <Hint role="status">{say("visit.reading")}</Hint>
        ) : (
          <Text c="dimmed">{facts.filter(Boolean).join(" · ")}</Text>
        )}
        {job.colorEstimated && <Text size="sm">{say("job.color-estimated")}</Text>}
        {problem && <Text c="var(--quoin-danger)">{problem}</Text>}
        {place?.ruled && (
          <Text size="sm">{place.ruled.map((change) => say(`rule.becomes.${change}`)).join(" ")}</Text>
        )}
        {place?.otherwise && <Text size="sm">{place.otherwise.join(" ")}</Text>}
      </Stack>
    </Group>
  );
}

function DocumentOptions({ job, priced, printer }: Props) {
  const { say, priceText, charges } = useWords();
  const { mutate, error } = useJobChange(job);
  const price = (amount?: number): string => (amount === undefined && charges ? "–" : priceText(amount ?? 0));
  const sheets = (n?: number): string => (n === undefined ? "–" : say("portal.use.sheets", { n }));
  const isBlack = job.color === "monochrome";
  const isOneSided = job.sides === "one-sided";
  // A document that is refused for its colours has no price, and black is then the way out.
  const hasColorChoice = priced ? priced.inColor !== undefined : job.colored;
  return (
    <>
      {hasColorChoice && (
        <fieldset className={classes.pair} aria-label={say("portal.color")}>
          <Choice
            label={say("visit.black")}
            effect={price(priced?.inBlack)}
            isChosen={isBlack}
            choose={() => mutate({ color: "monochrome" })}
          />
          <Choice
            label={say("portal.color")}
            effect={price(priced?.inColor)}
            isChosen={!isBlack}
            choose={() => mutate({ color: "auto" })}
          />
        </fieldset>
      )}
      {priced?.sheetsOneSided !== priced?.sheetsTwoSided && job.layout !== "booklet" && (
        <fieldset className={classes.pair} aria-label={say("portal.sides")}>
          <Choice
            label={say("visit.one-sided")}
            effect={sheets(priced?.sheetsOneSided)}
            isChosen={isOneSided}
            choose={() => mutate({ sides: "one-sided" })}
          />
          <Choice
            label={say("visit.two-sided")}
            effect={sheets(priced?.sheetsTwoSided)}
            isChosen={!isOneSided}
            choose={() => mutate({ sides: "two-sided-long-edge" })}
          />
        </fieldset>
      )}
      <div>
        <CopiesRow job={job} />
        {(job.documentPages ?? 1) > 1 && (
          <FoldedRow label={say("visit.pages")} value={job.pages || say("ticket.pages.all")}>
            <PagePicker job={job} set={(pages) => mutate({ pages })} />
          </FoldedRow>
        )}
        <FoldedRow label={say("visit.paper")}>
          <SheetOptions
            job={job}
            place={job.places.find((each) => each.printer === printer)}
            change={mutate}
          />
          <PrintOptions job={job} onChange={(options) => mutate({ options })} />
        </FoldedRow>
      </div>
      <ProblemNotice error={error} />
    </>
  );
}

interface ChoiceProps {
  readonly label: string;
  readonly effect: string;
  readonly isChosen: boolean;
  readonly choose: () => void;
}

const Choice = ({ label, effect, isChosen, choose }: ChoiceProps) => (
  <UnstyledButton className={classes.choice} aria-pressed={isChosen} onClick={choose}>
    <Text span fw={600}>
      {label}
    </Text>
    <span className="figures">{effect}</span>
  </UnstyledButton>
);

const maxCopies = 99;

function CopiesRow({ job }: Pick<Props, "job">) {
  const { say } = useWords();
  const { mutate, error } = useJobChange(job);
  // What the visitor asked for shows until the box has answered, so that quick taps add up.
  const [asked, setAsked] = useState<number | string>();
  const shown = asked ?? job.copies ?? 1;
  const ask = (copies: number | string): void => {
    setAsked(copies);
    if (typeof copies === "number" && copies >= 1)
      mutate({ copies }, { onSettled: () => setAsked(undefined) });
  };
  return (
    <>
      <div className={classes.row}>
        {say("visit.copies")}
        <div className={classes.stepper} data-repeats>
          <ActionIcon
            variant="subtle"
            size={44}
            aria-label={say("visit.copies.fewer")}
            disabled={Number(shown) <= 1}
            onClick={() => ask(Number(shown) - 1)}
          >
            <IconMinus size={20} aria-hidden />
          </ActionIcon>
          <NumberInput
            aria-label={say("visit.copies")}
            variant="unstyled"
            w={44}
            styles={{ input: { textAlign: "center" } }}
            min={1}
            max={maxCopies}
            clampBehavior="strict"
            allowDecimal={false}
            hideControls
            value={shown}
            onChange={ask}
            onBlur={() => setAsked(undefined)}
          />
          <ActionIcon
            variant="subtle"
            size={44}
            aria-label={say("visit.copies.more")}
            disabled={Number(shown) >= maxCopies}
            onClick={() => ask(Number(shown) + 1)}
          >
            <IconPlus size={20} aria-hidden />
          </ActionIcon>
        </div>
      </div>
      <ProblemNotice error={error} />
    </>
  );
}

interface FoldedRowProps {
  readonly label: string;
  readonly value?: string;
  readonly children: ReactNode;
}

function FoldedRow({ label, value, children }: FoldedRowProps) {
  const [isOpen, setOpen] = useState(false);
  const Chevron = isOpen ? IconChevronDown : IconChevronRight;
  return (
    <>
      <UnstyledButton className={classes.row} aria-expanded={isOpen} onClick={() => setOpen(!isOpen)}>
        {label}
        <Group component="span" gap={4} c="var(--quoin-accent)" wrap="nowrap">
          {value}
          <Chevron size={20} aria-hidden />
        </Group>
      </UnstyledButton>
      {isOpen && (
        <Stack gap="sm" py="sm">
          {children}
        </Stack>
      )}
    </>
  );
}
