// Page that starts a new school year from a list of users, with a preview of the changes and totals, and an
// undo.

import { Alert, Button, Group, Loader, NumberInput, SimpleGrid, Stack, Text } from "@mantine/core";
import { useDebouncedValue, useDidUpdate } from "@mantine/hooks";
import { useState } from "react";
import type { SchoolYearPreview } from "#features/lists/routes/school-year.ts";
import { useAction } from "#shared/actions.ts";
import { useFields } from "#shared/forms/fields.ts";
import { Form, ifNoMistakes, TextField } from "#shared/forms/form.tsx";
import { ifFieldsAreReadable } from "#shared/forms/mistakes.ts";
import { MoneyInput } from "#shared/forms/money-input.tsx";
import { useWords, useZone } from "#shared/languages/words.tsx";
import { ProblemNotice } from "#shared/layout/states.tsx";
import { formatLocalTime, startOfNextDay } from "#shared/time-zone.ts";
import { PageHead } from "../parts/frame/page-head.tsx";
import { Section } from "../parts/frame/section.tsx";
import { GroupInput } from "../parts/inputs/unit-input.tsx";
import { FigureTable } from "../parts/lists/figure-table.tsx";
import { ApprovalNotice, RefusedRows } from "../parts/lists/list-preview.tsx";
import { ListUpload, uploadList } from "../parts/lists/list-upload.tsx";
import { AtMainBox } from "../parts/main-box.tsx";
import { Allowed } from "../parts/permissions.tsx";
import { SlipsButton, useGivesSlips } from "../parts/slips-form.tsx";
import { ChosenList } from "./chosen-list.tsx";
import { CreditSums } from "./credit-sums.tsx";
import { PastImports } from "./import-people.tsx";
import { useImportUndo } from "./import-undo.tsx";
import { ListConsequences } from "./list-consequences.tsx";
import { ListReading, ModelListLink, peopleFileTypes, type ReadingQuery } from "./list-reading.tsx";
import { type CreditChoice, isComplete, ListedCreditInput, toCreditQuery } from "./listed-credit.tsx";
import { ListedPeople } from "./listed-people.tsx";

interface SchoolYearOptions {
  readonly group: string;
  /** The leavers' last day, to whose end they can print. */
  readonly lastDay?: string;
  readonly amount?: number | undefined;
  readonly until?: string;
  readonly pages?: number | string;
}

/** Says whether an amount of credit was entered without its expiry date. */
const lacksExpiry = ({ amount, until = "" }: SchoolYearOptions): boolean => Boolean(amount) && until === "";

/** No undo reopens a closed account, so the leavers' last day must leave a whole day to notice a mistake. */
const leavesTooSoon = ({ lastDay = "" }: SchoolYearOptions, zone: string | undefined): boolean =>
  lastDay !== "" && lastDay <= formatLocalTime(zone, Date.now()).slice(0, 10);

/** Builds the query from the fields that are filled in. */
const toQuery = (
  { group, lastDay = "", amount, until = "", pages }: SchoolYearOptions,
  zone: string | undefined,
): Record<string, string> => ({
  group,
  ...(lastDay === "" ? {} : { leave: String(startOfNextDay(zone, lastDay)) }),
  ...(amount && until !== "" ? { amount: String(amount), until } : {}),
  ...(pages ? { pages: String(pages) } : {}),
});

const withoutCredit = ({ creditAs, creditUntil, name, ...reading }: ReadingQuery): ReadingQuery => reading;

interface ChoiceFieldsProps {
  readonly choices: SchoolYearOptions;
  readonly updateChoices: (part: Partial<SchoolYearOptions>) => void;
}

function ChoiceFields({ choices, updateChoices }: ChoiceFieldsProps) {
  const { say, labelled } = useWords();
  const zone = useZone();
  return (
    <SimpleGrid cols={{ base: 1, sm: 3 }} style={{ alignItems: "end" }}>
      <GroupInput
        {...labelled("year.group")}
        value={choices.group}
        change={(group) => updateChoices({ group })}
      />
      <TextField
        type="date"
        {...labelled("year.leave")}
        error={leavesTooSoon(choices, zone) && say("year.leave.early")}
        value={choices.lastDay ?? ""}
        change={(lastDay) => updateChoices({ lastDay })}
      />
      <Allowed to="prices.change">
        <NumberInput
          label={say("year.pages")}
          min={1}
          allowDecimal={false}
          hideControls
          onChange={(pages) => updateChoices({ pages })}
        />
      </Allowed>
      <Allowed to="money.shown">
        <MoneyInput label={say("year.amount")} onAmount={(amount) => updateChoices({ amount })} />
        <TextField
          type="date"
          label={say("year.until")}
          required={Boolean(choices.amount)}
          error={lacksExpiry(choices) && say("year.until.needed")}
          value={choices.until ?? ""}
          change={(until) => updateChoices({ until })}
        />
      </Allowed>
    </SimpleGrid>
  );
}

