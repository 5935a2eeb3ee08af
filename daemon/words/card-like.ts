// Recognises typed text that must stay out of addresses, which browsers and proxies record.

const minCardLength = 4;

/** Whether a text may be a card's number or a voucher's code, or the beginning of one. */
export const mayBeCardNumber = (text: string): boolean =>
  text.length >= minCardLength && /\p{Nd}|^[a-f\s:.-]+$/iu.test(text);
