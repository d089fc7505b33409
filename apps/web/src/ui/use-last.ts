import { useState } from 'react';

/** Returns `value`, or while it is missing, the last one that this component has seen. */
export function useLast<Value extends string | number | true>(value: Value | undefined): Value | undefined {
  const [last, setLast] = useState(value);
  if (value !== undefined && value !== last) setLast(value);
  return value ?? last;
}
