// Answers an import's questions to the ledger from a list of rows.
import type { Row } from "#domain/money/ledger.ts";
import { type BookedCredit, toBooking } from "#features/lists/credit/booked-lists.ts";

export const fakeBookedCredit = (listRows: () => readonly Row[]): BookedCredit => ({
  findBooking: (command) => toBooking(listRows().filter(({ id }) => id === `${command}/0`)),
  listRowIds: (prefix, after, limit) =>
    listRows()
      .map(({ id }) => id)
      .filter((id) => id.startsWith(prefix) && id > after)
      .sort()
      .slice(0, limit),
  caughtUp: async () => undefined,
});
