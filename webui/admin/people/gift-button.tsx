// Button that offers credit to the selected users, or to all members of a unit.
import { Button } from "@mantine/core";
import { IconGift } from "@tabler/icons-react";
import { useState } from "react";
import type { Gift } from "../../../daemon/features/credit/routes/gifts.ts";
import { useWords } from "../../shared/words.tsx";
import { Aside } from "../parts/drawer.tsx";
import { Allowed } from "../parts/permissions.tsx";
import { GiftForm } from "./gift-form.tsx";

interface Props {
  readonly to: Gift["to"];
  readonly done?: () => void;
}

export function GiftButton({ to, done }: Props) {
  const { say } = useWords();
  const [isOpen, setOpen] = useState(false);
  const isSelection = "users" in to;
  return (
    <Allowed to="money.correct">
      {(!isSelection || to.users.length > 0) && (
        <Button variant="default" leftSection={<IconGift aria-hidden />} onClick={() => setOpen(true)}>
          {say(isSelection ? "origin.offered" : "gift.everyone")}
        </Button>
      )}
      <Aside
        title={isSelection ? say("gift.title", { n: to.users.length }) : say("gift.everyone")}
        opened={isOpen}
        close={() => setOpen(false)}
      >
        <GiftForm
          to={to}
          done={() => {
            setOpen(false);
            done?.();
          }}
        />
      </Aside>
    </Allowed>
  );
}
