/**
 * The checklist after a failover (docs/failover.md#after-a-failover): what must work again, and what already does. The panel
 * checks most lines itself. A person ticks off the lines that no server can check.
 */
import type { Reason } from '@proxpanel/contracts/primitives';
import { inTurn, say, type Phrase, type Sentence } from '@proxpanel/contracts/messages/say';

export interface AfterFailoverFacts {
  /** The address of the server that is main now. */
  readonly address: string;
  /** `allowed`: this server's panel accepts writes. `tookWriteAt`: a time at which this server's database took a write. */
  readonly writes: Sentence & { readonly allowed: boolean; readonly tookWriteAt: string };
  readonly redis: Sentence & { readonly isMain: boolean };
  /** null: the old main is not known, or it has left the cluster. */
  readonly oldMain: OldMainFacts | null;
  /**
   * True if this server has the same logo and sign-in image as the old main had when it was last heard. null: not known.
   */
  readonly hasSameImages: boolean | null;
  /** True if the cluster has ever had a backup. Otherwise there is none to resume. */
  readonly hadBackups: boolean;
  /** The first backup since the failover. null: none is known. */
  readonly backup: { readonly tool: string; readonly server: string } | null;
  /** True if `proxpanel-backup` is scheduled on this server. */
  readonly isBackupScheduled: boolean;
  /** The command that makes such a backup now, or else the one with which the admin's own script reports its backup. */
  readonly backupCommand: string;
  /** null: nobody has typed the panel's name yet, or the name needs no more checks. */
  readonly name: PanelNameFacts | null;
  /** null: this server does not answer https, or its certificate needs no more checks. */
  readonly certificate: CertificateFacts | null;
  /** The routers that the panel knows. null: they need no more checks. */
  readonly routers: readonly RouterFacts[] | null;
}

export interface OldMainFacts {
  readonly name: string;
  /**
   * `returned`: the old main answers. It does not follow this server yet, and is not known to have diverged. `main`: the old
   * main is main again.
   */
  readonly state: 'silent' | 'returned' | 'copying' | 'diverged' | 'follows' | 'main';
  /** When the old main was last heard. null: it answers now, or the time is not known. */
  readonly heardAt: string | null;
  /** How many rows of the old main's list the new main still lacks. */
  readonly keptRows: number;
}

export interface PanelNameFacts {
  readonly name: string;
  readonly addresses: readonly string[];
  /** Why DNS gives no address for the name. null: DNS gives one. */
  readonly fault: string | null;
  /** The name of the other cluster server that has one of these addresses. null: no other server has one. */
  readonly server: string | null;
  /** True if a load balancer has these addresses, and passes requests on to this server. */
  readonly isPassedOn: boolean;
}

export interface CertificateFacts {
  readonly daysLeft: number;
  /** It should have been renewed by now. */
  readonly isDue: boolean;
  /** The name of the panel, and whether the certificate is for it. null: nobody has typed the name yet. */
  readonly name: string | null;
  readonly isForName: boolean | null;
}

export interface RouterFacts {
  readonly id: number;
  readonly name: string;
  /** The command that a person pastes into the router, if it has a single RADIUS entry. */
  readonly command: string;
  /**
   * Time of the router's newest accounting record at the panel's first check. Only a later record proves that the router
   * sends requests again.
   */
  readonly countedFrom: string | null;
  readonly hasAsked: boolean;
  /** True if no other server can have received the later record. */
  readonly isCertainlyHere: boolean;
}

type Params = Readonly<Record<string, string | number | null>>;

/** What the panel found about one line of the list. */
export interface FoundLine extends Reason {
  readonly key: string;
  readonly kind: string;
  readonly name: string | null;
  readonly params: Params;
  readonly command: string | null;
  readonly isDone: boolean;
  /** True if a person may tick this line off, because the server cannot check it with certainty. */
  readonly isByHand: boolean;
}

/**
 * Returns the lines in the order of the page. Leaves out each line that does not apply to this cluster.
 */
