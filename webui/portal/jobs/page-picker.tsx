// Lets a user choose the pages to print by their pictures, or by typing ranges.
import { UnstyledButton } from "@mantine/core";
import { IconCheck } from "@tabler/icons-react";
import { useState } from "react";
import type { MyJobView } from "#features/jobs/routes/my-jobs.ts";
import { apiUrl } from "#shared/api.ts";
import { TextField } from "#shared/forms/form.tsx";
import { useWords } from "#shared/languages/words.tsx";
import { maxLengthOf } from "#shared/limits.ts";
import classes from "./page-picker.module.css";
import { formatPageRanges, parsePageRanges } from "./page-ranges.ts";

/** A longer document gets only the text field, because nobody searches among hundreds of tiles. */
const maxTiles = 100;

/**
 * No selection means all pages. Typed text is saved only on blur or Enter, because a half-typed range is
 * invalid.
 */
export function PagePicker({ job, set }: { readonly job: MyJobView; readonly set: (pages: string) => void }) {
  const { say } = useWords();
  const total = job.documentPages ?? 1;
  const [typed, setTyped] = useState(job.pages);
  const selectedPages = parsePageRanges(typed, total);
  const togglePage = (page: number): void => {
    const next = new Set(selectedPages);
    if (!next.delete(page)) next.add(page);
    const pages = formatPageRanges(next, total);
    setTyped(pages);
    set(pages);
  };
  const saveTyped = (): void => {
    if (typed.trim() !== job.pages) set(typed);
  };
  return (
    <>
      {total <= maxTiles && (
        <fieldset className={classes.pages} data-pictures={job.pagePictures}>
          <legend>{say("portal.pages.tap")}</legend>
          <div>
            {Array.from({ length: total }, (_, i) => i + 1).map((page) => (
              <UnstyledButton
                key={page}
                className={`${classes.leaf} figures`}
                aria-label={say("portal.pages.one", { page })}
                aria-pressed={selectedPages.has(page)}
                onClick={() => togglePage(page)}
              >
                {job.pagePictures && <PagePicture job={job} page={page} />}
                <span>
                  {selectedPages.has(page) && <IconCheck size={16} aria-hidden />}
                  {page}
                </span>
              </UnstyledButton>
            ))}
          </div>
        </fieldset>
      )}
      <TextField
        label={say("portal.which-pages", { n: total })}
        placeholder={say("ticket.pages.all")}
        data-path="pages"
        value={typed}
        maxLength={maxLengthOf("PATCH /api/v1/me/jobs/{job}", "pages")}
        change={setTyped}
        onBlur={saveTyped}
        onKeyDown={(event) => event.key === "Enter" && saveTyped()}
      />
    </>
  );
}

const PagePicture = ({ job, page }: { readonly job: MyJobView; readonly page: number }) => (
  <img
    src={apiUrl("GET /api/v1/me/jobs/{job}/picture", { job: job.id }, { page })}
    alt=""
    loading="lazy"
    fetchPriority="low"
    data-black={job.color === "monochrome"}
  />
);
