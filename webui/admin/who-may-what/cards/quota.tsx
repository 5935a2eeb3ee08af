// The sentences about a group's own quota, and about the others that count its members' pages.
import type { ReactNode } from "react";
import {
  describeLimits,
  describeOffer,
  describeQuota,
  quotaSentence,
} from "../../../../daemon/words/print-terms.ts";
import { useWords } from "../../../shared/words.tsx";
import { QuotaForm, type QuotaPart } from "../quota-form.tsx";
import { Setting } from "./effects.tsx";
import type { CardProps } from "./overview.ts";
import { Sentence, Word } from "./sentence.tsx";

export function QuotaSentences({ card }: CardProps) {
  const words = useWords();
  const { quota, terms, inherits } = card;
  const own =
    quota &&
    terms.quotas.find(
      (each) => each.kind === "group" && describeQuota(words, each) === describeQuota(words, quota),
    );
  const others = quota || !inherits.includes("quotas") ? terms.quotas.filter((each) => each !== own) : [];
  return (
    <>
      {/* Another group may let its members pay beyond this quota. */}
      {quota && <OwnQuota card={card} quota={own ?? quota} />}
      {others.length > 0 && <p>{others.map((each) => quotaSentence(words, each)).join(" ")}</p>}
    </>
  );
}

function OwnQuota({
  card,
  quota,
}: CardProps & { readonly quota: CardProps["card"]["terms"]["quotas"][number] }) {
  const words = useWords();
  const { say } = words;
  const word = (label: string, part: QuotaPart): ReactNode => (
    <Word needs="local.change" about="quota" of={card.title} label={label}>
      <QuotaForm owner={card} part={part} />
    </Word>
  );
  const { pages, color, sheets, amount, beyond } = quota;
  // Colour pages are "among" the pages only where both count sides, and no amount stands between them.
  const among =
    pages !== undefined && !sheets && amount === undefined && (color ?? 0) <= pages ? color : undefined;
  const common = {
    limits: word(describeLimits(words, among === undefined ? quota : { pages, sheets }), "limits"),
    span: word(say(`may.quota.${quota.span}`), "span"),
    offer: word(describeOffer(words, quota), "offer"),
  };
  return (
    <Setting card={card} about="quota">
      {among === undefined ? (
        <Sentence text="may.quota" words={common} />
      ) : (
        <Sentence
          text="may.quota.with-color"
          words={{ ...common, color: word(say("may.quota.in-color", { n: among }), "limits") }}
        />
      )}
      {beyond && (
        <Sentence text="may.beyond" words={{ beyond: word(say(`may.beyond.${beyond}`), "offer") }} />
      )}
    </Setting>
  );
}
