// The people whose own quota or payer replaces those of their groups, each in sentences that are changed in place.
import { Skeleton, Text } from "@mantine/core";
import { useDebouncedValue } from "@mantine/hooks";
import { useQuery } from "@tanstack/react-query";
import { useId, useState } from "react";
import { Link } from "wouter";
import type { ExceptionsView } from "../../../../daemon/features/who-may-what/routes/overview.ts";
import { callApi } from "../../../shared/api.ts";
import { TextField } from "../../../shared/form.tsx";
import { maxLengthOf } from "../../../shared/limits.ts";
import { derivedKey, useApi } from "../../../shared/queries.ts";
import { LoadError } from "../../../shared/states.tsx";
import { useWords } from "../../../shared/words.tsx";
import { Section } from "../../parts/section.tsx";
import { Allowed } from "../../parts/permissions.tsx";
import { PersonSelect } from "../../parts/person-select.tsx";
import { accountUrl } from "../../parts/urls.ts";
import { describeQuota } from "../../../../daemon/words/print-terms.ts";
import classes from "./cards.module.css";
import { type Owner, useOverview } from "./overview.ts";
import { describeSetPayer, PayerWordForm } from "./payer.tsx";
import { QuotaForm } from "../quota-form.tsx";
import { Sentence, Word } from "./sentence.tsx";

type Person = ExceptionsView["people"][number];

const maxShown = 50;

export function ExceptionsSection() {
  const { say } = useWords();
  const [typed, setTyped] = useState("");
  const [search] = useDebouncedValue(typed.trim(), 150);
  const [isAdding, setAdding] = useState(false);
  const [added, setAdded] = useState<string>();
  const { data, error } = useApi("GET /api/v1/limits/exceptions", {
    query: { search, limit: maxShown, budgets: false },
    isAbortable: true,
    keepsPrevious: true,
  });
  if (!data) return error ? <LoadError error={error} /> : <Skeleton h={76} />;
  const begin = (): void => {
    setAdding(true);
    setAdded(undefined);
  };
  const add = (
    <Allowed to="local.change">
      <button type="button" className={classes.mend} onClick={begin}>
        {say("may.exception.add")}
      </button>
    </Allowed>
  );
  return (
    <Section id="exceptions" title={say("admin.page.exceptions")} aside={add}>
      <p className={classes.quiet}>{say("may.exception.hint")}</p>
      {isAdding && <PersonSelect label={say("may.trial.person")} chosen={added} choose={setAdded} />}
      {added !== undefined && <ChosenPerson login={added} />}
      {(typed !== "" || search !== "" || data.total > 12) && (
        <TextField
          type="search"
          aria-label={say("may.exception.search")}
          placeholder={say("may.exception.search")}
          maxLength={maxLengthOf("GET /api/v1/limits/exceptions", "search")}
          value={typed}
          change={setTyped}
        />
      )}
      {data.people.map(
        (person) => person.login !== added && <PersonCard key={person.login} person={person} />,
      )}
      {data.total === 0 && !isAdding && <Text>{say(search ? "table.none" : "may.exception.none")}</Text>}
      {data.total > maxShown && (
        <Text size="sm">{say("table.capped", { n: maxShown, total: data.total })}</Text>
      )}
    </Section>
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
  if (error && !data) return <LoadError error={error} />;
  return data ? <PersonCard person={data} /> : <Skeleton h={76} />;
}

function PersonCard({ person }: { readonly person: Person }) {
  const { budgets } = useOverview();
  const words = useWords();
  const { say } = words;
  const heading = useId();
  const { login, name, quota, payer } = person;
  const owner: Owner = { ...person, kind: "user", name: login, title: name };
  const quotaText = quota && describeQuota(words, quota);
  const payerText = payer && describeSetPayer(words, budgets, payer);
  const quotaWord = (
    <Word needs="local.change" about="quota" of={name} label={quotaText ?? say("may.exception.like-groups")}>
      <QuotaForm owner={owner} />
    </Word>
  );
  const payerWord = (
    <Word needs="local.change" about="payer" of={name} label={payerText ?? say("may.exception.like-groups")}>
      <PayerWordForm card={owner} />
    </Word>
  );
  return (
    <article tabIndex={-1} aria-labelledby={heading} className={classes.card}>
      <div className={classes.body}>
        <div className={classes.name}>
          <h2 id={heading}>
            <Link href={accountUrl(login)}>{name}</Link>
          </h2>
          <p>{login}</p>
        </div>
        <div className={classes.sentences}>
          <p>
            <Sentence text="may.exception.quota" words={{ quota: quotaWord }} />
            {quota?.beyond && say("may.beyond", { beyond: say(`may.beyond.${quota.beyond}`) })}
          </p>
          <p>
            <Sentence text="may.exception.prints" words={{ payer: payerWord }} />
          </p>
        </div>
      </div>
    </article>
  );
}
