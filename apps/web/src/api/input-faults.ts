/**
 * What the schemas of the contracts say about typed input, for a page that is not in English. The server and the command line
 * use the same schemas, so their messages are in English.
 */
import { msg, t } from '@lingui/core/macro';
import { zodResolver } from '@hookform/resolvers/zod';
import { i18n, type MessageDescriptor } from '@lingui/core';
import type { FieldValues, Resolver } from 'react-hook-form';
import type { z } from 'zod';
import { language, leftToRight } from '../stores/language.ts';

const sentences: Readonly<Record<string, MessageDescriptor>> = {
  'The user name is empty.': msg`The user name is empty.`,
  'The user name is too long.': msg`The user name is too long.`,
  'The user name may have at most 64 characters.': msg`The user name may have at most 64 characters.`,
  'The user name may hold only Latin letters, digits and . _ @ -': msg`The user name may hold only Latin letters, digits and . _ @ -`,
  'The user name may hold only Latin letters, digits and . _ @ : + -': msg`The user name may hold only Latin letters, digits and . _ @ : + -`,
  'The user name may not be . or ..': msg`The user name may not be . or ..`,
  'The password is empty.': msg`The password is empty.`,
  'The password is too long.': msg`The password is too long.`,
  'The password must have at least 8 characters.': msg`The password must have at least 8 characters.`,
  'The password may have at most 128 characters.': msg`The password may have at most 128 characters.`,
  'The password may have at most 1000 characters.': msg`The password may have at most 1000 characters.`,
  'The password may hold only printable ASCII characters: routers send no others alike.': msg`The password may hold only printable ASCII characters: routers send no others alike.`,
  'The code is empty.': msg`The code is empty.`,
  'The code is too long.': msg`The code is too long.`,
  'The secret must be 32 letters and digits in base32.': msg`The secret must be 32 letters and digits in base32.`,
  'The name is empty.': msg`The name is empty.`,
  'The name may have at most 100 characters.': msg`The name may have at most 100 characters.`,
  'The name must be one line without control characters.': msg`The name must be one line without control characters.`,
  'The name may have at most 64 characters.': msg`The name may have at most 64 characters.`,
  'Choose at least one scope.': msg`Choose at least one scope.`,
  'A token lasts from 1 to 1825 whole days.': msg`A token lasts from 1 to 1825 whole days.`,
  'The company is empty.': msg`The company is empty.`,
  'The company may have at most 100 characters.': msg`The company may have at most 100 characters.`,
  'The company must be one line without control characters.': msg`The company must be one line without control characters.`,
  'A currency is three capital letters, such as EUR.': msg`A currency is three capital letters, such as EUR.`,
  'The time zone is empty.': msg`The time zone is empty.`,
  'The time zone may have at most 100 characters.': msg`The time zone may have at most 100 characters.`,
  'The time zone must be one line without control characters.': msg`The time zone must be one line without control characters.`,
  'The interval is 60 to 86400 seconds.': msg`The interval is 60 to 86400 seconds.`,
  'Keep rows for 90 to 36500 days.': msg`Keep rows for 90 to 36500 days.`,
  'At most 100 accounts may log in to routers.': msg`At most 100 accounts may log in to routers.`,
  'The contact may have at most 200 characters.': msg`The contact may have at most 200 characters.`,
  'The note may have at most 1000 characters.': msg`The note may have at most 1000 characters.`,
  'The address is missing.': msg`The address is missing.`,
  'A fixed IP address looks like 10.20.0.15.': msg`A fixed IP address looks like 10.20.0.15.`,
  'The address is reserved: routers give it to no subscriber.': msg`The address is reserved: routers give it to no subscriber.`,
  'The address is empty.': msg`The address is empty.`,
  'The address may have at most 255 characters.': msg`The address may have at most 255 characters.`,
  'The address must not contain white space.': msg`The address must not contain white space.`,
  'The address must be an IP address or a network such as 10.0.0.0/24.': msg`The address must be an IP address or a network such as 10.0.0.0/24.`,
  'The address for Disconnect and CoA must be one IP address.': msg`The address for Disconnect and CoA must be one IP address.`,
  'The secret must have at least 8 characters.': msg`The secret must have at least 8 characters.`,
  'The secret may have at most 128 characters.': msg`The secret may have at most 128 characters.`,
  "The secret may hold only printable ASCII characters without spaces, ' and \\.": msg`The secret may hold only printable ASCII characters without spaces, ' and \\.`,
  'A speed is at least 1 kbit/s.': msg`A speed is at least 1 kbit/s.`,
  'A speed is at most 100 Gbit/s.': msg`A speed is at most 100 Gbit/s.`,
  'The reset day is from 1 to 28.': msg`The reset day is from 1 to 28.`,
  'The reset day is from 1 to 28, because February has no more days.': msg`The reset day is from 1 to 28, because February has no more days.`,
  'A price is not negative.': msg`A price is not negative.`,
  'The price is too high.': msg`The price is too high.`,
  'The amount is zero.': msg`The amount is zero.`,
  'The limit is at least 1.': msg`The limit is at least 1.`,
  'The limit is at most 1000.': msg`The limit is at most 1000.`,
  'The validity is at least 1.': msg`The validity is at least 1.`,
  'The validity is at most 1000.': msg`The validity is at most 1000.`,
  'The pool may have at most 64 characters.': msg`The pool may have at most 64 characters.`,
  'The pool may hold only Latin letters, digits and . _ -': msg`The pool may hold only Latin letters, digits and . _ -`,
  'The time must be in the years 1 to 9999.': msg`The time must be in the years 1 to 9999.`,
  'A time looks like 08:30.': msg`A time looks like 08:30.`,
  'The display name is empty.': msg`The display name is empty.`,
  'The display name may have at most 100 characters.': msg`The display name may have at most 100 characters.`,
  'The display name must be one line without control characters.': msg`The display name must be one line without control characters.`,
  // zod says this if a text is no address of any kind.
  'Invalid IPv4 address': msg`The address must be an IP address or a network such as 10.0.0.0/24.`,
  'The cluster secret is missing.': msg`The cluster secret is missing.`,
  'The cluster secret may hold only the characters 0–9 and a–f; this one holds others.': msg`The cluster secret may hold only the characters 0–9 and a–f; this one holds others.`,
  'A witness is an IP address, such as 192.0.2.1.': msg`A witness is an IP address, such as 192.0.2.1.`,
  'A witness must be another machine.': msg`A witness must be another machine.`,
  'At most 8 witnesses.': msg`At most 8 witnesses.`,
  'At least 200 ms.': msg`At least 200 ms.`,
  'At most one hour.': msg`At most one hour.`,
  'The reason may have at most 500 characters.': msg`The reason may have at most 500 characters.`,
  'Say why this is skipped.': msg`Say why this is skipped.`,
  'A URL looks like https://example.com/path.': msg`A URL looks like https://example.com/path.`,
  'An e-mail address looks like noc@example.com.': msg`An e-mail address looks like noc@example.com.`,
  'A chat ID looks like -1001234567890 or @channel.': msg`A chat ID looks like -1001234567890 or @channel.`,
  'A bot token looks like 123456:ABC-def.': msg`A bot token looks like 123456:ABC-def.`,
  'A signing secret is whsec_ and at least 24 bytes in base64.': msg`A signing secret is whsec_ and at least 24 bytes in base64.`,
  'The name is missing.': msg`The name is missing.`,
  'Type only the name, such as panel.example.net.': msg`Type only the name, such as panel.example.net.`,
};

/** Returns the message in the language of the page. The page's own messages are translated already, and stay as they are. */
export function translatedInputFault(message: string): string {
  if (language() === 'en' || /\p{Script=Arabic}/u.test(message)) return message;
  const known = sentences[message];
  if (known !== undefined) return i18n._(known);
  const length = /^The cluster secret must be exactly 64 .* has (\d+)\.$/.exec(message)?.[1];
  if (length !== undefined) {
    return t`The cluster secret must be exactly 64 hexadecimal characters; this one has ${length}.`;
  }
  return `${t`This cannot be accepted.`} (${leftToRight(message)})`;
}

/** Checks a form with a schema, like `zodResolver`, with messages in the language of the page. */
export function inputResolver<Values extends FieldValues, Body>(
  schema: z.ZodType<Body, Values>,
): Resolver<Values, unknown, Body> {
  const resolve = zodResolver(schema);
  return async (values, context, options) => {
    const result = await resolve(values, context, options);
    for (const fault of Object.values(result.errors)) {
      if (typeof fault?.message === 'string') fault.message = translatedInputFault(fault.message);
    }
    return result;
  };
}
