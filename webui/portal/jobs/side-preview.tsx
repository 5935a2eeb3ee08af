// Pages through the sides of a waiting job, as the chosen printer would print them.
import { ActionIcon, Button } from "@mantine/core";
import { IconEye } from "@tabler/icons-react";
import { useState } from "react";
import type { MyJobView } from "#features/jobs/routes/my-jobs.ts";
import { useWords } from "#shared/languages/words.tsx";
import { ProblemNotice } from "#shared/layout/states.tsx";
import { useApi } from "#shared/queries.ts";
import { SideViewer, type TurnKeyProps } from "#shared/side-viewer.tsx";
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
  const [wanted, setWanted] = useState(1);
  const { data, error } = useApi("GET /api/v1/me/jobs/{job}/preview", {
    params: { job: job.id },
    query: { printer, side: wanted },
    keepsPrevious: true,
    isAbortable: true,
    refetchInterval: false,
  });
  if (!data) return error ? <ProblemNotice error={error} /> : <div className={classes.stage} aria-busy />;
  return (
    <div className={classes.viewer}>
      <SideViewer preview={data} turnTo={setWanted} TurnKey={TurnKey} classes={classes} />
    </div>
  );
}

const TurnKey = ({ icon: Icon, label, act, disabled }: TurnKeyProps) => (
  <ActionIcon variant="default" size={44} aria-label={label} disabled={disabled} onClick={act} data-repeats>
    <Icon aria-hidden />
  </ActionIcon>
);
