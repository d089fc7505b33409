/** Gives seeded subscribers the notes, invoices and audit entries of some years. */

const list = (words: string): string => `(ARRAY['${words.split(' ').join("','")}'])`;
const FIRST = list('Rami Nadia René Omar Lina Hadi Maya Karim Zeina Fadi Rana Sami Dana Walid Hiba Tarek');
const LAST = list('Khoury Haddad Saab Nassar Aoun Karam Daher Saleh Issa Najjar Zein Fares Hamdan Sayegh Mansour');
const ARABIC_FIRST = list('محمد أحمد علي فاطمة زينب حسن مريم يوسف خالد سارة');
const ARABIC_LAST = list('الخوري حداد صعب نصار عون كرم ضاهر صالح عيسى النجار الزين فارس حمدان');

/** Half of them are Arabic, which takes longer to compare. */
const NOTES = `
  UPDATE subscribers SET note =
    CASE WHEN id % 2 = 0 THEN ${FIRST}[1 + id / 2 % 16] || ' ' || ${LAST}[1 + id / 7 % 15] || ', building ' || id % 90
         ELSE ${ARABIC_FIRST}[1 + id / 2 % 10] || ' ' || ${ARABIC_LAST}[1 + id / 7 % 13] || '، بناية ' || id % 90 END
    || ', 03 ' || to_char(id::bigint * 7919 % 1000000, 'FM000 000')`;

/** Over three years. Only the newest are open in numbers. */
const invoices = (count: number, subscribers: number): string => `
  INSERT INTO invoices (subscriber_id, subscriber_name, service_name, amount_minor, status, issued_at)
  SELECT id, username, 'Home 20', 1000 + n % 40 * 100,
         CASE WHEN n % 211 = 0 THEN 'cancelled' WHEN n % 53 = 0 OR n > ${String(count)} * 0.98 THEN 'open' ELSE 'paid' END,
         now() - interval '1095 days' * (1 - n::float8 / ${String(count)})
    FROM generate_series(1, ${String(count)}) AS n JOIN subscribers ON id = 1 + n::bigint * 7907 % ${String(subscribers)}
   ORDER BY n`;

/** Renewals, payments and a few removals. `former` worked only in the first year. */
const entries = (count: number, subscribers: number): string => `
  INSERT INTO audit_log (at, actor, action, entity, entity_id, changes)
  SELECT now() - interval '1095 days' * (1 - n::float8 / ${String(count)}),
         CASE WHEN n % 5 = 0 AND n < ${String(count)} / 3 THEN 'former' ELSE 'clerk' || n % 12 END, action, entity, entity_id, changes
    FROM generate_series(1, ${String(count)}) AS n, LATERAL (
      SELECT 'change', 'service', '1', '{"price_minor": [1, 2]}'::jsonb WHERE n % 20000 = 1
      UNION ALL SELECT 'remove', 'subscriber', (${String(subscribers)} + n)::text,
                       jsonb_build_object('username', jsonb_build_array('gone' || n, NULL)) WHERE n % 100 = 3
      UNION ALL SELECT 'change', 'invoice', n::text, '{"status": ["open", "paid"]}' WHERE n % 2 = 0
      UNION ALL SELECT 'change', 'subscriber', (1 + n / 2 % ${String(subscribers)})::text,
                       '{"expires_at": ["2026-01-04T10:00:00.000Z", "2026-02-04T10:00:00.000Z"]}'
                 WHERE n % 2 = 1 AND n % 100 <> 3 AND n % 20000 <> 1) AS entry (action, entity, entity_id, changes)
   ORDER BY n`;

/** Without triggers, so that the change journal stays empty, as it is for old rows. */
export function fillRecordsSql(count: number, subscribers: number): string {
  const statements = [NOTES, invoices(count, subscribers), entries(count, subscribers)];
  return ['SET session_replication_role = replica', ...statements].join(';');
}

/** Leaves the tables as they were before the indexes' migration. */
export const UNDO_INDEXES_SQL = `
  DROP INDEX subscribers_by_note, invoices_by_time, invoices_by_status, invoices_by_name, audit_log_by_time, audit_log_by_actor,
             audit_log_by_entity, audit_log_by_record, audit_log_by_name;
  DELETE FROM kysely_migration WHERE name >= '0031'`;
