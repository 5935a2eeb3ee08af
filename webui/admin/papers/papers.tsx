// Links to the compliance documents, which are generated in French from the current settings.
import { Anchor, Group } from "@mantine/core";
import { DownloadLink } from "#shared/buttons.tsx";
import { useWords } from "#shared/languages/words.tsx";
import { Hint } from "#shared/layout/states.tsx";
import { Section } from "../parts/frame/section.tsx";

export function ComplianceDocuments() {
  const { say } = useWords();
  return (
    <Section title={say("papers.title")}>
      <Hint>{say("papers.hint")}</Hint>
      {(["accessibility", "privacy-register"] as const).map((paper) => (
        <Group key={paper} justify="space-between" wrap="nowrap">
          <Anchor href={`/api/v1/papers/${paper}`} target="_blank">
            {say(`papers.${paper}`)}
          </Anchor>
          <DownloadLink
            href={`/api/v1/papers/${paper}?as=pdf`}
            download
            size="xs"
            flex="none"
            aria-label={say("papers.pdf.of", { paper: say(`papers.${paper}`) })}
          >
            {say("papers.pdf")}
          </DownloadLink>
        </Group>
      ))}
    </Section>
  );
}
