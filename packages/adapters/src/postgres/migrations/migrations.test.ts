import { createHash } from 'node:crypto';
import { DummyDriver, Kysely, PostgresAdapter, PostgresIntrospector, PostgresQueryCompiler } from 'kysely';
import type { Migration } from 'kysely/migration';
import { expect, test } from 'vitest';
import { migrations } from './migrations.ts';

/**
 * The statements of each migration, as SHA-256. Databases of customers have run these statements, so they never change. Only
 * add a line for a new migration. (The first three are those of commit 8b26606.)
 */
const frozen: Readonly<Record<string, string>> = {
  '0001_cluster': 'e98741ea88a3c5dfb056f36a58cea18dbe09eacb10fa94840081563f9dd94650',
  '0002_panel': '9a7daf9ecdc8eed4fc75d8a097683d8bdaf8b67da1351a39a67f0f717df7ddd5',
  '0003_business': '64e0786e90fa2d1708f38cb3e18570003a36716114ab368f2216d7e637d7e747',
  '0004_inactive_of_reseller': 'c17c1b6f265b80641175fad181f64b48262c6e93d3d3ed82bc011a96fcf46dbb',
  '0005_members': '12387fe77c87b01778c0e199c543a2dc9accc02446a7951d45eeec0be6798cef',
  '0006_checklists': '3aaca72e5256c94427b6ca262cc3cd90f644fd4e17356ffcf3b4a1e45d5e3197',
  '0007_reseller_counts': 'd0d5e41e73a279319e47429eb7b9c431d367afcd716a7285076ac44428094254',
  '0008_end_of_sessions': '8ad87420d557e2c297d3563477be9a31d89a982f01f3b276727065a5a4584b50',
  '0009_viewers': '6cb1a32af06761f8fc6a80fb153cde99eaa3ad23db9ae9b9e98f8660de98c838',
  '0010_sign_ins': 'a822cd18b5d47a76dbbafc3240b0b4c99115af52a22c498cdec0267580c8e7b5',
  '0011_second_factor': '5b9cfb859258e927389381e064295d7057d687251822ee4a82b315c369280691',
  '0012_radius': '315c8cb9809b02e2bc3615fcd6ad2eb945b81a7a87a9284d049627f273aae484',
  '0013_audit_address': 'a69c9ded13825c052a22cede54ab456535a9c09cdee3d21d108eb44ee6535422',
  '0014_added_rows': '3729b77ff7382b39401932bafc718ec0dbd50d166baafbefa1149fca0ef3b24c',
  '0015_lost_stops': 'eb38fcdcf021bde1251c50f16fbb6909da77d6016dd1ebdf8739d9da6bd2293e',
  '0016_radius_settings': '38a408c8daf0da1d32110670e12ae64dc7cc83a1831987999af507ff34c6a29a',
  '0017_notification_targets': '49b0dc48dcc0e61a7c8bebd6ec4faf367f3e1011b87317a8867d93fe1d863e19',
  '0018_api_tokens': '6a009d5f350cbca33030b37818cb6b064a14e0f0bb35f393a589b65dea0cbab1',
  '0019_idempotency_keys': 'c907fcea29d970a4d224aa737b883e19e075c04a92e4861b5cecb379f2995f93',
  '0020_fixed_ip': '9cbb8796e1cb59599c33e90b83d2341a58b670ed48aa556d4ebdf838fb0d6df6',
  '0021_radius_spellings': '1977620f968d99cfb8a2015107ba53f2031cbe975c3a9bed30b2983df1268529',
  '0022_reseller_moves': '2001c0153498be1d97dea897d950c86caed5347829b039003fe160b83335c57f',
  '0023_subscriber_edits': 'a3afb106bd4efc8c839e8f4ec55e32dbb94ded785c92b61396624e6adb6a19bc',
  '0024_retention': '27274b56442dfe97fa1c9956242c7198394485f2c8f739a271930eff12faf905',
  '0025_sessions': '00720dafaff630adcf75ee80311e5f29c55e0d35664aacd003830fa9b54fae7d',
  '0026_coa': 'f760481ceb25bd5923d1ddbbe88c18324eafdba9434191f7d180a0423c40c96f',
  '0027_settled_rows': 'a9c6bc466b777cd7ebacf05c770f64821c9d0b6d90a7a530273c42977d6a627f',
  '0028_journal': '74c0d19cdf5cc511160735673a0c97d88ad66d4c25e64bf1c411e515c9269e4f',
  '0029_session_subscribers': 'b78111d74f247aa4550460f28ca0c734fdc82590c05bde366e226f1dc2926e91',
  '0030_invoice_service': '486e49bfb91fb1e04212ad433840306bbbbf7f5c35adecb26199f148d24b40dd',
  '0031_note_index': '3067da22dba16658b0ae988f049dbabe9b5e7548048a4737b1bcad9afd702571',
  '0032_invoice_indexes': '698184bf140a8a2f2cf85a3d9be190a955e4d29ec88e7f60bdbe5e70868e1075',
  '0033_audit_indexes': 'dacbdc05a2ed925b23a2277d04023a40366b000e801d92cde4b0844419271176',
  '0034_radius_functions': 'faeefc7b7161aaf131438bb862999ddcbca935dec9165b55ad087069771a61c7',
  '0035_ambiguous_dates': '7498840c50b2218bdf88d4ab9a9fbfb006f403751efbeb0ac6c467a7d64f3beb',
  '0036_chosen_time_zone': 'eabe62aed4c49b226f036cd05f433bb4a686fb41a58987be3c23956771b6bb27',
  '0037_journal_passwords': '27fb625e3bb6d2f1c145de2b012362e32ff35a1319e0bf225a1c59b2cb934f8a',
  '0038_currency': 'b6c44edcabf761c9f682511a2071f28fac09668c90b4e3c14ffcfc33a521bfd5',
};

async function hashOf(migration: Migration): Promise<string> {
  const hash = createHash('sha256');
  const db = new Kysely<unknown>({
    dialect: {
      createAdapter: () => new PostgresAdapter(),
      createDriver: () => new DummyDriver(),
      createIntrospector: (kysely) => new PostgresIntrospector(kysely),
      createQueryCompiler: () => new PostgresQueryCompiler(),
    },
    log: ({ query }) => void hash.update(`${query.sql}\0`),
  });
  await migration.up(db);
  return hash.digest('hex');
}

test.each([...new Set([...Object.keys(frozen), ...Object.keys(migrations)])])(
  '%s is what databases have run',
  async (name) => {
    const migration = migrations[name];
    const hash = migration === undefined ? null : await hashOf(migration);
    expect(hash, `${name} was edited or is new. Restore a released one, and write a new migration.`).toBe(frozen[name]);
  },
);
