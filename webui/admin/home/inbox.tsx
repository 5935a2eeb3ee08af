// The operator's tasks on the home page. Each line says what is wrong and why, and has a button that fixes
// it.

import { Button, Text } from "@mantine/core";
import { useDisclosure } from "@mantine/hooks";
import { IconAlertTriangle, IconBan, IconBulb, IconHourglass } from "@tabler/icons-react";
import { useQuery } from "@tanstack/react-query";
import { useContext, useState } from "react";
import { CopyField } from "#shared/forms/copy-field.tsx";
import { useWords } from "#shared/languages/words.tsx";
import { Hint, Pending, PendingPage } from "#shared/layout/states.tsx";
import { SteadyRows } from "#shared/layout/steady-rows.tsx";
import { pagesOfObstacles } from "#words/printing/obstacle-pages.ts";
import { aboutQuery } from "../diagnosis/queries.ts";
import { Section } from "../parts/frame/section.tsx";
import { Slot } from "../parts/frame/slots.tsx";
import { Count } from "../parts/marks.tsx";
import { printerUrl } from "../parts/urls.ts";
import {
  describeAlert,
  describeStopReasons,
  formatSince,
  toneOfAlert,
} from "../printers/printer/printer-state.tsx";
import { ChangeTask } from "./change-task.tsx";
import { DanglingNamesLine } from "./dangling-names-task.tsx";
import { StepLine } from "./first-steps.tsx";
import { FindFixContext, isLocalFix } from "./fixes.ts";
import classes from "./home.module.css";
import { RefundLine, ShortageLine } from "./money-tasks.tsx";
import { useFindingTasks, useInbox } from "./queries.ts";
import type { StepTask } from "./step-tasks.ts";
import { TaskButton, TaskLine, TaskLink, type TaskOf, type TaskView, useRecent } from "./task-line.tsx";

const shownAtFirst = 5;
const findingsPerPage = 25;

/** With `isQuiet`, an empty inbox is left out. */
export function Inbox({ isQuiet }: { readonly isQuiet?: boolean }) {
  const { say, count } = useWords();
  const { tasks, total, error } = useInbox(useContext(FindFixContext));
  const [showsAll, { toggle }] = useDisclosure(false);
  if (isQuiet && total === 0) return null;
  const others = (tasks?.length ?? 0) - shownAtFirst;
  const moreButton = others > 0 && (
    <Button variant="subtle" size="compact-sm" aria-expanded={showsAll} onClick={toggle}>
      <span className={classes.either}>
        <span aria-hidden={showsAll}>{say("home.more", { n: others })}</span>
        <span aria-hidden={!showsAll}>{say("home.fewer")}</span>
      </span>
    </Button>
  );
  return (
    <Section title={say("admin.home.needs")} beside={<Count value={total} />} aside={moreButton} isBare>
      {!tasks && <PendingPage error={error} height={120} />}
      {tasks?.length === 0 && <Text c="dimmed">{say("home.nothing")}</Text>}
      {tasks && tasks.length > 0 && (
        <SteadyRows as="ul" className={classes.tasks} aria-label={say("admin.home.needs")}>
          {(showsAll ? tasks : tasks.slice(0, shownAtFirst)).map((task) => (
            <Task key={keyOf(task)} task={task} />
          ))}
        </SteadyRows>
      )}
      {showsAll && tasks && total > tasks.length && (
        <Hint>{say("home.beyond", { shown: count(tasks.length), total: count(total) })}</Hint>
      )}
    </Section>
  );
}

function keyOf(task: TaskView | StepTask): string {
  switch (task.kind) {
    case "step":
      return `step ${task.step}`;
    case "printer":
      return `printer ${task.printer}`;
    case "blocked":
      return `blocked ${task.obstacle}`;
    case "change":
      return `change ${task.id}`;
    case "refund":
      return `refund ${task.reservation}`;
    case "shortage":
      return `shortage ${task.till} ${task.line}`;
    case "pile":
      return `pile ${task.of}`;
    case "finding":
      return `finding ${task.finding.code} ${task.finding.sentence}`;
    default:
      return JSON.stringify(task);
  }
}

function Task({ task }: { readonly task: TaskView | StepTask }) {
  switch (task.kind) {
    case "step":
      return <StepLine task={task} />;
    case "printer":
      return <PrinterLine task={task} />;
    case "blocked":
      return <BlockedLine task={task} />;
    case "change":
      return <ChangeTask task={task} />;
    case "refund":
      return <RefundLine task={task} />;
    case "shortage":
      return <ShortageLine task={task} />;
    case "pile":
      return <PileLine task={task} />;
    case "finding":
      if (task.finding.code === "name-dangles") return <DanglingNamesLine task={task} />;
      return task.similar ? <FoldedFindingsLine task={task} /> : <FindingLine task={task} />;
    default:
      return <Slot name="task" with={{ task }} />;
  }
}

