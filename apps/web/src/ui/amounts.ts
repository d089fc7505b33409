/** Writes the API's whole numbers as people type them: money from minor units, speed from kbit/s, traffic from bytes. */

/** Converts 1250 with 2 decimals to "12.5". `atLeast`: the lowest number of decimals, so 2 gives "12.50". */
export function scaledText(value: number, decimals: number, atLeast = 0): string {
  const digits = String(Math.abs(value)).padStart(decimals + 1, '0');
  const whole = digits.slice(0, digits.length - decimals);
  const fraction = digits
    .slice(digits.length - decimals)
    .replace(/0+$/, '')
    .padEnd(atLeast, '0');
  return `${value < 0 ? '-' : ''}${whole}${fraction === '' ? '' : `.${fraction}`}`;
}

export const MONEY_DECIMALS = 2;
/** Decimals when kbit/s are shown as Mbit/s. */
export const SPEED_DECIMALS = 3;
/** Decimals when bytes are shown as GB. */
export const TRAFFIC_DECIMALS = 9;
