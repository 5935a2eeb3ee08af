// Guesses whether a list holds pupils or staff.

const pupilColumn = /classe|class\b|division|niveau|[ée]l[èe]ve|pupil|student|\bform\b|year/i;
const staffColumn = /discipline|mati[èe]re|fonction|service|subject|job|position/i;
const staffFile = /prof(?!il)|enseignant|personnel|agent|staff|teacher|employee/i;

/** The file's name decides first, because a list of teachers can name their classes. */
export function guessListKind(fileName: string, heads: readonly string[]): "pupils" | "staff" {
  if (staffFile.test(fileName)) return "staff";
  if (heads.some((head) => pupilColumn.test(head))) return "pupils";
  return heads.some((head) => staffColumn.test(head)) ? "staff" : "pupils";
}
