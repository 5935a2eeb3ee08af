// The card of one group: its name, its lines and its warnings.
import { Button, Stack } from "@mantine/core";
import { IconPlus } from "@tabler/icons-react";
import { type CSSProperties, useEffect, useId, useRef, useState } from "react";
import { Link } from "wouter";
import { Allowed, usePermissions, Withheld } from "#admin/parts/permissions.tsx";
import { unitUrl } from "#admin/parts/unit-kinds.ts";
import { useWords } from "#shared/languages/words.tsx";
import { QuotaForm } from "../quota-form.tsx";
import { type OpenRule, RuleDrawer } from "../rule-drawer.tsx";
import classes from "./cards.module.css";
import { ExceptionsLink } from "./exceptions.tsx";
import { LimitLine } from "./limits.tsx";
import { type CardProps, everybody, useOverview } from "./overview.ts";
import { PayerLine } from "./payer.tsx";
import { PayerWordForm } from "./payer-form.tsx";
import { ShareWordForm } from "./prices.tsx";
import { PrintersWordForm, RightLines, RightWordForm } from "./rights.tsx";
import { Opener, type Subject, useClose } from "./sentence.tsx";
import { Warnings } from "./warnings.tsx";

/** Deeper groups are indented no further, so that their lines keep some room. */
const maxIndent = 3;
const maxNamedAlike = 12;

interface Props extends CardProps {
  /** A new value moves the focus to this card. */
  readonly call: object | undefined;
  /** Whether a later card is in the same group, so that the line to it passes this one. */
  readonly hasNextSibling: boolean;
  /** Gives the groups that are alike their own cards. */
  readonly unfold: () => void;
}

export function GroupCard({ card: stored, call, hasNextSibling, unfold }: Props) {
  const { say, charges } = useWords();
  const above = useOverview().groupOf(stored.parents[0] ?? "")?.title;
  const heading = useId();
  const article = useRef<HTMLElement>(null);
  useEffect(() => {
    if (call) article.current?.focus();
  }, [call]);
  const [openRule, setOpenRule] = useState<OpenRule>();
  const isEverybody = stored.name === everybody;
  const card = isEverybody ? { ...stored, title: say("may.everybody") } : stored;
  return (
    <article
      ref={article}
      tabIndex={-1}
      aria-labelledby={heading}
      className={classes.card}
      data-base={isEverybody}
      data-nested={card.depth > 0}
      data-continues={card.depth > 0 && hasNextSibling}
      data-tone={card.obstacle ? "danger" : card.disagreementCount > 0 ? "warning" : undefined}
      style={{ "--depth": Math.min(card.depth, maxIndent) } as CSSProperties}
    >
      <div className={classes.body}>
        <div className={classes.name}>
          <h2 id={heading}>
            {isEverybody ? card.title : <Link href={unitUrl("group", card.name)}>{card.title}</Link>}
          </h2>
          <p>{say("may.people", { n: card.people })}</p>
          <ExceptionsLink card={card} />
        </div>
        <Withheld value={card.shared ? ["local.change"] : []}>
          <div className={classes.said}>
            <dl className={classes.lines}>
              {charges && <PayerLine card={card} />}
              <LimitLine card={card} openRule={(id) => setOpenRule({ id })} />
              <RightLines card={card} />
            </dl>
            <p className={classes.alike}>
              {isEverybody ? say("may.no-limit") : say("may.like", { name: above ?? say("may.everybody") })}
            </p>
          </div>
          <Allowed to="local.change">
            <Opener
              className={classes.add}
              isIcon
              label={<IconPlus size={18} aria-hidden />}
              title={say("may.add", { name: card.title })}
            >
              <NewSetting
                card={card}
                addRule={() => setOpenRule(isEverybody ? {} : { when: { groups: [card.name] } })}
              />
            </Opener>
          </Allowed>
        </Withheld>
      </div>
      <AlikeGroups card={card} unfold={unfold} />
      <Warnings card={card} />
      <RuleDrawer
        open={openRule}
        close={() => {
          setOpenRule(undefined);
          article.current?.focus({ preventScroll: true });
        }}
      />
    </article>
  );
}

/** Names the groups that are folded into a card. */
function AlikeGroups({ card: { alike }, unfold }: Pick<Props, "card" | "unfold">) {
  const { say, language } = useWords();
  if (!alike) return null;
  const n = alike.length - maxNamedAlike;
  const names = n > 0 ? [...alike.slice(0, maxNamedAlike), say("may.alike.others", { n })] : alike;
  return (
    <p className={classes.folded}>
      {say("may.alike", { names: new Intl.ListFormat(language).format(names) })}{" "}
      <button type="button" className={classes.link} onClick={unfold}>
        {say("may.folded.show", { n: alike.length })}
      </button>
    </p>
  );
}

/** Asks what the new setting is about, then shows its form. */
function NewSetting({ card, addRule }: CardProps & { readonly addRule: () => void }) {
  const close = useClose();
  const { say, charges } = useWords();
  const [subject, setSubject] = useState<Subject>();
  const form = useRef<HTMLDivElement>(null);
  useEffect(() => {
    if (subject) (form.current?.querySelector<HTMLElement>("input, select") ?? form.current)?.focus();
  }, [subject]);
  const choose = (chosen: Subject): void => {
    if (chosen === "rule") {
      close();
      addRule();
    } else setSubject(chosen);
  };
  // Rights and prices that are set here hold at the printers of all sites.
  const ofGroup: readonly Subject[] = usePermissions()("prices.change")
    ? ["payer", "quota", "right", "printers", "rule", "price"]
    : ["payer", "quota", "rule"];
  const subjects: readonly Subject[] =
    card.name === everybody
      ? ["quota", "right", "rule"]
      : ofGroup.filter((each) => charges || (each !== "payer" && each !== "price"));
  return (
    <Stack ref={form} gap={6} tabIndex={-1}>
      {subject === undefined &&
        subjects.map((each) => (
          <Button key={each} variant="default" justify="start" onClick={() => choose(each)}>
            {say(`may.about.${each}`)}
          </Button>
        ))}
      {subject === "quota" && <QuotaForm owner={card} />}
      {subject === "payer" && <PayerWordForm owner={card} card={card} />}
      {subject === "right" && <RightWordForm card={card} mark="never" />}
      {subject === "printers" && <PrintersWordForm card={card} />}
      {subject === "price" && <ShareWordForm card={card} />}
    </Stack>
  );
}
