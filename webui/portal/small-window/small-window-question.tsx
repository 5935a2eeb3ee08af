// One job's question in the small window: its activity first, then a cheaper printer, else a confirmation.
import { Anchor, Text } from "@mantine/core";
import { useInterval } from "@mantine/hooks";
import { useState } from "react";
import type { MyJobView } from "#features/jobs/routes/my-jobs.ts";
import { useApiAction } from "#shared/actions.ts";
import { ActionButton } from "#shared/buttons.tsx";
import { SearchField } from "#shared/forms/form.tsx";
import { useWords } from "#shared/languages/words.tsx";
import { Bar } from "#shared/layout/bar.tsx";
import { Hint, ProblemNotice } from "#shared/layout/states.tsx";
import { toSearch } from "#shared/limits.ts";
import { sanitizeName } from "#shared/names.ts";
import { useApi } from "#shared/queries.ts";
import { priceOrOfferedText } from "#words/money/offered-pages.ts";
import { activityLabel, payerLabel, purseAmount } from "#words/money/purses.ts";
import { PriceButton } from "../jobs/price-button.tsx";
import { PrintQuestions } from "../jobs/print-questions.tsx";
import { formatPrinterLabel, listRefusals, type PrinterPlace } from "../jobs/printer-choice.tsx";
import { ChangeNotices, listChanges } from "../jobs/rule-notices.tsx";
import classes from "./small-window.module.css";

/** Returns a printer of the job, by default that of its question, if nothing keeps the job from it. */
const findOpenPlace = (job: MyJobView, printer = job.question?.printer): PrinterPlace | undefined =>
  job.places.find(
    (place) => place.printer === printer && place.price !== undefined && !place.lacks && !place.approval,
  );

/** Returns the printer to which a rule would rather send the job. */
function findCheaperPlace(job: MyJobView): PrinterPlace | undefined {
  const cheaper = job.places.find(({ printer }) => printer === job.question?.printer)?.cheaper;
  const place = cheaper && findOpenPlace(job, cheaper.printer);
  return place?.state === "stopped" || place?.state === "unreachable" ? undefined : place;
}

/** Whether the window has something to ask about a job. Otherwise the job only waits, or is refused. */
export const canAnswer = (job: MyJobView): boolean =>
  job.held &&
  !job.lock &&
  (job.asked?.activities !== undefined ||
    (job.question !== undefined &&
      job.question.code !== "pool-stopped" &&
      (job.asked ?? findOpenPlace(job) ?? findCheaperPlace(job)) !== undefined));

function useRelease({ id }: MyJobView) {
  return useApiAction(
    "POST /api/v1/me/jobs/{job}/release",
    ({ printer, price: shown = 0, effect = "none" }: PrinterPlace) => ({
      params: { job: id },
      body: { printer, shown, effect },
    }),
    { refetch: "awaited", retries: false },
  );
}

interface Props {
  readonly job: MyJobView;
  /** When the box described the job, by this browser's clock. */
  readonly readAt: number;
  readonly postpone: () => void;
}

export function JobQuestion({ job, readAt, postpone }: Props) {
  const { say } = useWords();
  const release = useRelease(job);
  const { asked, question, impressions: n = 0 } = job;
  const msLeft = question?.msLeft;
  const refusals = listRefusals(job.places.find(({ printer }) => printer === question?.printer));
  return (
    <>
      <div className={classes.row}>
        <Hint className={classes.name} dir="auto">
          {`${sanitizeName(job.title) || say("portal.untitled")} · ${say("portal.pages", { n })}`}
        </Hint>
        {msLeft === undefined && (
          <Anchor component="button" size="sm" onClick={postpone}>
            {say("told.later")}
          </Anchor>
        )}
      </div>
      <ProblemNotice error={release.error} />
      {asked && <ChangeNotices changes={refusals.map(({ sentence }) => sentence)} />}
      {asked?.activities ? (
        <ActivityQuestion job={job} release={release} />
      ) : asked ? (
        <PrintQuestions job={job} asked={asked} />
      ) : (
        <PrinterQuestion job={job} release={release} />
      )}
      {question && msLeft !== undefined && <Countdown {...question} endsAt={readAt + msLeft} />}
    </>
  );
}

interface QuestionProps {
  readonly job: MyJobView;
  readonly release: ReturnType<typeof useRelease>;
}

/** More activities than these get a search, since the box lists only the first of them. */
const maxUnsearched = 8;

