// Lists of groups, departments, activities and sites, each with its number of members.
import { Button, Group, Stack, TextInput } from "@mantine/core";
import { IconPlus } from "@tabler/icons-react";
import { useQuery } from "@tanstack/react-query";
import { useMemo, useState } from "react";
import { useLocation } from "wouter";
import type { UnitView } from "../../../daemon/features/people/routes/units.ts";
import { useAct } from "../../shared/act.ts";
import { State, ProblemNotice } from "../../shared/states.tsx";
import { type Column, DataTable, RowLink } from "../../shared/table.tsx";
import { useWords, type Words } from "../../shared/words.tsx";
import { Aside, useBeside } from "../parts/aside.tsx";
import { Failed } from "../parts/failed.tsx";
import { ImportAccounts } from "../directories/import-accounts.tsx";
import { PageHead } from "../parts/page-head.tsx";
import { Allowed } from "../parts/permissions.tsx";
import { setUnit, type UnitKind, unitAt, unitsAsked, unitTitle } from "../parts/unit-kinds.ts";

const titles = {
  group: "admin.page.groups",
  department: "admin.page.departments",
  activity: "admin.page.activities",
  site: "admin.page.sites",
} as const;

export function Units({ kind }: { readonly kind: UnitKind }) {
  const words = useWords();
  const { say } = words;
  const { data, error, refetch } = useQuery(unitsAsked(kind));
  const beside = useBeside();
  const [isImporting, setImporting] = useState(false);
  const columns = useMemo(() => columnsIn(words), [words]);
  if (error && !data) return <Failed error={error} again={() => void refetch()} />;
  return (
    <>
      <PageHead title={say(titles[kind])} hint={say(`units.hint.${kind}`)}>
        <Allowed to="settings.change">
          {(kind === "activity" || kind === "department") && (
            <Button variant="default" onClick={() => setImporting(true)}>
              {say("import.accounts")}
            </Button>
          )}
          <Button leftSection={<IconPlus size={18} aria-hidden />} onClick={beside.add}>
            {say(`units.add.${kind}`)}
          </Button>
        </Allowed>
      </PageHead>
      <DataTable
        name={say(titles[kind])}
        columns={columns}
        rows={data?.units}
        total={data?.total}
        keyOf={({ name }) => name}
        empty={{ title: say(`units.none.${kind}`), hint: say("units.none.hint") }}
      />
      {(kind === "activity" || kind === "department") && (
        <Aside
          title={say("import.accounts")}
          opened={isImporting}
          close={() => setImporting(false)}
          size={560}
        >
          <ImportAccounts kind={kind} close={() => setImporting(false)} />
        </Aside>
      )}
      <Aside title={say(`units.add.${kind}`)} opened={beside.adding} close={beside.close}>
        <AddUnit kind={kind} />
      </Aside>
    </>
  );
}

function columnsIn({ say, count }: Words): Column<UnitView>[] {
  return [
    {
      key: "name",
      head: say("admin.name"),
      text: unitTitle,
      show: (unit) => (
        <Group gap="xs">
          <RowLink to={unitAt(unit.kind, unit.name)}>{unitTitle(unit)}</RowLink>
          {unit.closed && <State tone="unknown">{say("unit.closed")}</State>}
        </Group>
      ),
    },
    {
      key: "members",
      head: say("unit.members"),
      text: ({ members }) => count(members),
      sort: ({ members }) => members,
      cell: ({ members }) => members,
      figures: true,
    },
    { key: "manager", head: say("unit.manager"), text: ({ manager }) => manager?.name ?? "" },
    { key: "comment", head: say("unit.comment"), text: ({ comment = "" }) => comment },
    { key: "source", head: say("unit.source"), text: ({ source = "" }) => source },
  ];
}

function AddUnit({ kind }: { readonly kind: UnitKind }) {
  const { say } = useWords();
  const [, go] = useLocation();
  const [name, setName] = useState("");
  const [title, setTitle] = useState("");
  const { mutate, error, isPending } = useAct(
    () => setUnit(kind, name.trim(), { title, version: 0 }),
    (made) => go(unitAt(kind, made.name)),
  );
  return (
    <form
      onSubmit={(event) => {
        event.preventDefault();
        mutate();
      }}
    >
      <Stack>
        <TextInput
          label={say("unit.name")}
          description={say("unit.name.hint")}
          value={name}
          onChange={(event) => setName(event.currentTarget.value)}
          {...(kind === "group" || kind === "activity"
            ? { pattern: "[^,=]+", title: say("admin.price.group.pattern"), maxLength: 64 }
            : {})}
          maxLength={kind === "group" || kind === "activity" ? 64 : 200}
          autoComplete="off"
          required
          withAsterisk={false}
          data-autofocus
        />
        <TextInput
          label={say("unit.title")}
          value={title}
          onChange={(event) => setTitle(event.currentTarget.value)}
          maxLength={200}
          autoComplete="off"
        />
        <ProblemNotice error={error} />
        <Group>
          <Button type="submit" loading={isPending} disabled={name.trim() === ""}>
            {say(`units.add.${kind}`)}
          </Button>
        </Group>
      </Stack>
    </form>
  );
}
