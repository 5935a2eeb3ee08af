// The auditor's part of the home page: the latest changes, and who failed to get in.

import { useWords } from "#shared/languages/words.tsx";
import { Hint, Pending } from "#shared/layout/states.tsx";
import { useApi } from "#shared/queries.ts";
import { Section, SectionLink } from "../parts/frame/section.tsx";
import { rarely } from "../parts/queries.ts";
import { AuditLines } from "../reports/audit.tsx";

const limit = 4;

export function AuditHome() {
  return (
    <>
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
