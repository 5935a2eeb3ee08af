// Button that offers credit to the selected users, or to all members of a unit.
import { IconGift } from "@tabler/icons-react";
import type { Gift } from "#features/credit/routes/gifts.ts";
import { useWords } from "#shared/languages/words.tsx";
import { AsideButton } from "../parts/frame/drawer.tsx";
import { Allowed } from "../parts/permissions.tsx";
import { GiftForm } from "./gift-form.tsx";

interface Props {
  readonly to: Gift["to"];
  readonly done?: () => void;
}

export function GiftButton({ to, done }: Props) {
  const { say } = useWords();
  const isSelection = "users" in to;
  if (isSelection && to.users.length === 0) return null;
  return (
    <Allowed to="money.correct">
      <AsideButton
        label={say(isSelection ? "origin.offered" : "gift.everyone")}
        title={isSelection ? say("gift.title", { n: to.users.length }) : say("gift.everyone")}
        {...(!isSelection && { name: "grant" })}
        leftSection={<IconGift aria-hidden />}
      >
        {(close) => (
          <GiftForm
            to={to}
            done={() => {
              close();
              done?.();
            }}
          />
        )}
      </AsideButton>
    </Allowed>
  );
}
