// Shows what becomes of the money in a list, in sums that add up, and the rows that were booked before.
import { Alert, Divider, Group, Stack, Text } from "@mantine/core";
import type { CreditView } from "../../../daemon/features/lists/routes/listed-credit.ts";
import { useWords } from "../../shared/words.tsx";

interface Props {
  readonly answer: CreditView;
  readonly isDone?: boolean;
  /** The texts that name the balances before and after. */
  readonly texts?: "import.credit" | "import.accounts.credit";
}

export function CreditSums({ answer, isDone, texts = "import.credit" }: Props) {
  const { say, money, date } = useWords();
  const { credit, bookedAlready = [], creditedNewcomers, overlap } = answer;
  if (!credit) return null;
  return (
    <Stack gap={4}>
      <Sum label={say("import.credit.listed")} amount={credit.listed} />
      {credit.already !== 0 && <Sum label={say("import.credit.already")} amount={credit.already} />}
      {credit.refused !== 0 && <Sum label={say("import.credit.refused")} amount={credit.refused} />}
      <Sum label={say(isDone ? "import.credit.booked" : "import.credit.due")} amount={credit.booked} isMain />
      <Divider />
      <Sum label={say(`${texts}.before`)} amount={credit.before} />
      <Sum label={say(`${texts}.after`)} amount={credit.after} />
      {credit.unreadable > 0 && (
        <Text size="sm">{say("import.credit.unreadable", { n: credit.unreadable })}</Text>
      )}
      {overlap !== undefined && <Alert color="yellow">{say("import.credit.overlap", { n: overlap })}</Alert>}
      {creditedNewcomers && (
        <Alert color="yellow">
          {say("import.credit.newcomers", { logins: creditedNewcomers.join(", ") })}
        </Alert>
      )}
      {bookedAlready.length > 0 && (
        <Alert color="gray">
          <Stack gap={4} mah={160} style={{ overflowY: "auto" }} tabIndex={0}>
            {bookedAlready.map(({ row, login, amount, at }) => (
              <Text key={row} size="sm">
                {say("import.credit.already.row", { row, login, amount: money(amount), date: date(at) })}
              </Text>
            ))}
          </Stack>
        </Alert>
      )}
    </Stack>
  );
}

function Sum({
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
    <Group justify="space-between" fw={isMain ? 600 : 400}>
      <span>{label}</span>
      <span className="figures">{money(amount)}</span>
    </Group>
  );
}
