// A new school year: the list, what it changes with its sums, one press to begin, and one to take it back.
import {
  Alert,
  Autocomplete,
  Button,
  Group,
  Loader,
  NumberInput,
  SimpleGrid,
  Stack,
  Table,
  Text,
  TextInput,
} from "@mantine/core";
import { useMutation } from "@tanstack/react-query";
import { useState } from "react";
import type {
  SchoolYearPreview,
  SchoolYearResult,
} from "../../../daemon/features/directories/routes/school-year.ts";
import { useAct } from "../../shared/act.ts";
import { ask } from "../../shared/api.ts";
import { MoneyInput } from "../../shared/money-input.tsx";
import { ProblemNotice } from "../../shared/states.tsx";
import { useWords } from "../../shared/words.tsx";
import { BringList, sendList } from "../parts/bring-list.tsx";
import { EndInput } from "../parts/end-input.tsx";
import { PastImports } from "./import-people.tsx";
import { PageHead } from "../parts/page-head.tsx";
import { Section } from "../parts/section.tsx";
import { useUnitNames } from "../parts/unit-input.tsx";

interface Choices {
  readonly group: string;
  readonly leave?: number | undefined;
  readonly amount?: number | undefined;
  readonly until?: string;
  readonly pages?: number | string;
}

/** Says whether there is an amount without the day on which it ends. */
const isEndless = ({ amount, until = "" }: Choices): boolean => Boolean(amount) && until === "";

/** Only what was filled in. */
const queryOf = ({ group, leave, amount, until = "", pages }: Choices): Record<string, string> => ({
  group,
  ...(leave === undefined ? {} : { leave: String(leave) }),
  ...(amount && until !== "" ? { amount: String(amount), until } : {}),
  ...(pages ? { pages: String(pages) } : {}),
});

export function SchoolYear() {
  const { say } = useWords();
  const [choices, setChoices] = useState<Choices>({ group: "" });
  const [list, setList] = useState<Blob>();
  const set = (part: Partial<Choices>): void => {
    setChoices({ ...choices, ...part });
    preview.reset();
  };
  const preview = useMutation({
    mutationFn: async (read: Blob) =>
      (await sendList("/api/v1/school-year/preview", read, queryOf(choices))) as SchoolYearPreview,
  });
  const bring = (next: Blob | undefined): void => {
    setList(next);
    preview.reset();
  };
  return (
    <>
      <PageHead title={say("admin.page.school-year")} hint={say("year.hint")} />
      <Stack>
        <Section title={say("year.list")}>
          <Text c="dimmed">{say("year.list.hint")}</Text>
          {list ? (
            <Group>
              <Text fw={550}>{list instanceof File ? list.name : say("year.list.pasted")}</Text>
              <Button size="xs" variant="default" onClick={() => bring(undefined)}>
                {say("year.list.other")}
              </Button>
            </Group>
          ) : (
            <BringList bring={bring} />
          )}
          <SimpleGrid cols={{ base: 1, sm: 3 }} style={{ alignItems: "end" }}>
            <GroupInput value={choices.group} change={(group) => set({ group })} />
            <EndInput
              label={say("year.leave")}
              description={say("year.leave.hint")}
              change={(leave) => set({ leave })}
            />
            <NumberInput
              label={say("year.pages")}
              min={1}
              allowDecimal={false}
              hideControls
              onChange={(pages) => set({ pages })}
            />
            <MoneyInput label={say("year.amount")} onAmount={(amount) => set({ amount })} />
            <TextInput
              type="date"
              label={say("year.until")}
              required={Boolean(choices.amount)}
              error={isEndless(choices) && say("year.until.needed")}
              onChange={(event) => set({ until: event.currentTarget.value })}
            />
          </SimpleGrid>
          <Group>
            <Button
              disabled={!list || choices.group.trim() === "" || isEndless(choices)}
              loading={preview.isPending}
              onClick={() => list && preview.mutate(list)}
            >
              {say("year.try")}
            </Button>
            {preview.isPending && <Loader size="xs" aria-hidden />}
          </Group>
          <ProblemNotice error={preview.error} />
        </Section>
        {list && preview.data && <Outlook list={list} query={queryOf(choices)} preview={preview.data} />}
        {!preview.data && <PastImports />}
      </Stack>
    </>
  );
}

