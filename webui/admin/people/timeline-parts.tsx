// A job that was finished at another printer, as one event of a timeline.
import type { TimelineEntry } from "#http/schemas/timeline.ts";
import { useWords } from "#shared/languages/words.tsx";
import { PageLink } from "#shared/links.tsx";
import { endedJobUrl, jobUrl } from "../parts/urls.ts";

/** Keeps only the newest entry of each job that has several parts. */
export const foldParts = (entries: readonly TimelineEntry[]): TimelineEntry[] =>
  entries.filter(
    (entry) =>
      !entry.parts || entries.find(({ parts }) => parts?.[0]?.job === entry.parts?.[0]?.job) === entry,
  );

/** One line for each part. It links to the part, which is refunded by itself. */
export function JobParts({ parts }: { readonly parts: NonNullable<TimelineEntry["parts"]> }) {
  const { say, priceText, printerName } = useWords();
  return (
    <>
      {say("rest.story", { n: parts.length })}
      {parts.map(({ job, state, printer, impressions, price, sentence }, i) => (
        <div key={job}>
          <PageLink
            href={state === "waiting" || state === "printing" ? jobUrl(job) : endedJobUrl(job)}
            inherit
            c="inherit"
            display="inline-block"
            mih={24}
          >
            {`${i + 1}. `}
            {[
              impressions !== undefined && say("person.pages", { n: impressions }),
              printer && printerName(printer),
              price === undefined ? say(`timeline.state.${state}`) : priceText(price),
              sentence,
            ]
              .filter(Boolean)
              .join(" · ")}
          </PageLink>
        </div>
      ))}
    </>
  );
}
