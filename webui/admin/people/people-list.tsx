// List of users: quick with a hundred thousand, since the box searches it and hands it out a page at a time.
import { useDebouncedValue } from "@mantine/hooks";
import { keepPreviousData, useInfiniteQuery } from "@tanstack/react-query";
import { type ReactNode, useMemo, useState } from "react";
import type { Contract } from "../../../daemon/contract.ts";
import type { ClientInput } from "../../../daemon/http/route.ts";
import type { UserView } from "../../../daemon/features/people/routes/users.ts";
import { ask } from "../../shared/api.ts";
import { defined } from "../../shared/defined.ts";
import { type Column, DataTable, RowLink, type TableProps } from "../../shared/table.tsx";
import { useView } from "../../shared/table-view.ts";
import { useWords, type Words } from "../../shared/words.tsx";
import { Failed } from "../parts/failed.tsx";
import { accountAt } from "../parts/addresses.ts";
import { usePermissions } from "../parts/permissions.tsx";
import { useUnitNames } from "../parts/unit-input.tsx";
import { UserActs } from "./user-acts.tsx";

const atOnce = 50;
/** The box answers in a few milliseconds; what is typed in one go is one question all the same. */
const typingMs = 20;
/** Rows in one request: the box's own limit. */
const mostAtOnce = 1000;

/** Limit of people whom the box credits or changes in one act. */
const mostChosen = 500;

type Sort = NonNullable<NonNullable<ClientInput<Contract["GET /api/v1/users"]>["query"]>["sort"]>;
const sorts: readonly string[] = [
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
  readonly narrow: Narrow;
}

/** People who left, or those of one unit. */
type Narrow = Pick<
  NonNullable<ClientInput<Contract["GET /api/v1/users"]>["query"]>,
  "closed" | "guests" | "site" | "group" | "department" | "activity"
>;

const people = (
  { search, sort, narrow }: AccountFilter,
  after: string | undefined,
  limit: number,
  signal?: AbortSignal,
) =>
  ask("GET /api/v1/users", {
    ...(signal ? { signal } : {}),
    query: { limit, ...narrow, sort, ...(search === "" ? {} : { search }), ...defined({ after }) },
  });

/** Selected people. Choosing all rows chooses `all` that were found, a class for example, though the list shows the first of them only. */
function useSelection(
  rows: readonly UserView[] | undefined,
  all: (() => Promise<readonly UserView[]>) | undefined,
) {
  const [selected, setSelected] = useState<ReadonlySet<string>>(new Set());
  const [found, setFound] = useState<readonly UserView[]>([]);
  const select = (ids: ReadonlySet<string>): void => {
    setSelected(ids);
    const isAll = rows !== undefined && ids.size > selected.size + 1 && rows.every(({ id }) => ids.has(id));
    if (!isAll || !all) return;
    void all().then((everyone) => {
      setFound(everyone);
      setSelected(new Set(everyone.map(({ id }) => id)));
    });
  };
  const known = new Map([...found, ...(rows ?? [])].map((user) => [user.id, user]));
  return { selected, select, chosen: [...known.values()].filter(({ id }) => selected.has(id)) };
}

interface Props extends Pick<TableProps<UserView>, "name" | "empty"> {
  readonly narrow: Narrow;
  /** Keys of the columns that are shown only when chosen, where the list has little room. */
  readonly seldom?: readonly string[];
  /** Beside the acts on the chosen people. `done`: lets go of them. */
  readonly tools?: (chosen: readonly UserView[], done: () => void) => ReactNode;
}

