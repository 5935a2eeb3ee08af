// Lets the refund's form show the amount and the pages that the box will book.
export { checkRefundSize, colorRangeOf, priceOfPages, refundedPages } from "#domain/money/refund-amount.ts";
