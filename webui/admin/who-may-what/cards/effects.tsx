// Says on a card which settings have no effect, and for which members a sentence does not hold.
import { Anchor, Stack } from "@mantine/core";
import type { ReactNode } from "react";
import { Link } from "wouter";
import { describeException, describeWinner } from "../../../../daemon/words/print-terms.ts";
import { useWords } from "../../../shared/words.tsx";
import { accountUrl } from "../../parts/urls.ts";
import classes from "./cards.module.css";
import { FetchedCard } from "./fetched-card.tsx";
import { type Card, type CardProps, useOverview } from "./overview.ts";
import { Opener, Sentence } from "./sentence.tsx";

type Loss = Card["losses"][number];
type SettingProps = CardProps & Pick<Loss, "about" | "function" | "price">;

export const findLoss = ({ card, about, function: name, price }: SettingProps): Loss | undefined =>
  card.losses.find((each) => each.about === about && each.function === name && each.price === price);

/** The sentence of a setting, with what wins over it. It is struck out if it holds for fewer than half. */
export function Setting({ children, ...setting }: SettingProps & { readonly children: ReactNode }) {
  const words = useWords();
  const loss = findLoss(setting);
  if (!loss) return <p>{children}</p>;
  const { card } = setting;
  const isForAll = loss.people === card.people;
  const isVoid = !loss.isPartial && (isForAll || 2 * loss.people > card.people);
  const text = loss.isPartial ? "may.loss.partly" : "may.loss";
  const why = describeWinner(words, loss);
  const people = <People card={card} pick={(named) => findLoss({ ...setting, card: named })} />;
  return (
    <p>
      {isVoid ? <s>{children}</s> : children}
      <span className={classes.loss}>
        {isForAll ? words.say(text, { why }) : <Sentence text={`${text}.some`} words={{ people, why }} />}
      </span>
    </p>
  );
}

export function Exceptions({ card, about }: CardProps & { readonly about: readonly string[] }) {
  const words = useWords();
  const total = useOverview().printers.length;
  return card.exceptions.map((exception) => {
    if (!about.includes(exception.about)) return null;
    const what = describeException(words, exception, total);
    const pick = ({ exceptions }: Card) =>
      exceptions.find((each) => describeException(words, each, total) === what);
    return (
      <p key={what} className={classes.quiet}>
        <Sentence text="may.except" words={{ people: <People card={card} pick={pick} />, what }} />
      </p>
    );
  });
}

/** A number of people, which opens their names. */
function People({
  card,
  pick,
}: CardProps & { readonly pick: (card: Card) => Pick<Loss, "people" | "members"> | undefined }) {
  const { say } = useWords();
  const label = say("may.people", { n: pick(card)?.people ?? 0 });
  const list = (named: Card): ReactNode => {
    const { members = [], people: total = 0 } = pick(named) ?? {};
    return (
      <Stack gap={4}>
        {members.map(({ login, name }) => (
          <Anchor key={login} component={Link} href={accountUrl(login)} size="sm">
            {name}
          </Anchor>
        ))}
        {total > members.length && say("table.capped", { n: members.length, total })}
      </Stack>
    );
  };
  return (
    <Opener className={classes.word} label={label} title={label}>
      <FetchedCard name={card.name} show={list} />
    </Opener>
  );
}
