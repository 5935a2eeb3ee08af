// Says in which period a payment that was taken back is left out, for the takings and the tills' closings alike.
import { movedPaymentId, type RowId } from "#domain/ids.ts";
import { closingIdPrefix } from "#domain/money/closed-month.ts";

/**
 * SQL for a column of the payment whose takings the reversal `back` lowers, so that a mistake is in no period's
 * total. It is null where the reversal counts on its own day: if the payment was moved, and so is taken again that day,
 * or if its month was closed before.
 */
export const buildUndoneSql = (back: string, column: string): string => `(
  SELECT origin.${column} FROM row AS origin WHERE origin.id = first_payment(${back}.json ->> 'corrects')
    AND NOT EXISTS (SELECT 1 FROM row AS moved
      WHERE moved.id = '${movedPaymentId("" as RowId)}' || (${back}.json ->> 'corrects') || '/0')
    AND NOT EXISTS (SELECT 1 FROM row AS closed WHERE closed.id > '${closingIdPrefix}' AND closed.id < '${closingIdPrefix}~'
      AND +closed.seq < ${back}.seq AND closed.json ->> '$.closing.to' > origin.at))`;
