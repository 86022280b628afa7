/** Parsers for the values of `pairbeat` options. commander calls them, and turns their exception into a usage error. */
import { InvalidArgumentError } from 'commander';
import { wholeNumberBetween } from '../common/options.ts';

export function wholeNumber(minimum: number, maximum: number): (text: string) => number {
  const check = wholeNumberBetween(minimum, maximum);
  return (text) => {
    if (check.accepts(text.trim())) return Number(text);
    throw new InvalidArgumentError(`It must be ${check.expected}.`);
  };
}
