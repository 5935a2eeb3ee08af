// The section of the account page that lists the computers whose user names the person has claimed.
import { callApi } from "#shared/api.ts";
import { useWords } from "#shared/languages/words.tsx";
import { Hint } from "#shared/layout/states.tsx";
import { useApi } from "#shared/queries.ts";
import { TaughtNames } from "#shared/taught-names.tsx";
import { CollapsibleSection } from "../collapsible-section.tsx";

export function MyTaughtNames() {
  const { say } = useWords();
  const { data } = useApi("GET /api/v1/me/taught-names");
  if (!data?.names.length) return null;
  return (
    <CollapsibleSection title={say("sender.names")}>
      <Hint>{say("sender.names.hint")}</Hint>
      <TaughtNames
        names={data.names}
        forget={(id) => callApi("DELETE /api/v1/me/taught-names/{id}", { params: { id } })}
      />
    </CollapsibleSection>
  );
}
