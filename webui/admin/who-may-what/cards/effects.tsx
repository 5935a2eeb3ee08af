// Says on a card which settings have no effect, and for whom.
import { Stack } from "@mantine/core";
import { accountUrl } from "#admin/parts/urls.ts";
import { useWords } from "#shared/languages/words.tsx";
import { PageLink } from "#shared/links.tsx";
import { describeWinner } from "#words/printing/print-terms.ts";
import classes from "./cards.module.css";
import { FetchedCard } from "./fetched-card.tsx";
import type { Part } from "./line.tsx";
import type { Card, CardProps } from "./overview.ts";
import { Opener, Sentence } from "./sentence.tsx";

type Loss = Card["losses"][number];
type Setting = CardProps & Pick<Loss, "about" | "function" | "price">;

export const findLoss = ({ card, about, function: name, price }: Setting): Loss | undefined =>
  card.losses.find((each) => each.about === about && each.function === name && each.price === price);

/** Adds to a setting's part what wins over it. It is struck out if it holds for fewer than half. */
export function markLoss(setting: Setting, part: Part): Part {
  const loss = findLoss(setting);
  if (!loss) return part;
  const { people } = setting.card;
  const isVoid = !loss.isPartial && (loss.people === people || 2 * loss.people > people);
  return { ...part, isVoid, note: <LossNote setting={setting} loss={loss} /> };
}

function LossNote({ setting, loss }: { readonly setting: Setting; readonly loss: Loss }) {
  const words = useWords();
  const text = loss.isPartial ? "may.loss.partly" : "may.loss";
  const why = describeWinner(words, loss);
  if (loss.people === setting.card.people) return words.say(text, { why });
  const label = words.say("may.people", { n: loss.people });
  const people = (
    <Opener className={classes.word} label={label} title={label}>
      <FetchedCard name={setting.card.name} show={(card) => <Names {...findLoss({ ...setting, card })} />} />
    </Opener>
  );
  return <Sentence text={`${text}.some`} words={{ people, why }} isPhrase />;
}

/** Links to the pages of the members that a fetched card names. */
export function Names({ members = [], people: total = 0 }: Partial<Pick<Loss, "people" | "members">>) {
  const { say } = useWords();
  return (
    <Stack gap={4} align="flex-start">
      {members.map(({ login, name }) => (
        <PageLink key={login} href={accountUrl(login)} size="sm">
          {name}
        </PageLink>
      ))}
      {total > members.length && say("table.capped", { n: members.length, total })}
    </Stack>
  );
}
