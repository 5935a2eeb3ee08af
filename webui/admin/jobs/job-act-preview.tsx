// Says, in the form of an action on several jobs, what that action would change.
import type { ReactNode } from "react";
import type { JobView } from "#features/jobs/routes/jobs.ts";
import type { Body } from "#shared/api.ts";
import { useWords } from "#shared/languages/words.tsx";
import { Pending } from "#shared/layout/states.tsx";
import { useApi } from "#shared/queries.ts";
import { formatFailures } from "../parts/lists/bulk-result.ts";
import { Consequences } from "../parts/review/consequences.tsx";

const route = "POST /api/v1/jobs/acts/preview";

interface PreviewState {
  readonly panel: ReactNode;
  /** The panel is shown, so the form may be sent. */
  readonly isRead: boolean;
  /** Adds "anyway" to the button's text if somebody would be harmed. */
  readonly toLabel: (act: string) => string;
}

/** `what` is undefined while the form is incomplete. */
export function useJobActPreview(
  chosen: readonly JobView[],
  what: Body<typeof route>["what"] | undefined,
): PreviewState {
  const words = useWords();
  const isAsked = what !== undefined && chosen.length > 0;
  const body = { jobs: chosen.map(({ id }) => id), what } as Body<typeof route>;
  const { data, error } = useApi(route, { body, enabled: isAsked, gcTime: 0 });
  const { consequences: view, failed = [] } = (isAsked ? data : undefined) ?? {};
  const skipped = { n: failed.length, list: formatFailures(words, failed) };
  const stays = skipped.n > 0 ? words.say("acts.jobs.skipped", skipped) : undefined;
  return {
    panel: view ? (
      <Consequences view={view} stays={stays} />
    ) : (
      isAsked && <Pending error={error} height={72} />
    ),
    isRead: view !== undefined,
    toLabel: (act) => (view?.harms.length ? words.say("consequences.anyway", { act }) : act),
  };
}
