// Sums the money that people paid in and got back: at each till, without a till, and online.
import { defined } from "#domain/defined.ts";
import { movements } from "#domain/money/movement.ts";
import { payForms } from "#domain/money/till.ts";
import type { PaymentLine, PaymentsQuery } from "#domain/reports/report.ts";
import type { BooksFile } from "../ledger-database.ts";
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
 * Coins that a hopper did not give are credited again, and so is a pay-out that is taken back. They are no payment,
 * but money that was not returned.
 */
const lessensReturnedSql = `(row.id GLOB 'coin.*.rest/*' OR account = '${movements["pay-out"].account}')`;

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
      sum(amount < 0 AND NOT ${lessensReturnedSql}) AS payments,
      sum(iif(${lessensReturnedSql}, 0, max(-amount, 0))) AS taken,
      sum(iif(${lessensReturnedSql}, amount, max(amount, 0))) AS returned
    FROM (SELECT * FROM leg WHERE account GLOB 'till.*' UNION ALL SELECT * FROM leg WHERE account IN (${accountsSql})) AS leg
      CROSS JOIN row ON row.seq = leg.seq
    WHERE currency = 'money' AND amount <> 0 AND kind IN ('top-up', 'adjustment') AND ${buildRangeSql("row", "seq")}
      AND leg.seq >= (SELECT min(+seq) FROM row WHERE at >= :from AND at < :to)
      ${users ? `AND ${scopeSql}` : ""}
      ${department === undefined ? "" : "AND row.json ->> 'department' = :department"}
    GROUP BY account, form ORDER BY taken DESC, account, form`;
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
