// Lists of groups, departments and sites, each with its number of members.
import { Group } from "@mantine/core";
import { useQuery } from "@tanstack/react-query";
import { useMemo } from "react";
import { useLocation } from "wouter";
import type { UnitView } from "#features/people/routes/units.ts";
import { useAction } from "#shared/actions.ts";
import { AddButton } from "#shared/buttons.tsx";
import { useFields } from "#shared/forms/fields.ts";
import { Form, FormFoot, TextField } from "#shared/forms/form.tsx";
import { useWords, type Words } from "#shared/languages/words.tsx";
import { StatusBadge } from "#shared/layout/states.tsx";
import { maxLengthOf } from "#shared/limits.ts";
import { type Column, DataTable, RowLink } from "#shared/tables/table.tsx";
import { SharedAccountsImport } from "../lists/import-accounts.tsx";
import { Aside, AsideButton, useAside } from "../parts/frame/drawer.tsx";
import { PageHead } from "../parts/frame/page-head.tsx";
import { Allowed } from "../parts/permissions.tsx";
import { saveUnit, type UnitKind, unitsQuery, unitTitle, unitUrl } from "../parts/unit-kinds.ts";

interface Props {
  readonly kind: Exclude<UnitKind, "activity">;
}

export function UnitsPage({ kind }: Props) {
  const words = useWords();
  const { say } = words;
  const { data, error } = useQuery(unitsQuery(kind));
  const aside = useAside();

  const columns = useMemo(
    () => buildColumns(words, kind === "group" ? (data?.units ?? []) : undefined),
    [words, kind, data],
  );
  return (
    <>
      <PageHead hint={say(`units.hint.${kind}`)}>
        <Allowed to="settings.change">
          {kind === "department" && (
            <AsideButton label={say("import.accounts")} width={560}>
              {(close) => <SharedAccountsImport kind={kind} close={close} />}
            </AsideButton>
          )}
        </Allowed>
        <Allowed to={kind === "group" ? "local.change" : "settings.change"}>
          <AddButton onClick={aside.add}>{say(`units.add.${kind}`)}</AddButton>
        </Allowed>
      </PageHead>
      <DataTable
        columns={columns}
        rows={data?.units}
        error={error}
        keyOf={({ name }) => name}
        empty={{ title: say(`units.none.${kind}`), hint: say("units.none.hint") }}
      />

      <Aside title={say(`units.add.${kind}`)} opened={aside.adding} close={aside.close}>
        <AddUnitForm kind={kind} />
      </Aside>
    </>
  );
}

/** `groups` is given for the list of groups, which also shows the groups that each is in. */
function buildColumns({ say }: Words, groups: readonly UnitView[] | undefined): Column<UnitView>[] {
  const groupTitles = new Map(groups?.map((group) => [group.name, unitTitle(group)]));
  const parentsColumn: Column<UnitView> = {
    key: "parents",
    head: say("group.parents"),
    text: ({ parents = [] }) => parents.map((name) => groupTitles.get(name) ?? name).join(", "),
  };
  return [
    {
      key: "name",
      head: say("admin.name"),
      text: unitTitle,
      show: (unit) => (
        <Group gap="xs">
          <RowLink to={unitUrl(unit.kind, unit.name)}>{unitTitle(unit)}</RowLink>
          {unit.closed && <StatusBadge tone="unknown">{say("unit.closed")}</StatusBadge>}
        </Group>
      ),
    },
    { key: "members", head: say("unit.members"), quantity: ({ members }) => members },
    ...(groups ? [parentsColumn] : []),
    { key: "manager", head: say("unit.manager"), text: ({ manager }) => manager?.name ?? "" },
    { key: "comment", head: say("unit.comment") },
    { key: "source", head: say("unit.source") },
  ];
}

function AddUnitForm({ kind }: Props) {
  const { say, labelled } = useWords();
  const [, navigate] = useLocation();
  const form = useFields({ name: "", title: "" });
  const { name, title } = form.values;
  const add = useAction(
    () => saveUnit(kind, name.trim(), { title, version: 0 }),
    (created) => navigate(unitUrl(kind, created.name)),
  );
  return (
    <Form record={kind} action={add} isReady={name.trim() !== ""}>
      <TextField
        {...labelled("unit.name")}
        {...form.bind("name")}
        {...(kind === "group" ? { pattern: "[^,=]+", title: say("admin.price.group.pattern") } : {})}
        maxLength={
          kind === "group"
            ? maxLengthOf("PUT /api/v1/groups/{name}", "name")
            : maxLengthOf("PUT /api/v1/departments/{name}", "name")
        }
        required
        withAsterisk={false}
        data-autofocus
      />
      <TextField
        label={say("unit.title")}
        {...form.bind("title")}
        maxLength={maxLengthOf("PUT /api/v1/groups/{name}", "title")}
      />
      <FormFoot label={say(`units.add.${kind}`)} />
    </Form>
  );
}
