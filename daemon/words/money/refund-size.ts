// Lets the refund's form show the amount and the pages that the box will book.
export { priceOfPages, refundedPages } from "#domain/money/refund-amount.ts";
