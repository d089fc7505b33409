/** A file of new subscribers of the service "Home 20", with six columns. */
export function importFileOf(rows: number): string {
  return `username,password,service,expiry,ip,note\n${Array.from({ length: rows }, (_, index) => lineOf(index)).join('')}`;
}

function lineOf(index: number): string {
  // Names in no order, as in a real file.
  const name = (Math.imul(index, 2_654_435_761) >>> 0).toString(36);
  const address = index % 10 === 0 ? `10.${index >> 16}.${(index >> 8) & 255}.${index & 255}` : '';
  return `u.${name},secret-${index},Home 20,${1 + (index % 28)}.${1 + (index % 12)}.2035,${address},Flat ${index}\n`;
}
