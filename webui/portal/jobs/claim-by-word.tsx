// Claims a job that came before this sign-in, by a word of its title.
import { useApiAction } from "#shared/actions.ts";
import { useFields } from "#shared/forms/fields.ts";
import { Form, SubmitButton, TextField } from "#shared/forms/form.tsx";
import { useWords } from "#shared/languages/words.tsx";
import { ProblemNotice } from "#shared/layout/states.tsx";

export function ClaimByWord({ job }: { readonly job: string }) {
  const { say } = useWords();
  const form = useFields({ word: "" });
  const claim = useApiAction("POST /api/v1/me/unclaimed/{job}", { params: { job }, body: form.values });
  return (
    <Form data-no-draft action={claim} gap="xs">
      <TextField
        label={say("portal.from-here.word")}
        description={say("portal.from-here.word.hint")}
        {...form.bind("word")}
        autoComplete="off"
        isVerbatim
        required
        withAsterisk={false}
        size="md"
      />
      <ProblemNotice error={claim.error} />
      <SubmitButton size="lg">{say("portal.from-here.mine")}</SubmitButton>
    </Form>
  );
}
