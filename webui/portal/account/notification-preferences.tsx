// Notification preferences: for each event, whether it is ignored, shown, or must be confirmed.
import { Checkbox } from "@mantine/core";
import { useQueryClient } from "@tanstack/react-query";
import { useApiAction } from "#shared/actions.ts";
import type { Body } from "#shared/api.ts";
import { SelectField } from "#shared/forms/select-field.tsx";
import { useWords } from "#shared/languages/words.tsx";
import { Hint, ProblemNotice } from "#shared/layout/states.tsx";
import { setAnswer, useApi } from "#shared/queries.ts";
import { CollapsibleSection } from "../collapsible-section.tsx";
import { PushNotifications } from "./push.tsx";

const noticeLevels = ["none", "info", "confirm"] as const;
type NoticeChoices = Body<"PUT /api/v1/me/notices">;

export function NotificationSettings() {
  const { say, charges, optionsOf } = useWords();
  const client = useQueryClient();
  const { data } = useApi("GET /api/v1/me/notices");
  const { mutate, error } = useApiAction("PUT /api/v1/me/notices", (body: NoticeChoices) => ({ body }), {
    onSuccess: (updated) => setAnswer(client, "GET /api/v1/me/notices", updated),
    refetch: false,
  });
  return (
    <CollapsibleSection title={say("portal.notices")}>
      <Hint>{say("portal.notices.hint")}</Hint>
      {data?.events
        .filter(({ event }) => charges || event !== "credit-low")
        .map(({ event, notice, usual, own, mail }) => (
          <div key={event}>
            <SelectField
              label={say(`portal.notice.${event}`)}
              value={own ? notice : "usual"}
              data={[
                {
                  value: "usual",
                  label: say("portal.notice.usual", { notice: say(`portal.notice.is.${usual}`) }),
                },
                ...optionsOf("portal.notice.is", noticeLevels),
              ]}
              change={(chosen) => mutate({ event, notice: chosen })}
            />
            {data.mailTo !== undefined && (
              <Checkbox
                mt={6}
                label={say("portal.notice.mail")}
                aria-label={`${say(`portal.notice.${event}`)}: ${say("portal.notice.mail")}`}
                checked={mail}
                onChange={({ currentTarget }) =>
                  mutate({ event, notice: own ? notice : "usual", mail: currentTarget.checked })
                }
              />
            )}
          </div>
        ))}
      {data?.mailTo !== undefined && (
        <Hint className="wraps">{say("portal.notice.mail.to", { email: data.mailTo })}</Hint>
      )}
      <PushNotifications />
      <ProblemNotice error={error} />
    </CollapsibleSection>
  );
}
