// Shows which features (colour, paper sizes, scans…) a copier's page counters can tell apart, how that is
// known for each feature, and for which features it is unknown.
import { Stack, Text } from "@mantine/core";
import type { CopierView } from "#features/copiers/routes.ts";
import { useWords } from "#shared/languages/words.tsx";
import { counterFeatures } from "#words/choices.ts";
import { Facts } from "../parts/facts.tsx";

type Feature = keyof CopierView["counters"];

export function CopierCounters({
  copier: { counters, countersFound, interface: copierInterface },
}: {
  readonly copier: CopierView;
}) {
  const { say } = useWords();
  const describe = (feature: Feature): string => {
    const proof = counters[feature];
    if (proof !== "unknown")
      return say("admin.copier.counters.counted", { proof: say(`copier.proof.${proof}`) });
    const changesPrice =
      feature === "color" || feature === "sizes" || (feature === "copies" && copierInterface === "counters");
    return say(changesPrice ? `admin.copier.counters.unknown.${feature}` : "admin.copier.counters.unknown");
  };
  return (
    <Stack gap="xs" mb="lg">
      <Text fw={550}>{say("admin.copier.counters")}</Text>
      {!countersFound && copierInterface !== "coin-box" && (
        <Text size="sm">{say("admin.copier.counters.expected")}</Text>
      )}
      <Facts
        facts={counterFeatures.map((feature) => [say(`copier.feature.${feature}`), describe(feature)])}
      />
    </Stack>
  );
}