function GroupInput({ value, change }: { readonly value: string; readonly change: (group: string) => void }) {
  const { say } = useWords();
  const { shownOf, wordOf, choices } = useUnitNames("group");
  return (
    <Autocomplete
      label={say("year.group")}
      description={say("year.group.hint")}
      value={shownOf(value)}
      onChange={(shown) => change(wordOf(shown))}
      data={choices}
      limit={50}
      maxLength={64}
      autoComplete="off"
    />
  );
}

interface OutlookProps {
  readonly list: Blob;
  readonly query: Readonly<Record<string, string>>;
  readonly preview: SchoolYearPreview;
}

function Outlook({ list, query, preview }: OutlookProps) {
  const { say, count } = useWords();
  const begin = useAct(async () => (await sendList("/api/v1/school-year", list, query)) as SchoolYearResult);
  const undo = useAct((id: string) => ask("DELETE /api/v1/imports/{import}", { params: { import: id } }));
  const { before, after } = begin.data ?? preview;
  const counts = [
    [say("year.added"), preview.added],
    [say("year.changed"), preview.changed],
    [say("year.leavers"), preview.leavers],
  ] as const;
  return (
    <Section title={say("year.changes")}>
      <Text fw={550}>{counts.map(([name, n]) => `${name} : ${count(n)}`).join(" · ")}</Text>
      <Sums before={before} after={after} />
      {preview.leaving.length > 0 && (
        <Text size="sm" c="dimmed">
          {say("year.leavers")} : {preview.leaving.map(({ name }) => name).join(", ")}
          {preview.leavers > preview.leaving.length && " …"}
        </Text>
      )}
      {preview.refused.length > 0 && (
        <Alert
          color="yellow"
          title={say("import.refused", { n: preview.refusedInAll })}
          styles={{ title: { color: "var(--mantine-color-text)" } }}
        >
          <Stack gap={4} mah={240} style={{ overflowY: "auto" }}>
            {preview.refused.map(({ row, why }) => (
              <Text key={row} size="sm">
                <b>{say("import.row", { row })}</b> · {why}
              </Text>
            ))}
          </Stack>
        </Alert>
      )}
      <Group>
        {begin.data ? (
          !undo.data && (
            <Button
              variant="default"
              loading={undo.isPending}
              onClick={() => begin.data && undo.mutate(begin.data.id)}
            >
              {say("year.undo")}
            </Button>
          )
        ) : (
          <Button loading={begin.isPending} onClick={() => begin.mutate()}>
            {say("year.begin")}
          </Button>
        )}
        {(begin.data || undo.data) && (
          <Text role="status">
            {undo.data ? say("year.undone", undo.data) : `${say("year.done")} ${say("year.undo.hint")}`}
          </Text>
        )}
      </Group>
      <ProblemNotice error={begin.error ?? undo.error} />
    </Section>
  );
}

function Sums({ before, after }: Pick<SchoolYearPreview, "before" | "after">) {
  const { say, money, count } = useWords();
  return (
    <Table>
      <Table.Thead>
        <Table.Tr>
          <Table.Td />
          <Table.Th ta="right">{say("year.before")}</Table.Th>
          <Table.Th ta="right">{say("year.after")}</Table.Th>
        </Table.Tr>
      </Table.Thead>
      <Table.Tbody className="figures">
        <Table.Tr>
          <Table.Th>{say("year.people")}</Table.Th>
          <Table.Td ta="right">{count(before.people)}</Table.Td>
          <Table.Td ta="right">{count(after.people)}</Table.Td>
        </Table.Tr>
        <Table.Tr>
          <Table.Th>{say("year.credit")}</Table.Th>
          <Table.Td ta="right">{money(before.credit)}</Table.Td>
          <Table.Td ta="right">{money(after.credit)}</Table.Td>
        </Table.Tr>
      </Table.Tbody>
    </Table>
  );
}
