// A list of sentences. Those that are `false` do not apply.
import { List, type ListProps } from "@mantine/core";

export const SentenceList = ({
  items,
  ...look
}: ListProps & { readonly items: readonly (string | false)[] }) => (
  <List {...look}>{items.map((item) => item && <List.Item key={item}>{item}</List.Item>)}</List>
);
