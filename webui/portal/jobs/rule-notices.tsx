// Shows how print rules and access rights affect a job. It offers to keep the job in colour, to print it in
// black, or to use a cheaper printer.
import { Group, Stack, Text } from "@mantine/core";
import type { MyJobView } from "#features/jobs/routes/my-jobs.ts";
import { useApiAction } from "#shared/actions.ts";
import { ActionButton } from "#shared/buttons.tsx";
import { useWords, type Words } from "#shared/languages/words.tsx";
import { ProblemNotice } from "#shared/layout/states.tsx";
import { priceOrOfferedText, withPrice } from "#words/money/offered-pages.ts";
import { PriceButton } from "./price-button.tsx";
import type { PrinterPlace } from "./printer-choice.tsx";

interface Props {
  readonly job: MyJobView;
  readonly place: PrinterPlace;
  /** Called when the user chooses to print at the suggested cheaper printer instead. */
  readonly move: (cheaper: NonNullable<PrinterPlace["cheaper"]>) => void;
}

/** Returns a mutation that changes a waiting job's colour mode. */
function useColorChange(
  { id }: MyJobView,
  body: { readonly asSent: true } | { readonly color: "monochrome" },
) {
  return useApiAction("PATCH /api/v1/me/jobs/{job}", { params: { job: id }, body }, { refetch: "awaited" });
}

const inBlackLabel = ({ say, money }: Words, price: number): string =>
  say("rule.in-black", { price: price === 0 ? say("offer.price") : money(price) });

/** Explains why colour is refused at this printer, and offers to print the job in black. */
export function PrintInBlackOffer({
  job,
  sentence,
  price,
}: {
  readonly job: MyJobView;
  readonly sentence: string | undefined;
  readonly price: number;
}) {
  const words = useWords();
  const inBlack = useColorChange(job, { color: "monochrome" });
  return (
    <Stack gap="sm">
      <Text size="sm">{sentence}</Text>
      <ProblemNotice error={inBlack.error} />
      <ActionButton action={inBlack} size="lg" className="figures">
        {inBlackLabel(words, price)}
      </ActionButton>
    </Stack>
  );
}

/** Says whose approval a print lacks. It offers to ask for it, and to print in black if that needs none. */
export function ApprovalNotice({ job, place }: Omit<Props, "move">) {
  const words = useWords();
  const { printer, approval } = place;
  const inBlack = useColorChange(job, { color: "monochrome" });
  const ask = useApiAction(
    "POST /api/v1/me/jobs/{job}/approval",
    { params: { job: job.id }, body: { printer } },
    { refetch: "awaited" },
  );
  return (
    <Stack gap="sm">
      <Text size="sm" role="status">
        {approval?.sentence}
      </Text>
      <ProblemNotice error={ask.error ?? inBlack.error} />
      {approval?.mayAsk && (
        <ActionButton action={ask} variant="filled" size="lg" className="figures">
          {withPrice(words.say("print-approval.ask"), priceOrOfferedText(words, place))}
        </ActionButton>
      )}
      {approval?.inBlack !== undefined && (
        <ActionButton action={inBlack} size="lg" className="figures">
          {inBlackLabel(words, approval.inBlack)}
        </ActionButton>
      )}
    </Stack>
  );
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
export function RuleNotices({ job, place, move }: Props) {
  const words = useWords();
  const { say, money, printerName, charges } = words;
  const keepColor = useColorChange(job, { asSent: true });
  const { ruled = [], ruledActivity, keepsColor, cheaper, price = 0 } = place;
  const shown = listChanges(words, place);
  const there = listChanges(
    words,
    job.places.find(({ printer }) => printer === cheaper?.printer),
  );
  return (
    <>
      {ruled.map((change) => (
        <Group key={change} gap="sm">
          <Text size="sm">{say(`rule.becomes.${change}`)}</Text>
          {change === "black" && keepsColor && (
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
