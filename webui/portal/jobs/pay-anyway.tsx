// Lets the user pay for a job when a cut keeps their offered pages at another box.
import { Button } from "@mantine/core";
import { Problem } from "#shared/api.ts";
import { useWords } from "#shared/languages/words.tsx";

interface Props {
  /** Why the last release failed. */
  readonly error: unknown;
  readonly pay: (total: number) => void;
}

export function PayAnywayButton({ error, pay }: Props) {
  const { say, money } = useWords();
  const { cutOff, total } = error instanceof Problem && error.code === "price-changed" ? error.with : {};
  if (cutOff === undefined || total === undefined) return null;
  return (
    <Button size="md" variant="default" className="figures" onClick={() => pay(total)}>
      {say("offer.pay-anyway", { total: money(total) })}
    </Button>
  );
}
