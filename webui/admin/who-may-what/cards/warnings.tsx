// The warnings at the foot of a card, with the buttons that fix them.
import { IconAlertTriangle, IconBan } from "@tabler/icons-react";
import { type ReactNode, useState } from "react";
import { Link } from "wouter";
import { Allowed } from "#admin/parts/permissions.tsx";
import { useWords } from "#shared/languages/words.tsx";
import { QuotaForm } from "../quota-form.tsx";
import classes from "./cards.module.css";
import { FetchedCard } from "./fetched-card.tsx";
import { EmptyBudgetForm } from "./limits.tsx";
import { type Card, type CardProps, type Disagreement, everybody, useOverview } from "./overview.ts";
import { PayerWordForm } from "./payer-form.tsx";
import { ShareWordForm } from "./prices.tsx";
import { listPlaces, RightWordForm } from "./rights.tsx";
import { Edit } from "./sentence.tsx";

/** The disagreements that a card shows before it is asked for more. */
const firstShown = 2;

export function Warnings({ card }: CardProps) {
  const { say } = useWords();
  const [showsAll, setShowsAll] = useState(false);
  const { obstacle, disagreements, disagreementCount } = card;
  const shown = showsAll ? disagreements : disagreements.slice(0, firstShown);
  const n = disagreementCount - shown.length;
  return (
    <>
      {obstacle && (
        <Warning
          tone="danger"
          head={say(card.name === everybody ? "may.blocked.everybody" : "may.blocked")}
          text={say(`may.blocked.${obstacle}`)}
        >
          <ObstacleButtons card={card} />
        </Warning>
      )}
      {shown.map((each) => (
        <DisagreementWarning key={`${each.about} ${each.function} ${each.winner}`} card={card} found={each} />
      ))}
      {n > 0 && (
        <div className={classes.warning} data-tone="warning">
          {showsAll ? (
            say("may.disagree.rest", { n })
          ) : (
            <button type="button" className={classes.mend} onClick={() => setShowsAll(true)}>
              {say("may.disagree.more", { n })}
            </button>
          )}
        </div>
      )}
    </>
  );
}

interface WarningProps {
  readonly tone: "warning" | "danger";
  readonly head: string;
  readonly text: string;
  readonly children: ReactNode;
}

function Warning({ tone, head, text, children }: WarningProps) {
  const Icon = tone === "danger" ? IconBan : IconAlertTriangle;
  return (
    <div className={classes.warning} data-tone={tone}>
      <Icon size={16} aria-hidden />
      <p>
        <b>{head}</b> {text}
      </p>
      <Allowed to="prices.change">{children}</Allowed>
    </div>
  );
}

function ObstacleButtons({ card }: CardProps) {
  const { say } = useWords();
  const { obstacle, title, name, quota } = card;
  const [place] = [...listPlaces(card, "print", "never"), ...listPlaces(card, "print", "no")];
  if (obstacle === "right" && place)
    return (
      <Edit about="right" of={title} label={say("may.mend.right")}>
        <RightWordForm card={card} name="print" mark="yes" place={place} />
      </Edit>
    );
  if (obstacle === "quota" && quota && card.terms.quotas.every((each) => each.title === title))
    return (
      <Edit about="quota" of={title} label={say("may.mend.quota")}>
        <QuotaForm owner={card} />
      </Edit>
    );
  if (obstacle === "right" || obstacle === "quota" || obstacle === "rule")
    return (
      <Link className={classes.mend} href={`/admin/${obstacle}s`}>
        {say(`may.mend.${obstacle}s`)}
      </Link>
    );
  // Quotas and payers are set for groups, and everybody is none.
  if (name === everybody) return null;
  return (
    <>
      {obstacle === "credit" && (
        <Edit about="quota" of={title} label={say("may.mend.offer")}>
          <QuotaForm owner={card} offers />
        </Edit>
      )}
      {obstacle === "budget" && (
        <Edit about="budget" of={title} label={say("may.mend.go-on")}>
          <EmptyBudgetForm card={card} />
        </Edit>
      )}
      <Edit
        about="payer"
        of={title}
        label={say(obstacle === "credit" ? "may.mend.budget" : "may.mend.payer")}
      >
        <PayerWordForm owner={card} card={card} wantsBudget={obstacle === "credit"} />
      </Edit>
    </>
  );
}

function DisagreementWarning({ card, found }: CardProps & { readonly found: Disagreement }) {
  const { say } = useWords();
  const { groupOf, cardOf } = useOverview();
  const [winner, shown] = [groupOf(found.winner), cardOf(found.winner)];
  const toForm = (winning: Card) => <WinnerForm card={winning} found={found} />;
  if (!winner) return null;
  const { about, function: name = "print", never, freesOnlyThem, people: n } = found;
  const change = say("may.mend.change", { name: winner.title });
  return (
    <Warning
      tone="warning"
      head={say("may.disagree", { name: winner.title, n })}
      text={
        about === "right"
          ? say(never ? "may.disagree.never" : "may.disagree.right", { right: say(`right.${name}`) })
          : say(`may.disagree.${found.offers ? "offer" : about}`)
      }
    >
      {about === "right" && !never ? (
        <Edit about="right" of={card.title} label={say("may.mend.forbid")}>
          <RightWordForm card={card} name={name} mark="never" place={listPlaces(card, name, "no")[0]} />
        </Edit>
      ) : (
        <Edit about={about} of={winner.title} label={freesOnlyThem ? say("may.mend.allow", { n }) : change}>
          {shown ? toForm(shown) : <FetchedCard name={winner.name} show={toForm} />}
        </Edit>
      )}
    </Warning>
  );
}

/** Changes the setting that wins a disagreement. */
function WinnerForm({ card, found }: CardProps & { readonly found: Disagreement }) {
  const { about, function: name = "print", freesOnlyThem } = found;
  if (about === "quota") return <QuotaForm owner={card} />;
  if (about === "payer") return <PayerWordForm owner={card} card={card} />;
  if (about === "price") return <ShareWordForm card={card} />;
  return (
    <RightWordForm
      card={card}
      name={name}
      mark={freesOnlyThem ? "no" : "never"}
      place={listPlaces(card, name, "never")[0]}
    />
  );
}
