// Lists what may travel unencrypted.
import type { CertificateView } from "#features/network/routes/certificate.ts";
import { useWords } from "#shared/languages/words.tsx";
import { Hint } from "#shared/layout/states.tsx";
import { Section } from "../parts/frame/section.tsx";
import { SentenceList } from "../parts/lists/sentence-list.tsx";

export function PlainTrafficSection({ view: { unencrypted } }: { readonly view: CertificateView }) {
  const { say } = useWords();
  return (
    <Section title={say("unencrypted.title")}>
      {unencrypted.length > 0 && (
        <SentenceList items={unencrypted.map((kind) => say(`unencrypted.${kind}`))} />
      )}
      <Hint>{say("unencrypted.others")}</Hint>
    </Section>
  );
}