export function evaluateAfterFailover(facts: AfterFailoverFacts): FoundLine[] {
  return [
    evaluateWrites(facts),
    evaluateRedis(facts),
    evaluateName(facts),
    ...(facts.certificate === null ? [] : [evaluateCertificate(facts.certificate)]),
    ...evaluateRouters(facts),
    ...(facts.hasSameImages === null ? [] : [evaluateImages(facts.hasSameImages, facts.oldMain)]),
    ...(facts.oldMain === null ? [] : [evaluateOldMain(facts.oldMain)]),
    ...(facts.oldMain === null || facts.oldMain.keptRows === 0 ? [] : [evaluateKeptRows(facts.oldMain)]),
    ...(facts.hadBackups ? [evaluateBackup(facts)] : []),
    byPerson('tell', say('Send them the summary.')),
  ];
}

type Parts = Pick<FoundLine, 'kind' | 'code' | 'isDone'> & Partial<Omit<FoundLine, 'sentence' | 'said'>>;

function line(found: Phrase, parts: Parts): FoundLine {
  return { key: parts.kind, name: null, params: {}, command: null, isByHand: false, ...parts, ...inTurn(found) };
}

function byPerson(kind: string, question: Sentence): FoundLine {
  return line(question, { kind, code: 'by_hand', isDone: false, isByHand: true });
}

function evaluateBackup({ backup, isBackupScheduled, backupCommand: command }: AfterFailoverFacts): FoundLine {
  if (backup === null) {
    const question = isBackupScheduled
      ? say('No backup since the failover. Wait for the next scheduled one, or run this on the new main:')
      : say('No backup since the failover. Run your backup script on the new main, and end it with:');
    return { ...byPerson('backup', question), command };
  }
  const { tool, server } = backup;
  const proof = say('{tool} has made a backup on "{server}" since the failover.', { tool, server });
  return line(proof, { kind: 'backup', code: 'made', params: { tool, server }, isDone: true });
}

function evaluateWrites({ writes }: AfterFailoverFacts): FoundLine {
  const { allowed, tookWriteAt: at } = writes;
  if (!allowed) return line(writes, { kind: 'writes', code: 'refused', isDone: false });
  const proof = say('The database took a write at {at}.', { at });
  return line(proof, { kind: 'writes', code: 'accepted', params: { at }, isDone: true });
}

function evaluateRedis({ redis }: AfterFailoverFacts): FoundLine {
  const { isMain } = redis;
  return line(redis, { kind: 'redis', code: isMain ? 'main' : 'not_main', isDone: isMain });
}

function evaluateOldMain({ name, state, heardAt }: OldMainFacts): FoundLine {
  const sentences: Readonly<Record<OldMainFacts['state'], Sentence>> = {
    silent:
      heardAt === null
        ? say('Silent. It returns read-only.')
        : say('Silent since {heard_at}. It returns read-only.', {
            heard_at: heardAt,
          }),
    returned: say('It is back, read-only, and being compared with the new main.'),
    copying: say('It copies the database of the new main.'),
    diverged: say('It is back and read-only, and must rejoin.'),
    follows: say('It follows the new main.'),
    main: say('It is main again.'),
  };
  const isDone = state === 'follows' || state === 'main';
  return line(sentences[state], { kind: 'old_main', name, code: state, params: { heard_at: heardAt }, isDone });
}

/** Only a person knows whether these rows are needed. */
function evaluateKeptRows({ name, keptRows: rows }: OldMainFacts): FoundLine {
  const found = say(
    rows === 1 ? 'The new main lacks one row of {name}.' : 'The new main lacks {rows} rows of {name}.',
    { name, rows },
  );
  return line(found, { kind: 'kept_rows', name, code: 'listed', params: { rows }, isDone: false, isByHand: true });
}

