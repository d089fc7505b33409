import { screen, waitFor, within } from '@testing-library/react';
import { http, HttpResponse } from 'msw';
import decodeQR from 'qr/decode.js';
import { expect, test } from 'vitest';
import { agoIso } from '../testing/node-fixtures.ts';
import { me } from '../testing/panel-fixtures.ts';
import { mayUnload, openPanel, refusal, server, serveInTests, signedInAs } from '../testing/panel.tsx';

serveInTests();

const session = { token: 't', expires_at: agoIso(-900_000), user: me('admin').user };

/** Answers for an account whose second factor the page may turn on and off. */
function accountWith(factor: { isOn: boolean }): Record<string, string>[] {
  const bodies: Record<string, string>[] = [];
  server.use(
    signedInAs('admin'),
    http.get('/api/auth/sessions', () => HttpResponse.json({ sessions: [], has_more: false })),
    http.get('/api/auth/second-factor', () =>
      HttpResponse.json({ is_on: factor.isOn, recovery_codes_left: factor.isOn ? 9 : 0 }),
    ),
    http.post('/api/auth/second-factor', async ({ request }) => {
      bodies.push((await request.json()) as Record<string, string>);
      factor.isOn = true;
      return HttpResponse.json({ ...session, recovery_codes: ['AAAA-BBBB-CCCC-DDDD', 'EEEE-FFFF-GGGG-HHHH'] });
    }),
    http.post('/api/auth/second-factor/off', async ({ request }) => {
      bodies.push((await request.json()) as Record<string, string>);
      factor.isOn = false;
      return HttpResponse.json(session);
    }),
  );
  return bodies;
}

/** Reads the drawn code as a camera would. */
function readCode(image: Element): string {
  const size = Number(image.getAttribute('viewBox')?.split(' ')[2]);
  const scale = 4;
  const width = size * scale;
  const data = new Uint8Array(width * width * 4).fill(255);
  for (const [, x, y] of image.innerHTML.matchAll(/M(\d+) (\d+)h1/g)) {
    for (let dot = 0; dot < scale * scale; dot += 1) {
      const row = Number(y) * scale + Math.floor(dot / scale);
      const place = (row * width + Number(x) * scale + (dot % scale)) * 4;
      data.fill(0, place, place + 3);
    }
  }
  return decodeQR({ width, height: width, data });
}

test('turning it on shows a code for the app, and then the recovery codes until they are saved', async () => {
  const bodies = accountWith({ isOn: false });
  const user = openPanel('/settings/account');
  await user.click(await screen.findByRole('button', { name: 'Turn on…' }));
  const dialog = within(await screen.findByRole('dialog', { name: 'Turn on the second factor' }));
  const secret = dialog.getByText(/^([A-Z2-7]{4} ?){8}$/).textContent.replaceAll(' ', '');
  expect(document.activeElement).toBe(dialog.getByLabelText('Code of the app'));
  await waitFor(() => {
    const read = readCode(dialog.getByRole('img', { name: 'QR code for the app' }));
    expect(read).toBe(`otpauth://totp/North%20Net:admin?secret=${secret}&issuer=North%20Net`);
  });
  await user.type(dialog.getByLabelText('Code of the app'), '123456');
  await user.type(dialog.getByLabelText('Present password'), 'admins-own');
  await user.click(dialog.getByRole('button', { name: 'Turn on' }));
  const codes = within(await screen.findByRole('dialog', { name: 'Save these recovery codes now' }));
  expect(bodies).toEqual([{ secret, code: '123456', current_password: 'admins-own' }]);
  expect(codes.getAllByRole('listitem').map(({ textContent }) => textContent)).toEqual([
    'AAAA-BBBB-CCCC-DDDD',
    'EEEE-FFFF-GGGG-HHHH',
  ]);
  const close = codes.getByRole<HTMLButtonElement>('button', { name: 'Close' });
  expect(close.disabled).toBe(true);
  expect(mayUnload()).toBe(false);
  await user.click(codes.getByLabelText('I have saved them'));
  expect(mayUnload()).toBe(true);
  await user.click(close);
  expect(await screen.findByText(/Recovery codes that are left: 9\./)).toBeTruthy();
});

test('turning it off needs the password and a code', async () => {
  const bodies = accountWith({ isOn: true });
  const user = openPanel('/settings/account');
  await user.click(await screen.findByRole('button', { name: 'Turn off…' }));
  const dialog = within(await screen.findByRole('dialog', { name: 'Turn off the second factor' }));
  await user.type(dialog.getByLabelText('Code of the app, or a recovery code'), 'AAAA-BBBB-CCCC-DDDD');
  await user.type(dialog.getByLabelText('Present password'), 'admins-own');
  await user.click(dialog.getByRole('button', { name: 'Turn off' }));
  expect(await screen.findByRole('button', { name: 'Turn on…' })).toBeTruthy();
  expect(bodies).toEqual([{ code: 'AAAA-BBBB-CCCC-DDDD', current_password: 'admins-own' }]);
});

test('the sign-in asks for the code only after the right password', async () => {
  let isSignedIn = false;
  server.use(
    http.get('/api/auth/me', () =>
      isSignedIn ? HttpResponse.json(me('admin')) : refusal(401, 'NOT_SIGNED_IN', 'Sign in first.'),
    ),
    http.post('/api/auth/refresh', () => refusal(401, 'NOT_SIGNED_IN', 'Sign in first.')),
    http.post('/api/auth/login', async ({ request }) => {
      const { code } = (await request.json()) as { code?: string };
      if (code === undefined || code === '') return refusal(403, 'SECOND_FACTOR_NEEDED', 'Type the code, too.');
      if (code !== '123456') return refusal(401, 'WRONG_CODE', 'The code is wrong, or was used already.');
      isSignedIn = true;
      return HttpResponse.json(session);
    }),
  );
  const user = openPanel('/settings/appearance');
  await user.type(await screen.findByLabelText('User name'), 'admin');
  await user.type(screen.getByLabelText('Password'), 'right');
  expect(screen.queryByLabelText('Code of your app')).toBeNull();
  const send = screen.getByRole('button', { name: 'Sign in' });
  await user.click(send);
  const code = await screen.findByLabelText('Code of your app');
  expect(screen.queryByText('Type the code, too.')).toBeNull();
  await user.click(send);
  expect(await screen.findByText('Type the code, too.')).toBeTruthy();
  await user.type(code, '000000');
  await user.click(send);
  expect(await screen.findByText('The code is wrong, or was used already.')).toBeTruthy();
  await user.clear(code);
  await user.type(code, '123456');
  await user.click(send);
  expect(await screen.findByRole('heading', { name: 'Settings' })).toBeTruthy();
});
