/** Files for the import of subscribers. After a change here, run `record.ts --imports` (CONTRIBUTING.md#compatibility). */
import type { ImportOptions } from '@proxpanel/contracts/panel/subscriber-import';

export interface ImportFile {
  readonly text: string;
  readonly options?: Partial<ImportOptions> | undefined;
  /** The releases that misread the file, and how. Today's result is then that of the other releases. */
  readonly wrongIn?: readonly [releases: readonly string[], fault: string];
}

const plain = (text: string): ImportFile => ({ text });
const chosenState = (heading: string): ImportFile => ({
  text: `user,"${heading}"\na,1\nb,0`,
  options: { is_active_column: '2' },
});
const wrongIn = (release: string | string[], fault: string, files: readonly ImportFile[]): ImportFile[] =>
  files.map((file) => ({ ...file, wrongIn: [[release].flat(), fault] }));

export const IMPORT_FILES: readonly ImportFile[] = [
  ...[
    'username,password,service_name,reseller_name,expires_at,is_active,fixed_ip,note\na,x,Home 20,north,2027-01-31,no,100.64.0.7,"two\nlines"\nb,,,,,,,',
    '\ufeffCustomers\r\n\r\nLogin;Secret;Plan;Valid until\r\na; x ;home  20;13/04/2027\r\nb;="007";NULL;03/04/2027 5:30 PM\r\n',
    'اسم المستخدم\tكلمة المرور\tتاريخ الانتهاء\tالحالة\na\tx\t٢٠٢٧-٠١-٣١\tنعم',
    'user | pass | comment\na | x | 5" dish\nuser | pass | comment\nb | y',
    'PPP User,PPP Password\na,x',
    'Customers\nuser,disabled\na,yes',
    '/ppp secret\nadd name=a password="x y" profile="Home 20" disabled=yes\nadd name=b remote-address=100.64.0.7',
    // Headings that only look like a field.
    'user,Block,Street\na,C,12',
    'user,status,Block\na,active,1',
    'user,Activated\na,2026-03-01',
    'user,User Status\na,Online\nb,Offline',
    'user,حالة\na,متصل',
    'user,Activated,Suspended\na,2026-03-01,2026-04-01',
    'user,status,Locked\na,active,1\nb,active,3',
    'user,Expire Time\na,10:00',
    'user,Blocked,Suspended\na,,',
    'user,Exp\na,5 years',
    'user,Remote IP\na,dynamic',
    'user,note,الملاحظات\na,one,two',
    'login,State,Kind\na,blocked,dealer',
    'user,plan\na,باقة a',
    'user,Block\na,F\nb,G',
    'user,Block\na,0\nb,1\nc,2',
    'user,Block\na,North\nb,No. 5',
    'user,status,User Status\na,active,inactive',
    'user,IPv4\na,10.0.0.0/24',
    'user,IPv4\na,10.0.0.1\nb,10.0.0.1',
    'user,IPv4\na,10.0.0.1\nb',
    'user,IPv4\na,',
  ].map(plain),
  {
    text: 'a,x,03/04/2027',
    options: { header_row: 0, username_column: '1', expires_at_column: '3', date_order: 'mdy' },
  },
  ...['State', 'State (1=active, 0=disabled)', 'Active (0=disabled)', 'Active/Inactive (0/1)'].map(chosenState),
  ...wrongIn('0334a928', 'an address made subscribers inactive', [plain('user,Block,Street\na,1,12')]),
  ...wrongIn('0334a928', 'a subscriber was taken for the header', [plain('login,State\nuser,blocked\nb,ok')]),
  ...wrongIn('0334a928', 'another column than the chosen one was read', [
    { text: 'اسم,الاسم\na,b', options: { username_column: 'الاسم' } },
  ]),
  ...wrongIn(
    '0334a928',
    'the states were inverted',
    [
      'State (0=disabled)',
      'State (0 = disabled, 1 = enabled)',
      'State [0: not active]',
      'State (0 blocked)',
      'State (disabled=0)',
      'State, 0 means suspended',
      'State (N - blocked)',
      'Disabled/Enabled (0/1)',
      'Never blocked',
      'Paid (else blocked)',
      'الوضع (٠=معطل)',
    ].map(chosenState),
  ),
  ...wrongIn('ff7b3c7b', 'disabled subscribers became active', [
    ...['user,Disabled\na,yes\nb,no\nc,NULL', 'user,User Status\na,blocked', 'user,Blocked,Suspended\na,no,yes'].map(
      plain,
    ),
    ...['Disabled', 'Block', 'State (1=disabled)', 'Disabled: 0=no, 1=yes', 'Disabled (0/1)'].map(chosenState),
  ]),
  ...wrongIn(
    ['ff7b3c7b', '4f359799'],
    'blocked subscribers became active',
    [
      'user,Account Status\na,active\nb,suspended\nc,expired',
      'user,Blocked\na,no\nb,yes\nc,yes (debt)',
      'user,status,Blocked\na,active,yes\nb,active,yes (debt)',
      'user,Block\na,no\nb,yes',
      'user,Block\na,0\nb,1',
    ].map(plain),
  ),
  ...wrongIn('4f359799', 'the states were inverted', [chosenState('Status (1/0 = active/blocked)')]),
  ...wrongIn(
    'ff7b3c7b',
    'a field was left out',
    [
      'user,User Password,Plan Name,Expire Date,Remote IP\na,x,Home 20,2027-01-31,100.64.0.7',
      'user,Expire Date\na,soon\nb,2027-01-31',
      'user,Expire Date\na,31/02/2027',
      'user,Expire Date\na,2027-01-31\nb',
      'user,Plan Name\na,Unknown',
      'user,IPv4,Remote IP\na,10.0.0.1,10.0.0.2',
    ].map(plain),
  ),
  ...wrongIn(
    'ff7b3c7b',
    'a suspicious value was stored',
    ['user,pass\na,#NAME?', 'user,expiry\na,22/08/1448', 'user,expiry\na,27/01/15', 'user,pass\na,x\nTotal,1'].map(
      plain,
    ),
  ),
];
