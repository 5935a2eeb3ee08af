// The user's profile: name, email address, language, and whether a card releases jobs automatically.
import { Group } from "@mantine/core";
import { useQueryClient } from "@tanstack/react-query";
import type { MeView } from "#features/people/routes/me.ts";
import { useApiAction } from "#shared/actions.ts";
import type { Body } from "#shared/api.ts";
import { SwitchField } from "#shared/forms/choices.tsx";
import { useFields } from "#shared/forms/fields.ts";
import { Form, SubmitButton, TextField } from "#shared/forms/form.tsx";
import { SelectField } from "#shared/forms/select-field.tsx";
import { LanguageChoice } from "#shared/languages/language-choice.tsx";
import { useWords } from "#shared/languages/words.tsx";
import { Hint, ProblemNotice } from "#shared/layout/states.tsx";
import { setAnswer } from "#shared/queries.ts";
import { type OwnField, ownFields, personFields } from "#words/person-fields.ts";
import { CollapsibleSection } from "../collapsible-section.tsx";

export function Profile({ me }: { readonly me: MeView }) {
  const { say, optionsOf } = useWords();
  const client = useQueryClient();
  const change = useApiAction("PATCH /api/v1/me", (body: Body<"PATCH /api/v1/me">) => ({ body }), {
    onSuccess: (updated) => setAnswer(client, "GET /api/v1/me", updated),
    refetch: false,
  });
  return (
    <CollapsibleSection title={say("portal.mine")}>
      <Hint dir="auto">
        {[me.name, me.login, me.department].filter((part) => part !== undefined).join(" · ")}
      </Hint>
      {ownFields.map((field) => (
        <OwnFieldForm
          key={field}
          field={field}
          saved={me[field] ?? ""}
          isSaving={change.isPending}
          save={(value) => change.mutate({ [field]: value })}
        />
      ))}
      <LanguageChoice chosen={(language) => change.mutate({ language })} />
      <SelectField
        label={say("portal.mine.release")}
        description={me.release === "manual" ? say("portal.mine.release.manual.hint") : undefined}
        value={me.release}
        data={optionsOf("portal.mine.release", ["default", "manual", "automatic"])}
        change={(release) => change.mutate({ release })}
      />
      <SwitchField
        label={say("portal.mine.titles")}
        value={me.titlesHidden}
        change={(titlesHidden) => change.mutate({ titlesHidden })}
      />
      <SwitchField
        label={say("portal.mine.time")}
        value={me.moreTime}
        change={(moreTime) => change.mutate({ moreTime })}
      />
      <ProblemNotice error={change.error} />
    </CollapsibleSection>
  );
}

interface OwnFieldFormProps {
  readonly field: OwnField;
  readonly saved: string;
  readonly isSaving: boolean;
  readonly save: (value: string) => void;
}

function OwnFieldForm({ field, saved, isSaving, save }: OwnFieldFormProps) {
  const { say } = useWords();
  const form = useFields({ value: saved });
  const { value } = form.values;
  const { kind, maxLength } = personFields[field];
  return (
    <Form isReady={value.trim() !== saved} onSubmit={() => save(value.trim())}>
      <Group align="flex-end">
        <TextField
          flex={1}
          label={say(`portal.mine.${field}`)}
          description={say(`portal.mine.${field}.hint`)}
          {...form.bind("value")}
          maxLength={maxLength}
          {...(kind === "email" ? { type: "email", autoComplete: "email" } : {})}
        />
        <SubmitButton variant="default" loading={isSaving}>
          {say("page.save")}
        </SubmitButton>
      </Group>
    </Form>
  );
}
