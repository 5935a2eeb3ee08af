// Says how long a document is kept, in days where that is shorter.
import { useWords } from "#shared/languages/words.tsx";

export function KeptFor({ hours }: { readonly hours: number }) {
  const { say } = useWords();
  const days = hours / 24;
  return days > 1 && Number.isInteger(days)
    ? say("visit.kept.days", { n: days })
    : say("visit.kept", { n: hours });
}
