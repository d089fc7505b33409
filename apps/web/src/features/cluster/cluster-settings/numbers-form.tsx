import { i18n } from '@lingui/core';
import { t } from '@lingui/core/macro';
import type { ClusterSettings } from '@proxpanel/contracts/cluster/settings';
import type { ClusterStatus } from '@proxpanel/contracts/health/status';
import { useId } from 'react';
import { toast } from 'sonner';
import { ApiError } from '../../../api/errors.ts';
import { shownFault } from '../../../api/faults.ts';
import { blockedBy } from '../../../api/reasons.ts';
import { useApiAction } from '../../../api/use-api-action.ts';
import { useTypedSettings } from '../../../stores/cluster-page.ts';
import { Button } from '../../../ui/button.tsx';
import { FormFault } from '../../../ui/form-fault.tsx';
import { saidText } from '../said.tsx';
import { NumberRow } from './number-row.tsx';
import {
  checkTyped,
  numberGroups,
  numberSettings,
  typedValue,
  withValue,
  type TypingErrors,
} from './number-settings.ts';
import { TimerDrawing } from './timer-drawing.tsx';
import { consequenceOf, isUnused, placesOf } from './timer-words.ts';

/**
 * The timers and limits of the cluster. An edited number shows its effect. If two numbers contradict each
 * other, the page says so while the admin types.
 */
export function NumbersForm({ status }: { status: ClusterStatus }) {
  if (status.cluster === null) return null;
  return <Numbers status={status} saved={status.cluster.settings} />;
}

function Numbers({ status, saved }: { status: ClusterStatus; saved: ClusterSettings }) {
  const { typed, setTyped } = useTypedSettings();
  const change = useApiAction('changeSettings', () => {
    toast.success(t`The settings are saved.`);
    setTyped({});
  });
  const { settings, patch, errors } = checkTyped(saved, typed);
  const refused = refusedField(change.error);
  const shownErrors = { ...refused, ...errors };
  const places = placesOf(status);
  const blocked = blockedBy(status.actions.change_settings);
  const isTouched = Object.keys(patch).length > 0 || Object.keys(errors).length > 0;
  return (
    <section id="timers" aria-label={t`Timers and limits`} className="mt-1.5 scroll-mt-4 border-t border-line pt-4">
      <h3 className="mb-3 font-semibold">{t`Timers and limits`}</h3>
      <TimerDrawing settings={settings} places={places} />
      {numberGroups.map((group) => (
        <div key={group.title.id} className="mt-5">
          <h4 className="border-b border-line pb-2 text-sm text-muted">{i18n._(group.title)}</h4>
          <div className="flex flex-col divide-y divide-line">
            {group.settings.map((setting) => (
              <NumberRow
                key={setting.name}
                setting={setting}
                value={typed[setting.name] === undefined ? typedValue(setting, saved) : (typed[setting.name] ?? null)}
                consequence={consequenceOf(setting.name, settings, places)}
                isEdited={setting.name in patch}
                isUnused={isUnused(setting.name, settings, places)}
                disabled={blocked.length > 0}
                error={shownErrors[setting.name]}
                onChange={(value) => {
                  if (change.isError) change.reset();
                  setTyped(withValue(typed, setting, value, saved));
                }}
              />
            ))}
          </div>
        </div>
      ))}
      {Object.keys(refused).length === 0 ? <FormFault fault={shownFault(change.error)} /> : null}
      {blocked.length > 0 && !isTouched ? null : (
        <SaveBar
          canSave={blocked.length === 0}
          isTouched={isTouched}
          errors={errors}
          isSaving={change.isPending}
          onUndo={() => {
            change.reset();
            setTyped({});
          }}
          onSave={() => {
            change.mutate({ body: patch });
          }}
        />
      )}
    </section>
  );
}

interface SaveBarProps {
  /** False: this server takes no settings now. What was typed can only be undone. */
  canSave: boolean;
  isTouched: boolean;
  errors: TypingErrors;
  isSaving: boolean;
  onUndo: () => void;
  onSave: () => void;
}

/** While there are unsaved changes, the buttons stay visible. */
function SaveBar({ canSave, isTouched, errors, isSaving, onUndo, onSave }: SaveBarProps) {
  const id = useId();
  const why = whyNot(isTouched, errors);
  return (
    <div
      className={`${isTouched ? 'sticky bottom-0' : ''} -mx-5 -mb-4.5 flex flex-wrap items-center justify-end gap-2 rounded-b-lg border-t border-line bg-surface px-5 py-3 max-md:-mx-3.5 max-md:px-3.5`}
    >
      <p id={id} className="me-auto text-sm text-muted">
        {isTouched ? t`Not saved yet.` : null} {why}
      </p>
      <Button disabled={!isTouched} onClick={onUndo}>
        {t`Undo`}
      </Button>
      {canSave ? (
        <Button kind="primary" busy={isSaving} disabled={why !== null} aria-describedby={id} onClick={onSave}>
          {t`Save`}
        </Button>
      ) : null}
    </div>
  );
}

/** Returns why nothing can be saved now. null: it can. */
function whyNot(isTouched: boolean, errors: TypingErrors): string | null {
  if (!isTouched) return t`Nothing is changed yet.`;
  const wrong = numberSettings.find(({ name }) => errors[name] !== undefined);
  return wrong === undefined ? null : t`Correct “${{ name: saidText(wrong.label) }}” first.`;
}

/**
 * If the server has refused the value of one field, returns the error for this field. The page shows it beside the field.
 */
function refusedField(error: Error | null): TypingErrors {
  if (!(error instanceof ApiError)) return {};
  const setting = numberSettings.find(({ name }) => name === error.field);
  return setting === undefined ? {} : { [setting.name]: error.message };
}
