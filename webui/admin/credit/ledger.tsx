// Ledger page: verifies the ledger, and shows the entries of one user or of all.
import { Box, Button, Group, Progress, Stack, Text } from "@mantine/core";
import { useSearchParams } from "wouter";
import { useApiAction } from "#shared/actions.ts";
import type { Answer } from "#shared/api.ts";
import { useWords } from "#shared/languages/words.tsx";
import { ErrorAlert, Hint, ProblemNotice } from "#shared/layout/states.tsx";
import { useApi } from "#shared/queries.ts";
import { PageHead } from "../parts/frame/page-head.tsx";
import { PersonSelect } from "../parts/inputs/person-select.tsx";
import { Verdict } from "../parts/marks.tsx";
import { Allowed } from "../parts/permissions.tsx";
import { slowPollMs } from "../parts/queries.ts";
import { LedgerMistakes } from "./book-mistakes.tsx";
import { LedgerSearch } from "./entries.tsx";
import { AccountStatement } from "./statement.tsx";

export function LedgerPage() {
  const { say } = useWords();
  const [search, setSearch] = useSearchParams();
  const login = search.get("of") ?? undefined;
  const personSelect = (
    <PersonSelect
      label={say("admin.job.user")}
      chosen={login}
      choose={(chosenLogin) => setSearch(chosenLogin === undefined ? {} : { of: chosenLogin })}
    />
  );
  return (
    <>
      <PageHead hint={say("admin.ledger.hint")} />
      <Stack gap="sm">
        <Allowed to="ledger.verify">
          <Verification />
        </Allowed>
        {login === undefined ? (
          <LedgerSearch>{personSelect}</LedgerSearch>
        ) : (
          <>
            <Group>{personSelect}</Group>
            <AccountStatement of={login} />
          </>
        )}
      </Stack>
    </>
  );
}

/** Says whether the ledger is right, and starts a verification, which goes on if the page is closed. */
export function Verification() {
  const { say } = useWords();
  const { data } = useApi("GET /api/v1/ledger/verification/progress", {
    refetchInterval: ({ state }) => (state.data?.running ? runningPollMs : slowPollMs),
  });
  const start = useApiAction("POST /api/v1/ledger/verification", {});
  return (
    <>
      <LedgerMistakes />
      <Group justify="space-between" gap="xs" component="section" aria-label={say("admin.verify")}>
        <Box role="status" flex="1 1 280px">
          {data && <VerificationStatus {...data} />}
        </Box>
        <Button
          variant="default"
          loading={start.isPending || data?.running !== undefined}
          onClick={() => start.mutate()}
        >
          {say("admin.verify.act")}
        </Button>
      </Group>
      <ProblemNotice error={start.error} />
    </>
  );
}

/** Fast enough for a moving progress bar while verifying, without loading a busy box. */
const runningPollMs = 500;

function VerificationStatus({ running, last }: Answer<"GET /api/v1/ledger/verification/progress">) {
  const { say, count, when } = useWords();
  if (running)
    return (
      <Stack gap="xs">
        <Text className="figures">
          {say("verify.running", { rows: count(running.rows), of: count(running.of) })}
        </Text>
        <Progress
          value={running.of === 0 ? 100 : (100 * running.rows) / running.of}
          aria-label={say("admin.verify")}
        />
        <Hint>{say("verify.leave")}</Hint>
      </Stack>
    );
  if (!last) return <Text size="sm">{say("admin.verify.hint")}</Text>;
  const checkedAt = say("verify.at", { at: when(last.at) });
  return last.ok ? (
    <Verdict tone="ready" answer={say("ledger.right", { n: last.rows ?? 0 })}>
      {checkedAt}
    </Verdict>
  ) : (
    <ErrorAlert role="alert">
      {last.sentence}
      <Hint>{checkedAt}</Hint>
    </ErrorAlert>
  );
}
