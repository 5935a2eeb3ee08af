// Shows how print rules affect a job. It offers to keep the job in colour, or to use a cheaper printer.
import { Group, Text } from "@mantine/core";
import type { MyJobView } from "#features/jobs/routes/my-jobs.ts";
import { useApiAction } from "#shared/actions.ts";
import { ActionButton } from "#shared/buttons.tsx";
import { useWords, type Words } from "#shared/languages/words.tsx";
import { PriceButton } from "./price-button.tsx";
import type { PrinterPlace } from "./printer-choice.tsx";

interface Props {
  readonly job: MyJobView;
  readonly place: PrinterPlace;
  /** Set while the job's options are open, which then show the rules on ink and sides. */
  readonly isInOptions: boolean;
  /** The job belongs to another user, so it cannot be changed. */
  readonly fixed: boolean;
  /** Called when the user chooses to print at the suggested cheaper printer instead. */
  readonly move: (cheaper: NonNullable<PrinterPlace["cheaper"]>) => void;
}

/** Says what a release at this printer agrees to: what the rules change, and what the printer does otherwise. */
export const listChanges = (
  { say }: Words,
  { ruled = [], ruledActivity: activity, otherwise = [] }: Partial<PrinterPlace> = {},
): string[] => [
  ...ruled.map((change) => say(`rule.becomes.${change}`)),
  ...(activity === undefined ? [] : [say("rule.becomes.activity", { activity })]),
  ...otherwise,
];

export const ChangeNotices = ({ changes }: { readonly changes: readonly string[] }) =>
  changes.map((change) => (
    <Text key={change} size="sm">
      {change}
    </Text>
  ));

/**
 * Lists what the print rules change about a job on a given printer. It has buttons to keep the job in colour
 * or to use a cheaper printer.
 */
export function RuleNotices({ job, place, isInOptions, fixed, move }: Props) {
  const words = useWords();
  const { say, money, printerName, charges } = words;
  const keepColor = useApiAction(
    "PATCH /api/v1/me/jobs/{job}",
    { params: { job: job.id }, body: { asSent: true } },
    { refetch: "awaited" },
  );
  const { ruled = [], ruledActivity, keepsColor, cheaper, price = 0 } = place;
  const shown = listChanges(words, place);
  const there = listChanges(
    words,
    job.places.find(({ printer }) => printer === cheaper?.printer),
  );
  return (
    <>
      {ruled
        .filter((change) => !isInOptions || (change !== "black" && change !== "two-sided"))
        .map((change) => (
          <Group key={change} gap="sm">
            <Text size="sm">{say(`rule.becomes.${change}`)}</Text>
            {change === "black" && keepsColor && !fixed && (
              <ActionButton action={keepColor} size="compact-md">
                {say("rule.keep-color")}
              </ActionButton>
            )}
          </Group>
        ))}
      {ruledActivity !== undefined && (
        <Text size="sm">{say("rule.becomes.activity", { activity: ruledActivity })}</Text>
      )}
      {cheaper && (
        <>
          {charges && (
            <Text size="sm" className="figures">
              {say("rule.cheaper.hint", { amount: money(price - cheaper.price) })}
            </Text>
          )}
          <ChangeNotices changes={there.filter((change) => !shown.includes(change))} />
          <PriceButton
            size="lg"
            label={say("rule.cheaper", { printer: printerName(cheaper.printer) })}
            price={money(cheaper.price)}
            onClick={() => move(cheaper)}
          />
        </>
      )}
    </>
  );
}
