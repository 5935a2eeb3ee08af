// The drawers of exceptions: the members for whom a card does not hold, and the people with a quota or payer of their own.
import { Button, Stack, Text } from "@mantine/core";
import { useDebouncedValue, useDisclosure } from "@mantine/hooks";
import { useQuery } from "@tanstack/react-query";
import { useId, useState } from "react";
import { Link } from "wouter";
import { Aside } from "#admin/parts/frame/drawer.tsx";
import { PersonSelect } from "#admin/parts/inputs/person-select.tsx";
import { Allowed } from "#admin/parts/permissions.tsx";
import { accountUrl } from "#admin/parts/urls.ts";
import type { ExceptionsView } from "#features/who-may-what/routes/overview.ts";
import { callApi } from "#shared/api.ts";
import { SearchField } from "#shared/forms/form.tsx";
import { useWords } from "#shared/languages/words.tsx";
import { Hint, PendingPage } from "#shared/layout/states.tsx";
import { maxLengthOf } from "#shared/limits.ts";
import { derivedKey, useApi } from "#shared/queries.ts";
import { toUpperStart } from "#words/format.ts";
import { describeException, nameQuota } from "#words/printing/print-terms.ts";
import { QuotaForm } from "../quota-form.tsx";
import classes from "./cards.module.css";
import { Names } from "./effects.tsx";
import { FetchedCard } from "./fetched-card.tsx";
import { Line, type Part } from "./line.tsx";
import { type CardProps, type Owner, useOverview } from "./overview.ts";
import { describeDetail } from "./payer.tsx";
import { nameSetPayer, PayerWordForm } from "./payer-form.tsx";
import { Word } from "./sentence.tsx";

type Person = ExceptionsView["people"][number];

const maxShown = 50;

/** Counts the members for whom a card's lines do not hold, and opens the drawer that names them. */
export function ExceptionsLink({ card }: CardProps) {
  const { say } = useWords();
  const [isOpen, { open, close }] = useDisclosure(false);
  return (
    <>
      {card.excepted > 0 && (
        <button type="button" className={classes.link} aria-haspopup="dialog" onClick={open}>
          {say("may.exceptions", { n: card.excepted })}
        </button>
      )}
      <Aside title={say("may.exceptions.of", { name: card.title })} opened={isOpen} close={close}>
        <FetchedCard name={card.name} show={(named) => <ExceptedMembers card={named} />} />
      </Aside>
    </>
  );
}

function ExceptedMembers({ card }: CardProps) {
  const words = useWords();
  const total = useOverview().printers.length;
  const untold = card.exceptions.filter(({ isToldBelow }) => !isToldBelow);
  const logins = new Set(untold.flatMap(({ members = [] }) => members.map(({ login }) => login)));
  const own = useApi("GET /api/v1/limits/exceptions", { query: { limit: 1000, budgets: false } }).data
    ?.people;
  const [added, setAdded] = useState<string>();
  logins.delete(added ?? "");
  return (
    <Stack>
      <NewException added={added} choose={setAdded} />
      {untold.map((exception) => {
        const what = describeException(words, exception, total);
        const details = exception.details.map((each) => describeDetail(words, each));
        return (
          <div key={what}>
            <Text fw={550}>{words.say("may.except", { n: exception.people, what })}</Text>
            {details.length > 0 && words.charges && (
              <Hint>{toUpperStart(details.map(({ label, frame }) => frame(label)).join(", "))}.</Hint>
            )}
            <Names {...exception} />
          </div>
        );
      })}
      {own?.map((person) => logins.has(person.login) && <PersonCard key={person.login} person={person} />)}
    </Stack>
  );
}

