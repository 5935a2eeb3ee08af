// Shows a person the pages of their waiting document, at whichever box took it.

import type { ClusterAccess } from "#boxes/engine.ts";
import type { JobId } from "#domain/ids.ts";
import { type Job, lockOf, printedFileOf } from "#domain/jobs/job.ts";
import { firstPartOf } from "#domain/jobs/job-parts.ts";
import { hasRenderablePages } from "#printing/jobs/page-pictures.ts";
import { PersonalCalls, type PersonalRoute } from "#printing/jobs/personal-calls.ts";
import { readBodyText } from "#runtime/network/whole-body.ts";
import type { MyJobView } from "./routes/my-jobs.ts";
import type { JobsContext } from "./service.ts";

interface PictureRequest {
  readonly page: number;
  /** The token of the owner's browser session. */
  readonly shown: string;
}

/** Pages are rendered one at a time, hence the long wait. */
const route: PersonalRoute = { path: "job-picture", timeoutMs: 30_000 };

/** Says which pictures of a job can be asked for. For another box's document, its format tells. */
export function describePictures(
  context: JobsContext,
  job: Job,
): Pick<MyJobView, "picture" | "pagePictures"> {
  const { pictures, pagePictures } = context;
  const format = job.document?.facts && printedFileOf(job.document).format;
  const [hasFirst, hasAll] = findOtherBoxes(context, job)
    ? [
        format === "application/pdf" || format === "image/jpeg",
        format !== undefined && hasRenderablePages(job),
      ]
    : [pictures.has(firstPartOf(job.id)), pagePictures.canRender(job)];
  return { ...(hasFirst && { picture: true }), ...(hasAll && { pagePictures: true }) };
}

/** Returns the way to the box that has the document, if that is another one, which answers and would show it. */
const findOtherBoxes = ({ box, documentBoxes }: JobsContext, job: Job): ClusterAccess | undefined =>
  job.spoolBox === box || lockOf(job) || documentBoxes?.neighbours.of(job.spoolBox)?.silent
    ? undefined
    : documentBoxes;

/** Returns the picture of one of a job's pages. A locked job shows none, nor does one at a box of release 0.5. */
export async function readJobPicture(
  context: JobsContext,
  job: Job,
  { page, shown }: PictureRequest,
  signal: AbortSignal,
): Promise<Uint8Array | undefined> {
  const others = findOtherBoxes(context, job);
  if (!others) return readOwnPicture(context, job, page, signal);
  const { user } = job.sender;
  if (user === undefined) return undefined;
  return new PersonalCalls(context, others)
    .call(job.spoolBox, route, { user, query: { job: job.id }, body: { page }, signal }, shown)
    .then(async (answer) => JSON.parse(await readBodyText(answer)) as { png?: string })
    .then(({ png }) => (png === undefined ? undefined : Buffer.from(png, "base64")))
    .catch(() => undefined);
}

async function readOwnPicture(
  { locks, pictures, pagePictures }: JobsContext,
  job: Job,
  page: number,
  signal: AbortSignal,
): Promise<Uint8Array | undefined> {
  if (locks.of(job)) return undefined;
  return page === 1 ? pictures.read(firstPartOf(job.id)) : pagePictures.render(job, page, signal);
}

export function serveJobPictures(context: JobsContext): void {
  const calls = context.documentBoxes && new PersonalCalls(context, context.documentBoxes);
  calls?.serve<{ readonly page: number }>(route, async ({ user, query, body, signal }) => {
    const job = context.accounting.query({ name: "job", id: query["job"] as JobId });
    if (!job || !user || job.sender.user !== user || lockOf(job)) return { body: {} };
    const png = await readOwnPicture(context, job, body.page, signal);
    return { body: { png: png && Buffer.from(png).toString("base64") } };
  });
}
