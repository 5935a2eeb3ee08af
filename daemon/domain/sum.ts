// Adds up numbers. PURE.

export function sumBy<Item>(items: Iterable<Item>, numberOf: (item: Item) => number): number {
  let sum = 0;
  for (const item of items) sum += numberOf(item);
  return sum;
}

export const sumAll = (numbers: Iterable<number>): number => sumBy(numbers, (number) => number);

export const totalAmount = (items: Iterable<{ readonly amount: number }>): number =>
  sumBy(items, ({ amount }) => amount);
