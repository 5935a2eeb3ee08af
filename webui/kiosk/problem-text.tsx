// Shows on the sign-in screen why the box refused a sign-in. This component has its own file so that it is
// downloaded only after the first screen is shown.
import { useWords } from "#shared/languages/words.tsx";
import { useJobWording } from "./jobs/job-wording.ts";
import type { Problem } from "./screens.ts";

export default function ProblemText({ problem }: { readonly problem: Problem }) {
  const { say } = useWords();
  const wording = useJobWording();
  const isUnrecognised = "refused" in problem && problem.refused === "sign-in-failed";
  return isUnrecognised ? say("screen.not-recognised") : wording.problem(problem);
}
