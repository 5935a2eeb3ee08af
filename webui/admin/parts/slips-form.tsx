// Gives slips or mails links to some people, and shows beforehand who is left out and why.
import { Alert, Button, Checkbox, Group, SegmentedControl, Stack, Text } from "@mantine/core";
import { IconCircleCheck, IconDownload, IconMail } from "@tabler/icons-react";
import { useState } from "react";
import type { SkippedSlip, SlipResult } from "#features/people/routes/slips.ts";
import { useApiAction } from "#shared/actions.ts";
import { callApi, Problem } from "#shared/api.ts";
import { downloadBlob } from "#shared/download.ts";
import { CheckboxField } from "#shared/forms/choices.tsx";
import { useWords } from "#shared/languages/words.tsx";
import { Hint, ProblemNotice } from "#shared/layout/states.tsx";
import { useApi } from "#shared/queries.ts";
import { AsideButton } from "./frame/drawer.tsx";
import { useIsServiceOn } from "./settings/services-on.ts";

const maxShownNames = 8;
/** More people than a class are not reset one by one. */
const maxOfferedResets = 50;

function downloadSlips({ title, pdf }: SlipResult): void {
  if (pdf === undefined) return;
  const bytes = Uint8Array.from(atob(pdf), (byte) => byte.charCodeAt(0));
  downloadBlob(`${title}.pdf`, new Blob([bytes], { type: "application/pdf" }));
}

/** Makes slips for those who may have one, and downloads them. */
export async function giveSlips(logins: readonly string[], again = false): Promise<SlipResult> {
  const result = await callApi("POST /api/v1/slips", { body: { logins: [...logins], again } });
  downloadSlips(result);
  return result;
}

/**
 * Makes one person's slip, in place of an unused one, and downloads it. Throws the reason if they get none.
 */
export async function giveOneSlip(login: string): Promise<void> {
  const [skipped] = (await giveSlips([login], true)).skipped;
  if (skipped) throw new Problem({ code: skipped.why, status: 409, detail: skipped.sentence });
}

/** Whether new people are offered a slip. Where a directory keeps the passwords, they are not. */
export const useGivesSlips = (): boolean => useApi("GET /api/v1/unused-services").data?.givesSlips ?? true;

export function SlipsButton({
  label,
  logins,
}: {
  readonly label: string;
  readonly logins: readonly string[];
}) {
  const { say } = useWords();
  return (
    <AsideButton label={label} title={say("slips.title")}>
      <SlipsForm logins={logins} />
    </AsideButton>
  );
}

export function SlipsForm({ logins }: { readonly logins: readonly string[] }) {
  const { say, optionsOf } = useWords();
  const [by, setBy] = useState<"paper" | "mail">("paper");
  const isMailOn = useIsServiceOn()("mail");
  const [codes, setCodes] = useState(true);
  // Whoever asks for the slip of a single person wants the earlier one replaced.
  const [again, setAgain] = useState(logins.length === 1);
  const [reset, setReset] = useState<string[]>([]);
  const {
    mutate,
    error,
    isPending,
    data: result,
  } = useApiAction(
    "POST /api/v1/slips",
    { body: { logins: [...logins], by, codes, again, reset } },
    downloadSlips,
  );
  const preview = useApi("POST /api/v1/slips/preview", {
    body: { logins: [...logins], by },
    keepsPrevious: true,
    enabled: !isPending && !result,
  });
  if (result) return <SlipsGiven {...result} />;
  const { given = 0, skipped = [] } = (!preview.error && preview.data) || {};
  const unused = skipped.filter(({ why }) => why === "has-slip");
  const withPassword = skipped.filter(({ why }) => why === "has-password");
  const resettable = withPassword.length <= maxOfferedResets ? withPassword : [];
  const n =
    given + (again ? unused.length : 0) + resettable.filter(({ login }) => reset.includes(login)).length;
  const Icon = by === "paper" ? IconDownload : IconMail;
  return (
    <Stack>
      <Text>{say("slips.intro")}</Text>
      {isMailOn && (
        <SegmentedControl
          aria-label={say("slips.by")}
          value={by}
          onChange={(value) => setBy(value === "mail" ? "mail" : "paper")}
          data={optionsOf("slips.by", ["paper", "mail"])}
        />
      )}
      {by === "paper" && <CheckboxField label={say("slips.codes")} value={codes} change={setCodes} />}
      {unused.length > 0 && (
        <CheckboxField label={say("slips.again", { n: unused.length })} value={again} change={setAgain} />
      )}
      {resettable.length > 0 && <ResetChoice people={resettable} chosen={reset} choose={setReset} />}
      <SkippedPeople
        skipped={skipped.filter((each) => each.why !== "has-slip" && !resettable.includes(each))}
      />
      <ProblemNotice error={error ?? preview.error} />
      <Group>
        <Button
          leftSection={<Icon aria-hidden />}
          disabled={n === 0 || preview.isPlaceholderData}
          loading={isPending || preview.isLoading}
          onClick={() => mutate()}
        >
          {n === 0 ? say(`slips.make.${by}.none`) : say(`slips.make.${by}`, { n })}
        </Button>
      </Group>
    </Stack>
  );
}

interface ResetChoiceProps {
  readonly people: readonly SkippedSlip[];
  readonly chosen: string[];
  readonly choose: (logins: string[]) => void;
}

function ResetChoice({ people, chosen, choose }: ResetChoiceProps) {
  const { say } = useWords();
  return (
    <Checkbox.Group label={say("slips.reset")} value={chosen} onChange={choose}>
      <Stack gap="xs" mt="xs">
        {people.map(({ login, name }) => (
          <Checkbox key={login} value={login} label={`${name} (${login})`} />
        ))}
      </Stack>
    </Checkbox.Group>
  );
}

function SkippedPeople({ skipped }: { readonly skipped: readonly SkippedSlip[] }) {
  const { say } = useWords();
  return [...Map.groupBy(skipped, ({ sentence }) => sentence)].map(([sentence, people]) => (
    <div key={sentence}>
      <Text>{`${say("slips.skipped", { n: people.length })}. ${sentence}`}</Text>
      <Hint>
        {people
          .slice(0, maxShownNames)
          .map(({ name }) => name)
          .join(", ")}
        {people.length > maxShownNames && ", …"}
      </Hint>
    </div>
  ));
}

export function SlipsGiven(result: SlipResult) {
  const { given, skipped, pdf } = result;
  const { say } = useWords();
  const sentence = given === 0 ? "slips.none" : pdf === undefined ? "slips.mailed" : "slips.made";
  return (
    <Stack>
      <Alert color={given === 0 ? "yellow" : "green"} icon={<IconCircleCheck aria-hidden />} role="status">
        {say(sentence, { n: given })} {pdf !== undefined && say("slips.made.hint")}
      </Alert>
      <SkippedPeople skipped={skipped} />
      {pdf !== undefined && (
        <Group>
          <Button variant="default" onClick={() => downloadSlips(result)}>
            {say("slips.download")}
          </Button>
        </Group>
      )}
    </Stack>
  );
}
