// The small window that a desktop keeps open. It asks the questions of the user's jobs, one at a time, and
// otherwise shows what became of the latest.
import { Anchor, Text } from "@mantine/core";
import { useDocumentTitle, useInterval } from "@mantine/hooks";
import { useState } from "react";
import type { LastPrintView, MyJobView } from "#features/jobs/routes/my-jobs.ts";
import type { MeView } from "#features/people/routes/me.ts";
import { useWords } from "#shared/languages/words.tsx";
import { Hint, PageSpinner, StatusBadge, UnreachableNotice } from "#shared/layout/states.tsx";
import { UsableNotice } from "#shared/money/credit-parts.tsx";
import { sanitizeName } from "#shared/names.ts";
import { useApi } from "#shared/queries.ts";
import { priceOrOfferedText } from "#words/money/offered-pages.ts";
import { payerLabel } from "#words/money/purses.ts";
import { printingKeyOf } from "#words/printing/job-phase.ts";
import { formatRecent } from "#words/recent.ts";
import { describeWhatPays } from "../credit/what-pays.tsx";
import { useDeclinedJobs } from "../jobs/declined-jobs.ts";
import { jobsPerPage } from "../jobs/job-pages.tsx";
import { UnclaimedJobs } from "../jobs/unclaimed-jobs.tsx";
import classes from "./small-window.module.css";
import { NotificationHint, useBrowserNotifications } from "./small-window-notifications.tsx";
import { canAnswer, JobQuestion } from "./small-window-question.tsx";

interface Message {
  readonly id: string;
  readonly at: number;
  readonly event: string;
  readonly sentence: string;
  readonly job?: string;
}

export function SmallWindow() {
  const { say } = useWords();
  const { data: me } = useApi("GET /api/v1/me");
  const messages = useApi("GET /api/v1/me/messages").data?.messages;
  const { data, error, dataUpdatedAt } = useApi("GET /api/v1/me/jobs", {
    query: { limit: jobsPerPage, lastPrint: true },
  });
  // Asking now is what lets this window go on once the session has expired.
  useApi("GET /api/v1/me/window");
  const [postponed, postpone] = useDeclinedJobs();
  useDocumentTitle([say("window.title"), me?.name].filter(Boolean).join(" · "));
  const notifications = useBrowserNotifications(messages);
  if (!data || !me) return error ? <UnreachableNotice /> : <PageSpinner />;
  const jobs = data.jobs.filter(({ deleting }) => !deleting);
  const open = jobs.filter((job) => canAnswer(job) && !postponed.includes(job.id)).toReversed();
  // A countdown must not run out behind a question that can wait.
  const asked = open.find(({ question }) => question?.msLeft !== undefined) ?? open[0];
  return (
    <main className={classes.window} aria-live="polite">
      <UnclaimedJobs />
      {asked ? (
        <JobQuestion key={asked.id} job={asked} readAt={dataUpdatedAt} postpone={() => postpone(asked.id)} />
      ) : (
        <>
          <LatestNews me={me} jobs={jobs} lastPrint={data.lastPrint} messages={messages ?? []} />
          <NotificationHint {...notifications} />
        </>
      )}
    </main>
  );
}

interface NewsProps {
  readonly me: MeView;
  readonly jobs: readonly MyJobView[];
  readonly lastPrint: LastPrintView | undefined;
  readonly messages: readonly Message[];
}

/** Shows the latest of these: a job that waits or prints, a print that has ended, a document that was refused. */
function LatestNews({ me, jobs, lastPrint, messages }: NewsProps) {
  const { say } = useWords();
  const job = jobs.find(({ held }) => !held) ?? jobs[0];
  const refused = messages.findLast((message) => message.event === "refused" && message.job === undefined);
  const jobAt = job?.held === false ? Number.POSITIVE_INFINITY : (job?.createdAt ?? 0);
  const latest = Math.max(jobAt, lastPrint?.endedAt ?? 0, refused?.at ?? 0);
  const printed = lastPrint?.endedAt === latest ? lastPrint : undefined;
  return (
    <>
      {printed ? (
        <EndedPrint job={printed} />
      ) : job && jobAt === latest ? (
        <LiveJob job={job} />
      ) : refused ? (
        <Text fw={600}>{refused.sentence}</Text>
      ) : (
        <h1 className={classes.figure}>{say("window.ready")}</h1>
      )}
      <div className={classes.foot}>
        <WhatIsLeft me={me} payer={printed?.payer} />
        <Anchor href="/" target="_blank" size="sm" fw={500}>
          {say("window.documents")}
        </Anchor>
      </div>
    </>
  );
}