function ActivityQuestion({ job, release }: QuestionProps) {
  const words = useWords();
  const { say, printerName, charges } = words;
  const [typed, setTyped] = useState("");
  const search = toSearch(typed);
  const { data } = useApi("GET /api/v1/me/activities", {
    query: search === "" ? {} : { search },
    keepsPrevious: true,
  });
  const activities = data?.activities ?? [];
  const isSearched = typed !== "" || (data?.total ?? 0) > maxUnsearched;
  const [picked, choose] = useState<string>();
  const chosen = (activities.find(({ name }) => name === picked) ?? activities[0])?.name;
  const place = job.places.find(
    (each) =>
      each.printer === job.question?.printer && each.price !== undefined && listRefusals(each).length === 0,
  );
  const changes = listChanges(words, place);
  const answer = useApiAction(
    "PATCH /api/v1/me/jobs/{job}",
    { params: { job: job.id }, body: { activity: chosen ?? "" } },
    (changed) => {
      // The activity can change the price or raise another question, which must be seen first.
      const now = findOpenPlace(changed);
      const isAsShown =
        now &&
        now.price === place?.price &&
        listChanges(words, now).every((change) => changes.includes(change));
      if (isAsShown && !now.asksSize && !changed.asked && !findCheaperPlace(changed)) release.mutate(now);
    },
  );
  return (
    <>
      <h1 className={classes.heading}>{say(charges ? "window.activity" : "job.activity.ask")}</h1>
      {job.asked?.doubt && <Hint>{job.asked.doubt}</Hint>}
      {isSearched && (
        <SearchField size="xs" placeholder={say("job.activity.choose")} value={typed} change={setTyped} />
      )}
      <div
        role="radiogroup"
        aria-label={say("job.activity.ask")}
        className={classes.choices}
        data-searched={isSearched}
      >
        {activities.map((activity) => (
          <label key={activity.name} className={classes.row}>
            <input
              type="radio"
              name="activity"
              checked={activity.name === chosen}
              onChange={() => choose(activity.name)}
            />
            <ActivityName {...activity} purses={job.purses ?? []} />
          </label>
        ))}
      </div>
      <ProblemNotice error={answer.error} />
      <ChangeNotices changes={changes} />
      <div className={classes.foot}>
        {place ? (
          <PriceButton
            label={say("rule.cheaper", { printer: printerName(place.printer) })}
            price={priceOrOfferedText(words, place)}
            disabled={chosen === undefined}
            loading={answer.isPending || release.isPending}
            onClick={() => answer.mutate()}
          />
        ) : (
          <ActionButton action={answer} variant="filled" disabled={chosen === undefined}>
            {say("window.choose")}
          </ActionButton>
        )}
      </div>
    </>
  );
}

interface ActivityNameProps {
  readonly name: string;
  readonly code?: string;
  readonly title?: string;
  readonly purses: NonNullable<MyJobView["purses"]>;
}

/** Names an activity, with what its budget has left. The answer "none" names who pays then. */
function ActivityName({ name, code, title = name, purses }: ActivityNameProps) {
  const { say, money, language, charges } = useWords();
  const label = activityLabel(language, name);
  const isNone = label !== name;
  const payer = charges
    ? purses.find(({ purse }) => (isNone ? !purse.startsWith("activity:") : purse === `activity:${name}`))
    : undefined;
  const amount = payer && purseAmount(language, payer, money);
  const none = payer ? say("window.no-activity", { payer: payerLabel(language, payer) }) : label;
  return (
    <>
      <span className={classes.name}>
        {isNone ? none : code && code !== title ? `${code} · ${title}` : title}
      </span>
      {amount && <Hint span>{payer?.stopped ? amount : say("window.left", { amount })}</Hint>}
    </>
  );
}

function PrinterQuestion({ job, release }: QuestionProps) {
  const words = useWords();
  const { say, printerName, charges } = words;
  const [place, cheaper] = [findOpenPlace(job), findCheaperPlace(job)];
  const { code, sentence } = job.question ?? {};
  const isOnlySuggestion = code === undefined || code === "rule-suggests";
  const button = (at: PrinterPlace, label: string, variant: "filled" | "default") => (
    <PriceButton
      {...{ label, variant }}
      price={priceOrOfferedText(words, at)}
      disabled={release.isPending}
      onClick={() => release.mutate(at)}
    />
  );
  const nameOf = ({ printer, state }: PrinterPlace): string =>
    formatPrinterLabel(printerName(printer), state, say);
  return (
    <>
      {cheaper && !isOnlySuggestion && <Text size="sm">{sentence}</Text>}
      {cheaper ? (
        <h1 className={`${classes.heading} figures`}>
          <div className={classes.name} title={nameOf(cheaper)}>
            {say("window.cheaper.at", { printer: nameOf(cheaper) })}
          </div>
          {charges && place
            ? say("window.cheaper", {
                price: priceOrOfferedText(words, cheaper),
                usual: priceOrOfferedText(words, place),
              })
            : say("window.cheaper.plain")}
        </h1>
      ) : (
        <Text component="h1" fw={600}>
          {isOnlySuggestion ? say("window.confirm") : sentence}
        </Text>
      )}
      <ChangeNotices changes={listChanges(words, cheaper)} />
      {cheaper && button(cheaper, say("window.switch"), "filled")}
      <ChangeNotices
        changes={listChanges(words, place).filter(
          (change) => isOnlySuggestion || !sentence?.includes(change),
        )}
      />
      {place &&
        button(
          place,
          say(cheaper ? "window.keep" : "rule.cheaper", { printer: nameOf(place) }),
          cheaper ? "default" : "filled",
        )}
    </>
  );
}

/** Shows the time that is left. The box keeps the time, and prints also if this window is closed. */
function Countdown({
  printer,
  isPool,
  endsAt,
}: NonNullable<MyJobView["question"]> & { readonly endsAt: number }) {
  const { say, printerName } = useWords();
  const [now, setNow] = useState(Date.now);
  const [whole] = useState(endsAt - now);
  useInterval(() => setNow(Date.now()), 500, { autoInvoke: true });
  const n = Math.max(0, Math.round((endsAt - now) / 1_000));
  return (
    <div className={classes.foot} role="timer">
      <Bar value={endsAt - now} of={whole} />
      <Hint className="figures">
        {isPool
          ? say("window.countdown.pool", { n })
          : say("window.countdown", { printer: printerName(printer), n })}
      </Hint>
    </div>
  );
}