/** Lists everybody who has a quota or a payer of their own. */
export function AllExceptions() {
  const { say } = useWords();
  const [typed, setTyped] = useState("");
  const [search] = useDebouncedValue(typed.trim(), 150);
  const [added, setAdded] = useState<string>();
  const { data, error } = useApi("GET /api/v1/limits/exceptions", {
    query: { search, limit: maxShown, budgets: false },
    isAbortable: true,
    keepsPrevious: true,
  });
  if (!data) return <PendingPage error={error} height={76} />;
  return (
    <Stack>
      <Hint>{say("may.exception.hint")}</Hint>
      <NewException added={added} choose={setAdded} />
      {(typed !== "" || search !== "" || data.total > 12) && (
        <SearchField
          placeholder={say("may.exception.search")}
          maxLength={maxLengthOf("GET /api/v1/limits/exceptions", "search")}
          value={typed}
          change={setTyped}
        />
      )}
      {data.people.map(
        (person) => person.login !== added && <PersonCard key={person.login} person={person} />,
      )}
      {data.total === 0 && !added && <Text>{say(search ? "table.none" : "may.exception.none")}</Text>}
      {data.total > maxShown && (
        <Text size="sm">{say("table.capped", { n: maxShown, total: data.total })}</Text>
      )}
    </Stack>
  );
}

interface NewProps {
  readonly added: string | undefined;
  readonly choose: (login: string | undefined) => void;
}

function NewException({ added, choose }: NewProps) {
  const { say } = useWords();
  const [isAdding, setAdding] = useState(false);
  return (
    <Allowed to="local.change">
      {isAdding ? (
        <PersonSelect label={say("may.trial.person")} chosen={added} choose={choose} />
      ) : (
        <Button variant="default" mr="auto" onClick={() => setAdding(true)}>
          {say("may.exception.add")}
        </Button>
      )}
      {added !== undefined && <ChosenPerson login={added} />}
    </Allowed>
  );
}

/** The card of a person who need not be an exception yet. */
function ChosenPerson({ login }: { readonly login: string }) {
  const { data, error } = useQuery({
    queryKey: derivedKey("GET /api/v1/limits/exceptions", login),
    queryFn: async ({ signal }): Promise<Person> => {
      const [{ people }, { name }] = await Promise.all([
        callApi("GET /api/v1/limits/exceptions", {
          query: { search: login, limit: 1000, budgets: false },
          signal,
        }),
        callApi("GET /api/v1/users/{login}", { params: { login }, signal }),
      ]);
      return people.find((each) => each.login === login) ?? { login, name };
    },
  });
  return data ? <PersonCard person={data} /> : <PendingPage error={error} height={76} />;
}

function PersonCard({ person }: { readonly person: Person }) {
  const { budgets } = useOverview();
  const words = useWords();
  const { say } = words;
  const heading = useId();
  const { login, name, quota, payer } = person;
  const owner: Owner = { ...person, kind: "user", name: login, title: name };
  const asGroups = say("may.exception.like-groups");
  const payerPart: Part = {
    label: payer ? nameSetPayer(words, budgets, payer) : asGroups,
    toWord: (label) => (
      <Word needs="local.change" about="payer" of={name} label={label}>
        <PayerWordForm owner={owner} />
      </Word>
    ),
  };
  const quotaPart: Part = {
    label: quota ? nameQuota(words, quota) : asGroups,
    frame: (word) =>
      quota?.beyond ? `${word}. ${say("may.beyond", { beyond: say(`may.beyond.${quota.beyond}`) })}` : word,
    toWord: (label) => (
      <Word needs="local.change" about="quota" of={name} label={label}>
        <QuotaForm owner={owner} />
      </Word>
    ),
  };
  return (
    <article tabIndex={-1} aria-labelledby={heading} className={classes.card}>
      <div className={classes.body}>
        <div className={classes.name}>
          <h2 id={heading}>
            <Link href={accountUrl(login)}>{name}</Link>
          </h2>
          <p>{login}</p>
        </div>
        <dl className={classes.lines}>
          {words.charges && <Line about="payer" parts={[payerPart]} />}
          <Line about="limit" parts={[quotaPart]} />
        </dl>
      </div>
    </article>
  );
}
