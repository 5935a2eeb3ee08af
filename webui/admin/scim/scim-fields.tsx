// Form fields for a source that pushes by SCIM: its address and token, where to paste them, and what has arrived.

import { Group, Stack, Text } from "@mantine/core";
import { IconKey, IconUsers } from "@tabler/icons-react";
import { useApiAction } from "#shared/actions.ts";
import { ActionButton, ActionRow } from "#shared/buttons.tsx";
import { CopyField } from "#shared/forms/copy-field.tsx";
import { useWords } from "#shared/languages/words.tsx";
import { ProblemNotice } from "#shared/layout/states.tsx";
import { useApi } from "#shared/queries.ts";
import { FieldMapping, SampleUsers } from "../directories/source-directory.tsx";
import { Steps } from "../directories/steps.tsx";
import { useBoxOrigin } from "../parts/box-origin.ts";
import { AdvancedSection } from "../parts/frame/advanced.tsx";
import type { Slots } from "../parts/frame/slots.tsx";
import { AtMainBox } from "../parts/main-box.tsx";

type Props = Slots["pushed-source"];

export function ScimFields({ source, scim, change, children }: Props) {
  const { say } = useWords();
  const usual = useApi("GET /api/v1/sources").data?.scimAttributes;
  const sample = useApiAction(
    "POST /api/v1/sources/{source}/sample",
    { params: { source: source.name }, body: { scim } },
    { refetch: false },
  );
  const origin = useBoxOrigin();
  const address = source.pushing?.address;
  const { people = [], unused = [], attributes = [] } = sample.data ?? {};
  return (
    <>
      <AtMainBox act="scim-push">
        <CopyField label={say("source.scim.address")} value={address ?? `${origin}/scim/v2`} />
        {!address && <Text size="sm">{say("source.scim.no-name")}</Text>}
      </AtMainBox>
      <Token source={source} />
      {(["entra", "okta"] as const).map((client) => (
        <Steps
          key={client}
          title={say(`source.scim.steps.${client}`)}
          steps={([1, 2, 3, 4, 5] as const).map((n) => say(`source.scim.steps.${client}.${n}`))}
          isOpen={client === "entra" && !source.run}
        />
      ))}
      <ActionRow action={sample} leftSection={<IconUsers size={18} aria-hidden />}>
        {say("source.scim.sample")}
      </ActionRow>
      {sample.data &&
        (people.length > 0 ? (
          <SampleUsers trial={sample.data} />
        ) : (
          <Text role="status">{say("source.scim.sample.none")}</Text>
        ))}
      {unused.length > 0 && <Text size="sm">{say("source.scim.unused", { names: unused.join(", ") })}</Text>}
      <AdvancedSection>
        <FieldMapping
          options={scim}
          change={change}
          usual={usual}
          suggestions={attributes}
          without={["id"]}
        />

        {children}
      </AdvancedSection>
    </>
  );
}

function Token({ source }: Pick<Props, "source">) {
  const { say, when } = useWords();
  const params = { source: source.name };
  const make = useApiAction("POST /api/v1/sources/{source}/token", { params });
  const end = useApiAction("DELETE /api/v1/sources/{source}/token", { params }, make.reset);
  const token = source.pushing?.token;
  const describe = (): string => {
    if (make.data) return say("source.scim.token.once");
    if (!token) return say("source.scim.token.none");
    const { maker, createdAt } = token;
    return maker
      ? say("source.scim.token.works", { maker, day: when(createdAt) })
      : say("source.problem.token-ended");
  };
  return (
    <Stack gap="xs">
      {make.data && <CopyField label={say("source.scim.token")} value={make.data.token} />}
      <Text size="sm">{describe()}</Text>
      <Group gap="xs">
        <ActionButton
          action={make}
          variant={token ? "default" : "filled"}
          leftSection={<IconKey aria-hidden />}
        >
          {say(token ? "source.scim.token.replace" : "source.scim.token.make")}
        </ActionButton>
        {token && (
          <ActionButton action={end} c="var(--quoin-danger)">
            {say("source.scim.token.end")}
          </ActionButton>
        )}
      </Group>
      <ProblemNotice error={make.error ?? end.error} />
    </Stack>
  );
}