function PrinterLine({ task: { printer, title, alert, waiting } }: TaskOf<"printer">) {
  const words = useWords();
  const { say } = words;
  return (
    <TaskLine
      tone={toneOfAlert(alert)}
      icon={IconAlertTriangle}
      what={say("home.printer", { name: title, alert: describeAlert(words, alert) })}
      why={[
        formatSince(words, alert),
        describeStopReasons(words, alert),
        waiting > 0 ? say("printer.waiting", { n: waiting }) : undefined,
      ]}
    >
      <TaskLink href={printerUrl(printer)}>{say("admin.fix.see-printer")}</TaskLink>
    </TaskLine>
  );
}

function BlockedLine({ task: { obstacle, people, units, moreUnits, hasExceptions } }: TaskOf<"blocked">) {
  const { say, language } = useWords();
  const names = [...units, ...(moreUnits > 0 ? [say("home.blocked.others", { n: moreUnits })] : [])];
  // People elsewhere may be unable to print too, so the count says whom it is about.
  const list = new Intl.ListFormat(language).format(names);
  return (
    <TaskLine
      tone="needs"
      icon={IconBan}
      what={
        names.length > 0
          ? say("home.blocked.in", { n: people, units: list })
          : say("home.blocked", { n: people })
      }
      why={[say(`home.blocked.${obstacle}`), hasExceptions && say("home.blocked.except")]}
    >
      <TaskLink href={pagesOfObstacles[obstacle]}>{say(`home.blocked.${obstacle}.fix`)}</TaskLink>
    </TaskLine>
  );
}

const pileUrls = {
  approvals: "/admin/approvals",
  orders: "/admin/orders",
  unclaimed: "/admin/jobs/review",
};

function PileLine({ task: { of, count, since } }: TaskOf<"pile">) {
  const { say } = useWords();
  const when = useRecent(since);
  const label = say(`home.${of}.fix`);
  return (
    <TaskLine
      tone="held"
      icon={IconHourglass}
      what={say(`home.${of}`, { n: count })}
      why={[say("home.oldest", { when })]}
    >
      {/* Prints are approved in the portal, which is a separate app that the router does not know. */}
      {of === "print-approvals" ? (
        <Button component="a" href="/" variant="default" size="xs" className={classes.fix}>
          {label}
        </Button>
      ) : (
        <TaskLink href={pileUrls[of]}>{label}</TaskLink>
      )}
    </TaskLine>
  );
}

/**
 * Links a problem that the box reports to the page that fixes it. Without such a page, the line expands to
 * show the box's advice, which counts as advanced if it quotes a command.
 */
function FindingLine({ task: { finding, why } }: TaskOf<"finding">) {
  const { say } = useWords();
  const { level, code, subject, sentence, remedy, command, boxes } = finding;
  const fix = useContext(FindFixContext)(code, subject);
  const dependsOnBox = boxes !== undefined && isLocalFix(fix);
  const { data: about } = useQuery({ ...aboutQuery, enabled: dependsOnBox });
  const isElsewhere = dependsOnBox && !boxes.some((box) => box === about?.box);
  const [isOpen, { toggle }] = useDisclosure(false);
  const advice = (
    <>
      <Text size="sm">{say(isElsewhere ? "home.elsewhere" : "home.machine", { remedy })}</Text>
      {command !== undefined && <CopyField label={say("home.command")} value={command} />}
    </>
  );
  return (
    <TaskLine
      tone={level === "needs" ? "needs" : "waiting"}
      icon={level === "needs" ? IconAlertTriangle : IconBulb}
      what={sentence}
      why={[why]}
      below={isOpen && advice}
    >
      {fix && !isElsewhere ? (
        <TaskLink href={fix.at}>{say(fix.label)}</TaskLink>
      ) : (
        <TaskButton aria-expanded={isOpen} onClick={toggle}>
          {say(why === remedy ? "home.advice" : "menu.advanced")}
        </TaskButton>
      )}
    </TaskLine>
  );
}

/** One line for many findings of one kind. It expands to list them. */
function FoldedFindingsLine({ task }: TaskOf<"finding">) {
  const { say } = useWords();
  const {
    finding: { level, sentence },
    why,
    similar = 0,
  } = task;
  const [isOpen, { toggle }] = useDisclosure(false);
  return (
    <TaskLine
      tone={level === "needs" ? "needs" : "waiting"}
      icon={level === "needs" ? IconAlertTriangle : IconBulb}
      what={say("home.similar", { sentence, n: similar })}
      why={[why]}
      below={isOpen && <SimilarFindings task={task} />}
    >
      <TaskButton aria-expanded={isOpen} onClick={toggle}>
        {say("home.similar.show")}
      </TaskButton>
    </TaskLine>
  );
}

function SimilarFindings({ task: { finding } }: TaskOf<"finding">) {
  const { say } = useWords();
  const { data, error } = useFindingTasks(finding.code);
  const [limit, setLimit] = useState(findingsPerPage);
  if (!data) return <Pending error={error} />;
  const tasks = data.tasks.filter((task) => task.kind === "finding" && task.finding.level === finding.level);
  return (
    <>
      <SteadyRows as="ul" className={classes.tasks}>
        {tasks.slice(0, limit).map((task) => (
          <Task key={keyOf(task)} task={task} />
        ))}
      </SteadyRows>
      {tasks.length > limit && (
        <Button variant="default" size="xs" onClick={() => setLimit(limit + findingsPerPage)}>
          {say("page.more")}
        </Button>
      )}
    </>
  );
}
