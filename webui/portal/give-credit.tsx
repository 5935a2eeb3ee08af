// Gives credit to another user, where the site allows it.
import { Button, Text, TextInput } from "@mantine/core";
import { useState } from "react";
import { useMoneyAct } from "../shared/act.ts";
import { ask } from "../shared/api.ts";
import { MoneyInput } from "../shared/money-input.tsx";
import { ProblemNotice } from "../shared/states.tsx";
import { useWords } from "../shared/words.tsx";
import { Folded } from "./folded.tsx";

export function GiveCredit() {
  const { say, money } = useWords();
  const [to, setTo] = useState("");
  const [amount, setAmount] = useState<number>();
  const [round, setRound] = useState(0);
  const [done, setDone] = useState<string>();
  const give = useMoneyAct(
    (body: { to: string; amount: number }, key) => ask("POST /api/v1/me/transfers", { body, key }),
    (_answer, given) => {
      setDone(say("pay.given", { amount: money(given.amount), login: given.to }));
      setTo("");
      setAmount(undefined);
      setRound(round + 1);
    },
  );
  const isReady = to.trim() !== "" && amount !== undefined && amount > 0;
  return (
    <Folded title={say("pay.give")}>
      <form
        onSubmit={(event) => {
          event.preventDefault();
          if (isReady) give.mutate({ to: to.trim(), amount });
        }}
        style={{ display: "grid", gap: "var(--mantine-spacing-sm)" }}
      >
        <Text size="sm" c="dimmed">
          {say("pay.give.hint")}
        </Text>
        <TextInput
          label={say("pay.give.to")}
          value={to}
          onChange={(event) => setTo(event.currentTarget.value)}
          autoCapitalize="none"
          autoComplete="off"
          spellCheck={false}
          maxLength={64}
          autoFocus
        />
        <MoneyInput key={round} label={say("payments.amount")} onAmount={setAmount} />
        <ProblemNotice error={give.error} />
        {done !== undefined && <Text role="status">{done}</Text>}
        <Button type="submit" className="figures" disabled={!isReady} loading={give.isPending}>
          {isReady ? say("pay.give.act", { amount: money(amount) }) : say("pay.give")}
        </Button>
      </form>
    </Folded>
  );
}
