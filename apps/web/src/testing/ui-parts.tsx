import { verdictLevels } from '@proxpanel/contracts/health/verdict-levels';
import type { ReactNode } from 'react';
import { VerdictCard } from '../features/cluster/verdict/verdict-card.tsx';
import { ActRow, ActRows } from '../ui/act-row.tsx';
import { Badge } from '../ui/badge.tsx';
import { Banner, Failure } from '../ui/banner.tsx';
import { Beats } from '../ui/beats.tsx';
import { Button, IconButton, ReasonedButton } from '../ui/button.tsx';
import { Card, Fact } from '../ui/card.tsx';
import { CheckList } from '../ui/check-list.tsx';
import { NameField, ReasonField } from '../ui/confirm-fields.tsx';
import { CommandLine } from '../ui/copy.tsx';
import { CheckField, Choice, SecretField, TextField } from '../ui/field.tsx';
import { Key } from '../ui/key.tsx';
import { LazyChart } from '../ui/lazy-chart.tsx';
import { Meter, ProgressBar } from '../ui/meter.tsx';
import { PhaseList } from '../ui/phase-list.tsx';
import { Skeleton, Skeletons } from '../ui/skeleton.tsx';
import { Tile, Tiles } from '../ui/tile.tsx';
import { StepFoot, StepNotes, Wizard } from '../ui/wizard.tsx';
import { verdict } from './status-fixtures.ts';

const tones = ['good', 'warn', 'bad', 'info', 'neutral'] as const;
const nothing = (): void => undefined;

/** Every component of `ui`, and the verdict at each level. A new component belongs here too. */
export function UiParts() {
  return (
    <main className="mx-auto flex max-w-250 flex-col gap-3 p-4">
      {verdictLevels.map((level) => (
        <VerdictCard key={level} verdict={verdict({ level, code: level })}>
          <Button>Rehearse</Button>
          <Button kind="primary">Promote to Main</Button>
        </VerdictCard>
      ))}
      <Controls />
      <Acts />
      <Words />
      <Charts />
      <Lists />
      <Steps />
      <Skeletons>
        <Skeleton className="h-20" />
      </Skeletons>
    </main>
  );
}

function Row({ children }: { children: ReactNode }) {
  return <div className="flex flex-wrap items-start gap-2">{children}</div>;
}

function Controls() {
  return (
    <Card title="Controls" beside={<Badge tone="good">6 of 6</Badge>}>
      <div className="flex max-w-lg flex-col gap-4">
        <Row>
          <Button kind="primary">Primary</Button>
          <Button>Plain</Button>
          <Button kind="danger">Danger</Button>
          <Button kind="quiet">Quiet</Button>
          <Button busy>Busy</Button>
          <Button compact>Compact</Button>
          <IconButton aria-label="Remove" reasons={[]}>
            ×
          </IconButton>
          <Key name="Ctrl" />
        </Row>
        <ReasonedButton reasons={['Main does not answer.']}>Not allowed</ReasonedButton>
        <TextField label="Text" hint="A hint." placeholder="10.0.0.1" />
        <ReasonField value="" onChange={nothing} />
        <NameField name="Beirut DC1" value="" onChange={nothing} />
        <TextField label="Text with a fault" error="The address is empty." />
        <SecretField label="Secret" defaultValue="0123456789abcdef" />
        <CheckField label="I have saved it" />
        <Choice name="choice" label="2 hours" explanation="Until 04:30" checked onChange={nothing} />
      </div>
    </Card>
  );
}

function Acts() {
  return (
    <Card title="Acts">
      <ActRows>
        <ActRow title="An act" act={<Button>Do it</Button>}>
          What it means.
        </ActRow>
        <ActRow title="A fact without a button">What holds now.</ActRow>
      </ActRows>
    </Card>
  );
}

function Words() {
  return (
    <Card title="Words">
      <div className="flex flex-col gap-3">
        <Row>
          {tones.map((tone) => (
            <Badge key={tone} tone={tone}>
              {tone}
            </Badge>
          ))}
        </Row>
        {tones.map((tone) => (
          <Banner key={tone} tone={tone}>
            <p>An answer to something that a person did: {tone}.</p>
          </Banner>
        ))}
        <Failure sentence="This cannot be done now." reasons={['The lag is over the limit.']} />
        <CommandLine command="pg_ctlcluster 15 main restart" />
        <dl className="grid grid-cols-2">
          <Fact label="Slot">replica_2</Fact>
          <Fact label="Term">7</Fact>
        </dl>
      </div>
    </Card>
  );
}

const times = Array.from({ length: 120 }, (_none, index) => index * 30);

function Charts() {
  const wave = times.map((time, index) => (index > 60 && index < 75 ? null : 2 + 2 * Math.sin(time / 200)));
  const chart = { times_s: times, until_s: 3_600, span_s: 3_600, heightPx: 34, minTop: 6 };
  const beats = Array.from({ length: 40 }, (_none, index) => (index === 12 ? 'late' : index === 25 ? 'missed' : 'ok'));
  return (
    <>
      <Tiles label="Tiles" more={{ address: '/ui', label: 'More' }}>
        <Tile label="With a gap" figure="0.4 s">
          <LazyChart {...chart} values={wave} limit={5} />
        </Tile>
        <Tile label="Not known" figure={null}>
          <LazyChart {...chart} values={times.map(() => null)} />
        </Tile>
        <Tile label="Heartbeats" figure="39" beside="of 40">
          <Beats beats={beats} places={48} />
        </Tile>
        <Tile label="Nothing yet" figure="0 B">
          <Beats beats={[]} places={48} />
        </Tile>
      </Tiles>
      <Card title="Meters">
        <div className="flex max-w-64 flex-col gap-2">
          {[12, 88, 97, null].map((percent) => (
            <Meter key={String(percent)} label="Disk" percent={percent} />
          ))}
          <ProgressBar label="Clone" percent={42} text="42 %" />
          <ProgressBar label="Clone" percent={null} text="estimating" />
        </div>
      </Card>
    </>
  );
}

function Lists() {
  const check = { ok: true, warning: false, detail: 'Round trip 2 ms.' };
  const step = { detail: null, took: '0.4 s' };
  return (
    <Card title="Lists">
      <CheckList
        checks={[
          { ...check, key: '1', title: 'API' },
          { ...check, key: '2', title: 'Clock', warning: true },
          {
            ...check,
            key: '3',
            title: 'Port',
            ok: false,
            fix: 'Open port 5432.',
            action: <Button compact>Again</Button>,
          },
          { ...check, key: '4', title: 'Disk', pending: 'running', detail: '' },
          { ...check, key: '5', title: 'Limits', pending: 'waiting', detail: '' },
          { ...check, key: '6', title: 'Control', pending: 'untested', detail: 'Not tested.' },
        ]}
      />
      <PhaseList
        label="Steps"
        steps={(['completed', 'running', 'failed', 'skipped', 'pending'] as const).map((state) => ({
          ...step,
          key: state,
          name: `A step that is ${state}`,
          state,
        }))}
      />
    </Card>
  );
}

function Steps() {
  return (
    <Wizard
      title="A task"
      steps={['First', 'Second', 'Third']}
      current={1}
      heading="The second step"
      lead="What it is about."
    >
      <TextField label="Text" hint="A hint." />
      <StepNotes happens="This happens." takes="A few seconds." back="There is nothing to undo." />
      <StepFoot back={<Button>Back</Button>}>
        <Button kind="primary">Next</Button>
      </StepFoot>
    </Wizard>
  );
}
