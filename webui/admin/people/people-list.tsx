// Table of users. It stays fast with 100,000 of them because the box does the searching and paging.
import { Box, Group } from "@mantine/core";
import { useDebouncedValue } from "@mantine/hooks";
import { type ReactNode, useMemo, useState } from "react";
import type { MatchedUser, UserView } from "#features/people/routes/users.ts";
import { useAction } from "#shared/actions.ts";
import { type ApiInput, callApi } from "#shared/api.ts";
import { useWords, type Words } from "#shared/languages/words.tsx";
import { ProblemNotice } from "#shared/layout/states.tsx";
import { maximumOf, toSearch } from "#shared/limits.ts";
import { QuotaLeftBar } from "#shared/money/quota-bar.tsx";
import { derivedKey } from "#shared/queries.ts";
import { type Column, DataTable, RowLink, type TableProps } from "#shared/tables/table.tsx";
import { useTableView } from "#shared/tables/table-view.ts";
import { defined } from "#words/defined.ts";
import { fetchAllPages, usePages } from "../parts/lists/paging.ts";
import { usePermissions } from "../parts/permissions.tsx";
import { rarely } from "../parts/queries.ts";
import { useSchoolGroups } from "../parts/school-groups.ts";
import { useUnitNames } from "../parts/unit-names.ts";
import { accountUrl } from "../parts/urls.ts";
import { ActProgress } from "./act-progress.tsx";
import { findState, hasUsualState, StandingBadge } from "./standing.tsx";
import { UserActions } from "./user-actions.tsx";

const pageSize = 50;
/**
 * Short debounce: the box responds within milliseconds, but a burst of keystrokes should still be one
 * request.
 */
const debounceMs = 20;
const maxPageSize = maximumOf("GET /api/v1/users", "limit");

type Sort = NonNullable<NonNullable<ApiInput<"GET /api/v1/users">["query"]>["sort"]>;
const sortKeys: readonly string[] = [
  "login",
  "name",
  "department",
  "groups",
  "credit",
  "reserved",
  "cards",
  "role",
];

interface AccountFilter {
  readonly search: string;
  readonly sort: Sort;
  readonly narrow: UserScope;
}

/** Restricts the list to former users, guests, or the members of one site, group, department or activity. */
type UserScope = Pick<
  NonNullable<ApiInput<"GET /api/v1/users">["query"]>,
  | "left"
  | "guests"
  | "withoutGuests"
  | "cannotPrint"
  | "quotaUsedUp"
  | "site"
  | "group"
  | "department"
  | "activity"
>;

/** A search also finds the guests that the list leaves out. */
const toQuery = ({ search, narrow }: AccountFilter) =>
  search === "" ? narrow : { ...narrow, withoutGuests: false, search };

const fetchUserPage = (
  userFilter: AccountFilter,
  after: string | undefined,
  limit: number,
  signal?: AbortSignal,
) =>
  callApi("GET /api/v1/users", {
    ...(signal ? { signal } : {}),
    query: { limit, standing: true, ...toQuery(userFilter), sort: userFilter.sort, ...defined({ after }) },
  });

/**
 * Tracks the selected users. "Select all" uses `fetchAll` to select every match, such as a whole class, even
 * if only the first page is loaded.
 */
function useSelection(
  rows: readonly MatchedUser[] | undefined,
  fetchAll: (() => Promise<readonly MatchedUser[]>) | undefined,
) {
  const [selected, setSelected] = useState<ReadonlySet<string>>(new Set());
  const [found, setFound] = useState<readonly MatchedUser[]>([]);
  const everyone = useAction(async () => (await fetchAll?.()) ?? rows ?? [], { refetch: false });
  const select = (ids: ReadonlySet<string>): void => {
    everyone.reset();
    setSelected(ids);
  };
  const selectUsers = (users: readonly MatchedUser[]): void => {
    setFound(users);
    setSelected(new Set(users.map(({ id }) => id)));
  };
  const selectAll = (): void => {
    selectUsers(rows ?? []);
    if (fetchAll) everyone.mutate(undefined, { onSuccess: selectUsers, onError: () => selectUsers([]) });
  };
  const usersById = new Map([...found, ...(rows ?? [])].map((user) => [user.id, user]));
  const chosen = [...usersById.values()].filter(({ id }) => selected.has(id));
  return {
    selection: { selected, select, selectAll, isPending: everyone.isPending },
    chosen,
    selectionError: everyone.error,
  };
}

