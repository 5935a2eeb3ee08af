// Pages through the sides of the opened document, as they would print here. The green key still prints it.
import { IconChevronLeft } from "@tabler/icons-react";
import { type ComponentProps, useState } from "react";
import { useApi } from "#shared/queries.ts";
import { SideViewer } from "#shared/side-viewer.tsx";
import { Heading, TouchButton } from "../controls.tsx";
import { usePress } from "../input/keys.ts";
import type { ScreenOf } from "../screens.ts";
import tiles from "../tiles.module.css";
import { IconKey } from "../tiles.tsx";
import { useJobWording } from "./job-wording.ts";
import { listWarnings } from "./order-notices.tsx";
import classes from "./side-preview.module.css";

interface SidePreviewProps {
  readonly screen: ScreenOf<"job">;
  readonly close: () => void;
}

const TurnKey = (props: ComponentProps<typeof IconKey>) => <IconKey {...props} repeats />;

export function SidePreview({ screen, close }: SidePreviewProps) {
  const wording = useJobWording();
  const { say, title } = wording;
  const press = usePress();
  const [wanted, setWanted] = useState(1);
  const { row, options } = screen;
  const { data, error } = useApi("GET /api/v1/kiosk/jobs/{job}/preview", {
    params: { job: row.job },
    query: { side: wanted },
    // The terminal's keypad can change the print options while the preview is open.
    dependsOn: [row, options],
    keepsPrevious: true,
    isAbortable: true,
    refetchInterval: false,
    // The page outlives the session, and must keep no picture for the next person.
    gcTime: 0,
    networkMode: "always",
  });
  const turnTo = (side: number): void => {
    setWanted(side);
    press({ on: "stay" });
  };
  const warnings = listWarnings(screen, wording).map((text) => (
    <li key={text} className={classes.warning}>
      {text}
    </li>
  ));
  return (
    <div className={`${tiles.body} ${classes.viewer}`}>
      <div className={classes.head}>
        <TouchButton className={tiles.back} onClick={close}>
          <IconChevronLeft aria-hidden />
          {say("kiosk.back")}
        </TouchButton>
        <Heading quiet>
          <bdi>{title(row.title)}</bdi>
        </Heading>
      </div>
      {data ? (
        <SideViewer preview={data} turnTo={turnTo} TurnKey={TurnKey} classes={classes}>
          {warnings}
        </SideViewer>
      ) : (
        <ul className={classes.notes} aria-live="polite">
          <li>{say(error ? "kiosk.preview.failed" : "kiosk.preview.drawing")}</li>
          {warnings}
        </ul>
      )}
    </div>
  );
}