function evaluateImages(isSame: boolean, oldMain: OldMainFacts | null): FoundLine {
  const parts = { kind: 'uploads', code: isSame ? 'same' : 'differs', isDone: isSame, isByHand: true };
  if (oldMain === null) {
    const found = say(
      isSame
        ? 'The new main has the images that the old main had.'
        : 'The old main had another logo or sign-in image when it was last heard. Look at Settings → Branding.',
    );
    return line(found, parts);
  }
  const found = say(
    isSame
      ? 'The new main has the images that {name} had.'
      : '{name} had another logo or sign-in image when it was last heard. Look at Settings → Branding.',
    oldMain,
  );
  return line(found, parts);
}

function evaluateName({ name: facts, address }: AfterFailoverFacts): FoundLine {
  const found = (code: string, sentence: Sentence, isDone = false): FoundLine =>
    line(sentence, { kind: 'dns', name: facts?.name ?? null, code, isDone, isByHand: true, params: { address } });
  if (facts === null)
    return found(
      'no_name',
      say('Point the panel’s host name at {address}. Enter the name to have it checked.', { address }),
    );
  const { name, addresses, fault, server, isPassedOn } = facts;
  if (fault !== null) return found('unresolved', inTurn(say('{name} leads nowhere:', { name }), fault));
  const there = addresses.join(', ');
  if (addresses.includes(address)) {
    return found('leads_here', say('{name} leads to {there}, which is the new main.', { name, there }), true);
  }
  if (isPassedOn) {
    const passedOn = say('{name} leads to {there}, which passes requests on to the new main.', { name, there });
    return found('passed_on', passedOn, true);
  }
  const elsewhere =
    server === null
      ? say('{name} leads to {there}, and the new main is {address}.', { name, there, address })
      : say('{name} leads to {there} ({server}), and the new main is {address}.', { name, there, server, address });
  return found('leads_elsewhere', elsewhere);
}

function evaluateCertificate({ daysLeft, isDue, name, isForName }: CertificateFacts): FoundLine {
  const params = { days_left: daysLeft };
  const found = (code: string, sentence: Sentence, isDone = false): FoundLine =>
    line(sentence, { kind: 'certificate', code, isDone, isByHand: true, params });
  if (isForName === false) {
    const wrong =
      name === null
        ? say("The new main's certificate is not for this name.")
        : say("The new main's certificate is not for {name}.", { name });
    return found('other_name', wrong);
  }
  if (daysLeft < 0) return found('ended', say("The new main's certificate has ended."));
  if (isDue) {
    return found(
      'ends_soon',
      say(daysLeft === 1 ? 'Only {days_left} day left.' : 'Only {days_left} days left.', params),
    );
  }
  const whole =
    isForName === true && name !== null
      ? say('For {name}, {days_left} days left.', { name, ...params })
      : say('{days_left} days left.', params);
  return found('good', whole, true);
}

function evaluateRouters({ routers, oldMain }: AfterFailoverFacts): FoundLine[] {
  if (routers === null) return [];
  // Every member answers routers, but an old main that does not follow knows no new subscribers.
  const isOldMainCurrent = oldMain?.state === 'follows' || oldMain?.state === 'main';
  return routers.map((router) => evaluateRouter(router, isOldMainCurrent));
}

function evaluateRouter(router: RouterFacts, isOldMainCurrent: boolean): FoundLine {
  const { id, name, command, countedFrom, hasAsked, isCertainlyHere } = router;
  const found = (code: string, sentence: Sentence, isDone = false): FoundLine => ({
    ...line(sentence, { kind: 'router', name, code, isDone, isByHand: true, command }),
    key: `router:${String(id)}`,
    params: { counted_from: countedFrom },
  });
  // The command overwrites all of a router's entries, and with them its fallback.
  const label = say('Only if it has a single RADIUS entry, paste this line:');
  if (!hasAsked) return found('not_heard', inTurn(say('No accounting since the failover.'), label));
  if (isCertainlyHere) return found('asks_here', say('Its accounting comes to the new main.'), true);
  if (isOldMainCurrent) return found('asks_one', say('Its accounting comes to a member of the cluster.'), true);
  const doubt = say('Its accounting comes, and another server may have taken it. Look at the router.');
  return found('asks_one', inTurn(doubt, label));
}
