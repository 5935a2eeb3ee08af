// Shows what a rule would have done to the prints of the last 30 days, and whether it can have an effect at all.
import { Alert } from "@mantine/core";
import { useDebouncedValue } from "@mantine/hooks";
import { IconAlertTriangle } from "@tabler/icons-react";
import { useWords } from "#shared/languages/words.tsx";
import { Hint, Pending } from "#shared/layout/states.tsx";
import { useApi } from "#shared/queries.ts";
import { RelativeTime } from "#shared/relative-time.tsx";
import classes from "./rule.module.css";
import type { Rule } from "./rule-words.ts";

const maxShown = 5;
/** A trial reads a month of prints, so it waits for a pause in the typing. */
const typingPauseMs = 300;

export function RuleTrial({ rule }: { readonly rule: Rule }) {
  const { say, money, count } = useWords();
  const [settled] = useDebouncedValue(JSON.stringify(rule), typingPauseMs);
  const { data, error } = useApi("POST /api/v1/rules/trial", {
    body: { rule: JSON.parse(settled) as Rule },
    keepsPrevious: true,
    isAbortable: true,
    meta: { isCostly: () => true },
  });
  if (error || !data) return <Pending error={error} height={96} />;
  const { touched, looked, saved, ineffective: [ineffective] = [] } = data;
  if (ineffective)
    return (
      <Alert color="yellow" role="status" icon={<IconAlertTriangle aria-hidden />}>
        {ineffective.sentence}
      </Alert>
    );
  return (
    <section className={classes.past} aria-label={say("rule.past")}>
      <h3>{say("rule.past")}</h3>
      {looked === 0 ? (
        <Hint>{say("rule.past.none")}</Hint>
      ) : (
        <div role="status" className={classes.figures}>
          <p>
            <b>{say("rule.past.prints", { n: touched })}</b>{" "}
            {say(touched > 1 ? "rule.past.changed" : "rule.past.changed.one", { all: count(looked) })}
          </p>
          {saved.amount + saved.sheets > 0 && (
            <p>
              <b>{saved.amount > 0 ? money(saved.amount) : say("rule.past.sheets", { n: saved.sheets })}</b>{" "}
              {say("rule.past.saved")}
            </p>
          )}
        </div>
      )}
      {touched > 0 && data.unknown.map((fact) => <Hint key={fact}>{say(`rule.tried.unknown.${fact}`)}</Hint>)}
      {data.jobs.slice(0, maxShown).map((job) => (
        <div key={`${job.number} ${job.at}`} className={classes.job}>
          <b className="wraps">{job.title}</b>
          <span className="wraps">{job.userName ?? job.login}</span>
          <RelativeTime at={job.at} />
        </div>
      ))}
    </section>
  );
}
