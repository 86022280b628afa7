/** Scripts count with attributes: `fails++` and `value+=5` count on from what is there. Any other value is itself. */
export function applyIncrement(name: string, value: string, former: string | undefined): string {
  const step = /^(.+?)(?:\+\+|\+=(-?\d{1,9}))$/.exec(value);
  if (step === null || (step[1] !== name && step[1] !== 'value')) return value;
  return String((Number.parseInt(former ?? '', 10) || 0) + Number(step[2] ?? '1'));
}
