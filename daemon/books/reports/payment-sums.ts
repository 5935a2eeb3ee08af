// Sums the money that people paid in and got back: at each till, without a till, and online.
import { defined } from "#domain/defined.ts";
import { movements } from "#domain/money/movement.ts";
import { payForms } from "#domain/money/till.ts";
import type { PaymentLine, PaymentsQuery } from "#domain/reports/report.ts";
import type { BooksFile } from "../ledger-database.ts";
import { buildUndoneSql } from "../undone-payments.ts";
import {
  buildRangeSql,
  buildScopeSql,
  readLastSeq,
  toRowRange,
  toScopeParameters,
} from "./report-queries.ts";

const accountsSql = (["top-up", "online-payment", "pay-out"] as const)
  .map((name) => `'${movements[name].account}'`)
  .join();

/**
 * A payment that is taken back lowers what was taken, and a pay-out what was returned. The sign is asked first, so that
 * hardly any row's JSON is read.
 */
const isUndoSql = `iif(iif(account = '${movements["pay-out"].account}', amount < 0, kind = 'top-up' AND amount > 0),
  json ->> 'corrects' IS NOT NULL, 0)`;

/** Coins that a hopper did not give are credited again. They are no payment, but money that was not returned. */
const isReturnSql = `(row.id GLOB 'coin.*.rest/*' OR account = '${movements["pay-out"].account}'
  OR (amount > 0 AND NOT isUndo))`;

/** The legs, each with the time at which it counts. An undo counts for the person and department of its payment. */
const paymentsSql = `SELECT row.seq, row.id, account, amount, ${isUndoSql} AS isUndo,
    iif(${isUndoSql}, coalesce(${buildUndoneSql("row", "at")}, row.at), row.at) AS at,
    iif(${isUndoSql}, coalesce((SELECT json FROM row AS paid WHERE paid.id = row.json ->> 'corrects'), json), json) AS json
  FROM (SELECT * FROM leg WHERE account GLOB 'till.*' UNION ALL SELECT * FROM leg WHERE account IN (${accountsSql})) AS leg
    CROSS JOIN row ON row.seq = leg.seq
  WHERE currency = 'money' AND amount <> 0 AND kind IN ('top-up', 'adjustment')
    AND leg.seq >= (SELECT min(+seq) FROM row WHERE at >= :from AND at < :to)`;

const scopeSql = `(account IN (SELECT value FROM json_each(:tills, '$.own')) OR ${buildScopeSql(
  "iif(account IN (SELECT value FROM json_each(:tills, '$.others')), NULL, row.json ->> 'user')",
  "row.json ->> 'department'",
)})`;

/**
 * Begins with the legs of these accounts, which are few beside a period's jobs, and skips those of older rows before
 * it reads any row. Money that enters one of the accounts is negative.
 */
export function sumPayments(books: BooksFile, query: PaymentsQuery): { lines: PaymentLine[]; upTo: number } {
  const { users, departments, department, tills = {}, after = 0 } = query;
  const select = `SELECT account, (SELECT key FROM json_each(row.json, '$.till.forms') WHERE value <> 0) AS form,
      sum(iif(${isReturnSql}, 0, iif(isUndo, -(amount = row.json ->> '$.legs[0].amount'), 1))) AS payments,
      sum(iif(${isReturnSql}, 0, -amount)) AS taken, sum(iif(${isReturnSql}, amount, 0)) AS returned
    FROM (${paymentsSql}) AS row
    WHERE ${buildRangeSql("row", "seq")}
      ${users ? `AND ${scopeSql}` : ""}
      ${department === undefined ? "" : "AND row.json ->> 'department' = :department"}
    GROUP BY account, form HAVING taken <> 0 OR returned <> 0 ORDER BY taken DESC, account, form`;
  return books.guard(() => {
    const range = toRowRange(query);
    const upTo = Math.min(range.upTo, readLastSeq(books));
    const lines = books.database
      .prepare(select)
      .all({
        ...range,
        after,
        upTo,
        ...toScopeParameters(defined({ users, departments })),
        ...defined({ department, tills: users && JSON.stringify(tills) }),
      })
      .map(({ account, form, payments, taken, returned }) => ({
        account: String(account),
        ...defined({ form: payForms.find((each) => each === form) }),
        payments: Number(payments),
        taken: Number(taken),
        returned: Number(returned),
      }));
    return { lines, upTo };
  });
}