interface Props extends Pick<TableProps<UserView>, "name" | "empty" | "tools"> {
  readonly narrow: UserScope;
  /** Keys of the columns that are hidden until the user enables them, for lists with little room. */
  readonly seldom?: readonly string[];
  /** Renders more buttons in the selection bar. `done` clears the selection. */
  readonly actions?: (chosen: readonly MatchedUser[], done: () => void) => ReactNode;
}

export function PeopleList({ narrow, seldom, actions, ...table }: Props) {
  const words = useWords();
  const { say } = words;
  const { filter, sort } = useTableView();
  const may = usePermissions();
  const mayAct = (may("money.add") || may("people.change")) && narrow.left !== true;
  const [search] = useDebouncedValue(toSearch(filter), debounceMs);
  // Fall back to sorting by name if the URL names an unknown column.
  const column = sort && sortKeys.includes(sort.key) ? sort : { key: "name", down: false };
  const userFilter: AccountFilter = {
    search,
    sort: `${column.down ? "-" : ""}${column.key}` as Sort,
    narrow,
  };
  const { data, error, fetchNextPage, hasNextPage, isPlaceholderData } = usePages(
    derivedKey("GET /api/v1/users", userFilter),
    (after: string | undefined, signal: AbortSignal) => fetchUserPage(userFilter, after, pageSize, signal),
    // The box tests every person for these two filters, which is too much work to repeat after every print.
    narrow.cannotPrint || narrow.quotaUsedUp ? rarely : {},
  );
  const rows = useMemo(() => data?.pages.flatMap(({ users }) => users), [data]);
  const columns = useColumns(seldom);
  const partial = {
    all: () => fetchAllUsers(userFilter),
    more: hasNextPage ? () => void fetchNextPage() : undefined,
    total: data?.pages.at(-1)?.total,
  };
  // The rows of the previous search stay on the page until the box has answered the new one.
  const isStale = isPlaceholderData || search !== toSearch(filter);
  const { selection, chosen, selectionError } = useSelection(
    rows,
    isStale || hasNextPage ? () => fetchMatches({ ...userFilter, search: toSearch(filter) }) : undefined,
  );
  const done = (): void => selection.select(new Set());
  return (
    <>
      {/* Shown only once the rows are there, because its own request would delay them. */}
      {mayAct && rows && <ActProgress withoutPreviews />}
      <ProblemNotice error={selectionError} />
      <DataTable
        {...table}
        columns={columns}
        rows={rows}
        error={error}
        keyOf={({ id }) => id}
        partial={partial}
        {...(!mayAct
          ? {}
          : {
              selection: {
                ...selection,
                label: ({ name }: UserView) => say("acts.users.choose", { name }),
                summary: chosen.length > 0 ? describeSelection(words, chosen) : "",
                actions: (
                  <UserActions chosen={chosen} done={done}>
                    {actions?.(chosen, done)}
                  </UserActions>
                ),
              },
            })}
      />
    </>
  );
}

const maxNamed = 2;

/** Says how many people are selected, and names the first of them. */
function describeSelection({ say, language }: Words, chosen: readonly MatchedUser[]): string {
  const names = chosen.slice(0, maxNamed).map(({ name }) => name);
  const others = chosen.length > maxNamed ? [say("people.others", { n: chosen.length - maxNamed })] : [];
  return say("people.selected", {
    n: chosen.length,
    names: new Intl.ListFormat(language).format([...names, ...others]),
  });
}

async function fetchAllUsers(userFilter: AccountFilter): Promise<UserView[]> {
  const pages = await fetchAllPages((after?: string) => fetchUserPage(userFilter, after, maxPageSize));
  return pages.flatMap(({ users }) => users);
}

async function fetchMatches(userFilter: AccountFilter): Promise<readonly MatchedUser[]> {
  const query = { ...toQuery(userFilter), all: true, limit: 1 };
  return (await callApi("GET /api/v1/users", { query })).all ?? [];
}

