// Changes credit by hand: money paid in, and corrections. Each needs its reason, which is written in the ledger.
import { Alert, Button, Group, SegmentedControl, Stack, Text } from "@mantine/core";
import { useMediaQuery } from "@mantine/hooks";
import { IconCircleCheck } from "@tabler/icons-react";
import { useState } from "react";
import type { UserView } from "../../../daemon/features/people/routes/users.ts";
import { useMoneyAct } from "../../shared/act.ts";
import { ask } from "../../shared/api.ts";
import { MoneyInput } from "../../shared/money-input.tsx";
import { CreditParts } from "../../shared/credit-parts.tsx";
import { GrantForm } from "./grant-form.tsx";
import { ReasonInput } from "../parts/reason-input.tsx";
import { ProblemNotice } from "../../shared/states.tsx";
import { useWords } from "../../shared/words.tsx";
import { usePermissions } from "../parts/permissions.tsx";
import { Section } from "../parts/section.tsx";

const kinds = ["top-up", "adjustment", "grant"] as const;
type Kind = (typeof kinds)[number];
const permissionFor = { "top-up": "money.add", adjustment: "money.correct", grant: "money.correct" } as const;

export function AccountCredit({ user }: { readonly user: UserView }) {
  const { say, money } = useWords();
  const [round, setRound] = useState(0);
  const [done, setDone] = useState<string>();
  const may = usePermissions();
  const isNarrow = useMediaQuery("(max-width: 480px)");
  const possible = kinds.filter((each) => may(permissionFor[each]));
  // Closed accounts are paid out: nothing is paid in any more.
  const [kind, setKind] = useState<Kind>(user.closed ? "adjustment" : "top-up");
  const finish = (sentence: string): void => {
    setDone(sentence);
    setRound(round + 1);
  };
  return (
    <Section
      title={say("admin.account.credit")}
      aside={
        user.closed || possible.length < 2 ? undefined : (
          <SegmentedControl
            aria-label={say("admin.credit.kind")}
            value={kind}
            orientation={isNarrow ? "vertical" : "horizontal"}
            w={isNarrow ? "100%" : "auto"}
            onChange={(value) => setKind(kinds.find((each) => each === value) ?? "top-up")}
            data={possible.map((value) => ({ value, label: say(`admin.credit.${value}`) }))}
          />
        )
      }
    >
      <Group gap="xl" align="baseline">
        <Text className="figures" fz={32} fw={650} lh={1.2}>
          {user.limited || user.closed
            ? money(user.closed ? user.balance : user.spendable)
            : say("portal.unlimited")}
        </Text>
        <Text c="dimmed" className="figures">
          {[
            user.limited ? undefined : say("admin.credit.balance", { amount: money(user.balance) }),
            user.reserved > 0 ? say("portal.reserved", { amount: money(user.reserved) }) : undefined,
          ]
            .filter((part) => part !== undefined)
            .join(" · ")}
        </Text>
      </Group>
      <CreditParts credit={user} />
      {kind === "grant" && <GrantForm key={round} user={user} done={finish} />}
      {kind !== "grant" && possible.includes(kind) && (
        <Form key={`${kind} ${round}`} user={user} kind={kind} done={finish} />
      )}
      <div role="status">
        {done !== undefined && (
          <Alert color="green" icon={<IconCircleCheck aria-hidden />}>
            {done}
          </Alert>
        )}
      </div>
    </Section>
  );
}

interface FormProps {
  readonly user: UserView;
  readonly kind: Exclude<Kind, "grant">;
  readonly done: (sentence: string) => void;
}

function Form({ user, kind, done }: FormProps) {
  const { say, money } = useWords();
  const [amount, setAmount] = useState<number>();
  const [reason, setReason] = useState("");
  const login = user.closed ? user.id : user.login;
  const { mutate, error, isPending, failureCount } = useMoneyAct(
    (body: { amount: number; reason: string }, key) =>
      kind === "top-up"
        ? ask("POST /api/v1/users/{login}/top-ups", { params: { login }, body, key })
        : ask("POST /api/v1/users/{login}/adjustments", { params: { login }, body, key }),
    ({ balance, ...how }, given) => {
      const told = say(`admin.credit.${kind}.done`, {
        name: user.name,
        amount: money(given.amount),
        balance: money(balance),
      });
      done("alone" in how && how.alone ? `${told} ${say("cluster.paid-in-alone")}` : told);
    },
  );
  const ready =
    amount !== undefined && amount !== 0 && (kind === "adjustment" || amount > 0) && reason.trim() !== "";
  return (
    <form
      onSubmit={(event) => {
        event.preventDefault();
        if (ready) mutate({ amount, reason });
      }}
    >
      <Stack gap="sm">
        <Group align="flex-start" gap="sm" preventGrowOverflow={false}>
          <MoneyInput
            id="credit"
            w={160}
            label={say("admin.credit.amount")}
            description={say(`admin.credit.${kind}.amount`)}
            onAmount={setAmount}
            disabled={isPending}
          />
          <ReasonInput flex="1 1 200px" value={reason} change={setReason} disabled={isPending} />
        </Group>
        {isPending && failureCount > 0 && (
          <Text role="status">{`${say("page.lost")}. ${say("page.lost.hint")}`}</Text>
        )}
        <ProblemNotice error={error} />
        <Group>
          <Button type="submit" loading={isPending} disabled={!ready}>
            {say(ready ? `admin.credit.${kind}.act` : `admin.credit.${kind}`, { amount: money(amount ?? 0) })}
          </Button>
        </Group>
      </Stack>
    </form>
  );
}
