// Imports users from a list: dropped, chosen or pasted, checked column by column, then applied with one press, and undone with another.
import { Button, Group, Loader, Select, SimpleGrid, Stack, Text } from "@mantine/core";
import { IconUsersPlus } from "@tabler/icons-react";
import { useMutation, useQuery, useQueryClient } from "@tanstack/react-query";
import { useState } from "react";
import type { ImportFieldName, ImportPreview } from "../../../daemon/features/directories/routes/imports.ts";
import { useAct } from "../../shared/act.ts";
import { ask } from "../../shared/api.ts";
import { ProblemNotice } from "../../shared/states.tsx";
import { useUndo } from "../../shared/undo.tsx";
import { When } from "../../shared/when.tsx";
import { useWords } from "../../shared/words.tsx";
import { Aside } from "../parts/aside.tsx";
import { BringList, sendList } from "../parts/bring-list.tsx";
import { RefusedRows } from "../parts/list-preview.tsx";
import { freeTextFields } from "../../../daemon/words/person-fields.ts";

const fields = [
  "login",
  "name",
  "firstName",
  "lastName",
  "email",
  "department",
  "groups",
  "card",
  "code",
  "limited",
  "credit",
  "site",
  "activities",
  ...freeTextFields,
  "id",
  "logins",
  "asksActivity",
  "release",
  "pin",
] as const;
const products = ["gespage", "papercut", "list"] as const;
type Product = (typeof products)[number];

type Fields = readonly (ImportFieldName | undefined)[];

interface ImportResult extends Pick<ImportPreview, "added" | "changed" | "credit"> {
  readonly id: string;
  readonly pins: number;
}

interface PreviewedList {
  readonly list: Blob;
  readonly preview: ImportPreview;
  /** Chosen by the person; absent: as the box understood the heads. */
  readonly fields?: Fields;
  readonly from: Product;
}

const send = (to: string, list: Blob, chosen?: Fields, from: Product = "list"): Promise<unknown> =>
  sendList(to, list, { from, ...(chosen ? { columns: chosen.map((each) => each ?? "").join(",") } : {}) });

/** Drawer with the import of users. */
export function ImportPeople({ opened, close }: { readonly opened: boolean; readonly close: () => void }) {
  const { say } = useWords();
  return (
    <Aside title={say("import.open")} opened={opened} close={close} size={560}>
      <Import close={close} />
    </Aside>
  );
}

function Import({ close }: { readonly close: () => void }) {
  const { say } = useWords();
  const [read, setRead] = useState<PreviewedList>();
  const { mutate, error, isPending } = useMutation({
    mutationFn: async ({
      list,
      fields: chosen,
      from = "list",
    }: Pick<PreviewedList, "list" | "fields"> & { readonly from?: Product }) => {
      const preview = (await send("/api/v1/imports/preview", list, chosen, from)) as ImportPreview;
      setRead({ list, preview, from, ...(chosen ? { fields: chosen } : {}) });
    },
  });
  return (
    <Stack>
      {!read && <BringList bring={(list) => mutate({ list })} />}
      {!read && <PastImports />}
      {isPending && (
        <Group gap="xs" role="status">
          <Loader size="xs" aria-hidden />
          <Text>{say("import.reading")}</Text>
        </Group>
      )}
      <ProblemNotice error={error} />
      {read && (
        <>
          <Columns read={read} choose={(chosen) => mutate({ ...read, fields: chosen })} />
          {read.preview.credit && (
            <Credit
              credit={read.preview.credit}
              from={read.from}
              choose={(from) => mutate({ ...read, from })}
            />
          )}
          <Outlook {...read} close={close} />
        </>
      )}
    </Stack>
  );
}

/** Imports that can still be undone, also where the box stopped in the middle. */
export function PastImports() {
  const { say } = useWords();
  const { data } = useQuery({
    queryKey: ["imports"],
    queryFn: () => ask("GET /api/v1/imports", {}),
    refetchInterval: 5_000,
  });
  const { mutate, error, isPending, variables } = useAct((id: string) =>
    ask("DELETE /api/v1/imports/{import}", { params: { import: id } }),
  );
  const { imports = [], pins = 0 } = data ?? {};
  if (imports.length + pins === 0) return null;
  return (
    <Stack gap="xs" component="section" aria-label={say("import.past")}>
      <Text fw={550}>{say("import.past")}</Text>
      {pins > 0 && <Text role="status">{say("import.pins", { n: pins })}</Text>}
      {imports.map(({ id, at, added, changed, units, partial }) => (
        <Group key={id} justify="space-between" wrap="nowrap">
          <div>
            <When at={at} />
            <Text size="sm">
              {units === undefined
                ? say("import.past.counts", { added, changed })
                : say("import.accounts.past", { n: units })}
              {partial && ` · ${say("import.past.partial")}`}
            </Text>
          </div>
          <Button variant="default" loading={isPending && variables === id} onClick={() => mutate(id)}>
            {say("page.undo")}
          </Button>
        </Group>
      ))}
      <ProblemNotice error={error} />
    </Stack>
  );
}