function EndedPrint({ job }: { readonly job: LastPrintView }) {
  const { say, money, printerName, language } = useWords();
  const { endedAt = 0, charged = 0, offered, printer = "" } = job;
  const [now, setNow] = useState(Date.now);
  useInterval(() => setNow(Date.now()), 30_000, { autoInvoke: true });
  const isWhole = job.state === "completed";
  const paid = charged === 0 && offered !== undefined ? say("offer.price") : money(charged);
  return (
    <>
      <StatusBadge tone={isWhole ? "ready" : "needs"}>
        {say(isWhole ? "window.printed" : "window.stopped", { printer: printerName(printer) })}
      </StatusBadge>
      <Summary
        job={job}
        price={job.purse === "establishment" ? undefined : paid}
        when={formatRecent(language, endedAt, Math.max(now, endedAt))}
      />
    </>
  );
}

function LiveJob({ job }: { readonly job: MyJobView }) {
  const words = useWords();
  const { say, printerName } = words;
  const { held, printer = "", price, offer, question, sentence = question?.sentence } = job;
  return (
    <>
      <StatusBadge tone={sentence === undefined ? "waiting" : "needs"}>
        {held ? say("message.waits.subject") : say(printingKeyOf(job), { printer: printerName(printer) })}
      </StatusBadge>
      <Summary
        job={job}
        price={price === undefined ? undefined : priceOrOfferedText(words, { price, offer })}
        refusal={sentence}
      />
    </>
  );
}

interface SummaryProps {
  readonly job: Pick<MyJobView, "title" | "impressions" | "impressionsColor">;
  readonly price: string | undefined;
  /** Takes the price's place. */
  readonly refusal?: string | undefined;
  readonly when?: string;
}

function Summary({ job: { title, impressions: n, impressionsColor }, price, refusal, when }: SummaryProps) {
  const { say, charges } = useWords();
  const pages = n === undefined ? undefined : say("portal.pages", { n });
  const color = pages && say(impressionsColor ? "portal.in-color" : "portal.in-black");
  const figure = (charges && price) || pages;
  return (
    <div>
      <h1 className={`${refusal ? classes.heading : classes.figure} figures`}>
        {refusal ?? figure ?? say("job.checking")}
      </h1>
      <Text size="sm" fw={600} truncate dir="auto">
        {sanitizeName(title) || say("portal.untitled")}
      </Text>
      <Hint>{[(refusal || figure !== pages) && pages, color, when].filter(Boolean).join(" · ")}</Hint>
    </div>
  );
}

/** Says what is left in the purse that paid, or else in the one that would pay. */
function WhatIsLeft({ me, payer }: { readonly me: MeView; readonly payer: LastPrintView["payer"] }) {
  const words = useWords();
  const { say, money, language } = words;
  const [name, left] =
    payer?.spendable === undefined
      ? describeWhatPays(words, me)
      : [
          payer.purse === "credit"
            ? say("portal.credit")
            : say("portal.payer.budget", { name: payerLabel(language, payer) }),
          payer.stopped
            ? say("budget.stopped")
            : say("window.left", { amount: money(payer.credit ?? payer.spendable) }),
        ];
  if (!words.charges) return null;
  return (
    <>
      <div className={`${classes.row} ${classes.left}`}>
        <Hint className={classes.name}>{name}</Hint>
        <Text size="sm" fw={600} className="figures">
          {left}
        </Text>
      </div>
      <UsableNotice usable={(payer ?? me.payer ?? me).usable} offered={me.offered} />
    </>
  );
}
