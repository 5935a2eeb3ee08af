// Table of one account's ledger entries, newest first, with the balance after each.
import { Button, Stack, Text } from "@mantine/core";
import { useState } from "react";
import type { StatementRow } from "#features/credit/routes/ledger.ts";
import { useApiAction } from "#shared/actions.ts";
import { useWords, type Words } from "#shared/languages/words.tsx";
import { Hint } from "#shared/layout/states.tsx";
import { PageLink } from "#shared/links.tsx";
import { useApi } from "#shared/queries.ts";
import { type Column, DataTable } from "#shared/tables/table.tsx";
import { nameActor } from "#words/actors.ts";
import { movementLabelOf, reasonBeside } from "#words/money/movement-label.ts";
import { Aside } from "../parts/frame/drawer.tsx";
import { ReasonForm } from "../parts/inputs/reason-form.tsx";
import { usePermissions } from "../parts/permissions.tsx";
import { endedJobUrl } from "../parts/urls.ts";

const maxRows = 1000;

export const useStatement = (login: string, enabled = true) =>
  useApi("GET /api/v1/ledger/statements/{login}", { params: { login }, query: { limit: maxRows }, enabled });

export function AccountStatement({ of }: { readonly of: string }) {
  const words = useWords();
  const { say } = words;
  const may = usePermissions();
  const [rowToUndo, setRowToUndo] = useState<StatementRow>();
  const { data, error } = useStatement(of);
  const undoColumn: Column<StatementRow> = {
    key: "undo",
    head: say("payouts.undo"),
    act: true,
    show: (row) =>
      row.undoFor === undefined ? (
        row.undone && <Hint>{say("payouts.undone")}</Hint>
      ) : (
        <Button size="xs" variant="default" onClick={() => setRowToUndo(row)}>
          {say("payouts.undo")}
        </Button>
      ),
  };
  const offersUndo = may("money.correct") && data?.rows.some(({ undo, undone }) => undo ?? undone);
  return (
    <>
      <DataTable
        name={say("admin.statement.of", { login: of })}
        columns={offersUndo ? [...buildColumns(words), undoColumn] : buildColumns}
        rows={data?.rows}
        error={error}
        keyOf={({ id }) => id}
        empty={{ title: say("portal.statement.none"), hint: say("admin.statement.none.hint") }}
      />
      <UndoAside row={rowToUndo} close={() => setRowToUndo(undefined)} />
    </>
  );
}

export function UndoAside({
  row,
  close,
}: {
  readonly row: StatementRow | undefined;
  readonly close: () => void;
}) {
  const { say } = useWords();
  return (
    <Aside title={say("payouts.undo")} close={close}>
      {row && <UndoForm row={row} done={close} />}
    </Aside>
  );
}

function UndoForm({ row, done }: { readonly row: StatementRow; readonly done: () => void }) {
  const { say, money, when } = useWords();
  const { id, at, amount, undoFor = "", undo: { own = 0, free = 0, spentOwn = 0, spentFree = 0 } = {} } = row;
  const undo = useApiAction(
    "POST /api/v1/top-ups/reversals",
    (reason: string) => ({ body: { row: id, users: [undoFor], reason } }),
    done,
  );
  const signed = (change: number): string => `${change > 0 ? "+" : ""}${money(change)}`;
  return (
    <Stack gap="xs">
      <Hint>{[when(at), say(movementLabelOf(row)), signed(amount)].join(" · ")}</Hint>
      {own !== 0 && <Text>{say("payouts.undo.own", { amount: signed(own) })}</Text>}
      {free !== 0 && <Text>{say("payouts.undo.free", { amount: signed(free) })}</Text>}
      {spentOwn > 0 && <Text fw={550}>{say("payouts.undo.spent-own", { amount: money(spentOwn) })}</Text>}
      {spentFree > 0 && <Text fw={550}>{say("payouts.undo.spent-free", { amount: money(spentFree) })}</Text>}
      {row.undo?.cash && <Text fw={550}>{say("payouts.undo.cash", { amount: money(amount) })}</Text>}
      <ReasonForm record={id} label={say("admin.credit.reason")} submit={say("payouts.undo")} action={undo} />
    </Stack>
  );
}

function buildColumns(words: Words): Column<StatementRow>[] {
  const { say, printerName } = words;
  return [
    { key: "at", head: say("admin.statement.at"), time: ({ at }) => at },
    {
      key: "kind",
      head: say("admin.statement.kind"),
      text: ({ reason = "", title = "", printer = "", ...row }) =>
        [say(movementLabelOf(row)), reason, title, printerName(printer)]
          .filter((part) => part !== "")
          .join(" "),
      show: ({ reason, transferNames = reason, job, title, printer, ...row }) => (
        <div>
          <Text>{say(movementLabelOf(row))}</Text>
          {job !== undefined && title !== undefined && (
            <PageLink href={endedJobUrl(job)} size="sm" lineClamp={2} dir="auto">
              {[title || say("portal.untitled"), printer && printerName(printer)]
                .filter((part) => part !== undefined)
                .join(" · ")}
            </PageLink>
          )}
          {reasonBeside(say(movementLabelOf(row)), reason) !== undefined && (
            <Hint lineClamp={2} dir="auto">
              {transferNames}
            </Hint>
          )}
        </div>
      ),
    },
    ...buildBookingColumns(words),
  ];
}

/** Who booked an entry, its amount, and the balance after it. */
export const buildBookingColumns = ({
  say,
  money,
  language,
}: Words): Column<Pick<StatementRow, "by" | "byName" | "amount" | "balance">>[] => [
  {
    key: "by",
    head: say("admin.statement.by"),
    text: (row) => nameActor(language, row),
    cell: ({ by }) => by,
  },
  {
    key: "amount",
    head: say("admin.statement.amount"),
    text: ({ amount }) => (amount > 0 ? `+${money(amount)}` : money(amount)),
    amount: ({ amount }) => amount,
  },
  { key: "balance", head: say("admin.statement.balance"), amount: ({ balance }) => balance },
];
