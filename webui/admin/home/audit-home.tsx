// The auditor's part of the home page: the state of the months, the latest changes, and who failed to get in.
import { Text } from "@mantine/core";
import { formatMonth } from "../../../daemon/words/format.ts";
import { useApi } from "../../shared/queries.ts";
import { Hint, Pending } from "../../shared/states.tsx";
import { useWords } from "../../shared/words.tsx";
import { Section, SectionLink } from "../parts/section.tsx";
import { AuditLines } from "../reports/audit.tsx";
import { rarely } from "./queries.ts";

const limit = 4;

export function AuditHome() {
  const { say, language } = useWords();
  const { data } = useApi("GET /api/v1/budget-statements", rarely);
  return (
    <>
      {data && (
        <Text>
          {data.month
            ? say("home.months.closed", { month: formatMonth(language, data.month) })
            : say("statement.none")}{" "}
          {data.closable && say("home.months.closable", { month: formatMonth(language, data.closable) })}{" "}
          <SectionLink href="/admin/closed-months">{say("admin.page.budget-statements")}</SectionLink>
        </Text>
      )}
      <LatestEntries list="changes" />
      <LatestEntries list="sign-ins" outcome="failed" />
    </>
  );
}

function LatestEntries({
  list,
  ...filter
}: {
  readonly list: "changes" | "sign-ins";
  readonly outcome?: "failed";
}) {
  const { say } = useWords();
  const { data, error } = useApi(`GET /api/v1/audit/${list}`, { query: { ...filter, limit }, ...rarely });
  if (!data) return <Pending error={error} />;
  const href = `/admin/audit/${list}?${new URLSearchParams(filter)}`;
  return (
    <Section
      title={say(`home.audit.${list}`)}
      aside={<SectionLink href={href}>{say("home.see-all")}</SectionLink>}
      isBare
    >
      {data.entries.length > 0 ? (
        <AuditLines list={list} entries={data.entries} />
      ) : (
        <Hint>{say("home.audit.none")}</Hint>
      )}
    </Section>
  );
}
