// The line of the home page's inbox for a lease that ends.
import { IconHourglass } from "@tabler/icons-react";
import { useWords } from "#shared/languages/words.tsx";
import { TaskLine, TaskLink } from "../home/task-line.tsx";
import type { Slots } from "../parts/frame/slots.tsx";
import { leaseUrl } from "./lease-url.ts";

export function LeaseLine({ task }: Slots["task"]) {
  const { say, calendarDay } = useWords();
  if (task.kind !== "lease") return null;
  const { printer, title: name, stage, ends, noticeBy } = task;
  const what =
    stage === "notice-due"
      ? say("home.lease.notice-due", { name, day: calendarDay(noticeBy) })
      : say(stage === "ended" ? "home.lease.ended" : "home.lease.ending", { name });
  return (
    <TaskLine
      tone="waiting"
      icon={IconHourglass}
      what={what}
      why={[say("home.lease.why", { day: calendarDay(ends) })]}
    >
      <TaskLink href={leaseUrl(printer)}>{say("home.lease.fix")}</TaskLink>
    </TaskLine>
  );
}
