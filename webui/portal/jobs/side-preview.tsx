// Turns through the sides of a waiting job, as the chosen printer would print them.
import { ActionIcon, Button, Group, Stack, Text } from "@mantine/core";
import { IconChevronLeft, IconChevronRight, IconEye } from "@tabler/icons-react";
import { useState } from "react";
import type { MyJobView } from "#features/jobs/routes/my-jobs.ts";
import { useWords } from "#shared/languages/words.tsx";
import { Hint, ProblemNotice } from "#shared/layout/states.tsx";
import { useApi } from "#shared/queries.ts";
import { formatPageRanges } from "./page-ranges.ts";
import classes from "./side-preview.module.css";

interface Props {
  readonly job: MyJobView;
  readonly printer: string;
}

/** The box draws nothing until somebody asks for it. */
export function SidePreview(props: Props) {
  const { say } = useWords();
  const [isShown, setShown] = useState(false);
  return isShown ? (
    <Sides {...props} />
  ) : (
    <Button variant="default" leftSection={<IconEye size={18} aria-hidden />} onClick={() => setShown(true)}>
      {say("portal.preview.show")}
    </Button>
  );
}

function Sides({ job, printer }: Props) {
  const { say } = useWords();
  const [wanted, setWanted] = useState(1);
  const { data, error } = useApi("GET /api/v1/me/jobs/{job}/preview", {
    params: { job: job.id },
    query: { printer, side: wanted },
    keepsPrevious: true,
    isAbortable: true,
    refetchInterval: false,
  });
  if (!data) return error ? <ProblemNotice error={error} /> : <div className={classes.stage} aria-busy />;
  const { side, sides, colorSides, png, hasEdge } = data;
  const caption = say("portal.preview.side", { side, sides });
  const turn = (label: string, Icon: typeof IconEye, to: number) => (
    <ActionIcon
      variant="default"
      size={44}
      aria-label={label}
      disabled={to < 1 || to > sides}
      onClick={() => setWanted(to)}
    >
      <Icon aria-hidden />
    </ActionIcon>
  );
  return (
    <Stack gap="xs">
      <div className={classes.stage}>
        <img src={`data:image/png;base64,${png}`} alt={caption} />
      </div>
      <Group justify="space-between" wrap="nowrap">
        {turn(say("portal.preview.previous"), IconChevronLeft, side - 1)}
        <Text className="figures" ta="center" aria-live="polite">
          {caption} · {say(colorSides.includes(side) ? "portal.in-color" : "portal.in-black")}
        </Text>
        {turn(say("portal.preview.next"), IconChevronRight, side + 1)}
      </Group>
      {colorSides.length > 0 && colorSides.length < sides && (
        <Hint className="figures">
          {say("portal.preview.color", { sides: formatPageRanges(new Set(colorSides), sides) })}
        </Hint>
      )}
      {hasEdge && <Hint>{say("portal.preview.edge")}</Hint>}
    </Stack>
  );
}
