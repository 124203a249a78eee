import { useState } from 'react';
import { BoardStage } from '@promotions/backstage-plugin-promotions-common';

/**
 * What a dialog shows the stage to run. Its own freight does not count where
 * it arrived while the dialog was open: nobody has asked to promote it twice.
 */
export function useSeen(stage: BoardStage, freight: string): string[] {
  const running = stage.current.map(current => current.freight);
  const [isAgain] = useState(running.includes(freight));
  return running.filter(id => isAgain || id !== freight);
}
