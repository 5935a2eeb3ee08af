// Imports users from a dropped, chosen or pasted list, with a preview of the columns and an undo.

import { Anchor, Button, Group, Stack, Text } from "@mantine/core";
import { IconPlus, IconTableImport, IconUsersPlus } from "@tabler/icons-react";
import { useState } from "react";
import type { ImportPreview } from "#features/lists/routes/imports.ts";
import { useAction } from "#shared/actions.ts";
import { useFields } from "#shared/forms/fields.ts";
import { ifFieldsAreReadable } from "#shared/forms/mistakes.ts";
import { useWords } from "#shared/languages/words.tsx";
import { ProblemNotice } from "#shared/layout/states.tsx";
import { SteadyRows } from "#shared/layout/steady-rows.tsx";
import { useApi } from "#shared/queries.ts";
import { RelativeTime } from "#shared/relative-time.tsx";
import { describePastImport } from "#words/past-import.ts";
import { AsideButton } from "../parts/frame/drawer.tsx";
import { GroupInput } from "../parts/inputs/unit-input.tsx";
import { ApprovalNotice, RefusedRows } from "../parts/lists/list-preview.tsx";
import { ListUpload } from "../parts/lists/list-upload.tsx";
import { AtMainBox } from "../parts/main-box.tsx";
import { rarely } from "../parts/queries.ts";
import { ConsequenceLine } from "../parts/review/consequences.tsx";
import { SlipsForm, useGivesSlips } from "../parts/slips-form.tsx";
import { ChosenList } from "./chosen-list.tsx";
import { CreditSums } from "./credit-sums.tsx";
import { useImportUndo, useToastUndo } from "./import-undo.tsx";
import { ListConsequences } from "./list-consequences.tsx";
import {
  type ImportResult,
  type ListImporting,
  ListReview,
  type Product,
  useListImport,
} from "./list-import.tsx";
import { ModelListLink, peopleFileTypes } from "./list-reading.tsx";

/** Ends an import. With `logins`, their slips come next. A result that differs from its preview stays on show. */
type Finish = (logins: readonly string[] | undefined, differing: ImportResult | undefined) => void;

interface ImportProps {
  readonly close: () => void;
  /** Another product's export that the page has got already. */
  readonly given?: { readonly list: Blob; readonly from: Product };
}

export function UserImport({ close, given }: ImportProps) {
  const [list, setList] = useState(given?.list);
  const [slipsFor, setSlipsFor] = useState<readonly string[]>();
  const [result, setResult] = useState<ImportResult>();
  const finish: Finish = (logins, differing) => {
    setSlipsFor(logins);
    setResult(differing);
    if (!logins && !differing) close();
  };
  if (result ?? slipsFor)
    return (
      <Stack>
        {result && <CreditSums answer={result} isDone />}
        {result && <RefusedRows rows={result.refused} />}
        {slipsFor && <SlipsForm logins={slipsFor} />}
        {given && <NextFileButton onClick={close} />}
      </Stack>
    );
  if (list)
    return <ListImport list={list} from={given?.from} back={() => setList(undefined)} finish={finish} />;
  return (
    <Stack>
      <AtMainBox act="approval" />
      <ListUpload bring={setList} accept={peopleFileTypes} />
      <ModelListLink />
      <PastImports />
    </Stack>
  );
}

export function NextFileButton({ onClick }: { readonly onClick: () => void }) {
  const { say } = useWords();
  return (
    <Group>
      <Button onClick={onClick}>{say("move.next")}</Button>
    </Group>
  );
}

function ListImport(props: {
  readonly list: Blob;
  readonly from: Product | undefined;
  readonly back: () => void;
  readonly finish: Finish;
}) {
  const { list, from, back, finish } = props;
  const { labelled } = useWords();
  const form = useFields({ group: "" });
  const importing = useListImport(list, form.values.group, from);
  const { preview, error } = importing;
  return (
    <Stack>
      {!from && <ChosenList list={list} isReading={!preview && !error} back={back} />}
      <ListReview importing={importing}>
        <GroupInput {...labelled("import.group")} {...form.bind("group")} />
      </ListReview>
      {preview && !preview.needsColumns && (
        <ImportSummary importing={importing} preview={preview} finish={finish} />
      )}
    </Stack>
  );
}

