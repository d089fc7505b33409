import { t } from '@lingui/core/macro';
import type { BandwidthRule } from '@proxpanel/contracts/panel/records';
import type { Service } from '@proxpanel/contracts/panel/services';
import { notLoaded } from '../../../api/not-loaded.ts';
import { useApiQuery } from '../../../api/use-api-query.ts';
import { useWrites } from '../../../api/writes.ts';
import { Badge } from '../../../ui/badge.tsx';
import { Card } from '../../../ui/card.tsx';
import { speedText } from '../../../ui/format.ts';
import { NotLoaded } from '../../../ui/loaded.tsx';
import { WriteButton } from '../../../ui/write-button.tsx';
import { WhenSpeedsApply } from '../when-it-applies.tsx';
import type { OpenDialog } from './open-dialog.ts';
import { OverlapNote } from './overlap-note.tsx';

interface RuleListProps {
  services: readonly Service[];
  onOpen: (dialog: OpenDialog) => void;
}

/** Lists the bandwidth rules of each service. */
export function RuleList({ services, onOpen }: RuleListProps) {
  const rules = useApiQuery('listBandwidthRules');
  return (
    <Card title={t`Bandwidth rules`}>
      {rules.data === undefined ? (
        <NotLoaded {...notLoaded(rules)} />
      ) : (
        <ul aria-label={t`Services and their rules`} className="flex flex-col divide-y divide-line">
          {services.map((service) => (
            <RulesOfService
              key={service.id}
              service={service}
              rules={rules.data.rules.filter((rule) => rule.service_id === service.id)}
              onOpen={onOpen}
            />
          ))}
        </ul>
      )}
      <div className="mt-3 flex flex-col gap-1">
        <OverlapNote />
        <WhenSpeedsApply />
      </div>
    </Card>
  );
}

interface RulesOfServiceProps {
  service: Service;
  rules: readonly BandwidthRule[];
  onOpen: (dialog: OpenDialog) => void;
}

function RulesOfService({ service, rules, onOpen }: RulesOfServiceProps) {
  const { reasons } = useWrites();
  return (
    <li className="py-3 first:pt-0 last:pb-0">
      <div className="flex flex-wrap items-center justify-between gap-2">
        <h3 className="font-medium wrap-anywhere">
          <bdi>{service.name}</bdi>
        </h3>
        <WriteButton
          compact
          reasons={reasons}
          onClick={() => {
            onOpen({ kind: 'rule', service, rule: null });
          }}
        >
          {t`Add rule`} <span className="sr-only">{t`to ${{ name: service.name }}`}</span>
        </WriteButton>
      </div>
      {rules.length === 0 ? (
        <p className="text-sm text-muted">{t`The same speeds all day.`}</p>
      ) : (
        <ul aria-label={t`Rules of ${{ name: service.name }}`} className="mt-2 flex flex-col gap-2">
          {rules.map((rule) => (
            <RuleLine key={rule.id} service={service} rule={rule} onOpen={onOpen} />
          ))}
        </ul>
      )}
    </li>
  );
}

function RuleLine({
  service,
  rule,
  onOpen,
}: {
  service: Service;
  rule: BandwidthRule;
  onOpen: RuleListProps['onOpen'];
}) {
  const { reasons } = useWrites();
  return (
    <li className="flex flex-wrap items-center gap-x-4 gap-y-1">
      <span dir="ltr" className="font-mono text-sm whitespace-nowrap">
        {rule.from_time}–{rule.to_time}
      </span>
      <span className="min-w-48 flex-1 wrap-anywhere">
        <bdi>{rule.name}</bdi>: {speedText(rule.download_kbps)} / {speedText(rule.upload_kbps)}{' '}
        {rule.is_active ? null : <Badge>{t`off`}</Badge>}
      </span>
      <span className="inline-flex gap-2">
        <WriteButton
          compact
          reasons={reasons}
          onClick={() => {
            onOpen({ kind: 'rule', service, rule });
          }}
        >
          {t`Edit`} <bdi className="sr-only">{rule.name}</bdi>
        </WriteButton>
        <WriteButton
          compact
          reasons={reasons}
          onClick={() => {
            onOpen({ kind: 'remove_rule', rule });
          }}
        >
          {t`Remove`} <bdi className="sr-only">{rule.name}</bdi>
        </WriteButton>
      </span>
    </li>
  );
}
