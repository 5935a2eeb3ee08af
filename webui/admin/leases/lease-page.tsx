// The page of one lease: its running account, its invoices, its costs and its terms.
import { Button, Card, Group, Stack, Text } from "@mantine/core";
import { useQuery } from "@tanstack/react-query";
import { useState } from "react";
import { useLocation, useParams } from "wouter";
import type { InvoiceCheckView, LeaseView } from "#features/leases/routes.ts";
import { describeDays, listTerms } from "#features/leases/words/lease-sentences.ts";
import { useAction } from "#shared/actions.ts";
import { ActionButton } from "#shared/buttons.tsx";
import { downloadBlob, fetchFile } from "#shared/download.ts";
import { useWords } from "#shared/languages/words.tsx";
import { Hint, PendingPage, ProblemNotice, StatusBadge } from "#shared/layout/states.tsx";
import { ReloadableForm } from "../parts/conflict.tsx";
import { Facts } from "../parts/facts.tsx";
import { Aside, useAside } from "../parts/frame/drawer.tsx";
import { Section } from "../parts/frame/section.tsx";
import { Allowed, useIsInReach, usePermissions, Withheld } from "../parts/permissions.tsx";
import { printersQuery } from "../parts/queries.ts";
import { RecordColumns, RecordHead } from "../parts/record.tsx";
import { RemoveButton } from "../parts/remove.tsx";
import { InvoiceForm } from "./invoice-form.tsx";
import { LeaseFigures, RunningAccount, StageBadge } from "./lease-figures.tsx";
import { LeaseForm } from "./lease-form.tsx";
import { leaseWithInvoicesQuery } from "./queries.ts";

const invoicesAtFirst = 3;

export function LeasePage() {
  const { name: printer } = useParams<{ name: string }>();
  const { data, error } = useQuery(leaseWithInvoicesQuery(printer));
  const isInReach = useIsInReach();
  const { data: printers } = useQuery({ ...printersQuery, enabled: usePermissions()("local.change") });
  const isOwn = isInReach(printers?.find(({ name }) => name === printer) ?? {});
  if (!data) return <PendingPage error={error} height={480} />;
  return (
    <Withheld value={isOwn ? [] : ["local.change"]}>
      <LeaseRecord key={printer} lease={data[0]} checks={data[1].invoices} />
    </Withheld>
  );
}

interface Props {
  readonly lease: LeaseView;
  readonly checks: readonly InvoiceCheckView[];
}

function LeaseRecord({ lease, checks }: Props) {
  const { say, language, currency } = useWords();
  const aside = useAside();
  const [showsAll, setShowsAll] = useState(false);
  const [justChecked, setJustChecked] = useState<string>();
  const { printer, account } = lease;
  const ordered = checks.toSorted((a, b) => Number(b.id === justChecked) - Number(a.id === justChecked));
  const shown = showsAll
    ? ordered
    : ordered.filter(({ verdict }, place) => place < invoicesAtFirst || verdict === "over");
  const facts = (
    <Section title={say("lease.title")} isBare>
      <Facts facts={listTerms(language, currency, lease)} />
    </Section>
  );
  const showResult = (id: string): void => {
    setJustChecked(id);
    aside.close();
  };
  return (
    <>
      <RecordHead
        crumbs={[{ at: "/admin/leases", label: say("admin.page.leases") }]}
        title={lease.title}
        state={<StageBadge lease={lease} isPill />}
      >
        <Allowed to="local.change">
          <Button variant="default" onClick={() => aside.show("terms")}>
            {say("lease.edit")}
          </Button>
          <Button onClick={aside.add}>{say("lease.invoice.add")}</Button>
        </Allowed>
      </RecordHead>
      <RecordColumns side={facts}>
        {account && (
          <Section title={say("lease.account")}>
            <RunningAccount account={account} overbilled={lease.overbilled} />
          </Section>
        )}
        <Section title={say("lease.invoices")} isBare>
          {checks.length === 0 && <Text c="dimmed">{say("lease.invoices.none")}</Text>}
          {shown.map((check) => (
            <CheckedInvoice key={check.id} printer={printer} check={check} />
          ))}
          {shown.length < checks.length && (
            <Button variant="subtle" onClick={() => setShowsAll(true)}>
              {say("page.more")}
            </Button>
          )}
        </Section>
        <Section title={say("lease.costs")}>
          <LeaseFigures lease={lease} />
        </Section>
      </RecordColumns>
      <Aside title={say("lease.invoice.add")} opened={aside.adding} close={aside.close}>
        <InvoiceForm lease={lease} kept={checks.map(({ invoice }) => invoice)} done={showResult} />
      </Aside>
      <Aside title={say("lease.edit")} opened={aside.open === "terms"} close={aside.close}>
        <ReloadableForm>
          <LeaseForm printer={printer} lease={lease} done={aside.close}>
            <RemoveLease lease={lease} />
          </LeaseForm>
        </ReloadableForm>
      </Aside>
    </>
  );
}

function RemoveLease({ lease: { printer, title } }: Pick<Props, "lease">) {
  const { say } = useWords();
  const [, navigate] = useLocation();
  const params = { printer };
  return (
    <RemoveButton
      route="DELETE /api/v1/leases/{printer}"
      input={{ params }}
      subject={title}
      sentence={say("lease.removed", { name: title })}
      keep={say("lease.keep")}
      done={() => navigate("/admin/leases")}
    />
  );
}

const verdictTones = {
  over: "needs",
  above: "needs",
  unproven: "unknown",
  under: "ready",
  agrees: "ready",
} as const;

function CheckedInvoice({ printer, check }: { readonly printer: string; readonly check: InvoiceCheckView }) {
  const { say, language } = useWords();
  const { id, invoice, verdict, title, counters, prices, notes, advice } = check;
  const tone = verdictTones[verdict];
  const isCredit = invoice.kind === "credit";
  const download = useAction(
    () => fetchFile(`/api/v1/leases/${printer}/invoices/${id}/file`),
    ({ name, content }) => downloadBlob(name, content),
  );
  return (
    <Card bg="light-dark(white, var(--mantine-color-dark-6))" withBorder>
      <Stack gap={6}>
        <Group justify="space-between" gap={6}>
          <Hint>
            {[
              invoice.number,
              describeDays(language, invoice),
              invoice.kind && !isCredit && say(`lease.invoice.kind.${invoice.kind}`),
            ]
              .filter(Boolean)
              .join(" · ")}
          </Hint>
          <StatusBadge tone={check.unchecked && tone === "ready" ? "unknown" : tone}>{title}</StatusBadge>
        </Group>
        {[...counters, ...prices].map((each) => (
          <Text
            key={each.sentence}
            fw={verdictTones[each.verdict] === "needs" ? 600 : 400}
            className="figures"
          >
            {each.sentence}
          </Text>
        ))}
        {notes.length > 0 && <Hint style={{ whiteSpace: "pre-line" }}>{notes.join("\n")}</Hint>}
        {advice.length > 0 && <Text fz={13}>{advice.join(" ")}</Text>}
        <Group gap="xs" mt={4}>
          {!isCredit && <ActionButton action={download}>{say("lease.invoice.pdf")}</ActionButton>}
          <Allowed to="local.change">
            <RemoveButton
              route="DELETE /api/v1/leases/{printer}/invoices/{invoice}"
              input={{ params: { printer, invoice: id } }}
              subject={printer}
              sentence={say("lease.invoice.removed")}
              done={download.reset}
            />
          </Allowed>
        </Group>
        <ProblemNotice error={download.error} />
      </Stack>
    </Card>
  );
}
