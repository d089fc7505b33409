/** Compares only the three numbers, because a release without its tag builds as `2.2.0~950.1a2b3c4d`. */
export function isOlderRelease(version: string, than: string): boolean {
  const [own, other] = [numbersOf(version), numbersOf(than)];
  return (own.map((number, place) => number - (other[place] ?? 0)).find((gap) => gap !== 0) ?? 0) < 0;
}

const numbersOf = (version: string): number[] => version.split('.', 3).map((part) => Number.parseInt(part, 10));
