// Shows the user's credit.
import { Card, Group, Skeleton, Text } from "@mantine/core";
import type { MeView } from "#features/people/routes/me.ts";
import { useWords } from "#shared/languages/words.tsx";
import { Hint } from "#shared/layout/states.tsx";
import { CreditParts, UsableNotice } from "#shared/money/credit-parts.tsx";

/** The credit is shown first and large, because it is what most users come to check. */
export function CreditSummary({ me }: { readonly me: MeView | undefined }) {
  const { say, money } = useWords();
  return (
    <Card shadow="sm">
      <Group justify="space-between" align="flex-end" wrap="nowrap">
        <div>
          <Hint>{say("portal.credit")}</Hint>
          {me ? (
            <Text className="figures" fz={36} fw={650} lh={1.15}>
              {me.limited ? money(me.credit) : say("portal.unlimited")}
            </Text>
          ) : (
            <Skeleton h={41} w={140} />
          )}
          <UsableNotice usable={me?.usable} offered={me?.offered} />
          {me?.limited && <CreditParts credit={me} />}
          {me?.reservedAtCopier !== undefined && (
            <Hint className="figures">{say("credit.at-copier", { amount: money(me.reservedAtCopier) })}</Hint>
          )}
        </div>
        {me && me.reserved > 0 && (
          <Hint className="figures" ta="right">
            {say("portal.reserved", { amount: money(me.reserved) })}
          </Hint>
        )}
      </Group>
    </Card>
  );
}
