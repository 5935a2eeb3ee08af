// How many digits a sign-in code needs, for the number of users.

/**
 * Number of digits that a code needs in order to sign a user in without a login or card: 4 + ⌈log10(users)⌉.
 */
export const requiredCodeDigits = (users: number): number => 4 + Math.ceil(Math.log10(Math.max(1, users)));

/** One extra digit, so that today's codes stay long enough with ten times as many users. */
const spareDigits = 1;
/** Length of a new code for this many users: the required digits plus one. */
export const newCodeDigits = (users: number): number => requiredCodeDigits(users) + spareDigits;