/** URL of a user's page. A closed account is addressed by id, because its login may have been reused. */
const userUrl = ({ id, login, closed }: UserView): string => accountUrl(closed ? id : login);

function useColumns(seldom: Props["seldom"]): Column<UserView>[] {
  const department = useUnitNames("department").titleOf;
  const group = useUnitNames("group").titleOf;
  const isSchool = useSchoolGroups()?.pupils !== undefined;
  const words = useWords();
  return useMemo(
    () =>
      [...buildColumns(words, { department, group }, isSchool), ...buildExportColumns(words)].map((each) =>
        seldom?.includes(each.key) ? { ...each, seldom: true } : each,
      ),
    [words, department, group, isSchool, seldom],
  );
}

type UnitTitles = Readonly<Record<"department" | "group", (word: string) => string>>;

function buildColumns(
  { say, money, count }: Words,
  titles: UnitTitles,
  isSchool: boolean,
): Column<UserView>[] {
  const formatCredit = ({ limited, credit }: UserView): string =>
    limited ? money(credit) : say("portal.unlimited");
  const formatCredentials = ({ cards, code, password }: UserView): string =>
    [
      cards > 0 ? say("portal.mine.cards", { n: cards }) : "",
      code ? say("admin.account.code") : "",
      password ? say("sign-in.password").toLowerCase() : "",
    ]
      .filter((credential) => credential !== "")
      .join(", ");
  return [
    {
      key: "name",
      head: say("admin.account.name"),
      show: (user) => <RowLink to={userUrl(user)}>{user.name}</RowLink>,
    },
    {
      key: "state",
      unsorted: true,
      head: say("timeline.state"),
      text: (user) => say(`person.state.${findState(user)}`),
      show: (user) => <StandingBadge user={user} />,
      isUsual: hasUsualState,
    },
    {
      key: "pages",
      unsorted: true,
      head: say("people.pages-left"),
      text: ({ standing }) => (standing?.pages ? count(standing.pages.left) : ""),
      show: ({ standing }) =>
        standing?.pages && (
          <Group gap="sm" wrap="nowrap" justify="flex-end">
            <Box w={48}>
              <QuotaLeftBar {...standing.pages} />
            </Box>
            <Box component="span" miw={32}>
              {count(standing.pages.left)}
            </Box>
          </Group>
        ),
      figures: true,
    },
    { key: "login", head: say("sign-in.login"), spare: true },
    {
      key: "department",
      head: say(isSchool ? "import.field.department" : "admin.account.department"),
      text: ({ department = "" }) => titles.department(department),
    },
    {
      key: "groups",
      head: say("admin.account.groups"),
      text: ({ groups }) => groups.map(titles.group).join(", "),
    },
    {
      key: "credit",
      head: say("admin.account.credit"),
      text: formatCredit,
      ifCharging: true,
      amount: ({ balance }) => balance,
      strong: true,
    },
    {
      key: "reserved",
      head: say("admin.account.reserved"),
      text: ({ reserved }) => (reserved === 0 ? "" : money(reserved)),
      amount: ({ reserved }) => reserved,
      ifCharging: true,
      seldom: true,
    },
    {
      key: "cards",
      head: say("admin.account.ways"),
      text: formatCredentials,
      seldom: true,
    },
    {
      key: "role",
      head: say("admin.account.role"),
      text: ({ roles }) => roles.map((role) => say(`roles.${role}`)).join(", "),
    },
  ];
}

/** The columns that an export needs, and that the table hides at first. */
function buildExportColumns({ say }: Words): Column<UserView>[] {
  return [
    { key: "email", unsorted: true, head: say("import.field.email"), seldom: true },
    {
      key: "own",
      unsorted: true,
      head: say("people.own-money"),
      amount: ({ own, debt = 0 }) => own - debt,
      ifCharging: true,
      seldom: true,
    },
    {
      key: "free",
      unsorted: true,
      head: say("grant.title"),
      amount: ({ balance, own, debt = 0 }) => balance - own + debt,
      ifCharging: true,
      seldom: true,
    },
    {
      key: "limited",
      unsorted: true,
      head: say("import.field.limited"),
      text: ({ limited }) => say(limited ? "fact.yes" : "fact.no"),
      ifCharging: true,
      seldom: true,
    },
  ];
}