/** Columns as the box understood them, to be corrected by hand. */
function Columns({
  read: { preview, fields: chosen },
  choose,
}: {
  readonly read: PreviewedList;
  readonly choose: (fields: Fields) => void;
}) {
  const { say } = useWords();
  const now = chosen ?? preview.columns.map(({ field }) => field);
  return (
    <SimpleGrid cols={{ base: 1, xs: 2 }} component="fieldset" style={{ border: 0, padding: 0, margin: 0 }}>
      {preview.columns.map(({ head, example }, i) => (
        <Select
          // biome-ignore lint/suspicious/noArrayIndexKey: a column is its place
          key={i}
          label={head === "" ? say("import.column", { n: i + 1 }) : head}
          description={now[i] === "pin" ? say("import.pin.hint") : example}
          value={now[i] ?? ""}
          onChange={(value) =>
            choose(now.map((field, at) => (at === i ? fields.find((each) => each === value) : field)))
          }
          data={[
            { value: "", label: say("import.column.none") },
            ...fields.map((field) => ({ value: field, label: say(`import.field.${field}`) })),
          ]}
          allowDeselect={false}
        />
      ))}
    </SimpleGrid>
  );
}

/** Sums that have to agree before and after, and the product they come from. */
function Credit(props: {
  readonly credit: NonNullable<ImportPreview["credit"]>;
  readonly from: Product;
  readonly choose: (from: Product) => void;
}) {
  const { credit, from, choose } = props;
  const { say, money } = useWords();
  return (
    <>
      <Select
        label={say("import.from")}
        description={say("import.from.hint")}
        value={from}
        allowDeselect={false}
        data={products.map((value) => ({ value, label: say(`import.from.${value}`) }))}
        onChange={(chosen) => choose(products.find((each) => each === chosen) ?? "list")}
      />
      <Stack gap={4}>
        {(["listed", "before", "after"] as const).map((sum) => (
          <Group key={sum} justify="space-between">
            <Text>{say(`import.credit.${sum}`)}</Text>
            <Text className="figures">{money(credit[sum])}</Text>
          </Group>
        ))}
      </Stack>
    </>
  );
}

function Outlook({
  list,
  preview,
  fields: chosen,
  from,
  close,
}: PreviewedList & { readonly close: () => void }) {
  const { say, money } = useWords();
  const client = useQueryClient();
  const tell = useUndo();
  const { added, changed, unchanged, refused, refusedInAll } = preview;
  const { mutate, error, isPending } = useAct(
    async () => (await send("/api/v1/imports", list, chosen, from)) as ImportResult,
    (done) => {
      void client.invalidateQueries({ queryKey: ["users"] });
      tell({
        sentence: [
          say("import.done", { added: done.added, changed: done.changed }),
          done.credit &&
            say("import.credit.done", { before: money(done.credit.before), after: money(done.credit.after) }),
          done.pins > 0 ? say("import.pins", { n: done.pins }) : undefined,
        ]
          .filter((part) => part !== undefined)
          .join(" "),
        undo: async () => {
          const { kept } = await ask("DELETE /api/v1/imports/{import}", { params: { import: done.id } });
          void client.invalidateQueries({ queryKey: ["users"] });
          if (kept > 0) tell({ sentence: say("import.undone", { n: kept }) });
        },
      });
      close();
    },
  );
  const bringsCredit = preview.credit !== undefined && preview.credit.after !== preview.credit.before;
  const counts = [
    added > 0 ? say("import.added", { n: added }) : undefined,
    changed > 0 ? say("import.changed", { n: changed }) : undefined,
    unchanged > 0 ? say("import.unchanged", { n: unchanged }) : undefined,
  ].filter((each) => each !== undefined);
  return (
    <>
      <Text fw={550} role="status">
        {added + changed === 0 && refusedInAll === 0 ? say("import.nothing") : counts.join(" · ")}
      </Text>
      <RefusedRows rows={refused} count={refusedInAll} />
      <ProblemNotice error={error} />
      <Group>
        <Button
          leftSection={<IconUsersPlus size={18} aria-hidden />}
          disabled={added + changed === 0 && !bringsCredit}
          loading={isPending}
          onClick={() => mutate()}
        >
          {say("import.go", { n: added + changed })}
        </Button>
      </Group>
    </>
  );
}
