// Guesses from their names which classes have the youngest pupils.

/** The French years of school, the youngest first, and then the English "Year 7" or "Grade 7". */
const years: readonly RegExp[] = [
  ...["t?ps", "ms", "gs", "cp", "ce ?1", "ce ?2", "cm ?1", "cm ?2"].map(
    (year) => new RegExp(`^${year}(?![a-z]{2})`, "i"),
  ),
  /^(?:6(?!\d)|6\d\d?$|sixi)/i,
  /^(?:5(?!\d)|5\d\d?$|cinqui)/i,
  /^(?:4(?!\d)|4\d\d?$|quatri)/i,
  /^(?:3(?!\d)|3\d\d?$|troisi)/i,
  /^(?:2 ?n?de|seconde)/i,
  ...Array.from({ length: 13 }, (_, i) => new RegExp(`^(?:y|year|grade) ?${i + 1}(?!\\d)`, "i")),
];

/** Returns the classes of the lowest year, or none if the names follow no known pattern. */
export function findYoungestClasses(classes: readonly string[]): string[] {
  // Classes such as 7A and 8B count upwards, whereas French ones count down from 6.
  const numbers = classes.map((name) => Number.parseInt(name, 10));
  if (numbers.some((number) => number >= 7 && number <= 9)) {
    const lowest = Math.min(...numbers.filter((number) => number > 0));
    return classes.filter((_, i) => numbers[i] === lowest);
  }
  const year = years.find((pattern) => classes.some((name) => pattern.test(name)));
  return year ? classes.filter((name) => year.test(name)) : [];
}
