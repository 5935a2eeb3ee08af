// Shows what an action on many people would change for whom, before it runs.
import { useDebouncedValue } from "@mantine/hooks";
import { IconBan } from "@tabler/icons-react";
import type { ActPreview } from "#features/people/routes/user-acts.ts";
import type { MatchedUser } from "#features/people/routes/users.ts";
import type { Body } from "#shared/api.ts";
import { useWords } from "#shared/languages/words.tsx";
import { Pending } from "#shared/layout/states.tsx";
import { useApi } from "#shared/queries.ts";
import { ConsequenceLine, Consequences } from "../parts/review/consequences.tsx";
import { ActProgress } from "./act-progress.tsx";

export type UserAct = Body<"POST /api/v1/users/acts">["what"];

const debounceMs = 150;
/** The preview for more people takes too long to be made again after every print. */
const maxLivePreview = 500;
const maxListed = 20;

export const listFirst = (names: readonly string[]): string =>
  [...names.slice(0, maxListed), ...(names.length > maxListed ? ["…"] : [])].join(", ");

interface PreviewState {
  readonly isAsked: boolean;
  readonly preview: ActPreview | undefined;
  readonly error: unknown;
  /** Whether the preview of exactly this action is there, and the action would change something. */
  readonly isReady: boolean;
  readonly isHarmful: boolean;
}

export function useActPreview(chosen: readonly MatchedUser[], action: UserAct | undefined): PreviewState {
  // The reason makes no difference, so typing it does not ask again.
  const what = action && "reason" in action ? { ...action, reason: "-" } : action;
  const asked = what && chosen.length > 0 ? JSON.stringify({ users: chosen.map(({ id }) => id), what }) : "";
  const [settled] = useDebouncedValue(asked, debounceMs);
  const { data, error } = useApi("POST /api/v1/users/acts/preview", {
    body: JSON.parse(settled || "null"),
    enabled: settled !== "",
    gcTime: 0,
    isAbortable: true,
    meta: { isCostly: () => chosen.length > maxLivePreview },
    refetchOnWindowFocus: chosen.length <= maxLivePreview,
  });
  const preview = settled === asked ? data : undefined;
  return {
    isAsked: asked !== "",
    preview,
    error,
    isReady: (preview?.changed.length ?? 0) > 0,
    // That they cannot print is the purpose of a suspension.
    isHarmful: action?.act !== "suspend" && (preview?.consequences.harms.length ?? 0) > 0,
  };
}

export function ActPreviewList({ isAsked, preview, error }: PreviewState) {
  const { say } = useWords();
  if (!isAsked) return <ActProgress />;
  if (!preview)
    return (
      <>
        <ActProgress isExpected={!error} />
        <Pending error={error} height={72} />
      </>
    );
  const { consequences, failed, unchanged } = preview;
  const stays = unchanged.length > 0 ? say("acts.preview.unchanged", { n: unchanged.length }) : undefined;
  return (
    <Consequences view={consequences} stays={stays}>
      {[...Map.groupBy(failed, ({ sentence }) => sentence)].map(([sentence, alike]) => (
        <ConsequenceLine
          key={sentence}
          Icon={IconBan}
          sentence={say("acts.preview.failed", { n: alike.length })}
          summary={say("audit.fact", { name: listFirst(alike.map(({ name }) => name)), value: sentence })}
        />
      ))}
    </Consequences>
  );
}
