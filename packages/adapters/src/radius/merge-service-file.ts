/** Keeps an admin's lines when `pg_service.conf` is written again. It never conflicts, because members must always follow. */

/** These come from the cluster and the panel's variables. */
const MANAGED_KEYS = new Set(['host', 'hostaddr', 'port', 'dbname', 'user', 'password', 'options']);

/** Every other line that any version has generated. Such a line is no edit, so a new default replaces it. */
const GENERATED_LINES = new Set([
  'connect_timeout=3',
  'keepalives_idle=5',
  'keepalives_interval=2',
  'keepalives_count=3',
  'tcp_user_timeout=8000',
  'target_session_attrs=read-write',
  'sslmode=require',
]);

/** Returns `generated`, with the services, parameters and comments that an admin has added to or changed in `present`. */
export function mergeServiceFile(present: string, generated: string): string {
  const sections = sectionsOf(generated);
  for (const [name, lines] of sectionsOf(present)) {
    const ours = sections.get(name);
    sections.set(name, ours === undefined ? lines : mergeSection(lines, ours));
  }
  return [...sections.values()].map((lines) => `${lines.join('\n')}\n`).join('\n');
}

function mergeSection(present: readonly string[], generated: readonly string[]): string[] {
  const free = present.filter((line) => !MANAGED_KEYS.has(keyOf(line)));
  const edited = free.filter((line) => !GENERATED_LINES.has(line));
  const keys = new Set(generated.map(keyOf));
  return [
    ...generated.map((line) => edited.find((edit) => keyOf(edit) === keyOf(line)) ?? line),
    ...free.filter((line) => !keys.has(keyOf(line))),
  ];
}

function keyOf(line: string): string {
  return line.replace(/=.*/, '');
}

/** Returns the lines of each section, its heading among them. */
function sectionsOf(text: string): Map<string, string[]> {
  const sections = new Map<string, string[]>();
  let name = '';
  for (const [line] of text.matchAll(/[^ \t\r\n](?:.*[^ \t\r\n])?/g)) {
    if (line.startsWith('[')) name = line;
    sections.set(name, [...(sections.get(name) ?? []), line]);
  }
  return sections;
}
