// Guesses whether a list holds pupils or staff. A wrong guess gives the wrong people free prints, so in doubt there is
// none, and the administrator chooses.
import type { ImportPreview } from "#features/lists/routes/imports.ts";

const pupilWord = /[ée]l[èe]ve|pupil|student|[ée]tudiant/i;
const staffWord = /prof(?!il)|enseignant|personnel|agent|staff|teacher|employee/i;
const classColumn = /classe|class\b|division|niveau|\bform\b|\breg\b|year/i;
const subjectColumn = /discipline|mati[èe]re|subject/i;

/** A list of teachers can name their classes too, but has only one or two people in each. */
const minClassSize = 3;
/** So short a list is a first trial, whose classes have no telling size. */
const maxTrialPeople = 5;

export function guessListKind(
  fileName: string,
  heads: readonly string[],
  departments: NonNullable<ImportPreview["departments"]>,
): "pupils" | "staff" | undefined {
  const hasColumn = (words: RegExp): boolean => heads.some((head) => words.test(head));
  const people = departments.reduce((sum, each) => sum + each.people, 0);
  const hasFullClasses =
    hasColumn(classColumn) &&
    departments.every(({ name }) => name !== "" && !staffWord.test(name)) &&
    (people >= minClassSize * departments.length || (people <= maxTrialPeople && !staffWord.test(fileName)));
  const isOfPupils = pupilWord.test(fileName) || hasFullClasses;
  const isOfStaff = staffWord.test(fileName) || hasColumn(subjectColumn);
  // Beside a column of classes, one of subjects is the sign of a list of both.
  const isMixed = hasColumn(classColumn) && hasColumn(subjectColumn) && !staffWord.test(fileName);
  if (isMixed || isOfPupils === isOfStaff) return undefined;
  return isOfPupils ? "pupils" : "staff";
}
