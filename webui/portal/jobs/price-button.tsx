// A button that names a printer and a price. Where room is short, the name is cut and never the price.
import { Button, type ButtonProps } from "@mantine/core";
import { useWords } from "#shared/languages/words.tsx";
import { withPrice } from "#words/money/offered-pages.ts";

interface Props extends ButtonProps {
  readonly label: string;
  readonly price: string;
  readonly onClick: () => void;
}

export function PriceButton({ label, price, ...props }: Props) {
  const { charges } = useWords();
  return (
    <Button
      fullWidth
      px="sm"
      justify="space-between"
      className="figures"
      aria-label={withPrice(label, charges ? price : "")}
      rightSection={charges && price}
      styles={{ label: { minWidth: 0 }, section: { flex: "none" } }}
      {...props}
    >
      <span style={{ overflow: "hidden", textOverflow: "ellipsis", lineHeight: 1.4 }}>{label}</span>
    </Button>
  );
}
