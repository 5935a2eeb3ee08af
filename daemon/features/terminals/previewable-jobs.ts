// Decides for which documents this box's terminals offer a preview.
import type { Core } from "#core.ts";
import { type Job, lockOf, wasAssigned } from "#domain/jobs/job.ts";
import { hasRenderablePages, type PagePictures } from "#printing/jobs/page-pictures.ts";

/** Says whether a terminal would get the sides of a job, from this box or from the one that has its document. */
export function canPreview(
  { box, accounting }: Pick<Core, "box" | "accounting">,
  pictures: Pick<PagePictures, "canRender">,
  job: Job,
): boolean {
  if (wasAssigned(job)) return false;
  if (job.spoolBox === box) return pictures.canRender(job);
  // An observer gets a picture only against a browser's session, and a terminal has none.
  const isVoter = accounting.query({ name: "box", id: box })?.role === "voter";
  // A box of the previous release would ignore the options, and draw a page instead of a side.
  return (
    isVoter && !lockOf(job) && hasRenderablePages(job) && accounting.query({ name: "every-box-updated" })
  );
}