export function SchoolYearPage() {
  const { say } = useWords();
  const form = useFields<SchoolYearOptions>({ group: "" });
  const choices = form.values;
  const zone = useZone();
  const year = toQuery(choices, zone);
  const [list, setList] = useState<Blob>();
  const [reading, setReading] = useState<ReadingQuery>({});
  const [shown, setShown] = useState<SchoolYearPreview>();
  const preview = useAction(
    ({ file, query }: { readonly file: Blob; readonly query: ReadingQuery }) =>
      uploadList("POST /api/v1/school-year/preview", file, { ...query, ...year }),
    { refetch: false },
  );
  const read = (query: ReadingQuery): void => {
    setReading(query);
    if (list) preview.mutate({ file: list, query }, { onSuccess: setShown });
  };
  const updateChoices = (part: Partial<SchoolYearOptions>): void => {
    form.setValues(part);
    setReading(withoutCredit);
    setShown(undefined);
    preview.reset();
  };
  const changeList = (next: Blob | undefined): void => {
    setList(next);
    setReading({});
    updateChoices({});
  };
  const isReady =
    list !== undefined &&
    choices.group.trim() !== "" &&
    !lacksExpiry(choices) &&
    !leavesTooSoon(choices, zone);
  return (
    <>
      <PageHead hint={say("year.hint")} />
      <Stack>
        <Section title={say("year.list")}>
          <ListChoice list={list} change={changeList} />
          <Form action={preview} isReady={isReady} onSubmit={() => read(reading)}>
            <ChoiceFields choices={choices} updateChoices={updateChoices} />
            <Group>
              {/* A trial changes nothing, so it does not end the draft as a submission would. */}
              <Button
                disabled={!isReady}
                loading={preview.isPending}
                onClick={ifNoMistakes(() => read(reading))}
              >
                {say("year.try")}
              </Button>
              {preview.isPending && <Loader size="xs" aria-hidden />}
            </Group>
            <ProblemNotice error={preview.error} />
          </Form>
        </Section>
        {list && shown && (
          <ChangesPreview
            list={list}
            query={reading}
            year={year}
            preview={shown}
            change={read}
            isCurrent={preview.isSuccess}
          />
        )}
        {!shown && <PastImports />}
      </Stack>
    </>
  );
}

function ListChoice({
  list,
  change,
}: {
  readonly list: Blob | undefined;
  readonly change: (list?: Blob) => void;
}) {
  const { say } = useWords();
  return (
    <>
      <Text c="dimmed">{say("year.list.hint")}</Text>
      {list ? (
        <ChosenList list={list} back={() => change()} />
      ) : (
        <>
          <AtMainBox act="approval" />
          <ListUpload bring={change} accept={peopleFileTypes} />
          <ModelListLink />
        </>
      )}
    </>
  );
}

interface ChangesPreviewProps {
  readonly change: (query: ReadingQuery) => void;
  /** False while the preview is still that of earlier choices. */
  readonly isCurrent: boolean;
  readonly list: Blob;
  readonly query: ReadingQuery;
  readonly year: Readonly<Record<string, string>>;
  readonly preview: SchoolYearPreview;
}

function ChangesPreview({ list, query, year, preview, change, isCurrent }: ChangesPreviewProps) {
  const { say, count } = useWords();
  const [choice, setChoice] = useState<CreditChoice>({});
  const wanted = JSON.stringify(toCreditQuery(choice));
  const [credit] = useDebouncedValue(wanted, 300);
  const reread = (next: ReadingQuery): void => change({ ...withoutCredit(next), ...JSON.parse(credit) });
  useDidUpdate(() => reread(query), [credit]);
  const isReady = isCurrent && credit === wanted;
  const givesSlips = useGivesSlips();
  const begin = useAction(() => uploadList("POST /api/v1/school-year", list, { ...query, ...year }));
  const undo = useImportUndo();
  const { before, after, refused } = begin.data ?? preview;
  const counts = [
    [say("year.added"), preview.added],
    [say("year.changed"), preview.changed],
    [say("year.leavers"), preview.leavers],
  ] as const;
  return (
    <Section title={say("year.changes")}>
      {!begin.data && <ListReading preview={preview} query={query} change={reread} />}
      {!begin.data && <ListedPeople preview={preview} query={query} change={reread} />}
      {!begin.data && <ListConsequences preview={preview} query={query} change={reread} />}
      <Text fw={550}>{counts.map(([name, n]) => `${name} : ${count(n)}`).join(" · ")}</Text>
      <TotalsTable before={before} after={after} />
      {preview.leaving.length > 0 && !undo.isDone && (
        <Alert color="yellow" role="note" title={say("year.leavers")}>
          {preview.leaving.map(({ name, login }) => `${name} (${login})`).join(", ")}
          {preview.leavers > preview.leaving.length ? " …" : "."} {say("year.leavers.hint")}
        </Alert>
      )}
      <RefusedRows rows={refused} count={Math.max(preview.refusedInAll, refused.length)} />
      <ApprovalNotice {...preview} />
      {preview.credit && !begin.data && (
        <ListedCreditInput choice={choice} isRepeat={preview.overlap !== undefined} change={setChoice} />
      )}
      {isComplete(choice) && <CreditSums answer={begin.data ?? preview} isDone={begin.isSuccess} />}
      <Group>
        {begin.data ? (
          !undo.isDone && (
            <Button
              variant="default"
              disabled={undo.isPending}
              onClick={() => begin.data && undo.ask({ id: begin.data.id })}
            >
              {say("year.undo")}
            </Button>
          )
        ) : (
          <Button
            loading={begin.isPending}
            onClick={ifFieldsAreReadable(() => begin.mutate())}
            disabled={
              !isReady || preview.needsColumns || (preview.credit !== undefined && !isComplete(choice))
            }
          >
            {say("year.begin")}
          </Button>
        )}
        {begin.data && !undo.isDone && (
          <>
            {givesSlips && <SlipsButton label={say("slips.title")} logins={begin.data.logins} />}
            <Text role="status">{say("year.done")}</Text>
          </>
        )}
      </Group>
      {undo.notice}
      <ProblemNotice error={begin.error} />
    </Section>
  );
}

function TotalsTable({ before, after }: Pick<SchoolYearPreview, "before" | "after">) {
  const { say, money, count, charges } = useWords();
  return (
    <FigureTable
      head={["", say("year.before"), say("year.after")]}
      rows={[
        [say("year.people"), count(before.people), count(after.people)],
        ...(charges ? [[say("year.credit"), money(before.credit), money(after.credit)]] : []),
      ]}
    />
  );
}
