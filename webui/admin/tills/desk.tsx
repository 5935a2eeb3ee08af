// The cash desk page, built to serve waiting customers quickly: the cashier reads a card or types a name,
// types the amount, and presses Enter.
import { Alert, Anchor, Group, SimpleGrid, Stack } from "@mantine/core";
import { IconCashRegister, IconCoins } from "@tabler/icons-react";
import type { TillView } from "#features/tills/routes.ts";
import { useApiAction } from "#shared/actions.ts";
import { useFields } from "#shared/forms/fields.ts";
import { Form, FormFoot } from "#shared/forms/form.tsx";
import { MoneyInput } from "#shared/forms/money-input.tsx";
import { useWords } from "#shared/languages/words.tsx";
import { EmptyState } from "#shared/layout/empty.tsx";
import { Hint, LoadError } from "#shared/layout/states.tsx";
import { nameActor } from "#words/actors.ts";
import { AsideButton } from "../parts/frame/drawer.tsx";
import { PageHead } from "../parts/frame/page-head.tsx";
import { Section, SectionLink } from "../parts/frame/section.tsx";
import { Allowed } from "../parts/permissions.tsx";
import { LastClosings } from "./closings.tsx";
import { CoinAcceptors } from "./coin-acceptors.tsx";
import { CountForm, DepositForm } from "./count.tsx";
import { useTills } from "./own-till.ts";
import { TillPayment } from "./payment.tsx";
import { LastReceipts } from "./receipts.tsx";
import { TillList, TillSelect } from "./tills.tsx";

export function CashDeskPage() {
  const { say } = useWords();
  const { tills, till } = useTills();
  const counted = till ?? tills?.[0];
  return (
    <>
      <PageHead title={till ? say("till.named", { name: till.title }) : say("admin.page.cash-desk")}>
        <TillControls />
      </PageHead>
      <Stack>
        <CoinFaults />
        <Desk columns={2} />
        {counted && <LastClosings till={counted.name} />}
        <CoinAcceptors tills={tills?.filter(({ automatic }) => automatic) ?? []} />
        <Allowed to="local.change">
          {tills && <TillList tills={tills.filter(({ automatic }) => !automatic)} isAtDesk />}
        </Allowed>
      </Stack>
    </>
  );
}

export function HomeDesk() {
  const { say } = useWords();
  const { till } = useTills();
  return (
    <>
      <CoinFaults />
      <Desk columns={1} />
      <Group gap="xs">
        <TillControls />
        {till && <SectionLink href="/admin/cash-desk">{say("till.named", { name: till.title })}</SectionLink>}
      </Group>
    </>
  );
}

/** Shows the faults of the coin devices, because it is the cashier who refills and empties them. */
function CoinFaults() {
  const { tills = [] } = useTills();
  return tills.map(
    ({ name, fault }) =>
      fault && (
        <Alert key={name} color="yellow" icon={<IconCoins aria-hidden />}>
          {fault}
        </Alert>
      ),
  );
}

function Desk({ columns }: { readonly columns: number }) {
  const { say, money } = useWords();
  const { tills, till, isTaken, error } = useTills();
  if (!tills) return <LoadError error={error} />;
  if (!till) return <EmptyState title={say("till.none")}>{say("till.none.hint")}</EmptyState>;
  if (!till.open) return <OpeningForm key={till.name} till={till} />;
  return (
    <>
      {till.beyond > 0 && (
        <Alert color="yellow" icon={<IconCoins aria-hidden />}>
          {say("till.beyond", { amount: money(till.beyond), most: money(till.mostHeld) })}
        </Alert>
      )}
      <SimpleGrid key={till.name} cols={{ base: 1, md: columns }}>
        {isTaken ? <TakenTillNotice till={till} /> : <TillPayment till={till} />}
        <LastReceipts till={till} />
      </SimpleGrid>
      <OpenedBy till={till} />
    </>
  );
}

export function OpenedBy({ till: { open } }: { readonly till: TillView }) {
  const { say, moment, language } = useWords();
  if (!open) return null;
  const name = nameActor(language, { by: open.by, byName: open.name }, "within");
  return <Hint>{say("till.opened.by", { name, at: moment(open.at) })}</Hint>;
}

/** Stands in place of the form of a payment, which a colleague's till would refuse. */
export function TakenTillNotice({ till: { title, open } }: { readonly till: TillView }) {
  const { say, language } = useWords();
  if (!open) return null;
  const by = nameActor(language, { by: open.by, byName: open.name });
  return (
    <Alert color="yellow" style={{ alignSelf: "start" }}>
      {say("refused.till-open.named", { by, name: title })}
    </Alert>
  );
}

function TillControls() {
  const { say } = useWords();
  const { localTills, till, isTaken } = useTills();
  const select = <TillSelect tills={localTills} value={till?.name} />;
  if (!till?.open || isTaken) return select;
  return (
    <>
      {select}
      <AsideButton label={say("till.empty")}>
        {(close) => <DepositForm till={till} close={close} />}
      </AsideButton>
      <AsideButton label={say("till.count")} leftSection={<IconCashRegister aria-hidden />}>
        {(close) => <CountForm till={till} close={close} />}
      </AsideButton>
    </>
  );
}

interface OpeningFormProps {
  readonly till: TillView;
  /**
   * Its place relative to the form of a payment. Before it, the button has the focus, so that an amount typed by
   * habit does not become the float. Beside it, that form keeps the focus.
   */
  readonly place?: "before" | "beside";
}

export function OpeningForm({ till, place }: OpeningFormProps) {
  const { say, money, labelled } = useWords();
  const previousCash = till.held.cash;
  const form = useFields({
    float: previousCash as number | undefined,
    typedAddition: undefined as number | undefined,
  });
  const { float, typedAddition } = form.values;
  const exceedsPreviousCash = previousCash > 0 && (float ?? 0) > previousCash;
  const addition = exceedsPreviousCash ? typedAddition : undefined;
  const difference = previousCash === 0 || float === undefined ? 0 : float - previousCash - (addition ?? 0);
  const open = useApiAction("POST /api/v1/tills/{till}/opening", (amount: number) => ({
    params: { till: till.name },
    body: { float: amount, ...(addition ? { topped: addition } : {}) },
  }));
  return (
    <Section title={say("till.open")}>
      <Form
        record={till.name}
        action={open}
        isReady={float !== undefined && float >= 0}
        onSubmit={() => float !== undefined && float >= 0 && open.mutate(float)}
        gap="sm"
      >
        {place && <Alert color="yellow">{say("till.offer.closed", { name: till.title })}</Alert>}
        <MoneyInput
          w={220}
          size="md"
          {...labelled("till.float")}
          first={till.held.cash}
          aria-required
          least={0}
          onAmount={form.set("float")}
          autoFocus={!place}
        />
        {exceedsPreviousCash && (
          <MoneyInput
            w={220}
            label={say("till.topped")}
            onAmount={form.set("typedAddition")}
            first={typedAddition || undefined}
          />
        )}
        <div role="status">
          {difference !== 0 && (
            <Alert color="yellow">
              {say("till.float.differs", { left: money(previousCash), amount: money(difference) })}
            </Alert>
          )}
        </div>
        <FormFoot
          label={say("till.open.act")}
          size="md"
          {...(place === "before" && { autoFocus: true, "data-autofocus": true })}
        >
          <Anchor href="/help/cash-desk" target="_blank" size="sm">
            {say("till.help")}
          </Anchor>
        </FormFoot>
      </Form>
    </Section>
  );
}
