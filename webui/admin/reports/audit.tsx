// The auditor's pages: who changed what, and who tried to get in. The filters are kept in the URL.
import { Button, Group, Stack, Text } from "@mantine/core";
import { useDebouncedValue } from "@mantine/hooks";
import { IconSearch } from "@tabler/icons-react";
import { useSearchParams } from "wouter";
import type { AuditEntry, AuditPage } from "#features/reports/routes/audit.ts";
import { useAddressParams } from "#shared/address.ts";
import { callApi } from "#shared/api.ts";
import { FileButton } from "#shared/file-links.tsx";
import { NativeSelectField } from "#shared/forms/choices.tsx";
import { TextField } from "#shared/forms/form.tsx";
import { useWords } from "#shared/languages/words.tsx";
import { EmptyState } from "#shared/layout/empty.tsx";
import { Hint, LoadError, StatusBadge } from "#shared/layout/states.tsx";
import { maxLengthOf } from "#shared/limits.ts";
import { derivedKey } from "#shared/queries.ts";
import { auditThings } from "#words/choices.ts";
import { defined } from "#words/defined.ts";
import { ChangeDetails } from "../parts/change-details.tsx";
import { PageHead } from "../parts/frame/page-head.tsx";
import { PersonSelect } from "../parts/inputs/person-select.tsx";
import { usePages } from "../parts/lists/paging.ts";
import classes from "./audit.module.css";

type List = "changes" | "sign-ins";
type Filter = Readonly<Record<string, string>>;

const outcomes = ["failed", "succeeded"] as const;
const isDay = (value: string): boolean => /^\d{4}-\d\d-\d\d$/.test(value);
const isText = (value: string): boolean => value.trim() !== "" && value.length <= 100;
const commonFilters = { from: isDay, to: isDay, by: isText, search: isText };

/** The filters of each list, each with the test that its value in the URL must pass. */
const filtersOf: Readonly<Record<List, Readonly<Record<string, (value: string) => boolean>>>> = {
  changes: { ...commonFilters, about: isText, thing: (value) => auditThings.some((each) => each === value) },
  "sign-ins": { ...commonFilters, outcome: (value) => outcomes.some((each) => each === value) },
};

export const ChangesPage = () => <AuditList list="changes" />;
export const SignInsPage = () => <AuditList list="sign-ins" />;
export const LimitChangesPage = () => <AuditList list="changes" onlyLimits />;

interface ListProps {
  readonly list: List;
  /** Keeps to the changes of prices, quotas, payers, rights and rules. */
  readonly onlyLimits?: boolean;
}

function AuditList({ list, onlyLimits = false }: ListProps) {
  const { say } = useWords();
  const [params] = useSearchParams();
  const valid = [...params].filter(
    ([name, value]) => Object.hasOwn(filtersOf[list], name) && filtersOf[list][name]?.(value),
  );
  const [address] = useDebouncedValue(
    `${new URLSearchParams({ ...Object.fromEntries(valid), ...(onlyLimits && { thing: "limits" }) })}`,
    200,
  );
  const filter: Filter = Object.fromEntries(new URLSearchParams(address));
  const { data, error, fetchNextPage, hasNextPage, isFetchingNextPage } = usePages(
    derivedKey(`GET /api/v1/audit/${list}`, address),
    (before: number | undefined, signal: AbortSignal): Promise<AuditPage> =>
      callApi(`GET /api/v1/audit/${list}`, { query: { ...filter, ...defined({ before }) }, signal }),
  );
  const entries = data?.pages.flatMap((page) => page.entries);
  return (
    <>
      <PageHead hint={say(onlyLimits ? "may.changes.hint" : `audit.${list}.hint`)}>
        {(["xlsx", "csv"] as const).map((as) => (
          <FileButton key={as} href={`/api/v1/audit/${list}/file?${new URLSearchParams({ ...filter, as })}`}>
            {say(`report.file.${as}`)}
          </FileButton>
        ))}
      </PageHead>
      <Stack>
        <AuditFilters list={list} onlyLimits={onlyLimits} />
        {error && <LoadError error={error} />}
        {entries?.length === 0 && <EmptyState title={say("audit.none")}>{say("audit.none.hint")}</EmptyState>}
        {entries && entries.length > 0 && <AuditLines list={list} entries={entries} />}
        {hasNextPage && (
          <Button
            variant="default"
            mx="auto"
            loading={isFetchingNextPage}
            onClick={() => void fetchNextPage()}
          >
            {say("page.more")}
          </Button>
        )}
      </Stack>
    </>
  );
}

function AuditFilters({ list, onlyLimits }: ListProps) {
  const { say, optionsOf } = useWords();
  const { params, put, bind } = useAddressParams();
  const renderPerson = (name: "by" | "about") => (
    <PersonSelect
      label={say(`audit.column.${name}`)}
      chosen={params.get(name) ?? undefined}
      choose={(login) => put({ [name]: login })}
    />
  );
  const all = { value: "", label: say("audit.all") };
  return (
    <div className={classes.filters}>
      {renderPerson("by")}
      {list === "changes" && renderPerson("about")}
      {list === "changes" && !onlyLimits && (
        <NativeSelectField
          label={say("audit.thing")}
          data={[all, ...optionsOf("audit.thing", auditThings)]}
          {...bind("thing")}
        />
      )}
      {list === "sign-ins" && (
        <NativeSelectField
          label={say("audit.outcome")}
          data={[all, ...optionsOf("audit.outcome", outcomes)]}
          {...bind("outcome")}
        />
      )}
      <TextField type="date" label={say("entries.from")} {...bind("from")} />
      <TextField type="date" label={say("entries.to")} {...bind("to")} />
      <TextField
        type="search"
        label={say("audit.search")}
        leftSection={<IconSearch size={18} aria-hidden />}
        maxLength={maxLengthOf("GET /api/v1/audit/changes", "search")}
        {...bind("search")}
      />
    </div>
  );
}

export function AuditLines({ list, entries }: ListProps & Pick<AuditPage, "entries">) {
  const { say } = useWords();
  return (
    <ul className={classes.entries} aria-label={say(`audit.list.${list}`)}>
      {entries.map((entry) => (
        <AuditLine key={entry.id} entry={entry} />
      ))}
    </ul>
  );
}

function AuditLine({ entry: { at, sentence, details, address, failed } }: { readonly entry: AuditEntry }) {
  const { say, when } = useWords();
  return (
    <li className={classes.entry}>
      <Text c="dimmed" className="figures">
        {when(at)}
      </Text>
      <Stack gap={2}>
        <Group gap="xs">
          <Text>{sentence}</Text>
          {failed && <StatusBadge tone="needs">{say("audit.failed")}</StatusBadge>}
        </Group>
        <ChangeDetails
          details={[...new Set([address ?? [], details].flat())]}
          render={(shown) => shown.map((detail) => <Hint key={detail}>{detail}</Hint>)}
        />
      </Stack>
    </li>
  );
}
