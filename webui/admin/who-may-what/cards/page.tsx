// The page "Who may do what": a card for each group, and the trial of a document beside them.
import { Autocomplete, Button, Checkbox, Group, Menu, Skeleton, Text } from "@mantine/core";
import { useDebouncedValue } from "@mantine/hooks";
import { IconPlus } from "@tabler/icons-react";
import { type ReactNode, useMemo, useState } from "react";
import { Link } from "wouter";
import { useClassChoices } from "#admin/parts/class-groups.ts";
import { Aside } from "#admin/parts/frame/drawer.tsx";
import { PageHead } from "#admin/parts/frame/page-head.tsx";
import { Allowed, usePermissions } from "#admin/parts/permissions.tsx";
import { MoreMenu } from "#admin/parts/record.tsx";
import { saveUnit } from "#admin/parts/unit-kinds.ts";
import type { OverviewView } from "#features/who-may-what/routes/overview.ts";
import { useAddressParams } from "#shared/address.ts";
import { callApi } from "#shared/api.ts";
import { useFields } from "#shared/forms/fields.ts";
import { SearchField } from "#shared/forms/form.tsx";
import { LongSelect } from "#shared/forms/long-select.tsx";
import { useWords } from "#shared/languages/words.tsx";
import { LoadError } from "#shared/layout/states.tsx";
import { maxLengthOf } from "#shared/limits.ts";
import { useApi } from "#shared/queries.ts";
import classes from "./cards.module.css";
import { AllExceptions } from "./exceptions.tsx";
import { GroupCard } from "./group-card.tsx";
import { type Card, everybody, indexOverview, OverviewContext, useOverview } from "./overview.ts";
import { Opener, WordForm } from "./sentence.tsx";
import { Trial } from "./trial.tsx";

/** A request to show a group's card and move the focus there. */
interface Call {
  readonly group: string;
}

/** On a large site the overview follows the reader's own changes at once, and those of others at this interval. */
const costlyRefetchMs = 30_000;
const isCostly = (view: OverviewView | undefined): boolean =>
  view !== undefined &&
  ((view.outline?.groups.length ?? 0) > 200 || (view.cards.at(-1)?.people ?? 0) > 5_000);

/** A search field appears above `searchThreshold` cards or a page of groups, and cards are fetched `pageSize` at a time. */
const searchThreshold = 12;
const pageSize = 25;

interface Filter {
  readonly search: string;
  readonly warned: boolean;
  /** Whether groups without a difference are shown. */
  readonly plain: boolean;
  /** Whether groups with the same settings each have their card. */
  readonly alike: boolean;
  readonly limit: number;
}

function TableLinks() {
  const { say } = useWords();
  const mayChange = usePermissions()("prices.change");
  return (
    <>
      {mayChange && (
        <Menu.Item component={Link} href="/admin/rights">
          {say("admin.page.rights")}
        </Menu.Item>
      )}
      <Menu.Item component={Link} href="/admin/quotas">
        {say("admin.page.quotas")}
      </Menu.Item>
      <Menu.Item component={Link} href="/admin/rules">
        {say("menu.rules")}
      </Menu.Item>
    </>
  );
}

export function CardsPage() {
  const { say } = useWords();
  const [call, setCall] = useState<Call>();
  const [filter, setFilter] = useState<Filter>({
    search: "",
    warned: false,
    plain: false,
    alike: false,
    limit: pageSize,
  });
  const [search] = useDebouncedValue(filter.search.trim(), 250);
  const { params, put } = useAddressParams();
  const query = {
    ...filter,
    search,
    plain: filter.plain || search !== "",
    alike: filter.alike || filter.plain || search !== "",
    ...(call ? { include: call.group } : {}),
  };
  const { data: view, error } = useApi("GET /api/v1/limits/overview", {
    query,
    isAbortable: true,
    keepsPrevious: true,
    // A cached answer would show settings that were changed since.
    gcTime: 0,
    meta: { isCostly },
    refetchInterval: ({ state }) => isCostly(state.data) && costlyRefetchMs,
  });
  const data = useMemo(() => view && indexOverview(view), [view]);
  if (error && !data) return <LoadError error={error} />;
  const show = (group: string): void => setCall({ group });
  const label = (
    <>
      <IconPlus size={16} aria-hidden /> {say("units.add.group")}
    </>
  );
  return (
    <OverviewContext value={data}>
      <PageHead title={say("admin.page.who-may-what")} beside={say("may.hint")}>
        {data && (
          <Allowed to="local.change">
            <Opener label={label} title={say("units.add.group")}>
              <AddGroupForm added={show} />
            </Opener>
            <MoreMenu>
              <Menu.Item onClick={() => put({ edit: "exceptions" })}>
                {say("admin.page.exceptions")}
              </Menu.Item>
              <TableLinks />
            </MoreMenu>
          </Allowed>
        )}
      </PageHead>
      {data ? (
        <div className={classes.columns}>
          <CardList call={call} filter={filter} change={(part) => setFilter({ ...filter, ...part })} />
          <Trial show={show} />
          <Aside
            title={say("admin.page.exceptions")}
            opened={params.get("edit") === "exceptions"}
            close={() => put({ edit: "" })}
          >
            <AllExceptions />
          </Aside>
        </div>
      ) : (
        <Skeleton h={320} />
      )}
    </OverviewContext>
  );
}

