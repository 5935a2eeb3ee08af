// Shows what becomes of the money in a list, in sums that add up, and the rows that were booked before.
import { Alert, Divider, Group, Stack, Text } from "@mantine/core";
import type { CreditView } from "#features/lists/routes/listed-credit.ts";
import { useWords } from "#shared/languages/words.tsx";

interface Props {
  readonly answer: CreditView;
  readonly isDone?: boolean;
  /** The texts that name the balances before and after. */
  readonly texts?: "import.credit" | "import.accounts.credit";
}

const listedParts = ["credits", "debts", "runningTotals"] as const;

export function CreditSums({ answer, isDone, texts = "import.credit" }: Props) {
  const { say, money, date } = useWords();
  const { credit, bookedAlready = [], creditedNewcomers, corrected = [] } = answer;
  if (!credit) return null;
  const { parts } = credit;
  return (
    <Stack gap={4}>
      {parts ? (
        listedParts.map(
          (part) =>
            parts[part] !== 0 && <Sum key={part} label={say(`import.credit.${part}`)} amount={parts[part]} />,
        )
      ) : (
        <Sum label={say("import.credit.listed")} amount={credit.listed} />
      )}
      {credit.already !== 0 && <Sum label={say("import.credit.already")} amount={credit.already} />}
      {credit.refused !== 0 && <Sum label={say("import.credit.refused")} amount={credit.refused} />}
      <Sum label={say(isDone ? "import.credit.booked" : "import.credit.due")} amount={credit.booked} isMain />
      <Divider />
      <Sum label={say(`${texts}.before`)} amount={credit.before} />
      <Sum label={say(`${texts}.after`)} amount={credit.after} />
      {credit.unreadable > 0 && (
        <Text size="sm">{say("import.credit.unreadable", { n: credit.unreadable })}</Text>
      )}
      <Lines
        color="yellow"
        lines={corrected.map(({ login, before, after }) =>
          say("import.credit.corrected", { login, before: money(before), after: money(after) }),
        )}
      />
      {creditedNewcomers && (
        <Alert color="yellow">
          {say("import.credit.newcomers", { logins: creditedNewcomers.join(", ") })}
        </Alert>
      )}
      <Lines
        color="gray"
        lines={bookedAlready.map(({ amount, at, ...row }) =>
          say("import.credit.already.row", { ...row, amount: money(amount), date: date(at) }),
        )}
      />
    </Stack>
  );
}

export const Lines = ({ color, lines }: { readonly color: string; readonly lines: readonly string[] }) =>
  lines.length > 0 && (
    <Alert color={color}>
      <Text size="sm" mah={160} style={{ whiteSpace: "pre-line", overflowY: "auto" }} tabIndex={0}>
        {lines.join("\n")}
      </Text>
    </Alert>
  );

export function Sum({
  label,
  amount,
  isMain,
}: {
  readonly label: string;
  readonly amount: number;
  readonly isMain?: boolean;
}) {
  const { money } = useWords();
  return (
    <Group justify="space-between" wrap="nowrap" fw={isMain ? 600 : 400}>
      <span>{label}</span>
      <span className="figures">{money(amount)}</span>
    </Group>
  );
}