/** Lists the imports that can still be undone, including those that were interrupted. `ofUnits` omits those of people. */
export function PastImports({ ofUnits = false }: { readonly ofUnits?: boolean }) {
  const { say, money } = useWords();
  const { data } = useApi("GET /api/v1/imports", { refetchInterval: 5_000 });
  const { ask, isPending, notice } = useImportUndo();
  const imports = data?.imports.filter(({ units }) => !ofUnits || units !== undefined) ?? [];
  const pins = ofUnits ? 0 : (data?.pins ?? 0);
  const { elsewhere = [] } =
    useApi("GET /api/v1/imports", { ...rarely, query: { elsewhere: true } }).data ?? {};
  if (imports.length + pins + elsewhere.length === 0) return notice;
  return (
    <Stack gap="xs" component="section" aria-label={say("import.past")}>
      <Text fw={550}>{say("import.past")}</Text>
      {pins > 0 && <Text role="status">{say("import.pins", { n: pins })}</Text>}
      <SteadyRows>
        {imports.map(({ id, at, credit, partial, ...counts }) => (
          <Group key={id} justify="space-between" wrap="nowrap">
            <div>
              <RelativeTime at={at} />
              <Text size="sm">
                {describePastImport(say, counts)}
                {credit !== undefined && ` · ${say("import.past.credit", { amount: money(credit) })}`}
                {partial && ` · ${say("import.past.partial")}`}
              </Text>
            </div>
            <Button
              variant="default"
              disabled={isPending}
              onClick={() => ask({ id, ofPeople: counts.units === undefined && !counts.money })}
            >
              {say("page.undo")}
            </Button>
          </Group>
        ))}
      </SteadyRows>
      {elsewhere.map(({ box, n, origin }) => (
        <Text key={box} size="sm">
          {n === undefined ? say("import.past.silent", { box }) : say("import.past.elsewhere", { box, n })}{" "}
          {origin && (
            <Anchor inherit underline="always" href={`${origin}/admin/accounts?edit=import`}>
              {say("import.past.open", { box })}
            </Anchor>
          )}
        </Text>
      ))}
      {notice}
    </Stack>
  );
}

function ImportSummary({
  importing,
  preview,
  finish,
}: {
  readonly importing: ListImporting;
  readonly preview: ImportPreview;
  readonly finish: Finish;
}) {
  const { say, money } = useWords();
  const undo = useToastUndo();
  const givesSlips = useGivesSlips();
  const { added, changed, unchanged, refused, refusedInAll, credit, credited = 0 } = preview;
  const { mutate, error, isPending, variables } = useAction((_withSlips: boolean) => importing.run(), {
    onSuccess: (result, withSlips) =>
      finish(
        withSlips ? result.logins : undefined,
        result.credited === preview.credited ? undefined : result,
      ),
    toast: (result) => ({
      sentence: [
        say("import.done", { added: result.added, changed: result.changed }),
        result.credit &&
          say("import.credit.done", {
            before: money(result.credit.before),
            after: money(result.credit.after),
          }),
        result.pins > 0 ? say("import.pins", { n: result.pins }) : undefined,
      ]
        .filter((part) => part !== undefined)
        .join(" "),
      undo: () => undo(result.id),
    }),
  });
  const isReady = importing.isReady && !isPending;
  const { form } = importing;
  const isHarmful = (preview.consequences?.harms.length ?? 0) > 0;
  const act =
    credit && importing.isReady && added + changed === 0
      ? say("import.credit.go", { amount: money(credit.booked) })
      : say("import.go", { n: added + changed });
  return (
    <>
      <ListConsequences preview={preview} query={form.values.reading} change={form.set("reading")}>
        {credited > 0 && (
          <ConsequenceLine Icon={IconPlus} sentence={say("import.credit.count", { n: credited })} />
        )}
      </ListConsequences>
      <RefusedRows rows={refused} count={refusedInAll} />
      <ApprovalNotice {...preview} />
      <ProblemNotice error={error} />
      <Group>
        <Button
          variant={isHarmful ? "default" : "filled"}
          leftSection={<IconUsersPlus aria-hidden />}
          disabled={!isReady || added + changed + credited === 0}
          loading={isPending && !variables}
          onClick={ifFieldsAreReadable(() => mutate(false))}
        >
          {isHarmful ? say("consequences.anyway", { act }) : act}
        </Button>
        {givesSlips && (
          <Button
            variant="default"
            disabled={!isReady || added + changed + unchanged === 0}
            loading={isPending && variables}
            onClick={ifFieldsAreReadable(() => mutate(true))}
          >
            {say("slips.after-import")}
          </Button>
        )}
      </Group>
    </>
  );
}

export function UserImportButton() {
  const { say } = useWords();
  return (
    <AsideButton
      name="import"
      label={say("import.open")}
      leftSection={<IconTableImport aria-hidden />}
      width={720}
    >
      {(close) => <UserImport close={close} />}
    </AsideButton>
  );
}
