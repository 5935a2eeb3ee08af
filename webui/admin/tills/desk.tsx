// The cash desk for a queue of people: card or name, amount, Enter. It shows the till of this box that the cashier opened.
import { Alert, Anchor, Button, Group, Select, SimpleGrid, Stack, Text } from "@mantine/core";
import { IconCashRegister, IconCoins } from "@tabler/icons-react";
import { useQuery } from "@tanstack/react-query";
import { useState } from "react";
import { useSearchParams } from "wouter";
import type { TillView } from "../../../daemon/features/tills/routes.ts";
import { useMoneyAct } from "../../shared/act.ts";
import { ask } from "../../shared/api.ts";
import { Empty } from "../../shared/empty.tsx";
import { MoneyInput } from "../../shared/money-input.tsx";
import { useSession } from "../../shared/session.tsx";
import { ProblemNotice } from "../../shared/states.tsx";
import { useWords } from "../../shared/words.tsx";
import { Failed } from "../parts/failed.tsx";
import { PageHead } from "../parts/page-head.tsx";
import { Allowed } from "../parts/permissions.tsx";
import { Section } from "../parts/section.tsx";
import { CoinAcceptors } from "./coin-acceptors.tsx";
import { CountTill, EmptyTill } from "./count.tsx";
import { Payment } from "./payment.tsx";
import { LastReceipts } from "./receipts.tsx";
import { Tills } from "./tills.tsx";

export const tillsAsked = { queryKey: ["tills"], queryFn: () => ask("GET /api/v1/tills") };

/** Page of the cash desk. It shows the till of this box that the address names, else the one that this cashier opened, else the first. */
export function CashDesk() {
  const { say } = useWords();
  const { login } = useSession();
  const [search, setSearch] = useSearchParams();
  const { data, error, refetch } = useQuery(tillsAsked);
  if (error && !data) return <Failed error={error} again={() => void refetch()} />;
  const [automatic, manned] = [true, false].map((is) =>
    (data?.tills ?? []).filter((till) => till.automatic === is),
  );
  const here = (manned ?? []).filter((till) => till.here);
  const till =
    here.find(({ name }) => name === search.get("till")) ??
    here.find(({ open }) => open?.by === login) ??
    here[0];
  return (
    <>
      <PageHead title={till ? say("till.named", { name: till.title }) : say("admin.page.cash-desk")}>
        {here.length > 1 && (
          <Select
            aria-label={say("till.choose")}
            data={here.map(({ name, title }) => ({ value: name, label: title }))}
            value={till?.name ?? null}
            onChange={(name) => name && setSearch({ till: name })}
            allowDeselect={false}
          />
        )}
        {till?.open && <Closing till={till} />}
      </PageHead>
      <Stack>
        {data && !till && <Empty title={say("till.none")}>{say("till.none.hint")}</Empty>}
        {till && !till.open && <Opening key={till.name} till={till} />}
        {till?.open && <OpenTill key={till.name} till={till} />}
        <CoinAcceptors tills={automatic ?? []} />
        <Allowed to="settings.change">{manned && data && <Tills tills={manned} />}</Allowed>
      </Stack>
    </>
  );
}

function OpenTill({ till }: { readonly till: TillView }) {
  const { say, money, moment } = useWords();
  return (
    <>
      {till.beyond > 0 && (
        <Alert color="yellow" icon={<IconCoins aria-hidden />}>
          {say("till.beyond", { amount: money(till.beyond), most: money(till.mostHeld) })}
        </Alert>
      )}
      <SimpleGrid cols={{ base: 1, md: 2 }} spacing="md">
        <Payment till={till} />
        <LastReceipts till={till} />
      </SimpleGrid>
      <Text size="sm" c="dimmed">
        {say("till.opened.by", { name: till.open?.name ?? "", at: moment(till.open?.at ?? 0) })}
      </Text>
    </>
  );
}

function Closing({ till }: { readonly till: TillView }) {
  const { say } = useWords();
  const [form, open] = useState<"count" | "empty">();
  return (
    <>
      <Button variant="default" onClick={() => open("empty")}>
        {say("till.empty")}
      </Button>
      <Button
        variant="default"
        leftSection={<IconCashRegister size={18} aria-hidden />}
        onClick={() => open("count")}
      >
        {say("till.count")}
      </Button>
      <EmptyTill till={till} opened={form === "empty"} close={() => open(undefined)} />
      <CountTill till={till} opened={form === "count"} close={() => open(undefined)} />
    </>
  );
}

function Opening({ till }: { readonly till: TillView }) {
  const { say, money } = useWords();
  const left = till.held.cash;
  const [float, setFloat] = useState<number | undefined>(left);
  const [typedTopped, setTopped] = useState<number>();
  const isMore = left > 0 && (float ?? 0) > left;
  const topped = isMore ? typedTopped : undefined;
  const difference = left === 0 || float === undefined ? 0 : float - left - (topped ?? 0);
  const { mutate, error, isPending } = useMoneyAct((amount: number, key) =>
    ask("POST /api/v1/tills/{till}/opening", {
      params: { till: till.name },
      body: { float: amount, ...(topped ? { topped } : {}) },
      key,
    }),
  );
  return (
    <Section title={say("till.open")}>
      <form
        onSubmit={(event) => {
          event.preventDefault();
          if (float !== undefined && float >= 0) mutate(float);
        }}
      >
        <Stack gap="sm">
          <MoneyInput
            w={220}
            size="md"
            label={say("till.float")}
            description={say("till.float.hint")}
            first={till.held.cash}
            onAmount={setFloat}
            autoFocus
          />
          {isMore && (
            <MoneyInput
              w={220}
              label={say("till.topped")}
              onAmount={setTopped}
              {...(typedTopped ? { first: typedTopped } : {})}
            />
          )}
          <div role="status">
            {difference !== 0 && (
              <Alert color="yellow">
                {say("till.float.differs", { left: money(left), amount: money(difference) })}
              </Alert>
            )}
          </div>
          <ProblemNotice error={error} />
          <Group>
            <Button type="submit" size="md" loading={isPending} disabled={float === undefined || float < 0}>
              {say("till.open.act")}
            </Button>
            <Anchor href="/help/cash-desk" target="_blank" size="sm">
              {say("till.help")}
            </Anchor>
          </Group>
        </Stack>
      </form>
    </Section>
  );
}
