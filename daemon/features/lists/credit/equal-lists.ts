// Recognises a list of payments or gifts that was booked lately under another name, or without one. Two people who
// import the same file seldom give it the same name.
import type { UserId } from "#domain/ids.ts";
import { totalAmount } from "#domain/sum.ts";
import { dayMs } from "#domain/time-units.ts";
import { type BookedCredit, type Booking, type FileKey, findBookedList } from "./booked-lists.ts";
import { listNamedListsOf, readNamedList } from "./named-lists.ts";

/** A list that comes back each month, such as that of standing orders, is new money. */
const repeatWindowMs = 21 * dayMs;

interface ListToBook {
  readonly key: FileKey;
  readonly rows: readonly { readonly user: UserId | undefined; readonly amount: number }[];
  readonly isGift: boolean;
  readonly now: number;
}

/** Returns when another list gave the same people the same sums, in ms since 1970. */
export async function findEqualList(
  ledger: BookedCredit,
  { key, rows, isGift, now }: ListToBook,
): Promise<number | undefined> {
  const user = rows[0]?.user;
  if (!user) return undefined;
  const isRecent = (booking: Booking | undefined): booking is Booking =>
    booking !== undefined && Boolean(booking.grant) === isGift && now - booking.at < repeatWindowMs;
  const unnamed = await findBookedList(ledger, key, { keys: new Set(), isOpen: () => true });
  const booking =
    unnamed.isRepeat && unnamed.entries[0] ? ledger.findBooking(unnamed.entries[0].id) : undefined;
  if (isRecent(booking) && unnamed.entries.length === rows.length) return booking.at;
  const byUser = Map.groupBy(rows, (row) => row.user);
  const isEqual = (id: UserId, bookings: readonly Booking[]): boolean =>
    totalAmount(bookings) === totalAmount(byUser.get(id) ?? []);
  for await (const { prefix, bookings } of listNamedListsOf(ledger, user)) {
    const last = bookings.findLast(({ amount }) => amount > 0);
    if (!isRecent(last) || !isEqual(user, bookings)) continue;
    const list = await readNamedList(ledger, prefix);
    if (
      rows.every((row) => row.user && list.has(row.user)) &&
      list.entries().every((entry) => isEqual(...entry))
    )
      return last.at;
  }
  return undefined;
}
