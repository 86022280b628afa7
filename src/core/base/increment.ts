/**
 * Resolves the increment syntax of node attributes, as `crm_attribute` and `attrd_updater` accept it. The values
 * `NAME++`, `value++` and `value+=5` add to the attribute's former value, which counts as 0 if it is not a number. Any
 * other value is returned unchanged.
 */
export function applyIncrement(name: string, value: string, former: string | undefined): string {
  const step = /^(.+?)(?:\+\+|\+=(-?\d{1,9}))$/.exec(value);
  if (step === null || (step[1] !== name && step[1] !== 'value')) return value;
  return String((Number.parseInt(former ?? '', 10) || 0) + Number(step[2] ?? '1'));
}
