import { useId, useState } from 'react';
import {
  BgProvider,
  ButtonIcon,
  Tab,
  TabList,
  TabPanel,
  Tabs,
  Text,
} from '@backstage/ui';
import Drawer from '@material-ui/core/Drawer';
import CloseIcon from '@material-ui/icons/Close';
import {
  Board,
  BoardStage,
  Decision,
} from '@promotions/backstage-plugin-promotions-common';
import {
  jointDecision,
  memberDecisions,
  memberName,
  findingsOf,
} from '@promotions/backstage-plugin-promotions-common/engine';
import { LiveBoard } from '../board/useBoard';
import { useFindingLabel } from '../../ui/useFindingTexts';
import { useTexts } from '../../texts/useTexts';
import { StatusBadge, useVersion } from '../../ui';
import { promotionDraft, PromotionDraft } from '../../promotion/PromoteDialog';
import { ApprovalsTab } from './ApprovalsTab';
import { ConditionsTab } from './ConditionsTab';
import { ConfigurationTab } from './ConfigurationTab';
import { HistoryTab } from './HistoryTab';
import { NowTab } from './NowTab';
import { WhyTab } from './WhyTab';
import { themeClassName } from '../../ui/themeClassName';
import styles from './StagePanel.module.css';

const VIEWS = [
  'now',
  'why',
  'approvals',
  'conditions',
  'history',
  'configuration',
] as const;

/**
 * Maps removed views to their replacements, so that shared links keep working.
 */
const VIEW_ALIASES: Partial<Record<string, (typeof VIEWS)[number]>> = {
  runs: 'history',
};

export type StageView = (typeof VIEWS)[number];

export interface StagePanelProps {
  board: Board;
  live: LiveBoard;
  /** The panel is open while this is set. */
  stage: BoardStage | undefined;
  decision: Decision | undefined;
  /** The selected tab. Falls back to the first if it is unknown. */
  view: string | undefined;
  /** Type of the condition whose history is open at first. */
  condition?: string;
  /** Called after an action that may have changed the decision. */
  onChanged(): void;
  onDraft(draft: PromotionDraft): void;

  onView(view: StageView): void;
  onClose(): void;
}

/** Side panel with the details of one stage. */
export function StagePanel(props: StagePanelProps) {
  const { stage, onClose } = props;
  const id = useId();
  return (
    <Drawer
      anchor="right"
      open={stage !== undefined}
      onClose={onClose}
      PaperProps={{
        className: `${styles.paper} ${themeClassName}`,
        role: 'dialog',
        'aria-modal': true,
        'aria-labelledby': id,
      }}
    >
      {stage && (
        <BgProvider bg="neutral-1">
          <PanelBody {...props} stage={stage} titleId={id} />
        </BgProvider>
      )}
    </Drawer>
  );
}

function PanelBody(
  props: StagePanelProps & { stage: BoardStage; titleId: string },
) {
  const t = useTexts();
  const label = useFindingLabel();
  const version = useVersion();
  const { board, live, stage, onChanged } = props;
  const [returned, setReturned] = useState<Record<string, Decision>>({});
  const decisions = props.decision
    ? memberDecisions(props.decision).map(own =>
        newer(own, returned[own.freight]),
      )
    : [];
  const decision = props.decision && jointDecision(decisions);
  const members = decisions
    .map(own => {
      const freight = live.freightById.get(own.freight);
      const name =
        freight && decisions.length > 1
          ? memberName(freight)
          : version(freight, own.freight);
      return { decision: own, freight, name };
    })
    // Keeps the order stable as decisions change.
    .sort((a, b) => a.name.localeCompare(b.name));
  const tabProps = { pipelineId: board.pipeline.id, stage, members, onChanged };
  const state = findingsOf(stage)[0];
  const view =
    VIEWS.find(
      name => name === (VIEW_ALIASES[props.view ?? ''] ?? props.view),
    ) ?? VIEWS[0];
  return (
    <>
      <div className={styles.head}>
        <div className={styles.headText}>
          <Text
            as="h2"
            id={props.titleId}
            variant="title-x-small"
            weight="bold"
          >
            {t('panel.title', { stage: stage.name })}
          </Text>
          <StatusBadge tone={state.tone}>{label(state)}</StatusBadge>
        </div>
        <ButtonIcon
          aria-label={t('panel.close')}
          variant="tertiary"
          icon={<CloseIcon fontSize="small" />}
          onPress={props.onClose}
        />
      </div>
      <Tabs
        className={styles.tabs}
        selectedKey={view}
        onSelectionChange={key => props.onView(key as StageView)}
      >
        <TabList>
          {VIEWS.map(name => (
            <Tab key={name} id={name}>
              {t(`panel.${name}`)}
            </Tab>
          ))}
        </TabList>
        <TabPanel id="now" className={styles.panel}>
          <NowTab
            board={props.board}
            stage={stage}
            live={live}
            onDraft={props.onDraft}
            onChanged={onChanged}
            onConditions={() => props.onView('conditions')}
          />
        </TabPanel>
        <TabPanel id="why" className={styles.panel}>
          <WhyTab
            freightById={live.freightById}
            {...tabProps}
            stages={board.stages}
            decision={decision}
            name={members.map(({ name }) => name).join(', ')}
            rejectAll={board.permissions.reject}
            onBreakGlass={() =>
              decision &&
              props.onDraft({
                ...promotionDraft(stage, decision.freight, props.decision),
                breakGlass: true,
              })
            }
          />
        </TabPanel>
        <TabPanel id="approvals" className={styles.panel}>
          <ApprovalsTab
            freightById={live.freightById}
            {...tabProps}
            onDecision={own =>
              setReturned(all => ({ ...all, [own.freight]: own }))
            }
          />
        </TabPanel>
        <TabPanel id="conditions" className={styles.panel}>
          <ConditionsTab
            expanded={props.condition}
            freightById={live.freightById}
            pipelineId={board.pipeline.id}
            stage={stage}
          />
        </TabPanel>
        <TabPanel id="history" className={styles.panel}>
          <HistoryTab
            pipelineId={board.pipeline.id}
            stage={stage}
            live={live}
          />
        </TabPanel>
        <TabPanel id="configuration" className={styles.panel}>
          <ConfigurationTab stage={stage} />
        </TabPanel>
      </Tabs>
    </>
  );
}

/**
 * Prefers the decision returned by an action until polling returns a newer one.
 */
function newer(displayed: Decision, returned: Decision | undefined): Decision {
  return returned &&
    returned.stage === displayed.stage &&
    returned.at > displayed.at
    ? returned
    : displayed;
}
