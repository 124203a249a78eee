import { Select } from '@backstage/ui';
import {
  BoardStage,
  compareFreight,
  Freight,
  FreightWithStatus,
} from '@promotions/backstage-plugin-promotions-common';
import { mainOrigins } from '@promotions/backstage-plugin-promotions-common/pages';
import { useTexts } from '../../texts/useTexts';
import { rolledBackIn } from '../../model/rollback';
import { useVersion } from '../../ui';
import shared from '../../ui/shared.module.css';
import { FreightChanges } from './FreightChanges';

const KEEP = 'keep';

/**
 * Selects the freight to promote along with it, for each other origin of the
 * stage.
 */
export function Companions(props: {
  pipelineId: string;
  stage: BoardStage;
  freight: Freight;
  with?: string[];
  freightById: ReadonlyMap<string, FreightWithStatus>;
  /** If omitted, the selection is read-only. */
  onWith?(ids: string[] | undefined): void;
  busy?: boolean;
}) {
  const t = useTexts();
  const version = useVersion();
  const { pipelineId, stage, freightById, with: ids = [], onWith } = props;
  const others = mainOrigins(stage.requests).filter(
    origin => origin !== props.freight.origin,
  );
  return (
    <>
      {others.map(origin => {
        const all = [...freightById.values()]
          .filter(item => item.origin === origin)
          .sort(compareFreight);
        const running = all.filter(({ id }) =>
          stage.serving?.given.freight.includes(id),
        );
        const isSettled = ({ id }: Freight) =>
          stage.serving?.given.freight.includes(id) &&
          stage.current.some(({ freight }) => freight === id);
        const selected = all.find(({ id }) => ids.includes(id));
        const choose = (key: string) => {
          const next = [...ids.filter(id => id !== selected?.id), key].filter(
            id => id !== KEEP,
          );
          onWith?.(next.length > 0 ? next : undefined);
        };
        const title = t('dialog.together', { origin });
        return (
          <div key={origin} className={shared.tightStack}>
            {onWith && (
              <Select
                label={title}
                isDisabled={props.busy}
                value={selected?.id ?? KEEP}
                onChange={key => choose(String(key))}
                options={[
                  {
                    value: KEEP,
                    label:
                      running.length > 0
                        ? t('dialog.togetherKeep', {
                            freight: running
                              .map(it => version(it, it.id, all))
                              .join(', '),
                          })
                        : t('dialog.togetherNone'),
                  },
                  ...all
                    .filter(item => !isSettled(item) || item === selected)
                    .map(item => ({
                      value: item.id,
                      label:
                        rolledBackIn(item).length > 0
                          ? t('dialog.togetherRolledBack', {
                              freight: version(item, item.id, all),
                            })
                          : version(item, item.id, all),
                    })),
                ]}
              />
            )}
            {selected && (
              <FreightChanges
                title={t('dialog.togetherChanges', { origin })}
                pipelineId={pipelineId}
                stage={stage}
                freight={selected}
                freightById={freightById}
              />
            )}
          </div>
        );
      })}
    </>
  );
}
