// Lists the copies that are nobody's, each with the session in which it came out and the way to charge it.
import type { JobView } from "#features/jobs/routes/jobs.ts";
import { useApiAction } from "#shared/actions.ts";
import { ActionButton } from "#shared/buttons.tsx";
import { useWords } from "#shared/languages/words.tsx";
import { Hint, ProblemNotice } from "#shared/layout/states.tsx";
import { LinkButton } from "#shared/links.tsx";
import { useApi } from "#shared/queries.ts";
import { type Column, RowLink } from "#shared/tables/table.tsx";
import { payerLabel } from "#words/money/purses.ts";
import { useAside } from "../parts/frame/drawer.tsx";
import { Section } from "../parts/frame/section.tsx";
import { usePermissions } from "../parts/permissions.tsx";
import { ApproveChargesButton } from "./job-approval.tsx";
import { buildJobColumns } from "./job-columns.tsx";
import { JobTable } from "./job-table.tsx";
import { explainJobState } from "./job-words.ts";

export const isUnpaidCopy = ({ service, login }: JobView): boolean =>
  service === "copy" && login === undefined;

export function UnpaidCopies({ jobs }: { readonly jobs: readonly JobView[] }) {
  const words = useWords();
  const { say, money, charges } = words;
  const { addressOf } = useAside();
  const mayCharge = usePermissions()("money.refund") && charges;
  if (jobs.length === 0) return null;
  const describe = ({ impressions = 0, price = 0 }: JobView): string =>
    say("screen.copied", { n: impressions, amount: money(price) });
  const columns: Column<JobView>[] = [
    {
      key: "copies",
      head: say("admin.job.pages"),
      text: (job) => `${describe(job)}. ${explainJobState(words, job) ?? ""}`,
      sort: ({ impressions = 0 }) => impressions,
      show: (job) => (
        <>
          <RowLink to={addressOf(job.id)}>{describe(job)}</RowLink>{" "}
          <Hint style={{ whiteSpace: "normal" }}>{explainJobState(words, job)}</Hint>
        </>
      ),
    },
    ...buildJobColumns(words, addressOf, ["printer", "ended"]).map((column) => ({
      ...column,
      spare: true as const,
    })),
  ];
  const remedy: Column<JobView> = {
    key: "payer",
    head: say("payer.head.payer"),
    act: true,
    show: (job) => <Remedy job={job} />,
  };
  return (
    <Section
      title={say("unpaid-copies")}
      beside={charges && money(jobs.reduce((sum, { price = 0 }) => sum + price, 0))}
      isBare
    >
      <JobTable
        which="review"
        name={say("unpaid-copies")}
        columns={mayCharge ? [...columns, remedy] : columns}
        rows={jobs}
        actions={(chosen, done) => <ApproveChargesButton chosen={chosen} done={done} />}
      />
    </Section>
  );
}

/** One press charges unconfirmed copies as that person's prints are charged. Any others need the job's form. */
function Remedy({ job }: { readonly job: JobView }) {
  const { say, money, language } = useWords();
  const { addressOf } = useAside();
  const person = job.review === "copied-unconfirmed" ? job.signedIn : undefined;
  const login = person?.login ?? "";
  const { data } = useApi("GET /api/v1/users/{login}/purses", {
    params: { login },
    enabled: person !== undefined,
  });
  const payer = data?.purses[0];
  const charge = useApiAction("PUT /api/v1/jobs/{job}/payer", {
    params: { job: job.id },
    body: { login, purse: payer?.purse ?? "credit", reason: say("unpaid-copies.reason") },
  });
  const { data: trial } = useApi("GET /api/v1/jobs/{job}", {
    params: { job: job.id },
    query: { login, payer: payer?.purse ?? "credit" },
    enabled: payer !== undefined && !charge.isPending,
  });
  if (job.price === undefined) return null;
  if (!person || !payer || trial?.toCharge === undefined)
    return (
      <LinkButton size="xs" href={addressOf(job.id)}>
        {say("payer.choose")}
      </LinkButton>
    );
  return (
    <>
      <ActionButton action={charge} size="xs">
        {say("unpaid-copies.charge", {
          name: payer.purse === "credit" ? person.name : payerLabel(language, payer),
          amount: money(trial.toCharge),
        })}
      </ActionButton>
      <ProblemNotice error={charge.error} />
    </>
  );
}
