// Gives a terminal's touch screen the preview of the document that the signed-in person has opened there.
import type { TerminalName } from "#domain/ids.ts";
import type { Refusal } from "#domain/refusal.ts";
import { readJobPreview } from "./job-contents.ts";
import { findLiveJob, type JobRef, unknownJob } from "./job-refs.ts";
import type { SidePreviewView } from "./routes/previews.ts";
import type { JobsContext } from "./service.ts";

interface TerminalPreviewRequest {
  readonly terminal: TerminalName;
  readonly job: JobRef;
  readonly side: number;
  readonly signal: AbortSignal;
}

/** The person, the printer and the options all come from the terminal's session, and none from the screen. */
export async function readTerminalPreview(
  context: JobsContext,
  { terminal, job: ref, side, signal }: TerminalPreviewRequest,
): Promise<SidePreviewView | Refusal> {
  const job = findLiveJob(context, ref);
  const findOpened = () => {
    const opened = context.terminals.handle(terminal)?.previewableJob();
    return opened?.job === job?.id && opened?.user === job?.sender.user ? opened : undefined;
  };
  const opened = findOpened();
  if (!job || !opened) return unknownJob(ref);
  const { user, printer, ticket } = opened;
  const preview = await readJobPreview(context, job, { printer, ticket, side }, { user, shown: "", signal });
  // The person may have left while the side was drawn.
  return preview && findOpened() ? preview : unknownJob(ref);
}
