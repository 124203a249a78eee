import { createContext, ReactNode, useContext, useMemo, useState } from 'react';
import { createPortal } from 'react-dom';
import styles from './Footer.module.css';

type Slots = Record<'fields' | 'buttons', HTMLElement | null>;

/** The footer that `InFooter` renders into. */
export const FooterContext = createContext<Slots | undefined>(undefined);

/** Returns a value for `FooterContext`, and the elements to place in the footer. */
export function useFooter() {
  const [fields, setFields] = useState<HTMLElement | null>(null);
  const [buttons, setButtons] = useState<HTMLElement | null>(null);
  return {
    slots: useMemo(() => ({ fields, buttons }), [fields, buttons]),
    fields: <div ref={setFields} className={styles.fields} />,
    buttons: <div ref={setButtons} className={styles.buttons} />,
  };
}

/** Moves the controls of a decision to the footer, which stays in view. */
export function InFooter(props: {
  /** Inputs, warnings and errors, shown above the buttons. */
  fields?: ReactNode;
  /** The buttons. */
  children?: ReactNode;
}) {
  const { fields, buttons } = useContext(FooterContext) ?? {};
  return (
    <>
      {fields && createPortal(props.fields, fields)}
      {buttons && createPortal(props.children, buttons)}
    </>
  );
}
