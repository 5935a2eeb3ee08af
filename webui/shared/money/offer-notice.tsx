// Says what a quota offers of a job, and what remains to be paid.
import { Text } from "@mantine/core";
import { isWhollyOffered, type OfferedJob, offerSentences } from "#words/money/offered-pages.ts";
import { useWords } from "../languages/words.tsx";

export function OfferNotice({ job }: { readonly job: OfferedJob }) {
  const sentences = offerSentences(useWords(), job);
  if (sentences.length === 0) return null;
  return (
    <Text size="sm" fw={isWhollyOffered(job) ? 400 : 600} className="figures">
      {sentences.join(" ")}
    </Text>
  );
}