interface CardListProps {
  readonly call: Call | undefined;
  readonly filter: Filter;
  readonly change: (part: Partial<Filter>) => void;
}

function CardList({ call, filter: { search, warned: onlyWarned, limit }, change }: CardListProps) {
  const { say } = useWords();
  const { cards, cardOf, groups, found, folded, warned } = useOverview();
  const shown = [...cards.slice(-1), ...cards.slice(0, -1)];
  const called = call && cardOf(call.group);
  const groupCount = groups.filter(({ name }) => name !== everybody).length;
  const toCard = (card: Card, index: number): ReactNode => (
    <GroupCard
      key={card.name}
      card={card}
      call={card === called ? call : undefined}
      unfold={() => change({ alike: true })}
      hasNextSibling={shown.slice(index + 1).find(({ depth }) => depth <= card.depth)?.depth === card.depth}
    />
  );
  return (
    <div className={classes.cards}>
      {(found > searchThreshold || groupCount > pageSize || search !== "" || onlyWarned) && (
        <Group gap="sm">
          <SearchField
            flex="1 1 200px"
            placeholder={say("may.search")}
            value={search}
            change={(search) => change({ search })}
            maxLength={maxLengthOf("GET /api/v1/limits/overview", "search")}
          />
          {(onlyWarned || warned > 0) && (
            <Checkbox
              label={say("may.warned", { n: warned })}
              checked={onlyWarned}
              onChange={() => change({ warned: !onlyWarned })}
            />
          )}
        </Group>
      )}
      {shown.map(toCard)}
      {groupCount > 0 && found + folded === 0 && <Text size="sm">{say("table.none")}</Text>}
      {found > limit && (
        <Button variant="default" onClick={() => change({ limit: limit + pageSize })}>
          {say("may.more", { n: found - limit })}
        </Button>
      )}
      {folded > 0 && (
        <p className={classes.folded}>
          {say("may.folded", { n: folded })}{" "}
          <button type="button" className={classes.link} onClick={() => change({ plain: true })}>
            {say("may.folded.show", { n: folded })}
          </button>
        </p>
      )}
    </div>
  );
}

function AddGroupForm({ added }: { readonly added: (group: string) => void }) {
  const { say } = useWords();
  const groups = useOverview().groups.filter(({ name }) => name !== everybody);
  const form = useFields({ name: "", parent: "" });
  const { name, parent } = form.values;
  const { choices, departmentOf } = useClassChoices(true);
  const save = async (): Promise<void> => {
    const department = departmentOf(name);
    const ofClass =
      department === undefined
        ? undefined
        : await callApi("POST /api/v1/departments/{name}/group", { params: { name: department } });
    const parents = parent ? { parents: [...new Set([...(ofClass?.parents ?? []), parent])] } : {};
    const group = await saveUnit("group", ofClass?.name ?? name.trim(), {
      ...parents,
      version: ofClass?.version ?? 0,
    });
    added(group.name);
  };
  return (
    <WordForm save={name.trim() === "" ? undefined : save}>
      <Autocomplete
        label={say("may.group.name")}
        aria-required
        description={choices.length > 0 && say("may.group.class")}
        {...form.getInputProps("name")}
        data={choices}
        limit={6}
        openOnFocus={false}
        comboboxProps={{ withinPortal: false }}
        pattern="[^,=]+"
        title={say("admin.price.group.pattern")}
        maxLength={maxLengthOf("PUT /api/v1/groups/{name}", "name")}
        autoComplete="off"
      />
      <LongSelect
        isOptional
        label={say("may.group.parent")}
        {...form.bind("parent")}
        data={[
          { value: "", label: say("may.group.no-parent") },
          ...groups.map((card) => ({ value: card.name, label: card.title })),
        ]}
      />
    </WordForm>
  );
}
