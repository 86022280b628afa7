/**
 * A type for lists with at least one item, and functions that create and preserve it. The core uses it where an empty
 * list would be invalid, such as the resources of a group.
 */
import { assert } from './assert.ts';

/** A list with at least one item: its first item can be read without a check. */
export type NonEmpty<Item> = readonly [Item, ...Item[]];

export const isNonEmpty = <Item>(list: readonly Item[]): list is NonEmpty<Item> => list.length > 0;

/** For a list that the caller has built with at least one item, where the compiler cannot see that. */
export function nonEmpty<Item>(list: readonly Item[]): NonEmpty<Item> {
  assert(isNonEmpty(list), 'the list must not be empty');
  return list;
}

/** Like `Array.prototype.map`, whose result type does not keep the length. */
export function mapNonEmpty<Item, Mapped>(
  [first, ...rest]: NonEmpty<Item>,
  change: (item: Item, index: number) => Mapped,
): NonEmpty<Mapped> {
  return [change(first, 0), ...rest.map((item, index) => change(item, index + 1))];
}
