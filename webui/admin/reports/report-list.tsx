// The list of all reports and logs that the reader may open, by the question that each answers.
import {
  IconCashRegister,
  IconCoins,
  IconLeaf,
  IconMail,
  IconPencil,
  IconPrinter,
  IconTool,
  IconUsers,
} from "@tabler/icons-react";
import { Link } from "wouter";
import { useWords } from "#shared/languages/words.tsx";
import { LinkButton } from "#shared/links.tsx";
import { useApi } from "#shared/queries.ts";
import type { ConsolePage } from "../parts/frame/console-page.ts";
import { PageHead } from "../parts/frame/page-head.tsx";
import { usePermissions } from "../parts/permissions.tsx";
import { useIsServiceOn } from "../parts/settings/services-on.ts";
import {
  mayReadReport,
  type Question,
  type ReportName,
  reportsByQuestion,
  reportUrl,
  scheduledMailsUrl,
} from "./report-address.ts";
import classes from "./report-list.module.css";

const icons = {
  cost: IconCoins,
  saved: IconLeaf,
  money: IconCashRegister,
  who: IconUsers,
  where: IconPrinter,
  devices: IconTool,
  logs: IconPencil,
} as const;

/** The reports whose name does not say what they hold. */
const explained = [...reportsByQuestion.cost, ...reportsByQuestion.saved, ...reportsByQuestion.money];

export function ReportList({ logs }: { readonly logs: readonly ConsolePage[] }) {
  const { say } = useWords();
  const may = usePermissions();
  const enabled = useIsServiceOn()("mail") && may("local.change");
  const mailCount = useApi("GET /api/v1/report-mails", { enabled }).data?.mails.length;
  const toLink = (name: ReportName): ReportLink => {
    const hinted = explained.find((each) => each === name);
    return { at: reportUrl(name), name: say(`report.${name}`), hint: hinted && say(`report.hint.${hinted}`) };
  };
  return (
    <>
      <PageHead>
        {enabled && (
          <LinkButton href={scheduledMailsUrl} leftSection={<IconMail aria-hidden />}>
            {mailCount ? say("report.mail.count", { n: mailCount }) : say("admin.page.report-mails")}
          </LinkButton>
        )}
      </PageHead>
      <div className={classes.questions}>
        {Object.entries(reportsByQuestion).map(([question, names]) => (
          <QuestionLinks
            key={question}
            question={question as Question}
            links={names.filter((name) => mayReadReport(name, may)).map(toLink)}
          />
        ))}
        {may("audit.see") && (
          <QuestionLinks question="logs" links={logs.map(({ at, title }) => ({ at, name: say(title) }))} />
        )}
      </div>
    </>
  );
}

interface ReportLink {
  readonly at: string;
  readonly name: string;
  readonly hint?: string | undefined;
}

interface QuestionProps {
  readonly question: keyof typeof icons;
  readonly links: readonly ReportLink[];
}

function QuestionLinks({ question, links }: QuestionProps) {
  const title = useWords().say(`report.question.${question}`);
  const Icon = icons[question];
  if (links.length === 0) return null;
  return (
    <nav aria-label={title} data-across={question === "logs" || undefined}>
      <h2>
        <Icon size={16} stroke={1.6} aria-hidden />
        {title}
      </h2>
      <ul>
        {links.map(({ at, name, hint }) => (
          <li key={at}>
            <Link href={at}>
              {name} {hint && <span>{hint}</span>}
            </Link>
          </li>
        ))}
      </ul>
    </nav>
  );
}
