// Reasons why a person's input was dropped. The input itself is never reported with them.

export type DropReason =
  | "unreadable" // noise, or not in the format that the reader's options describe
  | "payment-card" // a bank card's number is never kept, compared or logged
  | "random-number" // a phone or a card that shows another number at each tap
  | "no-number"; // a card without a serial number, such as one with contacts
