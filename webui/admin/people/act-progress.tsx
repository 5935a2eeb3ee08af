// Shows how far the reader's action on many people, its preview or its undo has got.
import { Progress, Stack, Text } from "@mantine/core";
import { useIsMutating } from "@tanstack/react-query";
import { useWords } from "#shared/languages/words.tsx";
import { useApi } from "#shared/queries.ts";

const pollMs = 1_000;

interface Props {
  /** A request is on its way which is no action, such as a preview. */
  readonly isExpected?: boolean;
  /** Hides the bar for previews. Above a list it would stay after the preview's drawer closes, then shift the page. */
  readonly withoutPreviews?: boolean;
}

export function ActProgress({ isExpected = false, withoutPreviews = false }: Props) {
  const { say } = useWords();
  const isActing = useIsMutating() > 0;
  const { data } = useApi("GET /api/v1/progress", {
    refetchInterval: ({ state }) => (isExpected || isActing || state.data?.running ? pollMs : false),
    meta: { isCostly: () => true },
  });
  if (!data?.running || (withoutPreviews && data.running.isPreview)) return null;
  const { done, total, isPreview } = data.running;
  const sentence = say(isPreview ? "acts.progress.preview" : "acts.progress", { done, total });
  return (
    <Stack gap={4} mb="sm">
      <Text size="sm" className="figures">
        {sentence}
      </Text>
      <Progress value={(100 * done) / total} aria-label={sentence} />
    </Stack>
  );
}
