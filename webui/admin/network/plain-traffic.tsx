// Lists what may travel unencrypted, and leads to the setting that makes the pages TLS only.
import { Anchor, Text } from "@mantine/core";
import type { CertificateView } from "#features/network/routes/certificate.ts";
import { useWords } from "#shared/languages/words.tsx";
import { Hint } from "#shared/layout/states.tsx";
import { Section } from "../parts/frame/section.tsx";
import { SentenceList } from "../parts/lists/sentence-list.tsx";
import { SettingLink } from "../parts/settings/setting-link.tsx";

export function PlainTrafficSection({
  view: { unencrypted, encryptedOrigin },
}: {
  readonly view: CertificateView;
}) {
  const { say } = useWords();
  return (
    <Section title={say("unencrypted.title")}>
      <SentenceList items={unencrypted.map((kind) => say(`unencrypted.${kind}`))} />
      <Hint>{say("unencrypted.others")}</Hint>
      {encryptedOrigin === undefined ? (
        <Text>{say("unencrypted.needs-certificate")}</Text>
      ) : (
        <Text>
          {say(unencrypted.includes("pages") ? "unencrypted.check" : "unencrypted.refused")}{" "}
          <Anchor href={encryptedOrigin} target="_blank" underline="always" className="wraps">
            {encryptedOrigin}
          </Anchor>
          <br />
          <SettingLink after="unencrypted.check" />
        </Text>
      )}
    </Section>
  );
}
