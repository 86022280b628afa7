/**
 * Runs a recursive computation on the heap, for recursions whose depth depends on the input, such as along a chain of
 * thousands of constraints. The function is written as a generator, with `yield f(x)` in place of the call `f(x)`.
 */
export type Recursion<Value> = Generator<Recursion<Value>, Value, Value>;

export function runRecursion<Value>(first: Recursion<Value>): Value {
  const calls = [first];
  let step = first.next();
  for (;;) {
    if (!step.done) {
      calls.push(step.value);
      step = step.value.next();
      continue;
    }
    calls.pop();
    const caller = calls.at(-1);
    if (caller === undefined) return step.value;
    step = caller.next(step.value);
  }
}