export function PeopleList({ name, empty, narrow, seldom = [], tools }: Props) {
  const words = useWords();
  const { say } = words;
  const { filter, sort } = useView();
  const mayAct = usePermissions()("money.add") && narrow.closed !== true;
  const [search] = useDebouncedValue(filter.trim().slice(0, 64), typingMs);
  // An address may name a column that is none.
  const column = sort && sorts.includes(sort.key) ? sort : { key: "login", down: false };
  const wanted: AccountFilter = { search, sort: `${column.down ? "-" : ""}${column.key}` as Sort, narrow };
  const { data, error, refetch, fetchNextPage, hasNextPage } = useInfiniteQuery({
    queryKey: ["users", wanted],
    queryFn: ({ pageParam, signal }) => people(wanted, pageParam, atOnce, signal),
    initialPageParam: undefined as string | undefined,
    getNextPageParam: ({ next }) => next,
    placeholderData: keepPreviousData,
  });
  const rows = useMemo(() => data?.pages.flatMap(({ users }) => users), [data]);
  const departments = useUnitNames("department");
  const groups = useUnitNames("group");
  const columns = columnsIn(words, { department: departments.titleOf, group: groups.titleOf }).map(
    (each): Column<UserView> => (seldom.includes(each.key) ? { ...each, seldom: true } : each),
  );
  const partial = {
    all: () => everybody(wanted),
    more: hasNextPage ? () => void fetchNextPage() : undefined,
    total: data?.pages.at(-1)?.total,
  };
  const { selected, select, chosen } = useSelection(
    rows,
    hasNextPage && (partial.total ?? 0) <= mostChosen ? partial.all : undefined,
  );
  const nameOf = (id: string): string => rows?.find((user) => user.id === id)?.name ?? id;
  const done = (): void => select(new Set());
  if (error && !data) return <Failed error={error} again={() => void refetch()} />;
  return (
    <DataTable
      name={name}
      columns={columns}
      rows={rows}
      keyOf={({ id }) => id}
      partial={partial}
      empty={empty}
      {...(!mayAct
        ? {}
        : {
            selection: {
              selected,
              select,
              label: (id: string) => say("acts.users.choose", { name: nameOf(id) }),
            },
          })}
      tools={
        <>
          {mayAct && <UserActs chosen={chosen} done={done} />}
          {tools?.(chosen, done)}
        </>
      }
    />
  );
}

async function everybody(wanted: AccountFilter): Promise<UserView[]> {
  const all: UserView[] = [];
  for (let after: string | undefined; ; ) {
    const { users, next } = await people(wanted, after, mostAtOnce);
    all.push(...users);
    if (next === undefined) return all;
    after = next;
  }
}

/** Address of a user's page. Closed users go by id: their login may belong to another user. */
const addressOf = ({ id, login, closed }: UserView): string => accountAt(closed ? id : login);

type UnitTitles = Readonly<Record<"department" | "group", (word: string) => string>>;

function columnsIn({ say, money, count }: Words, titles: UnitTitles): Column<UserView>[] {
  const credit = ({ limited, spendable }: UserView): string =>
    limited ? money(spendable) : say("portal.unlimited");
  const ways = ({ cards, code, password }: UserView): string =>
    [
      cards > 0 ? say("portal.mine.cards", { n: cards }) : "",
      code ? say("admin.account.code") : "",
      password ? say("sign-in.password").toLowerCase() : "",
    ]
      .filter((way) => way !== "")
      .join(", ");
  return [
    {
      key: "name",
      head: say("admin.account.name"),
      text: ({ name }) => name,
      show: (user) => <RowLink to={addressOf(user)}>{user.name}</RowLink>,
    },
    { key: "login", head: say("sign-in.login"), text: ({ login }) => login },
    {
      key: "department",
      head: say("admin.account.department"),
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
      text: credit,
      sort: ({ limited, spendable }) => (limited ? spendable : Number.MAX_SAFE_INTEGER),
      cell: ({ balance }) => balance / 10_000,
      figures: true,
      strong: true,
    },
    {
      key: "reserved",
      head: say("admin.account.reserved"),
      text: ({ reserved }) => (reserved === 0 ? "" : money(reserved)),
      sort: ({ reserved }) => reserved,
      cell: ({ reserved }) => reserved / 10_000,
      figures: true,
    },
    {
      key: "cards",
      head: say("admin.account.ways"),
      text: ways,
      sort: ({ cards }) => count(cards),
      spare: true,
    },
    {
      key: "role",
      head: say("admin.account.role"),
      text: ({ roles }) => roles.map((role) => say(`roles.${role}`)).join(", "),
    },
  ];
}
