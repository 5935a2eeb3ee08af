// Shows a person the pages of their waiting document, at whichever box took it.
import { mayPeerActFor, tokenForPeers } from "#access/peer-proof.ts";
import type { ClusterAccess } from "#boxes/engine.ts";
import { readJson } from "#boxes/voters/voter-calls.ts";
import type { JobId } from "#domain/ids.ts";
import { type Job, lockOf, printedFileOf } from "#domain/jobs/job.ts";
import { firstPartOf } from "#domain/jobs/job-parts.ts";
import { hasRenderablePages } from "#printing/jobs/page-pictures.ts";
import type { MyJobView } from "./routes/my-jobs.ts";
import type { JobsContext } from "./service.ts";

interface PictureRequest {
  readonly job: JobId;
  readonly page: number;
  /** The token of the owner's browser session. */
  readonly shown: string;
}

const path = "job-picture";
/** Pages are rendered one at a time. */
const timeoutMs = 30_000;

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
  { page, shown }: Omit<PictureRequest, "job">,
  signal: AbortSignal,
): Promise<Uint8Array | undefined> {
  const others = findOtherBoxes(context, job);
  if (!others) return readOwnPicture(context, job, page, signal);
  return others.peers
    .call(job.spoolBox, path, {
      body: { job: job.id, page, shown: tokenForPeers(context, shown) },
      signal,
      timeoutMs,
    })
    .then((reply) => reply.json<{ png?: string }>())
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
  context.documentBoxes?.peers.serve(path, async ({ node, body, signal }) => {
    const { job: id, page, shown } = await readJson<PictureRequest>(body);
    const job = context.accounting.query({ name: "job", id });
    const owner = job?.sender.user;
    if (!job || !owner || lockOf(job) || !mayPeerActFor(context, node, owner, shown)) return { body: {} };
    const png = await readOwnPicture(context, job, page, signal);
    return { body: { png: png && Buffer.from(png).toString("base64") } };
  });
}
