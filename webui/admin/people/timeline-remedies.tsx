// The buttons that fix the problem of an event in a user's timeline.
import { Button } from "@mantine/core";
import type { TimelineEntry } from "#http/schemas/timeline.ts";
import { useApiAction } from "#shared/actions.ts";
import { useAddressParams } from "#shared/address.ts";
import { ActionButton } from "#shared/buttons.tsx";
import { useWords } from "#shared/languages/words.tsx";
import { ProblemNotice } from "#shared/layout/states.tsx";
import { LinkButton } from "#shared/links.tsx";
import type { CreditAct } from "../credit/account-credit.tsx";
import { ObstacleAct } from "../jobs/obstacle-list.tsx";
import { Allowed, type Permission, usePermissions } from "../parts/permissions.tsx";
import { endedJobUrl, jobUrl } from "../parts/urls.ts";

const isLive = ({ state, remedy }: TimelineEntry): boolean =>
  state === "waiting" ||
  state === "printing" ||
  remedy === "keep" ||
  remedy === "stop" ||
  remedy === "release" ||
  remedy === "credit";

export const jobUrlOf = (entry: TimelineEntry): string | undefined =>
  entry.job === undefined ? undefined : isLive(entry) ? jobUrl(entry.job) : endedJobUrl(entry.job);

/** The permission that each act needs. Without it, its button is hidden. */
const permissionFor = {
  credit: "money.add",
  release: "jobs.release",
  keep: "jobs.change",
  stop: "jobs.change",
  refund: "money.refund",
} as const satisfies Readonly<Record<string, Permission>>;

interface Props {
  readonly entry: TimelineEntry;
  readonly login: string;
  readonly changeCredit: (act: CreditAct) => void;
}

/**
 * Shows the buttons that fix an event. For missing credit they open a payment or a gift of that amount, and
 * for a deleted job the button restores it. A release or refund opens in place. Every other button links
 * to the job or to the setting concerned.
 */
export function Remedies({ entry, login, changeCredit }: Props) {
  const { say, money } = useWords();
  const { remedy, missing = 0, job = "", title = "" } = entry;
  const restoreJob = useApiAction(
    "POST /api/v1/jobs/{job}/keep",
    { params: { job } },
    { toast: () => say("timeline.kept", { title }) },
  );
  const may = usePermissions();
  const { put } = useAddressParams();
  if (
    remedy === "quota" ||
    remedy === "right" ||
    remedy === "rule" ||
    remedy === "hours" ||
    remedy === "queue"
  )
    return <ObstacleAct obstacle={{ remedy }} login={login} printer={entry.printer} />;
  if (remedy === undefined || !may(permissionFor[remedy])) return null;
  if (remedy === "credit") {
    // Nobody can pay a fraction of a cent.
    const amount = Math.ceil(missing / 100) * 100;
    return (
      <>
        <Button variant="default" size="xs" onClick={() => changeCredit({ kind: "top-up", amount })}>
          {say("admin.credit.top-up.act", { amount: money(amount) })}
        </Button>
        <Allowed to="money.correct">
          <Button variant="default" size="xs" onClick={() => changeCredit({ kind: "grant", amount })}>
            {say("admin.credit.grant.act", { amount: money(amount) })}
          </Button>
        </Allowed>
      </>
    );
  }
  const label = say(`timeline.remedy.${remedy}`);
  if (remedy === "keep")
    return (
      <>
        <ProblemNotice error={restoreJob.error} />
        <ActionButton action={restoreJob} variant="subtle" size="xs">
          {label}
        </ActionButton>
      </>
    );
  if (remedy === "stop")
    return (
      <LinkButton variant="subtle" size="compact-xs" href={jobUrlOf(entry) ?? ""}>
        {label}
      </LinkButton>
    );
  return (
    <Allowed to="jobs.see">
      <Button variant="subtle" size="compact-xs" onClick={() => put({ edit: remedy, job })}>
        {label}
      </Button>
    </Allowed>
  );
}
