// Shows what an action on many people would change for whom, before it runs.
import { Paper, ScrollArea, Stack, Text } from "@mantine/core";
import { useDebouncedValue } from "@mantine/hooks";
import type { ActPreview } from "#features/people/routes/user-acts.ts";
import type { UserView } from "#features/people/routes/users.ts";
import type { Body } from "#shared/api.ts";
import { useWords } from "#shared/languages/words.tsx";
import { Hint, Pending } from "#shared/layout/states.tsx";
import { useApi } from "#shared/queries.ts";

export type UserAct = Body<"POST /api/v1/users/acts">["what"];

const debounceMs = 150;

interface PreviewState {
  readonly isAsked: boolean;
  readonly preview: ActPreview | undefined;
  readonly error: unknown;
  /** Whether the preview of exactly this action is there, and the action would change something. */
  readonly isReady: boolean;
}

export function useActPreview(chosen: readonly UserView[], action: UserAct | undefined): PreviewState {
  // The reason makes no difference, so typing it does not ask again.
  const what = action && "reason" in action ? { ...action, reason: "-" } : action;
  const asked = what && chosen.length > 0 ? JSON.stringify({ users: chosen.map(({ id }) => id), what }) : "";
  const [settled] = useDebouncedValue(asked, debounceMs);
  const { data, error } = useApi("POST /api/v1/users/acts/preview", {
    body: JSON.parse(settled || "null"),
    enabled: settled !== "",
    gcTime: 0,
  });
  const preview = settled === asked ? data : undefined;
  return { isAsked: asked !== "", preview, error, isReady: (preview?.changed.length ?? 0) > 0 };
}

export function ActPreviewList({ isAsked, preview, error }: PreviewState) {
  const { say } = useWords();
  if (!isAsked) return null;
  if (!preview) return <Pending error={error} height={72} />;
  const unchanged = preview.unchanged.map((person) => ({ ...person, sentence: say("acts.preview.same") }));
  const parts = [
    { people: preview.changed, color: "inherit" },
    { people: preview.failed, color: "var(--quoin-danger)" },
    { people: unchanged, color: "dimmed" },
  ];
  return (
    <Paper withBorder p="sm" component="section" aria-label={say("acts.preview")}>
      <Text fw={550} mb={4}>
        {say("acts.preview")}
      </Text>
      <ScrollArea.Autosize mah={280} viewportProps={{ tabIndex: 0 }}>
        <Stack gap="xs">
          {parts.flatMap(({ people, color }) =>
            [...Map.groupBy(people, ({ sentence }) => sentence)].map(([sentence, alike]) => (
              <div key={sentence}>
                <Text size="sm" c={color}>
                  {sentence}
                </Text>
                <Hint>{alike.map(({ name }) => name).join(", ")}</Hint>
              </div>
            )),
          )}
        </Stack>
      </ScrollArea.Autosize>
    </Paper>
  );
}
